/**
 * `npm run test:determinism`: repeats the short pinned runs in every configuration and compares the digests with the pinned ones.
 * Exits with code 1 if a digest differs or the oldest supported Node.js version is not installed.
 */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { BUNDLE, isToRun } from "../../src/bundle/bundled.mjs";
import { makeProgram } from "../../src/bundle/program.ts";
import { DIGESTS } from "../run/digests.ts";
import { VECTORS_DIGEST } from "../support/vectors-digest.ts";
import { type Configuration, configurations, OLDEST_NODE } from "./configurations.ts";
import { differencesFrom, type Pass } from "./differences.ts";
import { SHORT_RUNS } from "./pinned-runs.ts";

const run = promisify(execFile);
const program = join(import.meta.dirname, "digests-of.ts");

const EXPECTED = { ...DIGESTS, texts: { "use-lite": VECTORS_DIGEST } };

/** Runs one configuration, prints its result and any differences, and returns whether all digests match. */
async function check({ name, node, args, environment }: Configuration): Promise<boolean> {
  const env = { ...process.env, NODE_NO_WARNINGS: "1", ...environment };
  const version = (await run(node, ["--version"])).stdout.trim();
  const startMs = performance.now();
  const { stdout } = await run(node, [program, ...args], { env, maxBuffer: 1 << 24 });
  const passes = JSON.parse(stdout) as readonly Pass[];
  const differences = passes.flatMap((pass) => differencesFrom(EXPECTED, pass, [...Object.keys(SHORT_RUNS), "texts"]));
  const seconds = ((performance.now() - startMs) / 1000).toFixed(1);
  console.log(`${differences.length === 0 ? "same" : "DIFFERS"}  ${version.padEnd(9)} ${name} (${seconds} s)`);
  for (const difference of differences) console.log(`         ${difference}`);
  return differences.length === 0;
}

if (!isToRun(BUNDLE)) await makeProgram(BUNDLE);
const queue = [...configurations()];
const results: boolean[] = [];
const drainQueue = async () => {
  for (let next = queue.shift(); next !== undefined; next = queue.shift()) results.push(await check(next));
};
await Promise.all(Array.from({ length: Math.min(queue.length, availableParallelism()) }, drainQueue));

const failed = results.filter((same) => !same).length;
const absent = [OLDEST_NODE].filter((node) => !existsSync(node));
for (const node of absent) console.log(`not run: ${node} is not installed`);
console.log(`${results.length - failed} passed, ${failed + absent.length} failed`);
process.exitCode = failed === 0 && absent.length === 0 ? 0 : 1;
