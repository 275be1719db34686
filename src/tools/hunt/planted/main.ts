/**
 * Prints the README's table of planted bugs: `[NAME] [--seeds N]`. Each bug is planted alone and hunted from the whole general scenario.
 * A finding counts if its scenario fails under `run --check` with the bug and passes without it. The name `sound` hunts the sound copies.
 * Exits with 1 if a bug is missed unexpectedly, a scenario stays too large, or the sound copies yield a finding.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import type { HuntFinding, HuntResult } from "../../../features/hunt/index.ts";
import { BUGS } from "./bugs.ts";
import { CLI, runPlanted } from "./run-planted.ts";

/** The targets: runs until the finding, nodes with the gateway, and faults. A limit of time would make the outcome depend on the machine. */
const MAX_RUNS = 300;
const MAX_NODES = 5;
const MAX_FAULTS = 3;

type Search = HuntResult & { readonly cpuS: number };

function search(bugs: readonly string[], seed: number): Search {
  const out = mkdtempSync(join(tmpdir(), "resonance-planted-"));
  const program = join(import.meta.dirname, "first-finding.ts");
  const output: Search = JSON.parse(runPlanted(bugs, program, String(seed), String(MAX_RUNS), out).stdout);
  const [finding] = output.findings;
  const exitCode = (planted: readonly string[]) => runPlanted(planted, CLI, "run", finding.file!, "--check").status;
  if (finding !== undefined && (bugs.length === 0 || exitCode(bugs) !== 1 || exitCode([]) !== 0)) {
    console.error(`Not due to a planted bug (${bugs}, seed ${seed}): ${finding.detail}\n${finding.file}`);
    process.exitCode = 1;
    return { ...output, findings: [] };
  }
  rmSync(out, { recursive: true });
  return output;
}

/** The scenario has one gateway. */
const nodesOf = (finding: HuntFinding) => finding.nodes + 1;

function measure(name: string, seeds: readonly number[]): string[] {
  const { title, source, missesTargets = false } = BUGS[name];
  const searches = seeds.map((seed) => search([name], seed));
  const found = searches.flatMap(({ findings }) => findings.slice(0, 1));
  const meetsTargets = (finding: HuntFinding) =>
    finding.isShrunk && nodesOf(finding) <= MAX_NODES && finding.faults <= MAX_FAULTS;
  if (!missesTargets && found.filter(meetsTargets).length < seeds.length) process.exitCode = 1;
  const largest = (values: number[]) => (values.length === 0 ? "" : String(Math.ceil(Math.max(...values))));
  return [
    title,
    source,
    [...new Set(found.map(({ kind }) => `\`${kind}\``))].join(", ") || "missed",
    searches.map(({ findings, runs }) => findings[0]?.run ?? `over ${runs}`).join(", "),
    largest(searches.map(({ cpuS }) => cpuS)),
    largest(found.map(nodesOf)),
    largest(found.map(({ faults }) => faults)),
  ];
}

const { values, positionals } = parseArgs({
  options: { seeds: { type: "string", default: "1" } },
  allowPositionals: true,
});
const seeds = Array.from({ length: Number(values.seeds) }, (_, i) => i + 1);
const known = [...Object.keys(BUGS), "sound"];
const names = positionals.length === 0 ? known : positionals;
if (seeds.length === 0 || names.some((name) => !known.includes(name))) {
  console.error(`Give --seeds from 1 up, and any of these names: ${known.join(", ")}.`);
  process.exit(2);
}

const printRow = (cells: readonly string[]) => console.log(`| ${cells.join(" | ")} |`);
const HEADER = ["Bug", "Source", "Found by", "Runs needed", "CPU (s)", "Nodes", "Faults"];
printRow(HEADER);
printRow(HEADER.map(() => "---"));
for (const name of names.filter((name) => name !== "sound")) printRow(measure(name, seeds));
if (names.includes("sound"))
  console.log(`\nRuns of the sound copies: ${seeds.map((seed) => search([], seed).runs).join(", ")}`);
