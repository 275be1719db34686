/** What a headline rests on: the default objective, the causes of a ratio, and the values of a factor that meet the limits. */

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { digitsBelowHundred } from "../../../models/base/number-format.ts";
import { orderedTables } from "../../../reports/answer/answer.ts";
import { formatMeasured } from "../../../reports/answer/cell-text.ts";
import { answerLatex } from "../../../reports/answer/latex.ts";
import { answerText } from "../../../reports/answer/terminal.ts";
import { chooseAnswerFigure } from "../../../src/features/plot/answer-figure.ts";
import { buildOutput } from "../../../src/features/plot/output.ts";
import { LIFETIME } from "../../../src/run/metrics/registry.ts";
import { unequalSettingsField } from "../../../src/scenario/unequal-settings.ts";
import { compareStudy } from "../../../src/study/comparison.ts";
import {
  attributeSavings,
  concludeRun,
  concludeStudy,
  findFactorSeries,
  isCertain,
} from "../../../src/study/conclusion/index.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";
import { NAMES, resultOf, sweepOf } from "../../study/conclusion/made-sweep.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";
import { axisOf } from "../../support/studies.ts";
import { cellsOf, measuredRows, shownColumns, summaryOf } from "../../support/summary.ts";

const SITE = { title: "Site", nodes: { count: 2 }, topology: "line", radio: { kind: "ieee802154", listening: "lpl" } };
const PERIODIC = { kind: "periodic", every: "1 s", size: "20 B" };

it.each([
  [{ traffic: PERIODIC }, "throughputBps"],
  [{ traffic: PERIODIC, battery: "cr2032" }, LIFETIME],
  [{ traffic: PERIODIC, battery: "cr2032", verdict: { require: ["pdr >= 1 %"] } }, LIFETIME],
  [{ traffic: PERIODIC, battery: "cr2032", verdict: { by: "throughput" } }, "throughputBps"],
  [{ traffic: { kind: "saturated", size: "20 B" }, battery: "cr2032" }, "throughputBps"],
])("the objective of %j is %s, also with all defaults written", (settings, by) => {
  const text = stringify({ ...SITE, duration: "30 s", protocols: ["send-all"], ...settings });
  for (const one of [text, stringify(scenarioOf(text).readable)]) expect(concludeRun(runText(one)).by).toBe(by);
});

describe("the causes of a ratio", () => {
  it.each([
    [{}, []],
    [{ radio: { listening: { interval: "250 ms" } } }, ["radio settings"]],
    [{ payload: "json", qos: 1 }, ["payload", "transport"]],
  ])("include what differs beside the filter: %j", (own, also) => {
    const protocols = { mqtt: {}, "mqtt-deadband": { delta: 6, ...own }, resonance: {} };
    const sensor = { kind: "vibration", every: "10 s" };
    const study = runAsStudy(
      runText(
        stringify({ ...SITE, duration: "2 min", sensor, encoder: { kind: "level-hdc", range: [20, 80] }, protocols }),
      ),
    );
    expect(compareStudy(study).groups[0].steps[0].causes).toEqual(["filtering", ...also]);
    expect(attributeSavings(concludeStudy(study))[0]).toMatchObject({ part: "silence", alsoDiffersIn: also });
  });

  it("leave out the defaults that only one kind spells out", () => {
    const text = stringify({
      ...SITE,
      duration: "1 min",
      sensor: "vibration",
      protocols: { deadband: { delta: 6 }, resonance: {} },
    });
    expect(unequalSettingsField(scenarioOf(text).settings)).toEqual({});
  });

  it("include a shared setting that was chosen differently", () => {
    const arms = ["mqtt", "mqtt-deadband"].map((protocol, i) => ({
      protocol,
      energyJ: 9 - i,
      choices: { "radio.retries": i },
    }));
    expect(attributeSavings(concludeStudy(studyOf(arms, 3)))[0].alsoDiffersIn).toEqual(["radio settings"]);
  });
});

describe("one protocol over numbers of gateways", () => {
  // They are out of order, as a user may list them.
  const COUNTS = [8, 1, 4, 2];
  const sweep = (errorAt: (gateways: number, seed: number) => number, require = ["nrmse <= 5"]) => ({
    ...studyOf(
      COUNTS.map((gateways) => ({
        protocol: "mqtt",
        circumstances: { "nodes.gateways": gateways },
        energyJ: 10 * gateways,
        world: (seed) => ({ nrmse: errorAt(gateways, seed) }),
      })),
      3,
    ),
    axes: [axisOf("nodes.gateways", COUNTS, false)],
    verdict: { by: "energy", require },
  });

  // The numbers of each line of the answer: bounds, untried gaps, values in doubt with a number of seeds, or an error in percent.
  it.each([
    ["met met met met", () => 1, ["1 8"]],
    ["missed missed met met", (n) => 12 / n, ["4", "2 4"]],
    ["met met missed missed", (n) => 2 * n, ["2", "2 4"]],
    ["met missed met missed", (n) => (n === 1 || n === 4 ? 1 : 7), ["1 4", "2 4 4 8"]],
    ["borderline met met met", (n, seed) => (n === 1 ? 4 + seed : 1), ["2", "1 6"]],
    ["missed missed missed missed", (n) => 48 / n, ["8 600"]],
  ])("quotes the bounds or the nearest miss, and marks each miss: %s", (statuses, errorAt, numbers) => {
    const study = sweep(errorAt);
    const [{ points }] = findFactorSeries(concludeStudy(study));
    expect(points.map(({ status }) => status)).toEqual(statuses.split(" "));
    const { report } = resultOf({ ...study, verdict: { ...study.verdict, isByDefault: true } });
    expect(report.headline.map((line) => line.match(/\d+/g)!.join(" "))).toEqual(numbers);
    const summary = summaryOf(report);
    const rows = measuredRows(summary).sort((a, b) => Number(a.keys[0]) - Number(b.keys[0]));
    const marked = cellsOf(summary, "nrmse", rows).map(
      ({ mark }) => ({ "†": "missed", "~": "borderline" })[mark] ?? "met",
    );
    expect(marked.join(" ")).toBe(statuses);
  });

  it("has a column for every setting of a step that moves several", () => {
    const study = sweep((n) => 12 / n);
    const together = {
      ...study,
      axes: [{ paths: ["nodes.gateways", "nodes.count"], steps: COUNTS.map((n) => [n, 100 + n]), isChoice: false }],
      arms: study.arms.map((arm) => ({
        ...arm,
        circumstances: { ...arm.circumstances, "nodes.count": 100 + arm.circumstances["nodes.gateways"] },
      })),
    };
    const rows = measuredRows(summaryOf(resultOf(together).report));
    expect(rows.map(({ keys }) => keys.slice(0, 2).map(Number))).toEqual(COUNTS.map((n) => [n, 100 + n]));
  });

  it("draws the limited metric where a value misses it, and the objective otherwise", () => {
    const titleOf = (errorAt) => chooseAnswerFigure(concludeStudy(sweep(errorAt)))!.yTitle;
    expect(titleOf((n) => 12 / n)).toMatch(/error/);
    expect(titleOf(() => 1)).toMatch(/energy/i);
  });

  it("does not rank them without limits", () => {
    expect(concludeStudy(sweep(() => 1, [])).groups.map(({ entries }) => entries.length)).toEqual([1, 1, 1, 1]);
  });

  it("is not certain before they have intervals", () => {
    expect(
      isCertain(
        concludeStudy(
          sweep(() => 1, []),
          { isSequential: true },
        ),
      ),
    ).toBe(false);
  });

  it("keeps the warnings about all but the quoted value for the details", () => {
    const study = sweep((n) => 12 / n);
    const diagnostics = study.arms.map(({ id }, i) =>
      diagnose("congestion", `<${COUNTS[i]}>`, { values: { arms: [id] } }),
    );
    const { report } = resultOf({ ...study, diagnostics });
    expect(answerText(report).match(/<\d>/g)).toEqual(["<4>"]);
    expect(answerText(report, { isFull: true }).match(/<\d>/g)).toHaveLength(4);
  });
});

it.each([0.72, 0.97])("the summary of a single protocol shows a PDR of %d", (deliveryRatio) => {
  const study = studyOf([{ protocol: "mqtt", energyJ: 1, world: () => ({ deliveryRatio }) }], 3);
  const summary = summaryOf(resultOf(study).report);
  expect(shownColumns(summary)).toContain("deliveryRatio");
  expect(cellsOf(summary, "deliveryRatio")[0].value).toBeCloseTo(100 * deliveryRatio, 9);
});

it("the winner's tuned settings are the first of the details", () => {
  const study = studyOf(
    NAMES.map((protocol, i) => ({ protocol, energyJ: 2 - i })),
    3,
  );
  const searches = NAMES.map((protocol, i) => ({
    ...{ protocol, factors: {}, settings: { "radio.txPower": `${i} dBm` }, metric: "energyJ", runs: 1 },
    ...{ steps: [], durationS: 1, warmupS: 1, faultsLeftOut: [] },
  }));
  const { report } = resultOf({ ...study, search: { screeningSeeds: 1, choosingSeeds: 2, budget: 3, searches } });
  expect(orderedTables(report)[1].groups[0].rows).toEqual([{ label: "radio.txPower", cells: ["1 dBm"] }]);
  expect(answerText(report).match(/\d dBm/g)).toBeNull();
  expect(answerText(report, { isFull: true }).match(/\d dBm/)[0]).toBe("1 dBm");
});

it("--at gives LaTeX one table, with each protocol at that error instead of the stated limit", async () => {
  const study = await sweepOf(NAMES.map((name) => ({ name, kind: name, cost: 10, deltas: [2, 6] })));
  const { answer } = buildOutput(study, { at: "nrmse=0.03", facets: [] });
  expect(cellsOf(summaryOf(answer), "nrmse").map(({ value }) => value / 100)).toEqual(
    NAMES.map(() => expect.closeTo(0.03, 4)),
  );
  expect(answerLatex(answer).match(/begin\{tabular/g)).toHaveLength(1);
});

it("a summary's numbers have at most three significant digits, unless those would round up to 100", async () => {
  expect(formatMeasured({ value: 100, low: 99.97, high: 100 })).toMatchObject({ value: "100", low: "99.9" });
  const digitsOf = (text: string) =>
    (text.includes(".") ? text : text.replace(/[0,]+$/, "")).replace(/\D/g, "").replace(/^0+/, "");
  const values = fc.oneof(fc.double({ min: 0.01, max: 1e6, noNaN: true }), fc.constantFrom(3.1, 9.996, 99.97, 999.7));
  await fc.assert(
    fc.property(values, fc.double({ min: 1e-5, max: 3, noNaN: true }), (value, part) => {
      const texts = Object.values(formatMeasured({ value, low: value / (1 + part), high: value * (1 + part) }));
      const most = Math.max(3, digitsBelowHundred(value));
      for (const text of texts.join(" ").match(/[\d.,]+/g)!) expect(digitsOf(text).length).toBeLessThanOrEqual(most);
    }),
  );
});
