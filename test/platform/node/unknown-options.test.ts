import { expect, it, onTestFinished } from "vitest";
import {
  advise,
  calibrate,
  explain,
  hunt,
  loadScenario,
  QuestionError,
  renderTable,
  run,
  sweep,
  train,
} from "../../../src/index.ts";
import { called } from "../../cli/call.ts";
import { SCENARIO, temporaryFolder } from "../../cli/temporary.ts";

const scenario = loadScenario({ text: SCENARIO });
const { result } = run(scenario);

it("refuses an unknown option, and names the valid one", () => {
  expect(() => run(scenario, { check: true })).toThrow(QuestionError);
  expect(() => run(scenario, { check: true })).toThrow(/"check".*isChecked/);
});

it("names only the nearest option for a misspelt one", () => {
  expect(() => loadScenario({ text: SCENARIO }, { sead: "7" })).toThrow(/^(?!.*directory).*"sead".*seed/);
});

it("accepts known options, undefined values, and the index that `map` passes", () => {
  expect(run(scenario, { isChecked: false, other: undefined }).result).toEqual(result);
  expect([result].map(renderTable)).toEqual([renderTable(result)]);
  expect(renderTable(result, null)).toBe(renderTable(result));
});

// The refusal precedes the work, which a missing file or an invalid value would cut short.
it.each(
  Object.entries({
    advise: (options) => advise("missing.csv", options),
    calibrate: (options) => calibrate("missing.csv", options),
    explain: (options) => explain(scenario, options),
    hunt: (options) => hunt(scenario, { ...options, workers: 0 }),
    renderTable: (options) => renderTable(result, options),
    sweep: (options) => sweep(scenario, { ...options, workers: 0 }),
    train: (options) => train("missing.yaml", options),
  }),
)("%s refuses it too", async (name, call) => {
  await expect(Promise.resolve({ unheardOf: 1 }).then(call)).rejects.toThrow(new RegExp(`^${name}\\(.*"unheardOf"`));
});

it("the command `hunt` passes only known options", async () => {
  const { folder, write, remove } = temporaryFolder();
  onTestFinished(remove);
  const { stdout } = await called("hunt", write("three.yaml", SCENARIO), "--runs", "1", "--json", "--out", folder);
  expect(JSON.parse(stdout).runs).toBe(1);
});
