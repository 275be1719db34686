// A node is up exactly when no reason keeps it down, and the log of its outages adds up to what the energy ledger did not bill.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import type { WorldFault } from "../../../sim/faults/fault.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { outages, withOutages } from "../../support/drawn-faults.ts";
import { violationsOf } from "../../support/invariants.ts";
import { flooder, silent, toyProtocol } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf, worldRecipe } from "../../support/worlds.ts";

const { receiveA } = boardCatalogue.nrf52840.radios.ieee802154;
const S = 1_000_000;
const NODE = 1;
/** It is dark for 10 s, and then bright for 10 s. */
const PANEL = { stepUs: S, restart: 0.2, currentA: (step) => (step % 20 >= 10 ? 2 * receiveA : 0) };

/** Gives each sensor a battery for 4 s. With the panel, a node that boots at 0 is empty from 4 to 11 s, and from 24 to 31 s. */
function withBatteries(spec: WorldSpec, panel?, leakA = 0): WorldSpec {
  const battery = createLinearBattery(4 * receiveA, { leakA, shelfLifeS: 1e9 });
  const nodes = spec.nodes.map((node) => (node.isGateway ? node : { ...node, battery, ...(panel && { panel }) }));
  return { ...spec, nodes, durationUs: 40 * S };
}

function down(fromS: number, toS?: number, keepsMemory = false): WorldFault[] {
  const fault = { kind: "down", node: NODE, atUs: fromS * S, isForGood: toS === undefined } as const;
  if (toS === undefined) return [fault];
  return [
    { ...fault, untilUs: toS * S },
    { kind: "up", node: NODE, atUs: toS * S, keepsMemory },
  ];
}

function simulate(spec: WorldSpec, faults: WorldFault[], protocol = silent(0)): World {
  const world = new World({ ...spec, faults: faults.toSorted((a, b) => a.atUs - b.atUs) }, protocol);
  world.run();
  return world;
}

const SOLAR = withBatteries(worldOf(PLAIN), PANEL);
const outagesOf = (world: World) =>
  world.power.outagesOf(NODE).map(({ reason, fromUs, toUs }) => [reason, fromUs / S, toUs / S]);

describe("the log's downtime", () => {
  const supplies = fc.constantFrom<(spec: WorldSpec) => WorldSpec>(
    (spec) => spec,
    (spec) => withBatteries(spec),
    (spec) => withBatteries(spec, PANEL),
    (spec) => withBatteries(spec, PANEL, receiveA / 50),
  );

  it("equals the ledger's under any faults, with empty batteries and with panels", async () => {
    let overlaps = 0;
    await fc.assert(
      fc.property(worldRecipe, supplies, outages, (recipe, supply, drawn) => {
        const worlds: World[] = [];
        const spec = withOutages(supply(worldOf(recipe)), drawn);
        expect(violationsOf(spec, flooder(50), (world) => worlds.push(world))).toEqual([]);
        const [{ power }, { nodes, durationUs }] = [worlds[0], spec];
        const byReasonUs = (node) =>
          power.downtimeUs(node, durationUs, "empty") + power.downtimeUs(node, durationUs, "fault");
        if (nodes.some((_, node) => byReasonUs(node) > power.downtimeUs(node, durationUs))) overlaps++;
      }),
      { numRuns: 80 },
    );
    expect(overlaps).toBeGreaterThan(5);
  });

  it("fails the invariant if a fault during a solar outage is not logged", () => {
    const forgetFaults = ({ power }: World) => {
      const all = power.outagesOf.bind(power);
      power.outagesOf = (node) => all(node).filter(({ reason }) => reason !== "fault");
    };
    const spec = { ...SOLAR, faults: down(6, 15) };
    expect(violationsOf(spec, silent(0))).toEqual([]);
    expect(violationsOf(spec, silent(0), forgetFaults)).toHaveLength(1);
  });
});

describe("a fault that begins during a solar outage", () => {
  it("has its own time, and the two count once together", () => {
    const world = simulate(SOLAR, down(6, 15));
    expect(outagesOf(world)).toEqual([
      ["empty", 4, 11],
      ["fault", 6, 15],
      ["empty", 24, 31],
    ]);
    const downS = (reason?) => world.power.downtimeUs(NODE, 20 * S, reason) / S;
    expect([downS("empty"), downS("fault"), downS()]).toEqual([7, 9, 11]);
    expect(world.effectiveFaults.size).toBe(1);
  });

  it("has no effect if it ends before the battery has recharged", () => {
    const world = simulate(SOLAR, down(6, 8));
    expect(world.digest.total()).toBe(simulate(SOLAR, []).digest.total());
    expect(world.effectiveFaults.size).toBe(0);
  });

  it("is the node's death if it lasts for good, which ends the wait for the sun", () => {
    const world = simulate(SOLAR, down(6));
    expect(world.diedUs[NODE]).toBe(6 * S);
    expect(outagesOf(world)).toEqual([
      ["empty", 4, 6],
      ["fault", 6, Infinity],
    ]);
  });
});

describe("a fault before a node's boot time", () => {
  const late = { ...worldOf(PLAIN), durationUs: 40 * S };
  const spec = { ...late, nodes: late.nodes.map((node) => ({ ...node, bootUs: 5 * S })) };

  it("counts from that time on", () => {
    expect(simulate(spec, down(2, 9)).power.downtimeUs(NODE, 40 * S)).toBe(4 * S);
  });

  it("is no outage if it has ended by then", () => {
    expect(outagesOf(simulate(spec, down(2, 5)))).toEqual([]);
  });

  it("is no death, since the node never ran", () => {
    expect(simulate(spec, down(2)).diedUs[NODE]).toBe(Infinity);
  });
});

it("a fault does nothing to a node whose battery is empty for good", () => {
  const world = simulate(withBatteries(worldOf(PLAIN)), [...down(6, 9), ...down(12)]);
  expect(outagesOf(world)).toEqual([["empty", 4, Infinity]]);
  expect([world.diedUs[NODE], world.effectiveFaults.size]).toEqual([4 * S, 0]);
});

describe("a node's state", () => {
  function restoredAfter(spec: WorldSpec, faults: WorldFault[]) {
    const restored = [];
    const inner = toyProtocol(() => ({ snapshot: () => ({ flash: true, ram: true }) }));
    simulate({ ...spec, durationUs: 20 * S }, faults, {
      ...inner,
      storedOf: ({ flash }) => ({ flash }),
      restore(host, state) {
        if (host.name === spec.nodes[NODE].name) restored.push(state);
        return inner.create(host);
      },
    });
    return restored;
  }

  it("keeps its flash, and loses its RAM, when the battery runs empty", () => {
    expect(restoredAfter(SOLAR, [])).toEqual([{ flash: true }]);
  });

  it("keeps its RAM through a fault with kept memory, unless the battery was empty too", () => {
    expect(restoredAfter(worldOf(PLAIN), down(6, 15, true))).toEqual([{ flash: true, ram: true }]);
    expect(restoredAfter(SOLAR, down(6, 15, true))).toEqual([{ flash: true }]);
  });
});
