/**
 * The section of a run's table that shows what not sending costs: missed alarms, and the age and error of the sink's estimate
 * (`BeliefMetrics`). `sample` is a synthetic result that defines all of these except those about dead nodes.
 */
import { describe, expect, it } from "vitest";
import { metricsTable } from "../../../src/features/answer/metrics-table.ts";
import type { BeliefMetrics, RunResult } from "../../../src/run/result/result.ts";
import { mqttMetrics, sample } from "../../reports/sample.ts";

const UNDEFINED: BeliefMetrics = {
  events: null,
  trueEvents: null,
  missedEvents: null,
  falseAlarms: null,
  detectionDelayS: null,
  aoiS: null,
  aoiiS: null,
  nrmse: null,
  unknownShare: null,
  changes: null,
  unfollowedChanges: null,
  changeLatencyS: null,
  deathNoticeS: null,
  unnoticedDeaths: null,
  falseDeathNotices: null,
};

const resultOf = (beliefs: Partial<BeliefMetrics>, { deaths = 0 } = {}): RunResult => ({
  ...sample,
  protocols: { mqtt: { ...sample.protocols.mqtt!, metrics: { ...mqttMetrics, ...UNDEFINED, deaths, ...beliefs } } },
});

const labels = (result: RunResult) =>
  metricsTable(result)
    .groups.find(({ heading }) => heading === "Cost of suppression")!
    .rows.map(({ label }) => label);

describe("the rows on the cost of suppression", () => {
  it("cover every metric that the sample defines", () => {
    const shown = labels(sample).join();
    for (const label of ["events × subscribers", "false alarms", "p99 detection delay", "mean age of information"])
      expect(shown).toContain(label);
    for (const label of ["AoII", "NRMSE", "not corrected by a message", "correction delay"])
      expect(shown).toContain(label);
    expect(shown).not.toContain("failure detection");
  });

  it("omit metrics that no protocol defines, instead of showing zeros", () => {
    const before = labels(resultOf({}));
    expect(before.at(-1)).toBe("anomalous samples not sent (%)");
    expect(labels(resultOf({ nrmse: 0 }))).toEqual([...before, "NRMSE"]);
  });

  it("include failure detection if nodes died", () => {
    const deathNoticeS = { count: 1, mean: 90, p50: 90, p90: 90, p99: 90, max: 90 };
    const shown = labels(resultOf({ unnoticedDeaths: 0, deathNoticeS }, { deaths: 1 }));
    expect(shown).toContain("median failure detection delay (s)");
    expect(shown).toContain("deaths undetected");
  });

  it.each([{ missedEvents: 1 }, { unheardEvents: 1 }])("give the share of %o as missed alarms", (missed) => {
    const { rows } = metricsTable(resultOf({ events: 4, ...missed })).groups.at(-1)!;
    expect(rows.filter(({ label }) => /(events|alarms).*%/.test(label))).toEqual([
      { label: "missed alarms (%)", cells: ["25.00"] },
    ]);
  });
});
