/** Reruns the experiments behind docs/findings.md, and rewrites their summaries, the figures and the pages that quote them. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { read, root } from "../project.ts";
import { summariseClaims } from "./claims.ts";
import { writeFigures } from "./figures.ts";
import { needsRecording, parseOptions, USAGE } from "./options.ts";
import { renderPages } from "./pages.ts";
import { summariseStudy } from "./run-study.ts";
import { findStale, keepActionable, remedy } from "./staleness.ts";
import { cpuTimeS, missingRecording, readResults, type SummaryName, saveStudy } from "./summary.ts";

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
