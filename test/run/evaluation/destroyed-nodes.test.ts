import { describe, expect, it } from "vitest";
import { AlignmentRecord } from "../../../src/run/recorders/alignment-record.ts";
import { runText } from "../../support/scenarios.ts";

const SITE = {
  title: "Three sensors",
  duration: "30 min",
  nodes: { count: 3, placement: { kind: "grid", spacing: "10 m" } },
  radio: "ieee802154",
  sensor: {
    kind: "episodes",
    every: "20 s",
    baseline: 20,
    noise: 0.1,
    episode: { every: "4 min", lasts: "1 min", magnitude: [8, 10] },
  },
  audience: { who: "sink", alarm: { outside: [16, 24] } },
  protocols: ["send-all"],
};

function metricsWith(fault: object, changes: object = {}) {
  const faults = [{ who: "node-3", ...fault }];
  return Object.values(runText(JSON.stringify({ ...SITE, faults, ...changes })).protocols)[0].metrics;
}

describe("a node that a fault destroys", () => {
  it.each(["0 s", "10 min"])("has no readings or alarms from %s on, unlike one in an outage", (at) => {
    const [destroyed, down] = [metricsWith({ at }), metricsWith({ at, for: "1 h" })];
    expect(down.missedEvents).toBeGreaterThan(0);
    expect(destroyed).toMatchObject({ missedEvents: 0, missedAnomalousSamples: 0 });
    expect(destroyed.events).toBe(down.events - down.missedEvents);
    expect(destroyed.overallNrmse).toBeLessThan(down.overallNrmse / 2);
  });

  it("does not hold up phase locking or alignment if it never boots", () => {
    const { lockTimeS, alignTimeS } = metricsWith(
      { at: "0 s" },
      {
        radio: { kind: "ieee802154", listening: "lpl" },
        encoder: { kind: "level-hdc", dimensions: 16, range: [0, 40] },
        protocols: { resonance: { threshold: 0.1, phase: {}, alignment: { anchors: 32 } } },
      },
    );
    expect([lockTimeS, alignTimeS]).toEqual([expect.any(Number), expect.any(Number)]);
  });

  it("completes the alignment if it was the last unaligned node", () => {
    const record = new AlignmentRecord(2, new Set());
    for (const node of [0, 1]) record.booted(node, 0);
    record.noted(0, "alignment-error", 1, 0, 0.1);
    record.died(1, 2);
    record.exclude(1, 2);
    expect(record.alignedUs).toBe(2);
  });
});
