/**
 * Estimates over seeds, and the comparison table of a study. An arm is one protocol at one setting; `worlds` is the number of seeds.
 * `madeUp` builds a synthetic study of MQTT, raw UDP and Resonance, by default with 8 seeds. `circumstances` are swept factors.
 * `runAsStudy` treats a single run as a study of one seed, and `CASES` are synthetic studies of unusual shapes.
 */

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { formatMeasured } from "../../reports/answer/cell-text.ts";
import { answerLatex } from "../../reports/answer/latex.ts";
import { answerMarkdown } from "../../reports/answer/markdown.ts";
import { answerText } from "../../reports/answer/terminal.ts";
import { comparisonAnswer } from "../../src/features/answer/answer.ts";
import { LIFETIME } from "../../src/run/metrics/registry.ts";
import { compareStudy } from "../../src/study/comparison.ts";
import { concludeStudy } from "../../src/study/conclusion/conclusion.ts";
import { intervalMethod, meanEstimate, ratioEstimate } from "../../src/study/estimate.ts";
import { runAsStudy } from "../../src/study/single-run-study.ts";
import { circumstancesOf, madeUp } from "../support/made-studies.ts";
import { runShipped } from "../support/scenarios.ts";
import { lives as lifetimeYears, resultOf } from "../views/conclusion/made.ts";
import { CASES } from "../views/study/cases.ts";
import { studyOf } from "./conclusion/made-study.ts";

describe("an estimate over seeds", () => {
  it("has Student's interval, as R's t.test gives for the sleep data of Student (1908)", () => {
    const { mean, interval } = meanEstimate([1.2, 2.4, 1.3, 1.3, 0, 1, 1.8, 0.8, 4.6, 1.4], "student");
    expect(mean).toBeCloseTo(1.58, 10);
    expect(interval.low).toBeCloseTo(0.7001142, 6);
    expect(interval.high).toBeCloseTo(2.4598858, 6);
  });

  it("has no interval with one seed, and a wider one under sequential stopping", () => {
    const values = [5, 7, 6, 4, 8, 5, 6, 7, 5, 6];
    expect(meanEstimate([3, undefined], "student")).toEqual({ mean: 3, n: 1, statistic: "mean" });
    expect(meanEstimate(values, "anytime-valid").interval.high).toBeGreaterThan(
      meanEstimate(values, "student").interval.high,
    );
  });

  it("uses the interval method that suits the study", () => {
    expect(intervalMethod(madeUp({ worlds: 1 }))).toBe("none");
    expect(intervalMethod(madeUp())).toBe("student");
    expect(intervalMethod({ ...madeUp(), isUntilCertain: true })).toBe("anytime-valid");
  });

  it("is the median if the interval is anytime-valid", () => {
    expect(meanEstimate([1, 2, 3, 4, 5, 6, 70], "anytime-valid").mean).toBe(4);
  });

  it("is printed with ± only if its interval is symmetric", () => {
    expect(formatMeasured({ value: 3.83, low: 3.64, high: 3.93 }).margin).toBeUndefined();
    expect(formatMeasured({ value: 3.83, low: 3.73, high: 3.93 }).margin).toBe("±0.10");
  });

  it("pairs ratios by seed, so that common variation cancels", () => {
    const { mean, interval, n } = ratioEstimate([2, 20, 200, 7], [1, 10, 100, undefined], "student");
    // The ratio is 2 on all three complete pairs, so the interval has no width.
    expect(n).toBe(3);
    for (const value of [mean, interval.low, interval.high]) expect(value).toBeCloseTo(2, 9);
  });

  it("is never printed with a narrower interval than the computed one", async () => {
    const size = fc.double({ min: 0.01, max: 1e6, noNaN: true });
    const read = (text: string) => Number(text.replaceAll(",", ""));
    await fc.assert(
      fc.property(size, fc.double({ min: 0.001, max: 0.9, noNaN: true }), (value, part) => {
        const [low, high] = [value * (1 - part), value * (1 + part)];
        const shown = formatMeasured({ value, low, high });
        expect(read(shown.low)).toBeLessThanOrEqual(low * (1 + 1e-5));
        expect(read(shown.high)).toBeGreaterThanOrEqual(high * (1 - 1e-5));
      }),
    );
  });
});

describe("the comparison of a study", () => {
  it("has a row for each setting, a group for each factor, and all seeds in each", () => {
    const { groups } = compareStudy(
      madeUp({ thresholds: [0.1, 0.35], circumstances: circumstancesOf({ "nodes.count": 2 }), worlds: 5 }),
    );
    // One group for each of the two node counts, with 3 protocols × 2 thresholds.
    expect(groups.map(({ arms }) => arms.length)).toEqual([6, 6]);
    for (const arm of groups.flatMap(({ arms }) => arms)) {
      expect(arm).toMatchObject({ n: 5, estimates: { [LIFETIME]: { n: 5 } } });
      expect(Object.keys(arm.settings)).toHaveLength(1);
      // In the synthetic study, thresholds above 0.2 miss alarms.
      const [threshold] = Object.values(arm.settings);
      expect(arm.failing).toBe(threshold === 0.35 ? "missed" : undefined);
    }
  });

  it("decomposes the ratio Resonance ÷ MQTT into steps whose product equals it", () => {
    const [{ pairs, steps }] = compareStudy(
      runAsStudy(runShipped("factory-hall", ["duration=5 min", "nodes.count=10"])),
    ).groups;
    expect(steps.map(({ to }) => to).slice(0, 3)).toEqual(["mqtt-deadband", "mqtt-deadband-compact", "deadband"]);
    // Raw UDP also replaces the compact text by a binary value.
    expect(steps.map(({ causes }) => causes).slice(0, 3)).toEqual([
      ["filtering"],
      ["payload"],
      ["transport", "payload"],
    ]);
    const productOfSteps = steps.reduce((product, { ratio }) => product * ratio.mean, 1);
    expect(productOfSteps).toBeCloseTo(pairs[0].ratios[LIFETIME].mean, 9);
  });

  it("ranks protocols that miss the reliability target by how close they come", () => {
    const result = resultOf({
      mqtt: { kind: "mqtt", ...lifetimeYears(1), deliveryRatio: 1 },
      far: { kind: "resonance", ...lifetimeYears(3), deliveryRatio: 0.01 },
      near: { kind: "resonance", ...lifetimeYears(2), deliveryRatio: 0.5 },
    });
    const [{ arms, pairs }] = compareStudy(runAsStudy(result)).groups;
    const comparedWithMqtt = arms.find(({ arm }) => arm === pairs[0].arm);
    expect(comparedWithMqtt.protocol).toBe("near");
  });

  it("shows reference values in their own units", () => {
    const result = runShipped("studies/published-claims", ["duration=1 min"]);
    const { groups } = comparisonAnswer(runAsStudy(result)).tables.find(({ id }) => id === "references");
    const values = groups[0].rows.map(({ cells }) => cells.map(({ value }) => Number(value.toPrecision(4))));
    // The scenario's references for MQTT and Resonance: messages, kB, mAh, days.
    expect(values.slice(0, 2)).toEqual([
      [12000, 1500, 75, 1.1],
      [120, 180, 7.2, 11.6],
    ]);
    expect(groups[1].rows.length).toBe(5);
  });
});

describe("the comparison report", () => {
  it.each(Object.entries(CASES))(
    "for %s answers a question in one to four lines, and has no NaN, undefined or Infinity",
    (_, study) => {
      const asked = comparisonAnswer({ ...study, verdict: { by: "lifetime" } });
      expect(asked.headline.length).toBeGreaterThan(0);
      expect(asked.headline.length).toBeLessThanOrEqual(4);
      for (const answer of [asked, comparisonAnswer(study)])
        for (const render of [answerText, answerMarkdown, answerLatex])
          expect(render(answer)).not.toMatch(/NaN|undefined|Infinity/);
    },
  );

  it("has an outcome for each combination of factors", () => {
    // `a` uses 10 J. With 10 nodes `b` is 2 % behind, and with 20 nodes it uses twice as much.
    const energiesJ = { 10: { a: 10, b: 10.2, c: 30 }, 20: { a: 10, b: 20, c: 30 } };
    const arms = Object.entries(energiesJ).flatMap(([nodes, byProtocol]) =>
      Object.entries(byProtocol).map(([protocol, energyJ]) => ({
        protocol,
        energyJ,
        circumstances: { "nodes.count": Number(nodes) },
      })),
    );
    const axes = [{ paths: ["nodes.count"], steps: [[10], [20]], isChoice: false }];
    const { groups } = concludeStudy({ ...studyOf(arms, 4), axes });
    expect(groups.map(({ outcome }) => outcome)).toEqual(["tie", "winner"]);
  });

  it("escapes user text in every output format", () => {
    const answer = comparisonAnswer({ ...madeUp(), title: "a_b & 5% \\input{x} <i>|\u001b[2J" });
    expect(answerLatex(answer)).toContain("a\\_b \\& 5\\% \\textbackslash{}input\\{x\\} \\textless{}i");
    expect(answerMarkdown(answer)).toContain("a\\_b \\& 5% \\\\input{x} \\<i\\>\\|");
    expect(answerText(answer)).not.toContain("\u001b");
  });
});
