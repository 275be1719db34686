// Compares the energy ledger (the simulator's time per node and power state) with an independent recount from a log of all frames
// (`AirDiary`). A recipe holds the parameters of a random network of 2 to 7 nodes, on abstract links (`worldOf`) or on IEEE 802.15.4
// (`radioWorldOf`); some batteries run out. In the ledger "sleep" is the base load, which runs whenever a node is alive.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { radioFiguresForMedium } from "../../models/board/board.ts";
import { POWER_STATE, type PowerState } from "../../sim/energy/ledger.ts";
import type { Protocol } from "../../sim/host.ts";
import type { LinkMediumSpec } from "../../sim/net/link-spec.ts";
import { World } from "../../sim/world.ts";
import type { WorldSpec } from "../../sim/world-spec.ts";
import { RunRecord } from "../../src/run/recorders/run-record.ts";
import { protocol as mqtt } from "../sim/protocol/baseline/mqtt/support.ts";
import { observedMetrics } from "../support/observed-metrics.ts";
import { radioRecipe, radioWorldOf } from "../support/radio-worlds.ts";
import { AirDiary, measure as coveredUsExcluding, lockedUs, type Span } from "../support/recount.ts";
import { flooder } from "../support/toy-protocols.ts";
import { worldOf, worldRecipe } from "../support/worlds.ts";

const RUNS = { numRuns: 40 };
const [FLOOD_ABOVE, OPERATIONS_PER_SAMPLE] = [40, 100_000];
const PROTOCOLS: readonly Protocol[] = [
  flooder(FLOOD_ABOVE, OPERATIONS_PER_SAMPLE),
  mqtt({ qos: 1, keepAlive: 3_000_000 }),
];
const anyProtocol = fc.constantFrom(...PROTOCOLS);
/** All receivers are always on, including the gateways', as they are on wired links. */
const alwaysOn = radioRecipe.map((recipe) => ({ ...recipe, listening: "always-on" as const, sleepyLeaves: false }));

function observe(spec: WorldSpec, protocol: Protocol) {
  const frameLog = new AirDiary(spec);
  const record = new RunRecord({ nodes: spec.nodes, subscribers: Int32Array.from(spec.nodes.keys()) });
  const world = new World(spec, protocol, [frameLog, record]);
  world.run();
  return { world, frameLog, record };
}

/** Describes each state residency in the ledger that differs from the frame log. */
function disagreements(spec: WorldSpec, world: World, frameLog: AirDiary): string[] {
  const transmittedUs = frameLog.transmittedUs();
  return spec.nodes.flatMap(({ name }, node) => {
    const { fromUs, toUs } = frameLog.aliveOf(node);
    const ledgerUs = (state: PowerState) => world.ledger.residency(node, state, world.kernel.nowUs);
    const expected = {
      sleep: toUs - fromUs,
      transmit: transmittedUs[node],
      listen: toUs - fromUs - transmittedUs[node],
    };
    return (["sleep", "transmit", "listen"] as const).flatMap((state) =>
      ledgerUs(POWER_STATE[state]) === expected[state]
        ? []
        : [`${name} ${state} ${ledgerUs(POWER_STATE[state])}, seen ${expected[state]}`],
    );
  });
}

describe("transmit, listen and alive times", () => {
  it("match the observed frames exactly on links, including nodes that die", async () => {
    await fc.assert(
      fc.property(worldRecipe, anyProtocol, (recipe, protocol) => {
        const spec = worldOf(recipe);
        const { world, frameLog } = observe(spec, protocol);
        expect(disagreements(spec, world, frameLog)).toEqual([]);
      }),
      RUNS,
    );
  });

  it("match the observed frames exactly on radios, including nodes that die", async () => {
    await fc.assert(
      fc.property(alwaysOn, anyProtocol, (recipe, protocol) => {
        const spec = radioWorldOf(recipe);
        const { world, frameLog } = observe(spec, protocol);
        expect(disagreements(spec, world, frameLog)).toEqual([]);
      }),
      RUNS,
    );
  });

  it("fail the comparison if the ledger is deliberately off by one microsecond", async () => {
    const spec = radioWorldOf({
      ...(await fc.sample(alwaysOn, { seed: 1, numRuns: 1 }))[0],
      samples: 5,
      capacityC: 7200,
    });
    const { world, frameLog } = observe(spec, PROTOCOLS[0]);
    // Moves 1 µs of node 1 from listening to transmitting, so both states disagree.
    world.ledger.book(1, POWER_STATE.transmit, 1);
    world.ledger.book(1, POWER_STATE.listen, -1);
    expect(disagreements(spec, world, frameLog)).toHaveLength(2);
  });
});

describe("receive time", () => {
  it("on radios equals the time for which observed frames lock the receiver", async () => {
    let totalLockedUs = 0;
    await fc.assert(
      fc.property(alwaysOn, anyProtocol, (recipe, protocol) => {
        // 7200 C is 2000 mAh, so no node dies.
        const spec = radioWorldOf({ ...recipe, capacityC: 7200 });
        const { world, frameLog } = observe(spec, protocol);
        lockedUs(spec, frameLog).forEach((us, node) => {
          if (us === undefined) return;
          totalLockedUs += us;
          expect(world.receivingChargeC(node)).toBe(world.ledger.chargeOfC(node, POWER_STATE.listen, us));
        });
      }),
      RUNS,
    );
    expect(totalLockedUs).toBeGreaterThan(0);
  });

  it("on fixed-latency links equals the arrival time outside the node's own transmissions, or less if receptions overlap", async () => {
    let exact = 0;
    let overlapped = 0;
    await fc.assert(
      fc.property(worldRecipe, anyProtocol, fc.constantFrom(250_000, 5000), (recipe, protocol, bitRate) => {
        const spec = worldOf({ ...recipe, bitRate, latencyUs: [5000, 5000] });
        const { world, frameLog } = observe(spec, protocol);
        spec.nodes.forEach((_, node) => {
          const arrivals = frameLog.arrivalsAt(node, (spec.medium as LinkMediumSpec).latencyUs[0]);
          const own = frameLog.sent().filter((sent) => sent.node === node);
          const { fromUs } = frameLog.aliveOf(node);
          const trueUs = coveredUsExcluding(arrivals, [...own, { fromUs: 0, toUs: fromUs }]);
          const receivingUs = (world.receivingChargeC(node) / world.ledger.chargeOfC(node, POWER_STATE.listen, 1)) | 0;
          const bound = overlapUs(arrivals, own);
          if (bound === 0) exact++;
          else overlapped++;
          expect(receivingUs).toBeLessThanOrEqual(trueUs + 1);
          expect(receivingUs).toBeGreaterThanOrEqual(trueUs - bound - 1);
        });
      }),
      RUNS,
    );
    expect(Math.min(exact, overlapped)).toBeGreaterThan(0);
  });
});

/**
 * Upper bound on the receive time that the link model may leave uncharged. A reception that overlaps the node's own
 * transmission is charged from the end of that transmission, or not at all if it ends during it; of nested receptions,
 * only the inner one's start counts.
 */
function overlapUs(arrivals: readonly Span[], own: readonly Span[]): number {
  const touches = (a: Span, b: Span) => a.fromUs <= b.toUs && b.fromUs <= a.toUs;
  return arrivals.reduce((sum, one, i) => {
    const isOverlapped =
      own.some((sent) => touches(one, sent)) || arrivals.some((other, j) => j !== i && touches(one, other));
    return isOverlapped ? sum + one.toUs - one.fromUs : sum;
  }, 0);
}

describe("the energy of a run", () => {
  it("is residency times the board's currents, and equals the sum over all states", async () => {
    await fc.assert(
      fc.property(fc.boolean(), worldRecipe, alwaysOn, anyProtocol, (isRadio, recipe, radio, protocol) => {
        const spec = isRadio ? radioWorldOf(radio) : worldOf(recipe);
        const { world, frameLog, record } = observe(spec, protocol);
        const metrics = observedMetrics(world, record, new Int32Array(spec.nodes.length).fill(-1));
        const transmittedUs = frameLog.transmittedUs();
        let totalJ = 0;
        let aliveUs = 0;
        spec.nodes.forEach(({ board, battery }, node) => {
          const { fromUs, toUs } = frameLog.aliveOf(node);
          const { transmitA, receiveA } = radioFiguresForMedium(board, spec.medium.kind);
          const sendA = transmitA.find(([dbm]) => dbm >= spec.medium.transmitPowerDbm)![1];
          const computedUs = world.ledger.residency(node, POWER_STATE.cpu, toUs) + world.processors.busyUs(node, toUs);
          const listenedUs = toUs - fromUs - transmittedUs[node];
          const chargeC =
            (listenedUs * receiveA + transmittedUs[node] * sendA + computedUs * (board.cpuA - board.sleepA)) / 1e6;
          expect(Math.abs(world.chargeC(node, world.kernel.nowUs) - chargeC)).toBeLessThanOrEqual(
            1e-12 * (1 + chargeC),
          );
          if (battery === undefined) return;
          totalJ += chargeC * board.supplyV;
          aliveUs += toUs - fromUs;
        });
        const { sleep, cpu, transmit, receive, idleListening } = metrics.energyByStateJ;
        expect(metrics.energyJ).toBe(sleep + cpu + transmit + receive + idleListening);
        expect(metrics.energyWithoutIdleListeningJ).toBe(metrics.energyJ - idleListening);
        expect(metrics.aliveS).toBe(aliveUs / 1e6);
        expect(Math.abs(metrics.energyJ - totalJ)).toBeLessThanOrEqual(1e-12 * (1 + totalJ));
      }),
      RUNS,
    );
  });
});
