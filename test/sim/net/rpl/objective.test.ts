/** RPL under objective functions of users, however perverse. Node 0 of a graph is its gateway. */
import * as fc from "fast-check";
import { afterEach, describe, expect, it, vi } from "vitest";
import { MRHOF, type Objective } from "../../../../sim/net/rpl/objective.ts";
import { CandidateView, ETX_UNIT, INFINITE_RANK, ParentCandidates } from "../../../../sim/net/rpl/parent-candidates.ts";
import { Rpl } from "../../../../sim/net/rpl/rpl.ts";
import { RPL_DEFAULTS } from "../../../../sim/net/rpl/settings.ts";
import { World } from "../../../../sim/world.ts";
import { checkProperty } from "../../../support/properties.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../../../support/worlds.ts";

const MINUTE_US = 60_000_000;

afterEach(() => {
  vi.restoreAllMocks();
});

function worldWith(objective: Objective, nodes: number, chords: [number, number][] = [], isColdStart = true): World {
  const spec = worldOf({ ...PLAIN, nodes, chords, samples: 0, bitRate: 250_000, retries: 3 });
  const rpl = { ...RPL_DEFAULTS, objective, isColdStart };
  return new World(
    { ...spec, durationUs: 60 * MINUTE_US, routing: "rpl", rpl },
    toyProtocol(() => ({})),
  );
}

describe("an adversarial objective", () => {
  /** Its costs are free, fractional, large or infinite. They follow from the rank, or change with every call. */
  const objectives = fc
    .tuple(fc.array(fc.constantFrom(0, 0.3, 1, 2.5, 7, 1e9, Infinity), { minLength: 2, maxLength: 7 }), fc.boolean())
    .map(([costs, isErratic]) => (): Objective => {
      let calls = 0;
      return {
        cost: ({ rank, batteryLeft }) => costs[(isErratic ? calls++ : Math.floor(rank * batteryLeft)) % costs.length],
        shouldSwitch: () => true,
      };
    });
  const chords = fc.array(fc.tuple(fc.nat(7), fc.nat(7)), { maxLength: 10 });
  const forAllWorlds = (holds: (world: World) => boolean) =>
    fc.property(objectives, fc.integer({ min: 3, max: 8 }), chords, fc.boolean(), (create, ...graph) =>
      holds(worldWith(create(), ...graph)),
    );

  const hasNoLoop = (world: World): boolean => {
    const { nodes } = world.spec;
    for (let minute = 1; minute <= 20; minute++) {
      world.runUntil(minute * MINUTE_US);
      for (const start of nodes.keys()) {
        let at: number | undefined = start;
        for (const _ of nodes) at = at === undefined ? at : world.network.nextHopToGateway(at);
        if (at !== undefined) return false;
      }
    }
    return true;
  };

  it("creates no loop, unless it may choose a descendant", async () => {
    await fc.assert(forAllWorlds(hasNoLoop), { numRuns: 60 });
    const { findBest } = ParentCandidates.prototype;
    vi.spyOn(ParentCandidates.prototype, "findBest").mockImplementation(function (rivals, parent, nowUs) {
      return findBest.call(this, rivals, parent, nowUs, () => false);
    });
    expect(String((await checkProperty(forAllWorlds(hasNoLoop), { endOnFailure: true })).errorInstance)).toContain(
      "a loop",
    );
  });

  const exceedsParentsRank = fc.property(objectives, fc.array(fc.integer({ min: 128, max: 2000 })), (create, ranks) => {
    const candidates = new ParentCandidates(create());
    for (const [neighbour, rank] of ranks.entries()) candidates.updateRank(neighbour, rank, ETX_UNIT);
    const parent = candidates.chooseParent(undefined, 0, () => false);
    if (parent === undefined) return true;
    const rank = candidates.rankThrough(parent);
    return Number.isInteger(rank) && rank >= ranks[parent] + ETX_UNIT && rank < INFINITE_RANK;
  });

  it("gives a node a rank above its parent's, unless small costs are taken as they are", async () => {
    await fc.assert(exceedsParentsRank);
    vi.spyOn(CandidateView.prototype, "rankIncrease").mockImplementation(function (objective) {
      return ETX_UNIT * objective.cost(this);
    });
    expect((await checkProperty(exceedsParentsRank, { endOnFailure: true })).failed).toBe(true);
  });
});

describe("an objective", () => {
  it("sees the rank and ETX in units of one hop, the signal strength and the node's charge", () => {
    const seen: number[][] = [];
    const cost: Objective["cost"] = ({ rank, etx, signalStrengthDbm, batteryLeft }) =>
      seen.push([rank, etx, signalStrengthDbm!, batteryLeft]);
    new ParentCandidates({ ...MRHOF, cost }, false, () => 0.25).updateRank(1, 3 * ETX_UNIT, 1.5 * ETX_UNIT, -80);
    expect(seen).toEqual([[3, 1.5, -80, 0.25]]);
  });

  it("decides when a usable parent is left, but cannot keep an unusable one", () => {
    const shouldSwitch = vi.fn(({ betterForUs }) => betterForUs >= 5);
    const candidates = new ParentCandidates({ cost: ({ rank }) => (rank > 4 ? Infinity : 1), shouldSwitch });
    const choose = (nowUs: number) => candidates.chooseParent(1, nowUs, () => false);
    candidates.updateRank(1, 4 * ETX_UNIT, ETX_UNIT);
    candidates.updateRank(2, ETX_UNIT, ETX_UNIT);
    expect([choose(10), choose(14), choose(15)]).toEqual([1, 1, 2]);
    expect(shouldSwitch).toHaveBeenLastCalledWith({ gain: 3, betterForUs: 5 });
    shouldSwitch.mockReturnValue(false);
    candidates.updateRank(1, 5 * ETX_UNIT, ETX_UNIT);
    expect(choose(16)).toBe(2);
  });

  it("that reads the charge has its present value in every DIO, unless only events update it", () => {
    const lagsBehind = (): boolean => {
      const world = worldWith({ ...MRHOF, cost: ({ batteryLeft }) => 2 - batteryLeft }, 2, [], false);
      const chargeNow = () => 1 - world.kernel.nowUs / world.spec.durationUs;
      world.depletion.readShareLeft = chargeNow;
      const errors: number[] = [];
      const { sendToNeighbour } = Rpl.prototype;
      const spy = vi.spyOn(Rpl.prototype, "sendToNeighbour").mockImplementation(function (node, to, message) {
        if (node === 1 && to === undefined && message[0] === 1)
          errors.push(256 * message[3] + message[4] - ETX_UNIT * (3 - chargeNow()));
        sendToNeighbour.call(this, node, to, message);
      });
      world.run();
      spy.mockRestore();
      expect(errors.length).toBeGreaterThan(5);
      return errors.some((error) => Math.abs(error) > 0.5);
    };
    expect(lagsBehind()).toBe(false);
    vi.spyOn(ParentCandidates.prototype, "dependsOnCharge", "get").mockReturnValue(false);
    expect(lagsBehind()).toBe(true);
  });
});
