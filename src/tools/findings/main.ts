/** Reruns the experiments behind docs/findings.md, and rewrites their summaries, the figures and the pages that quote them. */

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { sweepInFolder } from "../../features/sweep/index.ts";
import { read, root } from "../project.ts";
import { summariseClaims } from "./claims.ts";
import type { StudyDefinition } from "./definition.ts";
import { writeFigures } from "./figures.ts";
import { needsRecording, parseOptions, USAGE } from "./options.ts";
import { renderPages } from "./pages.ts";
import { deriveInputs, prepareInputs } from "./recordings.ts";
import { findStale, keepActionable, remedy } from "./staleness.ts";
import { STUDIES, type StudyName } from "./studies.ts";
import { sweptFile } from "./study-command.ts";
import {
  cpuTimeS,
  currentProvenance,
  hashStudy,
  missingRecording,
  readResults,
  type Summary,
  type SummaryName,
  saveStudy,
} from "./summary.ts";

function readOptions() {
  if (process.argv.includes("--help")) {
    console.log(USAGE);
    process.exit(0);
  }
  try {
    return parseOptions(process.argv.slice(2));
  } catch (error) {
    console.error(`${(error as Error).message}\n${USAGE}`);
    process.exit(2);
  }
}

const { names, ...options } = readOptions();
// Paths in overrides are relative to the working directory.
process.chdir(root);

async function runStudy(name: SummaryName): Promise<void> {
  if (options.isStaleOnly && findStale([name]).length === 0) return;
  console.error(`Running ${name}.`);
  const startS = cpuTimeS();
  const summary = name === "claims" ? await summariseClaims() : await summariseStudy(name, options.workers);
  saveStudy(name, summary, cpuTimeS() - startS);
  console.error(`${name} took ${Math.round(cpuTimeS() - startS)} s of CPU time.`);
}

for (const name of names) {
  if (missingRecording(name)) console.error(`${needsRecording(name)} Its stored summary is kept.`);
  else await runStudy(name);
}
console.log(`Used ${Math.round(cpuTimeS())} s of CPU time.`);

const stale = findStale();
// A corrected model can call for a revised scenario, and the data page then lists both.
const corrected = new Set(stale.flatMap(({ name, cause }) => (cause === "resultChanges" ? name : [])));
const mismatched = stale.filter(({ name }) => !corrected.has(name));
if (mismatched.length > 0) {
  console.error(
    `The paper is unchanged, since summaries are missing or their scenarios have changed. Run:\n${remedy(mismatched)}`,
  );
  process.exit(1);
}
const results = readResults();
const pages = renderPages(results, stale, read);
await writeFigures(results);
for (const [path, text] of Object.entries(pages)) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}
console.log(`Wrote ${Object.keys(pages).join(", ")} and docs/figures/.`);

const lagging = keepActionable(stale);
if (lagging.length > 0) {
  console.error(
    `Some results predate corrections of the models, which the data page lists. To measure them again, run:\n${remedy(lagging)}`,
  );
  if (lagging.some(({ name }) => names.includes(name as SummaryName))) process.exitCode = 1;
}

/** Simulates what `out/findings/NAME` lacks, and summarises it. */
async function summariseStudy(name: StudyName, workers: number | undefined): Promise<Summary> {
  const definition: StudyDefinition = STUDIES[name];
  const { file, set = [], only, seeds, measure } = definition;
  const provenance = currentProvenance(hashStudy(name, [file]));
  const folder = `out/findings/${name}`;
  mkdirSync(join(root, folder), { recursive: true });
  const derived = await deriveInputs(definition);
  const inputs = await prepareInputs(definition, workers);
  const request = {
    file: join(root, sweptFile(definition)),
    set: [...inputs.set, ...set],
    seed: undefined,
    only,
    seeds,
  };
  const options = { workers, hasPage: false, onNote: console.error };
  const { failed, ...swept } = await sweepInFolder(request, join(root, folder), options);
  const study = swept.study!;
  assert.equal(failed, 0, `${failed} simulations of ${name} failed.`);
  const results = { file, nodes: study.nodes, seeds: study.seeds.length, ...derived, ...measure(study, inputs.models) };
  return { provenance, files: [file], results };
}
