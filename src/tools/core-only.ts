/**
 * Checks that the core works without add-ons: copies the tree, deletes them and empties their lists. The copy must compile, and
 * `run`, `sweep`, `report` and `replay` must give the digests of the complete program.
 * Usage: node src/tools/core-only.ts [--keep]
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { projectFiles, read, root } from "./project.ts";

const SCENARIO = ["scenarios/factory-hall.yaml", "--only", "mqtt-sn,resonance", "--set", "duration=20 min"];

const copy = mkdtempSync(join(tmpdir(), "resonance-core-"));
const inCopy = (path: string) => join(copy, path);
const node = (cwd: string, ...words: string[]) =>
  execFileSync(process.execPath, words, { cwd, encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
const resonance = (cwd: string, ...words: string[]) => node(cwd, "src/cli/resonance.mjs", ...words);

function copyCore(): readonly string[] {
  const files = projectFiles().filter((path) => !/^(test|src\/addons\/[^/]+)\//.test(path));
  for (const path of files) cpSync(join(root, path), inCopy(path));
  writeFileSync(inCopy("src/addons/list.ts"), "export const ADDON_LIST = [] as const;\n");
  writeFileSync(inCopy("src/addons/commands.ts"), "export const ADDON_COMMANDS: readonly object[] = [];\n");
  for (const loader of ["src/addons/report-simulator.ts", "src/addons/queue-client.ts"])
    writeFileSync(inCopy(loader), read(loader).replace(/await import\(.*\)/, "undefined"));
  // Tools may import add-ons, so only the product must compile.
  const config = {
    extends: "./tsconfig.json",
    include: ["src", "sim", "models", "reports", "scenarios/classics", "scenarios/own"],
    exclude: ["src/tools"],
  };
  writeFileSync(inCopy("tsconfig.core.json"), JSON.stringify(config));
  writeFileSync(inCopy("src/index.ts"), read("src/index.ts").replace(/^export [^;]*"\.\/addons\/[^;]*;\n/gm, ""));
  // Not the cache, which belongs to one tree.
  mkdirSync(inCopy("node_modules"));
  for (const name of readdirSync(join(root, "node_modules")).filter((entry) => entry !== ".cache"))
    symlinkSync(join(root, "node_modules", name), inCopy(`node_modules/${name}`), "junction");
  return files.filter((path) => /^(src|sim|models|reports)\/.*\.ts$/.test(path) && !path.startsWith("src/tools/"));
}

/** The digests of a run, and the code identity and results of a sweep. */
function simulate(tree: string, out: string) {
  const run = JSON.parse(resonance(tree, "run", ...SCENARIO, "--out", inCopy(`${out}/run`), "--json"));
  const sweep = resonance(tree, "sweep", ...SCENARIO, "--seeds", "2", "--out", inCopy(`${out}/sweep`), "--json");
  const { code, arms } = JSON.parse(sweep).study;
  const digests = Object.values<{ digest: string }>(run.protocols).map(({ digest }) => digest);
  assert.equal(new Set(digests).size, 2);
  return { digests, code, results: arms.map(({ worlds }: { worlds: unknown }) => worlds) };
}

try {
  const sources = copyCore();
  execFileSync(inCopy("node_modules/.bin/tsc"), ["-p", "tsconfig.core.json"], { cwd: copy, stdio: "inherit" });
  node(copy, "src/bundle/make.ts");
  assert.deepEqual(simulate(copy, "out/core"), simulate(root, "out/complete"));
  rmSync(inCopy("out/core/sweep/report.html"));
  resonance(copy, "report", "out/core/sweep");
  assert.ok(existsSync(inCopy("out/core/sweep/report.html")));
  resonance(copy, "replay", "out/complete/run", "--verify");
  const lines = sources.reduce((sum, path) => sum + read(path).split("\n").length - 1, 0);
  console.log(`The core works without add-ons. It has ${lines} lines in ${sources.length} files.`);
} finally {
  if (process.argv.includes("--keep")) console.log(`The copy is in ${copy}.`);
  else rmSync(copy, { recursive: true });
}
