/** Nodes that join their network later. */
import { describe, expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

const MIN = 60e6;
const PROTOCOLS = "mqtt: , deadband: { delta: 0.1 °C }, resonance: { threshold: 0.005, route: tree }";

/** Each reaches its neighbours only. */
const LINE = `nodes: { count: 5, gateways: 1, placement: { kind: grid, columns: 6, spacing: 60 m } }
radio: { kind: ieee802154, listening: always-on }`;
/** Behind node-14 and node-17 are four nodes, of which two reach other relays as well. */
const FIELD = `nodes: { count: 24, gateways: 1, mains: relays, placement: { kind: grid, spacing: 55 m, columns: 5 } }
radio: { kind: ieee802154, leaves: sleepy-leaf }`;

const scenario = (faults: readonly object[], nodes: string) => `
title: Joining
duration: 40 min
${nodes}
sensor: { kind: episodes, every: 10 s, baseline: 20 °C, noise: 0.1 °C, episode: { every: 8 min, lasts: 2 min, magnitude: [5 °C, 10 °C] } }
audience: { who: sink, tolerance: 1 °C, alarm: { outside: [16 °C, 24 °C] }, grace: 1 min }
encoder: { kind: level-hdc, dimensions: 64, range: [0 °C, 40 °C] }
protocols: { ${PROTOCOLS} }
faults: ${JSON.stringify(faults)}`;

/** Who was heard of by the gateway, by protocol and minute. */
function watched(faults: readonly object[], nodes = LINE) {
  const heard: { [protocol: string]: { readonly name: string; readonly atMin: number }[] } = {};
  const result = runText(scenario(faults, nodes), [], {
    observers: (protocol) => {
      const all: { name: string; atMin: number }[] = [];
      heard[protocol] = all;
      return [{ delivered: (_, name, _ms, _value, _hops, atUs) => all.push({ name, atMin: atUs / MIN }) }];
    },
  });
  const between = (protocol: string, fromMin: number, untilMin: number) =>
    new Set(heard[protocol]!.filter(({ atMin }) => atMin >= fromMin && atMin < untilMin).map(({ name }) => name));
  return { result, between, protocols: Object.keys(heard) };
}

describe("a node that is added", () => {
  const plain = watched([]);
  const later = watched([{ kind: "added", who: ["node-5"], at: "20 min" }]);

  it("is not there before, and costs and misses nothing", () => {
    for (const protocol of later.protocols) {
      expect([...later.between(protocol, 0, 20)]).not.toContain("node-5");
      expect([...later.between(protocol, 23, 40)]).toContain("node-5");
      const [before, after] = [plain, later].map(({ result }) => result.protocols[protocol]!.metrics);
      expect(after!.trueEvents).toBeLessThan(before!.trueEvents);
      expect(after!.missedEvents).toBe(before!.missedEvents);
      expect(after!.energyJ).toBeLessThan(before!.energyJ);
    }
    expect(later.result.warnings.join()).not.toContain("changed nothing");
  });

  it("relays from then on, and nobody waits for it who has another way", () => {
    const { between, protocols } = watched([{ kind: "added", who: ["node-14", "node-17"], at: "20 min" }], FIELD);
    const all = Array.from({ length: 24 }, (_, i) => `node-${i + 1}`);
    const without = (protocol: string, fromMin: number, untilMin: number) =>
      all.filter((name) => !between(protocol, fromMin, untilMin).has(name));
    // Resonance may have nothing to say for a while.
    for (const protocol of protocols.filter((name) => name !== "resonance")) {
      expect(without(protocol, 0, 20)).toEqual(["node-14", "node-17", "node-20", "node-21"]);
      expect(without(protocol, 20, 40)).toEqual([]);
    }
  });
});
