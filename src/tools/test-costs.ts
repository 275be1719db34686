/** A reporter that lists each costly test file's share of the time of all tests. Seconds differ threefold between machines. */
import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Reporter, TestModule, TestRunEndReason } from "vitest/node";
import { read, root } from "./project.ts";

/** Files up to this share are not listed. They are nine in ten files, and take a third of the time. */
const MAX_UNLISTED_SHARE = 0.0012;

type ByPath = { readonly [path: string]: number };

const totalOf = (entries: readonly [string, number][]): number => entries.reduce((sum, [, value]) => sum + value, 0);

/** A listed file that was not measured keeps its share, and the measured files divide the rest. */
export function costlyShares(durationsMs: ByPath, listed: ByPath): ByPath {
  const kept = Object.entries(listed).filter(([path]) => !(path in durationsMs) && existsSync(join(root, path)));
  const measured = Object.entries(durationsMs);
  const sharePerMs = (1 - totalOf(kept)) / totalOf(measured);
  const costly = measured
    .filter(([, durationMs]) => durationMs * sharePerMs > MAX_UNLISTED_SHARE)
    .map(([path, durationMs]) => [path, Number((durationMs * sharePerMs).toFixed(4))]);
  return Object.fromEntries([...kept, ...costly].sort());
}

/** Writes the file that `RESONANCE_TEST_COSTS` names. The gate's suites add their durations to a log beside it, since shares need the total. */
export default class CostReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], _errors: unknown, reason: TestRunEndReason): void {
    if (reason === "interrupted") return;
    const file = process.env.RESONANCE_TEST_COSTS!;
    // A file that failed may have ended early, or waited for a timeout.
    const passed = modules.filter((module) => module.state() === "passed");
    const durationsMs = passed.map((module) => {
      // Some files simulate while they load.
      const { collectDuration, duration } = module.diagnostic();
      return [module.relativeModuleId, collectDuration + duration];
    });
    const log = `${file}.durations`;
    appendFileSync(log, `${JSON.stringify(Object.fromEntries(durationsMs))}\n`);
    const runs = readFileSync(log, "utf8").trimEnd().split("\n");
    const latestMs = Object.assign({}, ...runs.map((line) => JSON.parse(line)));
    writeFileSync(file, `${JSON.stringify(costlyShares(latestMs, JSON.parse(read("test/costs.json"))), null, 2)}\n`);
  }
}
