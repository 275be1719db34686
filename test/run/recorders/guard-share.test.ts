import { describe, expect, it } from "vitest";
import { valuesOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";

const TEXT = `
title: A sparse line with rare beacons
seed: "20"
duration: 4 h
warmup: 30 min
nodes: { count: 20, placement: { kind: line, spacing: 30 m, gateway: end } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 900 ms, phase: steered } }
channel: { environment: office }
sensor: { kind: vibration, every: 1 h }
protocols: { por: { search: 30 s, guard: 0.2 ms, beacon: 1 h } }
`;

function runLine(...set) {
  // With this seed, some nodes lose their lock.
  const { protocols, diagnostics } = runText(TEXT, ["seed=118", ...set]);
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

describe("two groups that locked apart", () => {
  function runGroups(duration: string) {
    const { protocols, diagnostics } = runText(TEXT, [
      "nodes.count=4",
      "protocols.por.guard=10 ms",
      "faults=[{ kind: partition, who: [node-3, node-4], at: 0 s, for: 29 min }]",
      `duration=${duration}`,
    ]);
    return { ...protocols.por.metrics, diagnostics };
  }

  it("are an unfinished start-up, although each node is locked", () => {
    const { lockedShare, lockTimeS, diagnostics } = runGroups("31 min");
    expect([lockedShare, lockTimeS]).toEqual([1, null]);
    expect(valuesOf(diagnostics, "startup-unfinished")).toEqual({ reason: "phase-lock", isSplit: true });
  });

  it("end the start-up when they merge, which is not blamed on the guard time", () => {
    const { lockTimeS, facts, diagnostics } = runGroups("8 h");
    expect(lockTimeS).toBeGreaterThan(31 * 60);
    expect(facts["out-of-step"]).toBeGreaterThan(1);
    const late = valuesOf(diagnostics, "not-settled") ?? valuesOf(diagnostics, "startup-after-warmup");
    expect(late).toMatchObject({ endS: lockTimeS });
    expect(valuesOf(diagnostics, "outside-guard")).toBeUndefined();
  });
});
