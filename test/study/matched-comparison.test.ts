/**
 * Comparisons at equal error, interpolated along each protocol's curve of energy against error (NRMSE) over a swept setting.
 * MQTT's three settings have errors of 0.01 to 0.04 and Resonance's 0.02 to 0.08, times 1, 1.05, 1.1 and 1.15 on the four seeds.
 * At equal error, Resonance uses 1/4 of MQTT's energy. An arm is one protocol at one setting (`choices`) under given factors
 * (`circumstances`), with one run per seed (`worlds`). `studyOf(arms, seeds)` builds a synthetic study.
 */

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { curveSpec } from "../../reports/figure/vega-specs.ts";
import { renderSpec } from "../../reports/render/svg.ts";
import { comparisonAnswer } from "../../src/features/answer/index.ts";
import { unreachedWarnings } from "../../src/features/answer/matched-answer.ts";
import { buildCurvePlot, curveFigure } from "../../src/features/plot/curve-plot.ts";
import { PlotError, parseTarget } from "../../src/features/plot/layout.ts";
import { buildOutput } from "../../src/features/plot/output.ts";
import { buildPlot, plotAnswer, plotFigure } from "../../src/features/plot/plot.ts";
import { compareStudy } from "../../src/study/comparison.ts";
import { concludeStudy } from "../../src/study/conclusion/conclusion.ts";
import { findBeatenArms } from "../../src/study/conclusion/elimination.ts";
import { buildCurves, interpolateCurve } from "../../src/study/curves.ts";
import { isEqualError } from "../../src/study/error-metric.ts";
import { estimateMetric } from "../../src/study/estimate.ts";
import { DEADBAND_COLUMN } from "../../src/study/job.ts";
import { compareAt } from "../../src/study/matched-comparison.ts";
import { UNTIL_CERTAIN } from "../../src/study/until-certain.ts";
import { cellsOf, summaryOf } from "../support/summary.ts";
import { studyOf } from "./conclusion/made-study.ts";

const DELTA = "protocols.mqtt-deadband.delta";
const THRESHOLD = "protocols.resonance.threshold";
/** A swept setting: a protocol's tuned parameter (`isChoice`), or else a factor. */
const axis = (path, values, { isChoice = true } = {}) => ({
  paths: [path],
  steps: values.map((value) => [value]),
  isChoice,
});

/** Energy is `cost / error`, so at equal error the ratio is that of the costs. Seeds scale the errors of all protocols. */
const armOf = (protocol, { choices = {}, error, cost, ...metrics }) => ({
  protocol,
  choices,
  energyJ: 1,
  world: (seed) => {
    const nrmse = error * (1 + 0.05 * seed);
    return { nrmse, unknownShare: 0, energyJ: cost / nrmse, ...metrics };
  },
});
const mqtt = (delta) => armOf("mqtt-deadband", { choices: { [DELTA]: `${delta} Hz` }, error: 0.01 * delta, cost: 4 });
const resonance = (threshold) =>
  armOf("resonance", { choices: { [THRESHOLD]: threshold }, error: 0.2 * threshold, cost: 1 });
const axes = [axis(DELTA, ["1 Hz", "2 Hz", "4 Hz"]), axis(THRESHOLD, [0.1, 0.2, 0.4])];
const curves = [...[1, 2, 4].map(mqtt), ...[0.1, 0.2, 0.4].map(resonance)];
const study = { ...studyOf(curves, 4), axes };
const atError = (value, subject = study) => compareAt(subject, { metric: "nrmse", value }).matched;
const atDefault = (subject) => compareAt(subject, concludeStudy(subject).matching.target).matched;
const ratiosOf = ({ groups }) => groups[0].pairs.map(({ ratios }) => ratios.energyJ.mean);

describe("a comparison at equal error", () => {
  it("recovers the ratio of two power laws anywhere in their common range", async () => {
    await fc.assert(
      // Both curves cover 0.02 × 1.15 to 0.04 on every seed.
      fc.property(fc.double({ min: 0.0231, max: 0.04, noNaN: true }), (error) => {
        const { comparison, unreached } = atError(error);
        const { mean, interval, n } = comparison.groups[0].pairs[0].ratios.energyJ;
        for (const value of [mean, interval.low, interval.high]) expect(value).toBeCloseTo(0.25, 9);
        expect({ seeds: n, unreached }).toEqual({ seeds: 4, unreached: [] });
        for (const { estimates } of comparison.groups[0].arms) expect(estimates.nrmse.mean).toBeCloseTo(error, 9);
      }),
      { numRuns: 30 },
    );
  });

  it("differs from the comparison of the best settings", () => {
    // The cheapest settings: (1 / 0.08) ÷ (4 / 0.04).
    expect(ratiosOf(compareStudy(study))[0]).toBeCloseTo(0.125, 9);
  });

  it("gives the interpolated settings", () => {
    const [delta] = Object.values(atError(0.03).settings);
    // This one delta gives a mean error of 0.03, as the seeds scale the error by 1.075 on average.
    const expected = 3 / 1.075;
    expect(delta).toEqual({ path: DELTA, unit: "Hz", value: expect.closeTo(expected, 9) });
  });

  it.each([
    // [error, the protocol that does not reach it, its setting, the direction in which to extend the sweep]
    [0.015, "resonance", THRESHOLD, "below"],
    // Two of the four seeds reach it, but their mean does not.
    [0.0212, "resonance", THRESHOLD, "below"],
  ])("does not extrapolate to %f", (error, protocol, path, extend) => {
    const { unreached, comparison } = atError(error);
    expect(unreached).toMatchObject([{ protocol, path, extend }]);
    expect(comparison.groups[0].arms.map((arm) => arm.protocol)).not.toContain(protocol);
    expect(comparison.groups[0].pairs).toEqual([]);
  });

  it("takes a curve that stays below the error at its best setting", () => {
    const { bounds, unreached, comparison } = atError(0.05);
    const [{ arm, settings }] = comparison.groups[0].arms;
    expect({ bounds, unreached, settings }).toEqual({ bounds: [arm], unreached: [], settings: { [DELTA]: "4 Hz" } });
  });

  it("interpolates all seeds at one setting if only their mean reaches the error", () => {
    const [, { estimates }] = atError(0.0225).comparison.groups[0].arms;
    expect(estimates.nrmse).toMatchObject({ mean: expect.closeTo(0.0225, 9), n: 4 });
  });

  it("never interpolates towards a setting that congestion makes worse in both respects", () => {
    const congested = armOf("mqtt-deadband", { choices: { [DELTA]: "1 Hz" }, error: 0.2, cost: 400 });
    const subject = { ...studyOf(curves.with(0, congested), 4), axes };
    expect(ratiosOf(atError(0.06, subject).comparison)).toEqual(ratiosOf(atError(0.06).comparison));
  });

  it("warns if the neighbouring settings are far apart, with a limit that the scenario accepts", () => {
    const warningsAt = (subject) => buildOutput(subject, { at: "nrmse=0.03", facets: [] }).answer.warnings;
    expect(warningsAt(study)).toEqual([expect.stringContaining("verdict: { require: [nrmse <= 0.03] }")]);
    const close = {
      ...studyOf([...[2.9, 3.1].map(mqtt), ...[0.145, 0.155].map(resonance)], 1),
      axes: [axis(DELTA, ["2.9 Hz", "3.1 Hz"]), axis(THRESHOLD, [0.145, 0.155])],
    };
    expect(warningsAt(close)).toEqual([]);
  });

  it("is refused if no curve reaches the value", () => {
    expect(() => buildOutput(study, { at: "nrmse=0.005", facets: [] })).toThrow(PlotError);
  });

  it("works for a metric that falls with the setting", () => {
    // Resonance uses 20 J at an error of 1/20. MQTT never uses less than 80 J.
    const { matched } = compareAt(study, { metric: "energyJ", value: 20 });
    expect(matched.unreached).toMatchObject([{ path: DELTA, extend: "above" }]);
    expect(matched.comparison.groups[0].arms[0].estimates.nrmse.mean).toBeCloseTo(0.05, 9);
  });

  it("names no winner at a cost that only one curve reaches", () => {
    const { conclusion } = buildOutput({ ...study, verdict: { by: "nrmse" } }, { at: "energyJ=120", facets: [] });
    expect(conclusion.groups[0].outcome).toBe("undecided");
  });

  it("leaves out a seed in which a run of the curve failed, and marks the row", () => {
    const arms = study.arms.with(0, {
      ...study.arms[0],
      worlds: study.arms[0].worlds.with(1, undefined),
      hasFailed: true,
    });
    const [group] = atError(0.03, { ...study, arms }).comparison.groups;
    expect(group.arms.map(({ n, hasFailed }) => ({ seeds: n, hasFailed }))).toEqual([
      { seeds: 3, hasFailed: true },
      { seeds: 4, hasFailed: undefined },
    ]);
  });

  it("keeps the combinations of factors apart", () => {
    const arms = ["line", "ring"].flatMap((kind) =>
      curves.map((arm) => ({ ...arm, circumstances: { "topology.kind": kind } })),
    );
    const both = { ...studyOf(arms, 4), axes: [...axes, axis("topology.kind", ["line", "ring"], { isChoice: false })] };
    const { groups } = atError(0.03, both).comparison;
    expect(groups.map(({ factors }) => factors["topology.kind"])).toEqual(["line", "ring"]);
    for (const group of groups) expect(group.arms).toHaveLength(2);
  });

  it.each([
    ["nrmse=0.03", "nrmse", 0.03],
    ["error=3 %", "nrmse", 0.03],
    ["NRMSE=3", "nrmse", 3],
    ["PDR = 95 %", "deliveryRatio", 0.95],
    ["lifetime=48 h", "lifeDays.firstDead", 2],
    ["energyJ=40", "energyJ", 40],
  ])("parses the target %s", (text, metric, value) => {
    expect(parseTarget(text)).toEqual({ metric, value });
  });

  it.each(["nrmse", "nrmse=", "=1", "nrmse=0,03", "nrmse=1=2", "nonsense=1", "error=3", "lifetime=2", "pdr=95"])(
    "refuses the target %s",
    (text) => {
      expect(() => parseTarget(text)).toThrow(PlotError);
    },
  );
});

describe("the conclusion", () => {
  // The errors of the summary's rows in percent, and then its ratio of the energies.
  const numbersIn = (subject) => {
    const summary = summaryOf(comparisonAnswer(subject));
    const ratios = summary.groups[0].rows.filter(({ isRatio }) => isRatio);
    return [...cellsOf(summary, "nrmse"), ...cellsOf(summary, "energyJ", ratios)].map(({ value }) =>
      Number(value.toPrecision(3)),
    );
  };

  it("compares at a round error inside the common range of the curves", () => {
    expect(atDefault(study).value).toBe(0.03);
    expect(numbersIn(study)).toEqual([3, 3, 0.25]);
    expect(comparisonAnswer(study).limits).toMatch(/ 3 %/);
  });

  it("states both errors without curves", () => {
    const pair = (error) =>
      studyOf([armOf("mqtt-deadband", { error: 0.02, cost: 4 }), armOf("resonance", { error, cost: 1 })], 1);
    // The energy ratios are (1 / 0.05) ÷ (4 / 0.02) and (1 / 0.021) ÷ (4 / 0.02).
    expect(numbersIn(pair(0.05))).toEqual([5, 2, 0.1]);
    expect(numbersIn(pair(0.021))).toEqual([2.1, 2, 0.238]);
  });

  it("matches a single curve to the error of an unswept MQTT", () => {
    const oneCurve = {
      ...studyOf([armOf("mqtt-deadband", { error: 0.025, cost: 4 }), ...curves.slice(3)], 1),
      axes: axes.slice(1),
    };
    expect(numbersIn(oneCurve)).toEqual([2.5, 2.5, 0.25]);
  });

  it("includes an unswept MQTT variant at its own error", () => {
    const partial = { ...studyOf([...curves, armOf("mqtt-sn", { error: 0.025, cost: 1 })], 1), axes };
    const { value, comparison } = atDefault(partial);
    expect(value).toBe(0.025);
    expect(ratiosOf(comparison)).toEqual([expect.closeTo(0.25, 9), expect.closeTo(1, 9)]);
  });

  it("has no headline if the matched metric is the ranking metric", () => {
    expect(buildOutput(study, { at: "energyJ=120", facets: [] }).answer.headline).toEqual([]);
  });

  it("keeps the fine settings of a curve in a sequential study", () => {
    // By cost alone, early elimination would drop them after two seeds.
    expect(findBeatenArms(study, 2).size).toBeGreaterThan(0);
    expect(UNTIL_CERTAIN.beatenIn(study, 2).size).toBe(0);
  });

  it("counts the time without an estimate once it exceeds 2 %", () => {
    const withUnknown = (unknownShare) =>
      studyOf([armOf("resonance", { error: 0.02, cost: 1, unknownShare, overallNrmse: 0.05 })], 2);
    expect([0.019, 0.021].map((share) => compareStudy(withUnknown(share)).error)).toEqual(["nrmse", "overallNrmse"]);
    expect([0.019, 0.021].map((share) => comparisonAnswer(withUnknown(share)).warnings.length)).toEqual([0, 1]);
  });
});

describe("the pairs of a comparison", () => {
  it("include the strongest MQTT variant", () => {
    const arms = [
      armOf("mqtt", { error: 0.02, cost: 8 }),
      armOf("mqtt-deadband", { error: 0.02, cost: 4 }),
      armOf("mqtt-sn", { error: 0.02, cost: 2 }),
      armOf("resonance", { error: 0.02, cost: 1 }),
    ];
    const comparison = compareStudy(studyOf(arms, 2));
    expect(comparison.groups[0].pairs.map(({ role }) => role)).toEqual([undefined, "strongest"]);
    expect(ratiosOf(comparison)).toEqual([expect.closeTo(1 / 8, 9), expect.closeTo(1 / 2, 9)]);
  });

  it("pair only arms from the same step of tied settings, and label each row with its protocol's own setting", () => {
    const steps = [
      ["2 Hz", 0.1],
      ["4 Hz", 0.2],
    ];
    const arms = steps.flatMap(([delta, threshold]) =>
      [mqtt(Number.parseInt(delta, 10)), resonance(threshold)].map((arm) => ({
        ...arm,
        choices: { [DELTA]: delta, [THRESHOLD]: threshold },
      })),
    );
    const tied = { ...studyOf(arms, 2), axes: [{ paths: [DELTA, THRESHOLD], steps, isChoice: true }] };
    expect(ratiosOf(compareStudy(tied))).toEqual([expect.closeTo(0.25, 9), expect.closeTo(0.25, 9)]);
    const rows = comparisonAnswer(tied)
      .tables.find(({ id }) => id === "comparison")
      .groups[0].rows.filter(({ isRatio }) => !isRatio);
    expect(rows.map(({ label }) => label.match(/[\d.]+/g))).toEqual([["2"], ["4"], ["0.1"], ["0.2"]]);
  });
});

describe("a plot against a metric", () => {
  it("has one curve for each protocol, with intervals on both axes", async () => {
    const figure = curveFigure(buildCurvePlot(study, "energyJ", "nrmse"));
    expect(figure.panels).toHaveLength(1);
    expect(figure.lines).toHaveLength(2);
    expect(figure.marks.map(({ order }) => order)).toEqual([0, 1, 2, 0, 1, 2]);
    // 0.01075 is 0.01 times the mean of the seeds' factors.
    expect(figure.marks.map(({ x }) => x)).toEqual([1, 2, 4, 2, 4, 8].map((x) => expect.closeTo(0.01075 * x, 9)));
    for (const { x, xLow, mean, high } of figure.marks) expect(xLow < x && mean < high).toBe(true);
    expect((await renderSpec(curveSpec(figure))).match(/aria-roledescription="line mark"/g)).toHaveLength(2);
  });

  it("has a CSV row for each point", () => {
    const { columns, rows } = buildOutput(study, { metric: "energy", by: "NRMSE", facets: [] }).csv();
    expect(rows).toHaveLength(6);
    expect(Object.fromEntries(columns.map((name, i) => [name, rows[0][i]]))).toMatchObject({
      metric: "energyJ",
      by: "nrmse",
      byMean: expect.closeTo(0.01075, 9),
      [`${DELTA} [Hz]`]: 1,
      [THRESHOLD]: null,
    });
  });
});

describe("a plot against a setting", () => {
  const steps = [
    [2, "10 s"],
    [4, "20 s"],
  ];
  const arms = steps.map(([count, every]) => ({
    protocol: "mqtt",
    circumstances: { "nodes.count": count, "sensor.every": every },
    energyJ: count,
  }));
  const paired = { ...studyOf(arms, 3), axes: [{ paths: ["nodes.count", "sensor.every"], steps, isChoice: false }] };

  it("labels the ticks with the paired values", async () => {
    const svg = await renderSpec(buildOutput(paired, { metric: "energy", facets: [] }).figure().spec);
    for (const [, every] of steps) expect(svg).toContain(`>(${every})<`);
  });

  it("marks a mean that excludes failed runs", () => {
    const failed = { ...paired, arms: paired.arms.with(1, { ...paired.arms[1], hasFailed: true }) };
    const request = { metric: "energy", facets: [] };
    expect(plotFigure(buildPlot(failed, request)).marks.map(({ mark }) => mark)).toEqual([undefined, "‡"]);
    expect(buildOutput(failed, request).answer.tables[0].groups[0].rows.map(({ cells }) => cells[0].mark)).toEqual([
      undefined,
      "‡",
    ]);
  });
});

describe("a comparison at equal accuracy", () => {
  const classifier = (protocol, path, { value, accuracy, energyJ }) => ({
    protocol,
    choices: { [path]: value },
    energyJ: 1,
    world: () => ({ nrmse: null, accuracy, energyJ }),
  });
  // Hysteresis first raises the accuracy, then lowers it.
  const arms = [
    classifier("mqtt-deadband", DELTA, { value: "1 Hz", accuracy: 0.86, energyJ: 80 }),
    classifier("mqtt-deadband", DELTA, { value: "2 Hz", accuracy: 0.92, energyJ: 40 }),
    classifier("mqtt-deadband", DELTA, { value: "4 Hz", accuracy: 0.8, energyJ: 20 }),
    classifier("resonance", THRESHOLD, { value: 0.1, accuracy: 0.93, energyJ: 30 }),
    classifier("resonance", THRESHOLD, { value: 0.2, accuracy: 0.92, energyJ: 20 }),
    classifier("resonance", THRESHOLD, { value: 0.4, accuracy: 0.8, energyJ: 10 }),
  ];
  const classified = { ...studyOf(arms, 2), axes };

  it("takes the coarsest setting that gives the accuracy", () => {
    const { matched } = compareAt(classified, { metric: "accuracy", value: 0.88 });
    // 0.88 lies between the last two settings of both curves, where Resonance uses half the energy.
    expect(ratiosOf(matched.comparison)).toEqual([expect.closeTo(0.5, 9)]);
  });

  it("names the ranges to extend if the curves stay above the accuracy", () => {
    const { conclusion } = buildOutput(classified, { at: "accuracy=0.7", facets: [] });
    expect(conclusion.groups[0].protocols.flatMap(({ extend }) => extend)).toEqual([
      { path: THRESHOLD, direction: "above" },
      { path: DELTA, direction: "above" },
    ]);
  });

  it("does not round the end of a curve's range to a target that it misses", () => {
    const { matched } = compareAt(classified, { metric: "accuracy", value: 0.9301 });
    const { swept } = unreachedWarnings(classified, matched);
    // The curves end at 92 % and 93 %.
    expect(swept.map((warning) => warning.text.includes("below 93 %"))).toEqual([false, true]);
  });

  it("is by default two points below the best accuracy", () => {
    expect(atDefault(classified)).toMatchObject({
      metric: "accuracy",
      value: 0.91,
    });
  });

  it("counts accuracies as equal if their error rates are within 10 %", () => {
    // Error rates of 9.5 % and 5 %, against 10 %.
    expect([0.905, 0.95].map((mean) => isEqualError("accuracy", { mean }, { mean: 0.9 }))).toEqual([true, false]);
  });
});

it("a plot of the grid does not count the fresh seeds, which it leaves out", () => {
  const factsOf = (subject) => plotAnswer(buildPlot(subject, { metric: "energyJ", facets: [] })).facts;
  const added = { seeds: ["a", "b"], choosingSeeds: 4, refined: [], confirmed: [] };
  expect(factsOf({ ...study, added })).toEqual(factsOf(study));
});

it("an interpolated threshold and its value in the sensor's unit describe one setting", () => {
  const arms = [0.1, 0.2, 0.4].map((threshold) =>
    armOf("resonance", {
      choices: { [THRESHOLD]: threshold },
      error: 0.2 * threshold,
      cost: 1,
      [DEADBAND_COLUMN]: 60 * threshold,
    }),
  );
  const [curve] = buildCurves({ ...studyOf(arms, 4), axes: [axes[1]] }, "nrmse");
  const arm = interpolateCurve(curve, "nrmse", 0.03);
  expect(estimateMetric(arm, DEADBAND_COLUMN, "none").mean).toBeCloseTo(60 * arm.match.setting.value, 9);
});
