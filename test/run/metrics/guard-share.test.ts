import { describe, expect, it } from "vitest";
import { valuesOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";

const TEXT = `
title: A sparse line with rare beacons
seed: "21"
duration: 4 h
warmup: 30 min
nodes: { count: 20, placement: { kind: line, spacing: 30 m, gateway: end } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 900 ms, phase: steered } }
channel: { environment: office }
sensor: { kind: vibration, every: 1 h }
protocols: { por: { search: 30 s, guard: 2 ms, beacon: 1 h } }
`;

function runLine(...set) {
  const { protocols, diagnostics } = runText(TEXT, set);
  const { facts, withinGuardShare } = protocols.por.metrics;
  return { lostLocks: facts["out-of-step"] ?? 0, withinGuardShare, warning: valuesOf(diagnostics, "outside-guard") };
}

describe("lost phase locks", () => {
  it("are counted and warned of, although nearly all nodes are within the guard time", () => {
    const { lostLocks, withinGuardShare, warning } = runLine();
    expect(withinGuardShare).toBeGreaterThan(0.95);
    expect(lostLocks).toBeGreaterThan(5);
    expect(warning).toMatchObject({ lostLocks });
  });

  it("end with a longer guard time", () => {
    expect(runLine("protocols.por.guard=10 ms")).toMatchObject({ lostLocks: 0, warning: undefined });
  });

  it.each([
    "{ kind: clock, at: 239 min, for: 10 s, drift: 0.4 ppm }",
    "{ kind: sensor-stuck, who: node-1, at: 2 h, for: 1 min }",
    "{ kind: jammed, who: node-6, at: 20 min, for: 1 ms }",
  ])("are not excused by %s", (fault) => {
    const { lostLocks, warning } = runLine(`faults=[${fault}]`);
    expect(warning).toMatchObject({ lostLocks });
  });

  it("are expected under other faults", () => {
    const { lostLocks, warning } = runLine("faults=[{ kind: delayed, at: 239 min, for: 10 s }]");
    expect(lostLocks).toBeGreaterThan(5);
    expect(warning).toBeUndefined();
  });
});
