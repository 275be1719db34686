/** Nodes that join their network later. */
import { describe, expect, it } from "vitest";
import { valuesOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";

const MIN = 60e6;
const PROTOCOLS = "mqtt: , deadband: { delta: 0.1 °C }, resonance: { threshold: 0.005, route: tree }";

/** Each node reaches only its adjacent nodes. */
const LINE = `nodes: { count: 5, gateways: 1, placement: { kind: grid, columns: 6, spacing: 60 m } }
radio: { kind: ieee802154, listening: always-on }`;
/** Behind node-14 and node-17 are four nodes, of which three reach other relays as well. */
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

/** Runs the scenario and records which nodes' messages the gateway received, by protocol and minute. */
function simulate(faults: readonly object[], nodes = LINE) {
  const received: { [protocol: string]: { readonly name: string; readonly atMin: number }[] } = {};
  const result = runText(scenario(faults, nodes), [], {
    observers: (protocol) => {
      const all: { name: string; atMin: number }[] = [];
      received[protocol] = all;
      return [{ delivered: (_, name, _ms, _value, _hops, atUs) => all.push({ name, atMin: atUs / MIN }) }];
    },
  });
  const nodesHeard = (protocol: string, { fromMin, untilMin }) =>
    new Set(received[protocol]!.filter(({ atMin }) => atMin >= fromMin && atMin < untilMin).map(({ name }) => name));
  return { result, nodesHeard, protocols: Object.keys(received) };
}

describe("a node that is added", () => {
  const plain = simulate([]);
  const later = simulate([{ kind: "added", who: ["node-5"], at: "20 min" }]);

  it("sends nothing, uses no energy and misses no events before it joins", () => {
    for (const protocol of later.protocols) {
      expect([...later.nodesHeard(protocol, { fromMin: 0, untilMin: 20 })]).not.toContain("node-5");
      expect([...later.nodesHeard(protocol, { fromMin: 23, untilMin: 40 })]).toContain("node-5");
      const [before, after] = [plain, later].map(({ result }) => result.protocols[protocol]!.metrics);
      expect(after!.trueEvents).toBeLessThan(before!.trueEvents);
      expect(after!.missedEvents).toBe(before!.missedEvents);
      expect(after!.energyJ).toBeLessThan(before!.energyJ);
    }
    expect(valuesOf(later.result.diagnostics, "ineffective-faults")).toBeUndefined();
  });

  it("relays once it has joined, and nodes with an alternative route use that until then", () => {
    const { nodesHeard, protocols } = simulate([{ kind: "added", who: ["node-14", "node-17"], at: "20 min" }], FIELD);
    const all = Array.from({ length: 24 }, (_, i) => `node-${i + 1}`);
    const unheard = (protocol: string, period) => all.filter((name) => !nodesHeard(protocol, period).has(name));
    // Resonance may suppress all of a node's samples for a while.
    for (const protocol of protocols.filter((name) => name !== "resonance")) {
      expect(unheard(protocol, { fromMin: 0, untilMin: 20 })).toEqual(["node-14", "node-17", "node-21"]);
      expect(unheard(protocol, { fromMin: 20, untilMin: 40 })).toEqual([]);
    }
  });
});
