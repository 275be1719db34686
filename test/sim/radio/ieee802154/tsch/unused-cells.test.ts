// The processor time of the root rule's unused sending cells.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { POWER_STATE } from "../../../../../sim/energy/ledger.ts";
import { countCells, isActive } from "../../../../../sim/radio/ieee802154/modes/tsch/schedule.ts";
import { UNUSED_CELL_US } from "../../../../../sim/radio/ieee802154/wake-up-charge.ts";
import { World } from "../../../../../sim/world.ts";
import { build } from "../../../../../src/run/setup/build.ts";
import { scenarioOf } from "../../../../support/scenarios.ts";

const LINE = `title: A gateway, its neighbour, and a node behind that
duration: 1 h
warmup: 0 s
nodes: { count: 2, bootSpread: 0 s }
topology: { kind: line, gateway: first }
radio:
  kind: ieee802154
  listening: { kind: tsch, schedule: { kind: orchestra, unicastSlotframe: 223, broadcastSlotframe: 2459, rootRule: true } }
routing: known
traffic: { kind: periodic, every: 10 min, size: 8 B }
protocols: { p: { kind: send-all, route: tree } }
`;
const SLOTS_PER_H = 360_000;
const schedule = (setting: string) => `radio.listening.schedule.${setting}`;

/** By node name: the wake-ups for unused cells. */
function wakeUps(...set: string[]): Record<string, number> {
  const { world: spec, protocols } = build(scenarioOf(LINE, set), () => "");
  const world = new World(spec, protocols[0].protocol, []);
  world.run();
  const cpuUs = (node: number) => world.ledger.residency(node, POWER_STATE.cpu, spec.durationUs);
  return Object.fromEntries(spec.nodes.map(({ name }, node) => [name, cpuUs(node) / UNUSED_CELL_US]));
}

it.each([7, 43])("only the gateway's neighbour wakes, once in %d slots", (slots) => {
  const { "node-1": neighbour, ...others } = wakeUps(schedule(`rootSlotframe=${slots}`));
  expect(neighbour / (SLOTS_PER_H / slots)).toBeCloseTo(0.99, 1.5);
  expect(Object.values(others)).toEqual([0, 0]);
});

it("no node wakes without the root rule", () => {
  expect(Object.values(wakeUps(schedule("rootRule=false")))).toEqual([0, 0, 0]);
});

it("a cell that carries a frame is not unused", () => {
  const set = ["nodes.count=1", "duration=5 min"];
  const [quiet, busy] = [wakeUps(...set), wakeUps(...set, "traffic.every=140 ms")];
  expect(busy["node-1"] / quiet["node-1"]).toBeCloseTo(0.5, 1);
});

it("a node does not wake for its cells while it scans", () => {
  const outage = "faults=[{ kind: down, who: gateways, at: 10 min, for: 30 min }]";
  // It leaves after 2 min, and finds a beacon within minutes.
  expect(wakeUps("nodes.count=1", outage)["node-1"] / (SLOTS_PER_H / 7)).toBeCloseTo(0.5, 1);
});

it("a node that has turned to another parent drops its cell after 2 h", () => {
  const cut = "faults=[{ kind: partition, who: [node-1], from: [gateway], at: 1 h }]";
  const counts = wakeUps("topology={ kind: complete }", "routing=rpl", "duration=5 h", cut);
  expect(counts["node-1"] / counts["node-2"]).toBeCloseTo(3 / 5, 1);
});

it("counts a cell's slots in any interval", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 20 }), fc.nat(), fc.nat(100), fc.nat(100), (length, slot, from, until) => {
      const cell = { length, slot: slot % length, channelOffset: 0 };
      const slots = Array.from({ length: until }, (_, asn) => asn).filter((asn) => asn >= from && isActive(cell, asn));
      expect(countCells(cell, from, until)).toBe(slots.length);
    }),
  );
});
