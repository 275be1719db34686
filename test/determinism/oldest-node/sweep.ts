/** Sweeps on the oldest supported Node. The pinned runs reach neither the command line, nor the store, nor the page. */
import { deepStrictEqual, strictEqual } from "node:assert";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { temporaryFolder } from "../../../src/bundle/folders.ts";
import { root } from "../../../src/tools/project.ts";
import { OLDEST_NODE } from "../configurations.ts";

const { bin, engines } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const outputOf = (node: string, ...args: string[]): string =>
  execFileSync(node, args, { cwd: root, encoding: "utf8", stdio: "pipe" }).trim();

/** The lines of a sweep's results, as CSV. */
function sweepWith(node: string): readonly string[] {
  const out = temporaryFolder(join(tmpdir(), "resonance-oldest-"));
  outputOf(node, bin.resonance, "sweep", join(import.meta.dirname, "site.yaml"), "--seeds", "2", "--out", out);
  return outputOf(node, bin.resonance, "results", out).split("\n");
}

const version = outputOf(OLDEST_NODE, "--version");
strictEqual(version, `${engines.node.replace(">=", "v")}.0.0`);
const lines = sweepWith(OLDEST_NODE);
strictEqual(lines.length, 5); // a header, and two protocols with two seeds
deepStrictEqual(lines, sweepWith(process.execPath));
console.log(`same  ${version.padEnd(9)} a sweep with a guest`);
