// Without a filter, each sample is published, dropped at its source, or still in its batch, whatever outages its node has.
import * as fc from "fast-check";
import { afterEach, expect, it, vi } from "vitest";
import { World } from "../../sim/world.ts";
import { assertProperty, checkProperty, reach } from "../support/properties.ts";
import { runText } from "../support/scenarios.ts";

const SITE = `
duration: 3 h
nodes: { count: 3, placement: { kind: grid, spacing: 10 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s } }
sensor: { kind: vibration, every: 1 min }`;
const BATCHING = ["mqtt", "mqtt-sn", "coap", "send-all", "send-all, phase: {}"];

afterEach(() => {
  vi.restoreAllMocks();
});

const faults = fc.constantFrom(
  "{ pick: 1, every: 20 min, for: 1 s }",
  "{ pick: 1, every: 20 min, for: 5 min, memory: kept }",
  "{ pick: 2, at: 100 min, for: 10 min }",
  "{ pick: 1, at: 100 min }",
);

const accounting = fc.property(fc.constantFrom(...BATCHING), faults, fc.nat(99), (kind, fault, seed) => {
  const runs = vi.spyOn(World.prototype, "runUntil").mockClear();
  const set = [`seed=${seed}`, `faults=[${fault}]`, `protocols={ p: { kind: ${kind}, batch: 30 min } }`];
  const { samples, updates, droppedAtSource, facts } = runText(SITE, set).protocols.p.metrics;
  const [world] = runs.mock.contexts;
  const living = [...world.spec.nodes.keys()].filter((node) => world.power.diedUs[node] === Infinity);
  const waiting = living.reduce((sum, node) => sum + world.protocolNode(node).pendingReadings(), 0);
  reach(facts.erased > 0 ? "readings are erased" : "none is erased");
  expect(updates + droppedAtSource + waiting).toBe(samples);
  if (fault.includes("kept")) expect(facts.erased).toBeUndefined();
});

it("every sample is accounted for under outages", () =>
  assertProperty(["readings are erased", "none is erased"], accounting, { numRuns: 30 }));

it("an engine that forgets erased readings breaks that law", async () => {
  vi.spyOn(World.prototype, "noteErased").mockReturnValue(undefined);
  expect((await checkProperty(accounting, { numRuns: 10, endOnFailure: true })).failed).toBe(true);
});

it("erased readings lower the PDR, and are named as its cause", () => {
  const set = [
    "faults=[{ pick: 1, every: 20 min, for: 1 s }]",
    "protocols={ p: { kind: mqtt, qos: 1, batch: 30 min } }",
  ];
  const { protocols, diagnostics } = runText(SITE, set);
  const { deliveries, deliveryRatio, facts } = protocols.p.metrics;
  expect(deliveryRatio).toBeCloseTo(deliveries / (deliveries + facts.erased), 2);
  expect(deliveryRatio).toBeLessThan(0.9);
  expect(diagnostics.map(({ values }) => values.cause)).toContain("erased");
});
