import { describe, expect, it } from "vitest";
import { withLevelsForQuestion } from "../../../src/run/diagnoses/relevance.ts";
import { runText } from "../../support/scenarios.ts";

const SITE = `
seed: 1
duration: 1 h
nodes: { count: 9, gateways: 0, placement: { kind: grid, spacing: 25 m }, clockDrift: 20 ppm }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms, phase: steered } }
protocols: { por: { strength: 0.05 } }
show: [residual jitter]`;
const WANDERING =
  "faults=[{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }]";

function jitterOf(...set: string[]) {
  const { diagnostics, protocols } = runText(SITE, set);
  const found = diagnostics.find(({ code, values }) => code === "not-settled" && values.reason === "jitter");
  return { found, jitterUs: protocols.por.metrics.residualJitterUs };
}

describe("a jitter that still changes", () => {
  it.each([0.05, 0.5])("gets a warning whose warm-up gives the settled figure, at a strength of %f", (strength) => {
    const set = `protocols.por.strength=${strength}`;
    const early = jitterOf(set);
    expect(early.found).toMatchObject({ level: "warning", path: "warmup" });
    const { suggestedWarmupS, suggestedDurationS } = early.found.values;
    const advised = jitterOf(set, `warmup=${suggestedWarmupS} s`, `duration=${suggestedDurationS} s`);
    const late = jitterOf(set, "warmup=15 h", "duration=16 h");
    expect([advised.found, late.found]).toEqual([undefined, undefined]);
    expect(advised.jitterUs).toBeLessThan(2 * late.jitterUs + 1);
    expect(early.jitterUs).toBeGreaterThan(10 * late.jitterUs);
  });

  it("is a note unless a table shows it: by name, or because a sweep varies the lock", () => {
    const { found } = jitterOf("show=null");
    const sweeping = (path: string) => ({ axes: [{ paths: [path], steps: [[1], [2]], isChoice: true }] });
    const levels = [
      {},
      sweeping("protocols.resonance.threshold"),
      { expect: ["neighbour offset <= 100 µs"] },
      sweeping("protocols.por.strength"),
      sweeping("protocols.resonance.phase.beacon"),
    ].map((question) => withLevelsForQuestion([found], question)[0].level);
    expect([found.level, ...levels]).toEqual(["note", "note", "note", "warning", "warning", "warning"]);
  });

  it.each(["for: 1 min", "kind: clock, for: 1 min, drift: 1 ppm"])(
    "suggests no warm-up that would hide the fault { %s }",
    (fault) => {
      const { found } = jitterOf(`faults=[{ who: node-1, at: 30 min, ${fault} }]`, "duration=3 h");
      expect([found.level, found.values.suggestedWarmupS]).toEqual(["note", undefined]);
    },
  );

  it("suggests a warm-up where the drift describes the site", () => {
    expect(jitterOf(WANDERING, "protocols.por.strength=0.5").found.values.suggestedWarmupS).toBeGreaterThan(0);
  });

  it("is not mistaken for the swings of an unstable lock, which no warm-up ends", () => {
    const unstable = ["protocols.por.strength=2", "nodes.count=6", "warmup=2 h", "duration=4 h"];
    for (const seed of [1, 2, 3]) {
      const { found, jitterUs } = jitterOf(...unstable, `seed=${seed}`);
      expect(jitterUs).toBeGreaterThan(500);
      expect(found).toBeUndefined();
    }
  });

  it("is not mistaken for the swings that wandering clocks cause", () => {
    for (const seed of [1, 2, 3])
      expect(jitterOf(WANDERING, `seed=${seed}`, "warmup=8 h", "duration=12 h").found).toBeUndefined();
  });
});
