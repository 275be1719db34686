import { describe, expect, it } from "vitest";
import { measureFaultImpact } from "../../../src/study/variations/faults.ts";

const DAY_S = 86_400;
const fate = (node, startMs, delayS) => ({ node, source: "", startMs, lastsS: 60, delayS, staleS: null });
const world = (energyJ, more = {}) => ({ energyJ, events: 3, missedEvents: 0, ...more });

/** Two worlds: the second needs ten times as much energy, and misses an alarm of its own. */
const CALM = {
  worlds: [world(10), world(100, { missedEvents: 1 })],
  fates: [
    [fate("node-1", 0, 1), fate("node-2", 0, 2), fate("node-1", 500, 1)],
    [fate("node-1", 0, 1), fate("node-2", 0, null), fate("node-1", 500, 4)],
  ],
};
const STRUCK = {
  worlds: [
    world(11, { missedEvents: 1, recoveryS: 30, unheardAfterFaults: 0 }),
    world(110, { missedEvents: 1, recoveryS: 90, unheardAfterFaults: 0 }),
  ],
  fates: [
    [fate("node-1", 0, null), fate("node-2", 0, 3), fate("node-1", 500, 1)],
    [fate("node-1", 0, 1), fate("node-2", 0, null), fate("node-1", 500, 300)],
  ],
};
const OPTIONS = { strikes: 2, durationS: DAY_S };

describe("what a fault did", () => {
  it("is what differs between the same worlds with it and without it", () => {
    const harm = measureFaultImpact(STRUCK, CALM, OPTIONS);
    expect(harm).toMatchObject({ strikes: 4, missed: 1, late: 1, heardAgainS: 90, unheard: 0 });
    // A tenth more energy for two strikes in a day.
    expect(harm.energyS).toBeCloseTo(0.05 * DAY_S);
  });

  it("would be another where worlds were not paired by their seeds", () => {
    const mixed = { worlds: CALM.worlds.toReversed(), fates: CALM.fates.toReversed() };
    expect(measureFaultImpact(STRUCK, mixed, OPTIONS).missed).not.toBe(1);
  });

  it("is nothing without a fault, and not known where a side is missing", () => {
    expect(measureFaultImpact(CALM, CALM, OPTIONS)).toMatchObject({
      missed: 0,
      late: 0,
      energyS: 0,
      heardAgainS: undefined,
    });
    expect(
      measureFaultImpact({ worlds: [undefined, STRUCK.worlds[1]] }, { worlds: [CALM.worlds[0]] }, OPTIONS),
    ).toBeUndefined();
  });

  it("counts alarms without names, and says that it does not know which were late", () => {
    expect(measureFaultImpact({ worlds: STRUCK.worlds }, { worlds: CALM.worlds }, OPTIONS)).toMatchObject({
      missed: 1,
    });
    expect(measureFaultImpact({ worlds: STRUCK.worlds }, { worlds: CALM.worlds }, OPTIONS).late).toBeUndefined();
    const silent = { worlds: [{ energyJ: 1, events: null, missedEvents: null }] };
    expect(measureFaultImpact(silent, silent, OPTIONS).missed).toBeUndefined();
  });
});
