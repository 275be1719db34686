/** The reporter of `npm run test:costs`. It lists the costly test files, so that they can start first. */
import { writeFileSync } from "node:fs";
import { relative } from "node:path";
import type { Reporter, TestModule, TestRunEndReason } from "vitest/node";

/** The cheapest files are not listed, up to this share of the whole time. Unlike a number of seconds, a share suits any machine. Our choice. */
const UNLISTED_SHARE = 0.1;

/** Writes `test/costs.json` after a run of all tests. */
export default class CostReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], _errors: unknown, reason: TestRunEndReason): void {
    if (reason === "interrupted") return;
    const files = modules.map((module) => {
      // Some files simulate while they load.
      const { collectDuration, duration } = module.diagnostic();
      return { path: relative(".", module.moduleId).replaceAll("\\", "/"), costS: (collectDuration + duration) / 1000 };
    });
    let leftS = UNLISTED_SHARE * files.reduce((sum, { costS }) => sum + costS, 0);
    const costly: [string, number][] = [];
    for (const { path, costS } of files.sort((a, b) => a.costS - b.costS)) {
      leftS -= costS;
      if (leftS < 0) costly.push([path, Math.ceil(costS)]);
    }
    writeFileSync("test/costs.json", `${JSON.stringify(Object.fromEntries(costly.sort()), null, 2)}\n`);
  }
}
