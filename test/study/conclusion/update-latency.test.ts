// Heartbeats need no encoding, so latency is that of the updates.
import { describe, expect, it } from "vitest";
import { comparisonAnswer } from "../../../src/features/answer/index.ts";
import { RunRecord } from "../../../src/run/recorders/run-record.ts";
import { checkLimit, poseQuestion } from "../../../src/study/conclusion/question.ts";
import { rankArms } from "../../../src/study/conclusion/ranking.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { runText } from "../../support/scenarios.ts";
import { cellsOf } from "../../support/summary.ts";
import { studyOf } from "./made-study.ts";

const SLOW_ENCODER = `title: An encoder that needs ten seconds, under a limit of one
duration: 6 d
warmup: 1 h
nodes: { count: 6, gateways: 1, accelerator: raspberry-pi-5, placement: { kind: grid, spacing: 10 m }, groups: [{ name: one, who: [node-1, node-2, node-3] }] }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 5 min } }
battery: { kind: linear, capacity: 10000000 mAh }
sensor: { kind: episodes, every: 1 min, baseline: 50 Hz, noise: 1 Hz, episode: { every: 2 d, lasts: 20 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
verdict: { by: lifetime, require: [p90 latency <= 1 s, groups.one.latencyS.p50 <= 1 s] }
expect: [p90 latency <= 1 s, raw p90 latency <= 1 s]
protocols: { resonance: { threshold: 0.2 } }
`;

const summaryOf = (study) => comparisonAnswer(study).tables.find(({ isSummary }) => isSummary);

describe("an encoder that heartbeats hide", () => {
  const result = runText(SLOW_ENCODER);
  const { latencyS, updateLatencyS, updates } = result.protocols.resonance.metrics;

  it("shows in the latency of the updates only", () => {
    expect(latencyS.p90).toBeLessThan(0.01);
    expect(updateLatencyS.count).toBe(updates);
    expect(updateLatencyS.p50).toBeCloseTo(10, 1);
  });

  it("misses the limits, in the network and in a group, and the expectation", () => {
    const study = runAsStudy(result);
    expect(poseQuestion(study).limits.map((limit) => checkLimit(study.arms[0], limit, "none"))).toMatchObject([
      { status: "missed", decidedBy: "latencyS.p90" },
      { status: "missed", decidedBy: "groups.one.latencyS.p50" },
    ]);
    expect(cellsOf(summaryOf(study), "latencyS.p90")[0]).toMatchObject({ value: updateLatencyS.p90, mark: "†" });
    expect(result.expectations).toMatchObject([{ isMet: false }, { isMet: true }]);
  });
});

it("counts a heartbeat that carries a new sample as no update", () => {
  const record = new RunRecord({ nodes: [{ name: "sink" }, { name: "a" }], subscribers: Int32Array.of(0, -1) });
  for (const ordinal of [1, 2, 3]) {
    record.published(1, ordinal, ordinal, 0, 0, undefined, false, ordinal === 2);
    record.delivered(0, "a", ordinal, 0, 1, ordinal * 1e6);
  }
  expect([...record.ofUpdates(record.latencyS)]).toEqual([1, 3]);
});

describe("a limit on latency in a sweep", () => {
  const quantiles = (s: number) => ({ count: 9, mean: s, p50: s, p90: s, p99: s, max: s });
  /** @param updateS by seed: `null` without updates, `undefined` in a folder that predates the metric */
  const sweep = (allS: number, updateS: (seed: number) => number | null | undefined, by = "energy") => {
    const world = (seed: number) => {
      const s = updateS(seed);
      return {
        latencyS: quantiles(allS),
        ...(s !== undefined && { updateLatencyS: s === null ? null : quantiles(s) }),
      };
    };
    const rival = () => ({ latencyS: quantiles(0.5) });
    const arms = [
      { protocol: "resonance", energyJ: 1, world },
      { protocol: "mqtt", energyJ: 2, world: rival },
    ];
    return { ...studyOf(arms, 10), verdict: { by, require: ["p90 latency <= 1 s"] } };
  };

  it.each([
    ["slow updates", 0.1, () => 10, "missed", 10],
    ["slow updates in three seeds", 0.1, (seed) => (seed < 3 ? 2 : null), "missed", 2],
    ["slow updates in one seed", 0.1, (seed) => (seed === 0 ? 2 : null), "missed", 2],
    ["slow heartbeats", 3, () => 0.1, "met", 0.1],
    ["fast updates", 0.1, () => 0.4, "met", 0.4],
    ["no updates", 0.1, () => null, "met", 0.1],
    ["an old folder", 0.1, () => undefined, "met", 0.1],
  ])("judges %s", (_, allS, updateS, status, shownS) => {
    const study = sweep(allS, updateS);
    const question = poseQuestion(study);
    expect(checkLimit(study.arms[0], question.limits[0], "student").status).toBe(status);
    expect(rankArms(study.arms, question)[0].arm.protocol).toBe(status === "met" ? "resonance" : "mqtt");
    const { columns, groups } = summaryOf(study);
    const { cells } = groups[0].rows.find(({ id }) => id === "resonance");
    const limited = columns.flatMap((column, at) =>
      /^(raw\.)?latencyS\.p90$/.test(column.id) && cells[at] ? { ...column, ...cells[at] } : [],
    );
    const valuesS = limited.map(({ value, unit }) => value / { s: 1, ms: 1000 }[unit]);
    expect(Math.max(...valuesS)).toBeCloseTo(shownS, 9);
    expect(
      limited
        .filter(({ isDetail }) => !isDetail)
        .map(({ mark }) => mark)
        .filter(Boolean),
    ).toEqual(status === "met" ? [] : ["†"]);
  });

  it("gives the objective the same value", () => {
    const { groups } = summaryOf(sweep(0.1, () => 10, "p90 latency"));
    expect(groups[0].rows.find(({ id }) => id === "resonance").cells[0]).toMatchObject({ value: 10, mark: "†" });
  });
});
