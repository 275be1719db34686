/** Reruns the studies behind docs/findings.md, and rewrites their summaries, the figures and the pages that quote them. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { read, root } from "../project.ts";
import { summariseClaims } from "./claims.ts";
import { forestSpec, writeFigure } from "./figures.ts";
import { forestPlots, renderPages } from "./paper.ts";
import { summariseStudy } from "./run-study.ts";
import { findStale, missingRecording, readResults, SUMMARY_NAMES, type SummaryName, summaryPath } from "./summary.ts";

const USAGE = `Usage: npm run findings -- [NAME...] [--workers N]
Names: ${SUMMARY_NAMES.join(", ")}; "paper" only rewrites the pages from the stored summaries.`;

const needsRecording = (name: SummaryName) =>
  `The study ${name} needs ${missingRecording(name)} in the folder that RESONANCE_DATA names; CONTRIBUTING.md describes the file.`;

function parseOptions() {
  try {
    const { positionals, values } = parseArgs({ allowPositionals: true, options: { workers: { type: "string" } } });
    const unknown = positionals.find((name) => ![...SUMMARY_NAMES, "paper"].includes(name));
    if (unknown !== undefined) throw new Error(`There is no study "${unknown}".`);
    if (!/^[1-9]\d*$/.test(values.workers ?? "1")) throw new Error("--workers must be a whole number of at least 1.");
    const lacking = SUMMARY_NAMES.find((name) => positionals.includes(name) && missingRecording(name));
    if (lacking !== undefined) throw new Error(needsRecording(lacking));
    return {
      names: SUMMARY_NAMES.filter((name) => positionals.length === 0 || positionals.includes(name)),
      workers: values.workers === undefined ? undefined : Number(values.workers),
    };
  } catch (error) {
    console.error(`${(error as Error).message}\n${USAGE}`);
    process.exit(2);
  }
}

const write = (path: string, text: string) => writeFileSync(join(root, path), text);
/** Drops the digits that only add noise to a diff. */
const round = (_: string, value: unknown) => (typeof value === "number" ? Number(value.toPrecision(6)) : value);

const { names, workers } = parseOptions();
for (const name of names) {
  if (missingRecording(name)) {
    console.error(`${needsRecording(name)} Its stored summary is kept.`);
    continue;
  }
  console.error(`Running ${name}.`);
  const before = process.cpuUsage();
  const summary = name === "claims" ? await summariseClaims() : await summariseStudy(name, workers);
  write(summaryPath(name), `${JSON.stringify(summary, round, 2)}\n`);
  const { user, system } = process.cpuUsage(before);
  console.log(`Wrote ${summaryPath(name)} (${Math.round((user + system) / 1e6)} s of CPU time).`);
}

const stale = new Set(findStale().map(({ name }) => name));
if (stale.size > 0) {
  console.error(`The paper is unchanged, since summaries are stale. Run: npm run findings -- ${[...stale].join(" ")}`);
  process.exit(1);
}
const results = readResults();
const pages = renderPages(results, read);
for (const { name, title, rows } of forestPlots(results)) await writeFigure(name, forestSpec(title, rows));
for (const [path, text] of Object.entries(pages)) write(path, text);
console.log(`Wrote ${Object.keys(pages).join(", ")} and docs/figures/.`);
