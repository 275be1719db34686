/** Reruns the studies behind docs/findings.md, and rewrites their summaries, the figures and the pages that quote them. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { ThreadPool } from "../../platform/node/thread-pool.ts";
import { read, root } from "../project.ts";
import { summariseClaims } from "./claims.ts";
import { forestSpec, writeFigure } from "./figures.ts";
import { forestPlots, renderPages } from "./paper.ts";
import { runQuestion } from "./run-question.ts";
import { summariseStudy } from "./run-study.ts";
import { QUESTIONS } from "./studies.ts";
import {
  cpuTimeS,
  findStale,
  readResults,
  SUMMARY_NAMES,
  type SummaryName,
  summaryPath,
  writeSummary,
} from "./summary.ts";

const list = { type: "string", multiple: true } as const;
const flag = { type: "boolean" } as const;
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { workers: { type: "string" }, tune: flag, vary: flag, stale: flag, row: list, only: list },
});
const workers = values.workers === undefined ? undefined : Number(values.workers);
const mode = values.tune ? "tune" : values.vary ? "vary" : "confirm";
const [rows, only] = [values.row, values.only].map((texts) => texts?.flatMap((text) => text.split(",")));
const write = (path: string, text: string) => writeFileSync(join(root, path), text);

const threads = new ThreadPool();
for (const name of positionals.filter((one) => one !== "paper") as SummaryName[]) {
  if (name in QUESTIONS) {
    await runQuestion(name, QUESTIONS[name], { mode, rows, only, workers, threads, isStaleOnly: values.stale });
    continue;
  }
  if (!SUMMARY_NAMES.includes(name)) throw new Error(`There is no study "${name}".`);
  const startS = cpuTimeS();
  const summary = name === "claims" ? await summariseClaims() : await summariseStudy(name, workers);
  writeSummary(summaryPath(name), { ...summary, cpuS: Math.round(cpuTimeS() - startS) });
}
await threads.end();
console.log(`Used ${Math.round(cpuTimeS())} s of CPU time.`);
if (!positionals.includes("paper")) process.exit(0);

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
