/** Runs Vitest with the gate's reporters on a small project whose tests fail in every way. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { read, root } from "../../src/tools/project.ts";
import CostReporter, { costlyShares } from "../../src/tools/test-costs.ts";
import configure from "../../vitest.config.ts";
import { temporaryFolder } from "../cli/temporary.ts";

const { folder, write, remove } = temporaryFolder();
afterAll(remove);

const STORED_COSTS = JSON.parse(read("test/costs.json"));
const readCosts = (name: string) => JSON.parse(readFileSync(join(folder, name), "utf8"));

const FILES = {
  "assertion.test.js": `it("passes", () => {}); describe("sums", () => it("adds", () => expect(1 + 1, "wrong sum").toBe(3)));`,
  "hook.test.js": `describe("set-up", () => { beforeAll(() => { throw new Error("broken hook"); }); it("waits", () => {}); });`,
  "import.test.js": `throw new Error("broken import");`,
  "stray.test.js": `it("rejects", async () => { Promise.reject(new Error("stray promise")); await new Promise(setImmediate); });`,
};

let stdout: string;
beforeAll(() => {
  vi.stubEnv("RESONANCE_TEST_FAILURES", join(folder, "failures.txt"));
  vi.stubEnv("RESONANCE_TEST_COSTS", join(folder, "costs.json"));
  const { reporters, pool, experimental } = configure({ mode: "short" }).test;
  const test = { reporters, pool, experimental, globals: true, maxWorkers: 1 };
  write("vitest.config.mjs", `export default ${JSON.stringify({ test })};`);
  write("package.json", '{ "type": "module" }');
  for (const [name, text] of Object.entries(FILES)) write(name, text);
  const vitest = join(root, "node_modules/vitest/vitest.mjs");
  const env = { ...process.env, NO_COLOR: "1" };
  vi.unstubAllEnvs();
  stdout = spawnSync(process.execPath, [vitest, "run"], { cwd: folder, env, encoding: "utf8" }).stdout;
});

it("lists each kind of failure with its place and message", () => {
  expect(readFileSync(join(folder, "failures.txt"), "utf8").trimEnd().split("\n").sort()).toEqual([
    expect.stringContaining("assertion.test.js > sums > adds: wrong sum"),
    expect.stringContaining("hook.test.js > set-up: broken hook"),
    expect.stringContaining("import.test.js: broken import"),
    expect.stringContaining("stray promise"),
  ]);
});

it("prints a test's message before its file has ended", () => {
  expect(stdout).toMatch(/wrong sum.*assertion\.test\.js \(2 tests/s);
});

it("measures the files that passed, and no others", () => {
  const measured = Object.keys(readCosts("costs.json")).filter((path) => !(path in STORED_COSTS));
  expect(measured).toEqual(["stray.test.js"]);
});

it.each([1, 3])("lists the same shares on a machine that takes %i times as long", (factor) => {
  const durationsMs = { long: 7490 * factor, short: 2500 * factor, cheap: 10 * factor };
  expect(costlyShares(durationsMs, {})).toEqual({ long: 0.749, short: 0.25 });
});

it("keeps the share of a listed file that was not measured, unless it is gone", () => {
  const unmeasured = "test/tools/reporters.test.ts";
  const listed = { [unmeasured]: 0.2, "test/gone.test.ts": 0.3, measured: 0.1 };
  expect(costlyShares({ measured: 300, added: 100 }, listed)).toEqual({ [unmeasured]: 0.2, measured: 0.6, added: 0.2 });
});

it("divides by the time of several runs, with their cheap files, and ignores an interrupted run", () => {
  vi.stubEnv("RESONANCE_TEST_COSTS", join(folder, "merged.json"));
  onTestFinished(() => vi.unstubAllEnvs());
  const endRun = (reason: string, durationsMs: object) => {
    const modules = Object.entries(durationsMs).map(([relativeModuleId, durationMs]) => ({
      relativeModuleId,
      state: () => (relativeModuleId === "broken" ? "failed" : "passed"),
      diagnostic: () => ({ collectDuration: durationMs / 2, duration: durationMs / 2 }),
    }));
    new CostReporter().onTestRunEnd(modules, [], reason);
  };
  const storedFiles = Object.fromEntries(Object.keys(STORED_COSTS).map((path) => [path, 0]));
  endRun("passed", { ...storedFiles, first: 2000, cheap: 10, faster: 9000 });
  endRun("failed", { second: 7980, faster: 10, broken: 120_000 });
  endRun("interrupted", { first: 10 });
  expect(readCosts("merged.json")).toEqual({ first: 0.2, second: 0.798 });
});
