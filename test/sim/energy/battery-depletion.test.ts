/** Node 0 is a mains-powered gateway; node 1 runs on a battery and listens all the time. `silent(n)` costs n CPU operations per sample. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createKibam } from "../../../models/battery/kibam.ts";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { POWER_STATE } from "../../../sim/energy/ledger.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { silent, toyProtocol } from "../../support/toy-protocols.ts";
import { PLAIN, type WorldRecipe, worldOf } from "../../support/worlds.ts";
import { DepletionBench } from "./depletion-bench.ts";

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

  it("matches a load-by-load sum that includes suppressed samples", async () => {
    // Each sample keeps the CPU busy for 20 ms.
    const operations = 0.02 * operationsPerS;
    const sampleUs = 20_000;
    await fc.assert(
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

const S = 1_000_000;

describe("the tracking of a battery", () => {
  const battery = createLinearBattery(200);

  it("reports a full battery before the first boot, and none for a mains-powered node", () => {
    const { depletion } = new DepletionBench({
      battery: createKibam({ capacityC: 8, availableFraction: 0.5, recoveryPerS: 1 }),
    });
    for (const node of [0, 1]) depletion.powerDown(node);
    expect([depletion.remainingC(0), depletion.remainingC(1)]).toEqual([undefined, 8]);
    expect(depletion.lowestC(1)).toBe(8);
  });

  it("notes that a node has read its charge only if it has a battery", () => {
    const { depletion } = new DepletionBench({ battery }).boot(1).until(50);
    expect(depletion.readShareLeft(0)).toBeUndefined();
    expect(depletion.isChargeRead).toBe(false);
    expect(depletion.readShareLeft(1)).toBe(0.75);
    expect(depletion.isChargeRead).toBe(true);
  });

  it("predicts the time left from the present charge, and harvests nothing without a panel", () => {
    const { depletion } = new DepletionBench({ battery }).boot(1).until(50);
    expect(depletion.secondsToEmpty(1, 3)).toBe(50);
    expect(depletion.harvestedC(1)).toBe(0);
  });

  it.each([
    { capacityC: 120, nearS: 0 },
    { capacityC: 122, nearS: 61 },
    { capacityC: 400, nearS: 300 },
  ])(
    "follows every load from the first check with at most 60 s left at 2 A: $nearS s for $capacityC C",
    ({ capacityC, nearS }) => {
      const bench = new DepletionBench({ battery: createLinearBattery(capacityC) }).boot(1).until(999);
      expect(bench.events).toEqual([
        { event: "near", atS: nearS },
        { event: "emptied", atS: capacityC },
      ]);
    },
  );

  it("reads no loads of a battery that lasts until the end of the run at the largest current", () => {
    const bench = new DepletionBench({ battery: createLinearBattery(2000) }).boot(1).until(10);
    const { readings } = bench;
    bench.setCurrent(2).until(20).setCurrent(0);
    expect(bench.readings).toBe(readings);
    expect(bench.depletion.remainingC(1)).toBe(1970);
  });

  it("pauses while the node is down, even for self-discharge, and then draws the boot's charge", () => {
    const bench = new DepletionBench({ battery: createLinearBattery(200, { leakA: 1, shelfLifeS: 1e9 }) });
    bench.until(5).boot(1).until(15).depletion.powerDown(1);
    bench.setCurrent(0).until(500);
    expect(bench.depletion.remainingC(1)).toBe(180);
    bench.book(20).boot(1);
    expect(bench.depletion.remainingC(1)).toBeCloseTo(160, 4);
    expect(bench.until(999).emptiedS).toEqual([expect.closeTo(580, 4)]);
  });

  it("checks again when the load changes without an event", () => {
    const bench = new DepletionBench({ battery: createLinearBattery(10) }, { steadyUs: () => 2 * S }).boot(0);
    expect(bench.until(1).book(10).until(999).emptiedS).toEqual([2]);
  });

  it("counts a battery as empty if it has no charge, even without a load", () => {
    const bench = new DepletionBench({ battery: createLinearBattery(10) }).boot(0).until(1);
    expect(bench.book(10).setCurrent(0).until(999).emptiedS).toEqual([1]);
  });

  it("counts a battery as empty if a check finds less than a microsecond left", () => {
    const bench = new DepletionBench({ battery: createLinearBattery(10.0000005) }, { steadyUs: () => 2 * S });
    expect(bench.boot(1).until(999).emptiedS).toEqual([10]);
  });

  it("draws nothing more until a refund is used up", () => {
    const bench = new DepletionBench({ battery }).boot(1).until(10).setCurrent(1).book(-5);
    expect(bench.until(10.5).setCurrent(1).until(12).setCurrent(1).depletion.remainingC(1)).toBe(190);
    expect(bench.until(20).depletion.remainingC(1)).toBe(185);
  });

  it("does not report a node that is down as emptied", () => {
    const bench = new DepletionBench({ battery: createLinearBattery(10) }).boot(1).until(5);
    bench.depletion.powerDown(1);
    expect(bench.until(999).emptiedS).toEqual([]);
  });

  it.each([
    { skippedS: 150, emptiedS: 50 },
    { skippedS: 500, emptiedS: 10 },
  ])("empties it at $emptiedS s if $skippedS s are skipped at 10 s", ({ skippedS, emptiedS }) => {
    const bench = new DepletionBench({ battery }).boot(1).until(10);
    bench.depletion.skip(1, { currentA: 1, durationS: skippedS });
    expect(bench.until(999).emptiedS).toEqual([emptiedS]);
  });

  it.each([
    {
      phase: "far from depletion",
      capacityC: 200,
      loads: [
        { currentA: 1.5, durationS: 0.5 },
        { currentA: 0.5, durationS: 0.5 },
      ],
    },
    {
      phase: "near depletion",
      capacityC: 100,
      loads: [
        { currentA: 1, durationS: 0.25 },
        { currentA: 2, durationS: 0.25 },
        { currentA: 0.5, durationS: 0.5 },
      ],
    },
  ])("averages the load changes within a second only far from depletion: $phase", ({ capacityC, loads }) => {
    const drawn: object[] = [];
    const linear = createLinearBattery(capacityC);
    const draw: typeof linear.draw = (states, at, load) => {
      drawn.push({ ...load });
      linear.draw(states, at, load);
    };
    new DepletionBench({ battery: { ...linear, draw } })
      .boot(1)
      .until(0.25)
      .setCurrent(2)
      .until(0.5)
      .setCurrent(0.5)
      .until(1)
      .setCurrent(0);
    expect(drawn).toEqual(loads);
  });
});

describe("the tracking of a battery whose panel gives 3 A from 100 s to 200 s", () => {
  const panel = { stepUs: 10 * S, restart: 0.5, currentA: (step: number) => (step >= 10 && step < 20 ? 3 : 0) };
  const chargesOf = ({ depletion }: DepletionBench) => ({
    leftC: depletion.remainingC(1),
    lowestC: depletion.lowestC(1),
    harvestedC: depletion.harvestedC(1),
  });

  it.each([
    { kind: "linear", battery: createLinearBattery(5000) },
    { kind: "kinetic", battery: createKibam({ capacityC: 5000, availableFraction: 1, recoveryPerS: 1 }) },
  ])("keeps the remaining, lowest and harvested charge of a $kind battery apart", ({ battery }) => {
    const bench = new DepletionBench({ battery, panel });
    expect(chargesOf(bench)).toEqual({ leftC: 5000, lowestC: 5000, harvestedC: 0 });
    expect(chargesOf(bench.boot(1).until(120))).toEqual({ leftC: 4940, lowestC: 4900, harvestedC: 60 });
    expect(chargesOf(bench.setCurrent(2).until(130))).toEqual({ leftC: 4950, lowestC: 4900, harvestedC: 90 });
  });

  it("applies each load at its own time, also within a second", () => {
    const bench = new DepletionBench({ battery: createLinearBattery(5000), panel }).until(99.5).boot(2);
    bench.until(100).setCurrent(0).until(100.25);
    expect(chargesOf(bench)).toEqual({ leftC: 4999.75, lowestC: 4999, harvestedC: 0.75 });
  });

  it.each([
    { capacityC: 50, rechargedS: 110 },
    { capacityC: 90, rechargedS: 120 },
  ])(
    "reports $capacityC C as recharged at the first step with half of them, and charges on until the boot",
    ({ capacityC, rechargedS }) => {
      const bench = new DepletionBench({ battery: createLinearBattery(capacityC), panel }).boot(1).until(250);
      expect(bench.events).toEqual([
        { event: "near", atS: 0 },
        { event: "emptied", atS: capacityC },
        { event: "recharged", atS: rechargedS },
      ]);
      expect(chargesOf(bench.boot(1))).toEqual({ leftC: capacityC, lowestC: 0, harvestedC: capacityC });
    },
  );

  it("waits for one whole step of the panel before it reports a recharge", () => {
    const bench = new DepletionBench({ battery: createLinearBattery(4), panel }).until(101).boot(4).until(150);
    expect(bench.events.slice(1)).toEqual([
      { event: "emptied", atS: 105 },
      { event: "recharged", atS: 120 },
    ]);
  });

  it("takes nothing from the battery while the panel covers the load", () => {
    const bench = new DepletionBench({ battery: createLinearBattery(1), panel }).until(100).boot(3);
    expect(bench.until(250).emptiedS).toEqual([expect.closeTo(200.3333, 3)]);
  });

  it("stops following every load once the battery has recovered", () => {
    const bench = new DepletionBench({ battery: createLinearBattery(150), panel }).boot(1).until(400);
    expect(bench.events.map(({ event }) => event)).toEqual(["near", "near", "emptied"]);
    expect(bench.emptiedS).toEqual([350]);
  });
});
