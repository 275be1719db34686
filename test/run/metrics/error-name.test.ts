// Without a value, "error" names the figure that the table has under that heading.
import { describe, expect, it } from "vitest";
import { toShortForm } from "../../../reports/answer/short-form.ts";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { buildOutput } from "../../../src/features/plot/output.ts";
import { parseExpectations } from "../../../src/run/expect/parse-expectation.ts";
import { findMetric } from "../../../src/run/metrics/registry.ts";
import { withFormerError } from "../../../src/run/store/former-error.ts";
import { poseQuestion } from "../../../src/study/conclusion/question.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { logFolder, ONE_NODE, resultOf } from "../alarms/site.ts";

const { logOf } = logFolder();
const WAVE = Array.from({ length: 100 }, (_, i) => Number((20 + 3 * Math.sin(i / 8)).toFixed(2)));
const resultWith = (more: object) =>
  resultOf({
    ...ONE_NODE,
    sensor: logOf("wave", WAVE),
    protocols: { coarse: { kind: "deadband", delta: "2 °C" }, all: { kind: "send-all" } },
    ...more,
  });
const objectiveOf = (result) => poseQuestion(runAsStudy(result)).objective.metric;

const SEVERAL = {
  duration: "10 min",
  sensor: {
    kind: "quantities",
    quantities: ["a", "b"].map((name) => ({ name, range: [0, 50] })),
    machine: { every: "10 s", fault: { every: "4 min", lasts: "1 min" } },
  },
  protocols: { all: { kind: "send-all" } },
};

describe('"error" without a value', () => {
  it.each([
    ["in the readings' unit", {}, "rmse"],
    ["a share under a limit in percent", { verdict: { by: "error", require: ["error <= 30 %"] } }, "nrmse"],
    ["a share for several quantities", SEVERAL, "nrmse"],
  ])("is the table's figure in --metric, show and verdict.by: %s", (_, more, metric) => {
    const result = resultWith({ show: ["error"], verdict: { by: "error" }, ...more });
    expect(result.show).toEqual([metric]);
    const columns = toShortForm(runAnswer(result)).tables[0].columns.filter(({ title }) => title === "error");
    expect(columns.map(({ id }) => id)).toEqual([metric]);
    expect(objectiveOf(result)).toBe(metric);
    const csvOf = (name) => buildOutput(runAsStudy(result), { metric: name, facets: [] } as never).csv();
    expect(csvOf("error")).toEqual(csvOf(metric));
  });

  it.each([
    ["overall error", "overallRmse"],
    ["error / energy", "rmse / energyJ"],
    ["NRMSE", "nrmse"],
  ])("gives %s the path %s", (name, path) => {
    expect(findMetric(name)!.path).toBe(findMetric(path)!.path);
  });

  it.each([
    ["error", "nrmse", "rmse"],
    ["min Overall Error", "overallNrmse", "overallRmse"],
    ["rmse", "rmse", "rmse"],
  ])("keeps the meaning of a stored objective: %s", (by, former, present) => {
    const result = resultWith({ verdict: { by } });
    expect(objectiveOf(withFormerError({ ...result, version: "0.17.0" }))).toBe(former);
    expect(objectiveOf(withFormerError(result))).toBe(present);
  });

  it("keeps the x axis of a stored reference curve", () => {
    const curves = ["error", "sensor.every"].map((against) => ({ against }) as never);
    const upgraded = withFormerError({ version: "0.17.0", curves });
    expect(upgraded.curves).toEqual([{ against: "nrmse" }, { against: "sensor.every" }]);
  });
});

it.each([
  ["error <= 3 %", "nrmse"],
  ["overall error <= 3 %", "overallNrmse"],
  ["error <= 3 °C", "rmse"],
  ["rmse <= 3 %", "rmse"],
])("the limit %s bounds %s", (limit, metric) => {
  expect(parseExpectations([limit])[0].metric.paths).toEqual([metric]);
});
