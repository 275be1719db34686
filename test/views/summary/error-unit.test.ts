// Results give the error in the readings' unit, and a limit says by its unit which form it means.
import { describe, expect, it } from "vitest";
import { toShortForm } from "../../../reports/answer/short-form.ts";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { parseTarget } from "../../../src/features/plot/layout.ts";
import { loadScenario } from "../../../src/index.ts";
import { parseExpectations } from "../../../src/run/expect/parse-expectation.ts";
import { ABSOLUTE_ERRORS, namesOfMetric } from "../../../src/run/metrics/registry.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { chooseErrorMetric } from "../../../src/study/error-metric.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { chooseAspects, contrast } from "../../../src/study/versus/claim.ts";
import { logFolder, ONE_NODE, resultOf } from "../../run/alarms/site.ts";

const { logs, logOf } = logFolder();

const WAVE = Array.from({ length: 200 }, (_, i) => Number((20 + 3 * Math.sin(i / 8)).toFixed(2)));
const siteOf = (name: string, values: readonly number[], unit: string, scale = 1) => ({
  ...ONE_NODE,
  sensor: logOf(
    name,
    values.map((value) => value * scale),
  ),
  protocols: { coarse: { kind: "deadband", delta: `${2 * scale} ${unit}`.trim() }, all: { kind: "send-all" } },
});
const SITE = siteOf("wave", WAVE, "°C");

/** The summary's columns of the error, each with the first row's figure. */
function errorColumns(scenario: object) {
  const [{ columns, groups }] = toShortForm(runAnswer(resultOf(scenario))).tables;
  return columns.flatMap(({ id, title, unit }, at) =>
    /rmse/iu.test(id) ? { id, title, unit, value: groups[0].rows[0].cells[at].value } : [],
  );
}

describe("the error in a table", () => {
  it.each([
    ["°C", "error"],
    ["", "error"],
    // A limit on "error" in percent is a share of the range.
    ["%", "RMSE"],
  ])('has the unit "%s" under the title %s', (unit, title) => {
    expect(errorColumns(siteOf("wave", WAVE, unit))).toMatchObject([{ id: "rmse", unit, title }]);
  });

  it("hardly moves with one wild reading, and nor does the share", () => {
    const site = siteOf("wild", WAVE.with(0, 85), "°C");
    const wild = { ...site, sensor: { ...site.sensor, farReadings: "events" } };
    const ratioWith = (more: object) =>
      errorColumns({ ...wild, ...more })[0].value / errorColumns({ ...SITE, ...more })[0].value;
    expect(ratioWith({})).toBeCloseTo(1, 0.5);
    expect(ratioWith({ show: ["nrmse"] })).toBeCloseTo(1, 0.5);
  });

  it.each([
    ["error <= 30 %", "nrmse", "%"],
    ["nrmse <= 0.3", "nrmse", "%"],
    ["error <= 2 °C", "rmse", "°C"],
    ["rmse <= 2", "rmse", "°C"],
    ["overall error <= 2 °C", "overallRmse", "°C"],
  ])("follows the limit %s", (limit, id, unit) => {
    const columns = errorColumns({
      ...SITE,
      protocols: { deadband: { delta: "2 °C" } },
      verdict: { require: [limit] },
    });
    expect(columns).toMatchObject([{ id, unit }]);
  });

  it("is a share where runs have no error in one unit", () => {
    const arms = [{ worlds: [{ nrmse: 0.1, rmse: null }] }];
    expect(chooseErrorMetric({ arms } as never)).toBe("nrmse");
  });
});

it.each([1e-4, 1, 1e4])("readings that are scaled by %d give the same comparison of errors", (scale) => {
  const study = runAsStudy(resultOf(siteOf("scaled", WAVE, "V", scale)));
  const aspect = chooseAspects(concludeStudy(study)).find(([name]) => name === "error");
  const { metric, outcome, values } = contrast(study.arms[0], study.arms[1], aspect, { method: "none", margin: 0.05 });
  expect({ metric, outcome }).toEqual({ metric: "rmse", outcome: "worse" });
  expect(values[0] / scale).toBeCloseTo(errorColumns(SITE)[0].value, 2);
});

describe.each(
  [...ABSOLUTE_ERRORS].flatMap(([share, absolute]) =>
    namesOfMetric(absolute).flatMap((name) => (/error/u.test(name) ? { name, share, absolute } : [])),
  ),
)("a number after $name", ({ name, share, absolute }) => {
  const asking = (limit: string) => [{ verdict: { require: [limit] } }, { expect: [limit] }];
  const bare = `${name} <= 0.5`;

  it.each([bare, `${name} < 5`])("is refused in %s", (limit) => {
    for (const question of asking(limit)) expect(() => loadScenario({ ...SITE, ...question })).toThrow(absolute);
  });

  it("is refused in --at", () => {
    expect(() => parseTarget(`${name}=0.5`)).toThrow(absolute);
    expect(() => parseTarget(`${name}=0.5 Hz`, { sensorUnit: "°C" })).toThrow("°C");
  });

  it.each([
    [name, "0.5 °C", absolute],
    [absolute, "0.5", absolute],
    [name, "50 %", share],
  ])("is accepted as the remedy writes it: %s, %s", (written, amount, metric) => {
    const limit = `${written} <= ${amount}`;
    for (const question of asking(limit)) loadScenario({ ...SITE, ...question });
    expect(parseExpectations([limit])[0].metric.paths).toEqual([metric]);
    expect(parseTarget(`${written}=${amount}`, { sensorUnit: "°C" })).toEqual({ metric, value: 0.5 });
  });

  it("stays a share in a stored scenario, but not in a flag on top of it", () => {
    const stored = { ...loadScenario(SITE).scenario.readable, verdict: { require: [bare] } };
    const { limits } = concludeStudy(runAsStudy(resultOf(stored))).rule.question;
    expect(limits).toMatchObject([{ metric: share, value: 0.5 }]);
    const file = logs.write("stored.yaml", JSON.stringify(stored));
    expect(() => loadScenario(file, { set: [`verdict.require=[${bare}]`] })).toThrow(absolute);
  });
});
