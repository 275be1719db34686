/** Node 0 is a mains-powered gateway; node 1 runs on a battery and listens all the time. `silent(n)` costs n CPU operations per sample. */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { POWER_STATE } from "../../../sim/energy/ledger.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { silent, toyProtocol } from "../../support/toy-protocols.ts";
import { PLAIN, type WorldRecipe, worldOf } from "../../support/worlds.ts";

const { cpuA, sleepA, operationsPerS, radios } = boardCatalogue.nrf52840;
const { receiveA } = radios.ieee802154;
const transmitA = new Map(radios.ieee802154.transmitA).get(0)!;

/** Two nodes on a lossless link, with a linear battery at node 1. By default it takes one sample per second. */
function twoNodes({
  capacityC,
  durationUs,
  ...recipe
}: Partial<WorldRecipe> & { capacityC: number; durationUs: number }): WorldSpec {
  const spec = worldOf({ ...PLAIN, ...recipe });
  const nodes = spec.nodes.map((node) =>
    node.isGateway ? node : { ...node, battery: createLinearBattery(capacityC) },
  );
  return { ...spec, nodes, durationUs };
}

describe("battery depletion", () => {
  it("occurs after capacity ÷ current, to the microsecond, under a constant load", () => {
    const spec = twoNodes({ samples: 0, capacityC: 1, durationUs: 400_000_000 });
    const run = new World(spec, silent(0));
    run.run();
    expect(run.diedUs[1]).toBe(Math.ceil((1 / receiveA) * 1e6));
    expect(run.diedUs[0]).toBe(Number.POSITIVE_INFINITY);
    expect(run.depletion.remainingC(1)).toBeLessThan(1e-8);
  });

  it("occurs earlier with self-discharge, which is not counted as the node's consumption", () => {
    const leakA = receiveA / 10;
    const spec = twoNodes({ samples: 0, capacityC: 1, durationUs: 400_000_000 });
    const battery = createLinearBattery(1, { leakA, shelfLifeS: 1e9 });
    const run = new World({ ...spec, nodes: spec.nodes.with(1, { ...spec.nodes[1], battery }) }, silent(0));
    run.runUntil(60_000_000);
    expect(run.chargeC(1, 60_000_000)).toBeCloseTo(60 * receiveA, 12);
    // 60 s at 1.1 times the receive current.
    expect(run.depletion.remainingC(1)).toBeCloseTo(1 - 66 * receiveA, 12);
    run.run();
    expect(run.diedUs[1]).toBe(Math.ceil((1 / (receiveA + leakA)) * 1e6));
    expect(run.chargeC(1, run.diedUs[1])).toBeCloseTo(1 / 1.1, 7);
  });

  it("matches a load-by-load sum that includes suppressed samples", () => {
    // Each sample keeps the CPU busy for 20 ms.
    const operations = 0.02 * operationsPerS;
    const sampleUs = 20_000;
    fc.assert(
      fc.property(
        fc.double({ min: 0.001, max: 0.5, noNaN: true }),
        fc.constantFrom(50_000, 333_333),
        (capacityC, periodUs) => {
          const spec = twoNodes({ samples: 2000, periodUs, capacityC, durationUs: 200_000_000 });
          const run = new World(spec, silent(operations));
          run.run();
          // Reference: in each period, subtract the charge of computing and then that of listening only.
          let leftC = capacityC;
          let diedUs = Number.NaN;
          for (let period = 0; period < 2000 && Number.isNaN(diedUs); period++) {
            for (const [currentA, spanUs] of [
              [receiveA + cpuA - sleepA, sampleUs],
              [receiveA, periodUs - sampleUs],
            ]) {
              const drawnC = (currentA * spanUs) / 1e6;
              if (drawnC >= leftC && Number.isNaN(diedUs))
                diedUs = period * periodUs + (spanUs === sampleUs ? 0 : sampleUs) + (leftC / currentA) * 1e6;
              leftC -= drawnC;
            }
          }
          expect(Math.abs(run.diedUs[1] - diedUs)).toBeLessThanOrEqual(2);
        },
      ),
      { numRuns: 25 },
    );
  });

  it("aborts a frame in mid-transmission, so that it is not received", () => {
    const sendsAfterOneSecond = toyProtocol((host) => ({
      onTimer: () => host.broadcast(new Uint8Array(100), 0),
      start: () => host.setTimer(1, 1_000_000),
    }));
    const airtimeUs = ((100 + 7 + 17) * 8 * 1e6) / 250_000; // with multicast IPv6, UDP and link-layer headers
    // One second of listening, and 101 % or 99 % of the frame.
    const enoughC = receiveA * 1 + (transmitA * airtimeUs * 1.01) / 1e6;
    const tooLittleC = receiveA * 1 + (transmitA * airtimeUs * 0.99) / 1e6;
    for (const [capacityC, outcome] of [
      [enoughC, "received"],
      [tooLittleC, "sender-died"],
    ] as const) {
      const outcomes: string[] = [];
      const spec = twoNodes({ samples: 0, bitRate: 250_000, latencyUs: [1, 1], capacityC, durationUs: 3_000_000 });
      const run = new World(spec, sendsAfterOneSecond, [
        { frameOutcome: (_receiver, transmitter, _at, result) => transmitter === 1 && outcomes.push(result) },
      ]);
      run.run();
      expect(outcomes).toEqual([outcome]);
      expect(run.diedUs[1]).toBeLessThan(1_010_000);
    }
  });

  it("conserves charge: drawn plus remaining equals the capacity", () => {
    for (const capacityC of [0.01, 0.1, 7200]) {
      const run = new World(twoNodes({ samples: 30, capacityC, durationUs: 32_000_000 }), silent(1e6));
      run.run();
      const drawnC = run.chargeC(1, Math.min(run.diedUs[1], 32_000_000));
      expect(Math.abs(drawnC + run.depletion.remainingC(1)! - capacityC)).toBeLessThan(2e-8); // the charge of one µs
      expect(run.stateChargeC(1, POWER_STATE.cpu, run.kernel.nowUs)).toBeGreaterThan(0);
    }
  });
});
