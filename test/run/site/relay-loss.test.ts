// `relayLoss` predicts from the routing tree what the failure of a relay does. The main relay is the one with most nodes behind it.
// `vital` counts the relays whose loss disconnects a node, `behind` the nodes routed through the main relay, and `stranded` those
// of them without another path. Routes are static, so all nodes behind a failed relay go unheard (`unheardAfterFaults`).
import { expect, it } from "vitest";
import { buildWorld } from "../../../src/run/setup/world.ts";
import { relayLoss } from "../../../src/run/site/relay-loss.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const scenarioText = (kind, gateways = 1) => `
title: Relays
duration: 1 h
nodes: { count: 6, gateways: ${gateways} }
topology: { kind: ${kind}, gateway: first, link: { kind: ideal, latency: 5 ms } }
sensor: { kind: vibration, every: 1 min }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { mqtt: , deadband: { delta: 0 Hz } }
faults: [{ kind: down, who: main-relay, at: 10 min }]`;

const lossIn = ({ kind, gateways }) => relayLoss(buildWorld(scenarioOf(scenarioText(kind, gateways)), () => "").world);

it("counts the nodes behind a relay, and those without an alternative route", () => {
  const line = lossIn({ kind: "line" });
  expect(line.vital).toBe(line.relays);
  expect(line.stranded).toBe(line.behind);
  const ring = lossIn({ kind: "ring" });
  expect(ring).toMatchObject({ vital: 0, stranded: 0 });
  expect(ring.behind).toBeGreaterThan(0);
  expect(lossIn({ kind: "ring", gateways: 6 })).toMatchObject({ relays: 0, vital: 0, behind: 0, stranded: 0 });
});

it.each([
  ["line", 1],
  ["ring", 1],
  ["line", 2],
  ["ring", 2],
])("predicts how many nodes are cut off when the main relay fails: %s, gateways: %i", (kind, gateways) => {
  const { protocols, faults } = runText(scenarioText(kind, gateways));
  expect(faults[0].who).toHaveLength(1);
  for (const { metrics } of Object.values(protocols))
    expect(metrics.unheardAfterFaults).toBe(lossIn({ kind, gateways }).behind);
  // Control: if the leaves fail instead, the prediction does not hold.
  const other = runText(scenarioText(kind, gateways), [`faults=[{ who: leaves, at: 10 min }]`]);
  expect(other.protocols.mqtt.metrics.unheardAfterFaults).not.toBe(lossIn({ kind, gateways }).behind);
});
