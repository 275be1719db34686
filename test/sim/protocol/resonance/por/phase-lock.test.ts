/**
 * One node's phase lock. It collects its neighbours' beacons during a round, and then corrects its phase and sends its own.
 * A round lasts about `searchUs` until it locks, and then up to `beaconUs`. `onFrame` takes a beacon, its age in µs, and the sender.
 */
import { describe, expect, it } from "vitest";
import type { PlainData } from "../../../../../sim/host.ts";
import { BeaconCodecs, encodeBeacon } from "../../../../../sim/protocol/resonance/por/beacon.ts";
import {
  BEACON_TIMER,
  BEACON_TOKEN,
  PhaseLock,
  type PhaseNetwork,
  type PhaseState,
} from "../../../../../sim/protocol/resonance/por/phase-lock.ts";
import { por } from "../../../../../sim/protocol/resonance/por/por-protocol.ts";
import { EPOCH_US, FakeHost } from "../../../../support/fake-host.ts";
import { TimedHost } from "./timed-host.ts";

const PERIOD = 100_000;
const network: PhaseNetwork = {
  rule: "mean",
  strength: 0.5,
  beaconUs: 60_000_000,
  searchUs: 5_000_000,
  guardUs: 5000,
  periodUs: PERIOD,
  codecs: new BeaconCodecs(),
};
const space = network.codecs.of(PERIOD);
/** The time at which the cycle count starts, on all clocks. */
const ORIGIN_US = EPOCH_US - 10 * PERIOD;

function lockAt(host: FakeHost, settings: Partial<PhaseNetwork> = {}): PhaseLock {
  const state: PhaseState = {
    originUs: ORIGIN_US,
    asOfUs: host.nowUs,
    rate: 0,
    clocks: [],
    roundEndUs: host.nowUs,
    aheadUs: [],
    agreeing: 0,
    owesReply: false,
    steadyRounds: 0,
    silentRounds: 0,
    beacons: 0,
  };
  return new PhaseLock(host, { ...network, ...settings }, state);
}

/** A beacon sent `ageUs` ago by a neighbour that is `byUs` ahead of that origin. */
function beaconAhead(host: FakeHost, byUs: number, { ageUs = 0, wantsReply = false } = {}): Uint8Array {
  const cycles = (host.nowUs - ageUs - ORIGIN_US + byUs) / PERIOD;
  return encodeBeacon({ cycles, wantsReply, ordinal: 0 }, space.hash);
}

/** How far the node has advanced its phase, from the schedule (`rhythm`) that it last gave to its radio. */
const aheadUs = (host: TimedHost) => ORIGIN_US - host.rhythm.beatUs;

/** Advances to the end of the round. */
function endRound(host: FakeHost, lock: PhaseLock): void {
  host.nowUs = Math.max(host.nowUs, lock.snapshot().roundEndUs);
  lock.onTimer();
}

/** Runs rounds with a neighbour whose phase offset is `offUs`. */
function rounds(host: TimedHost, lock: PhaseLock, count: number, offUs: number): void {
  for (let round = 0; round < count; round++) {
    host.nowUs = Math.max(host.nowUs, lock.snapshot().roundEndUs);
    lock.onFrame(beaconAhead(host, offUs), 0);
    lock.onTimer();
    lock.onSent();
  }
}

/** The length of a round that has just begun, µs. */
function roundOf(host: FakeHost, lock: PhaseLock): number {
  return lock.snapshot().roundEndUs - host.nowUs;
}

function lockedNode(settings: Partial<PhaseNetwork> = {}) {
  const host = new TimedHost();
  const lock = lockAt(host, settings);
  rounds(host, lock, 3, 0);
  expect(lock.isLocked).toBe(true);
  host.sent.length = 0;
  return { host, lock };
}

describe("a round", () => {
  it("moves the phase by `strength` towards the mean of the received beacons", () => {
    const host = new TimedHost();
    const lock = lockAt(host);
    host.nowUs += 1_000_000;
    lock.onFrame(beaconAhead(host, 4800), undefined);
    lock.onFrame(beaconAhead(host, 1200), undefined);
    lock.onTimer();
    // 0.5 × the mean of 4800 and 1200.
    expect(aheadUs(host)).toBeCloseTo(1500, 0);
    // Without a new beacon the phase is unchanged.
    endRound(host, lock);
    expect(aheadUs(host)).toBeCloseTo(1500, 0);
  });

  it("compensates for a beacon's age, if that is known", () => {
    const ahead = (reportedAgeUs: number | undefined) => {
      const host = new TimedHost();
      const lock = lockAt(host, { strength: 1, guardUs: PERIOD });
      host.nowUs += 1_000_000;
      lock.onFrame(beaconAhead(host, 2000, { ageUs: 60_000 }), reportedAgeUs);
      lock.onTimer();
      return aheadUs(host);
    };
    expect(ahead(60_000)).toBeCloseTo(2000, 0);
    expect(Math.abs(ahead(undefined) - 2000)).toBeGreaterThan(30_000);
  });

  it("sends a beacon, with or without radio timestamping", () => {
    for (const host of [new FakeHost(), new TimedHost()]) {
      const lock = lockAt(host);
      host.nowUs += 25_000;
      lock.onTimer();
      expect(host.sent).toEqual([expect.objectContaining({ to: undefined, token: BEACON_TOKEN })]);
      expect(space.decodeOrError(host.sent[0].frame)).toMatchObject({
        // The count started 10 periods before the test, and 25 ms is a quarter of a period.
        cycles: expect.closeTo(10.25, 6),
        wantsReply: true,
      });
      expect(host.timers.has(BEACON_TIMER)).toBe(true);
    }
  });

  it("suppresses its beacon after three consistent ones, but not if one lagged", () => {
    for (const [lastUs, sent] of [
      // [offset of the third beacon, beacons sent]. The guard time is 5000 µs.
      [0, 0],
      [-6000, 1],
    ] as const) {
      const host = new TimedHost();
      const lock = lockAt(host);
      for (const offUs of [0, 100, lastUs]) lock.onFrame(beaconAhead(host, offUs), 0);
      lock.onTimer();
      expect(host.sent).toHaveLength(sent);
    }
  });

  it("uses the radio's check interval as its period", () => {
    const host = new TimedHost({ checkIntervalUs: 250_000 });
    new PhaseLock(host, network).start();
    expect(host.rhythm).toMatchObject({ periodUs: 250_000, guardUs: undefined });
  });
});

describe("a node", () => {
  it("adopts the cycle count of a neighbour that leads by more than the guard time, but not of one that lags", () => {
    const host = new TimedHost();
    const lock = lockAt(host);
    lock.onFrame(beaconAhead(host, 7.3 * PERIOD), 0);
    expect(aheadUs(host)).toBeCloseTo(7.3 * PERIOD, 0);
    lock.onFrame(beaconAhead(host, 0), 0);
    lock.onTimer();
    expect(aheadUs(host)).toBeCloseTo(7.3 * PERIOD, 0);
  });

  it("locks after three steady rounds, sets the radio's guard time, and then lengthens its rounds", () => {
    const host = new TimedHost({ draws: [0.5] });
    const lock = lockAt(host);
    rounds(host, lock, 2, 1000);
    expect([lock.isLocked, host.rhythm.guardUs]).toEqual([false, undefined]);
    expect(roundOf(host, lock)).toBe(network.searchUs);
    rounds(host, lock, 1, 1000);
    expect([lock.isLocked, host.rhythm.guardUs]).toEqual([true, network.guardUs]);
    expect(host.count("in-step")).toBe(1);
    const lengths = [1, 2, 3, 4].map(() => {
      rounds(host, lock, 1, 0);
      return roundOf(host, lock) / network.searchUs;
    });
    // The length doubles up to `beaconUs`, which is 12 × `searchUs`.
    expect(lengths).toEqual([4, 8, 12, 12]);
  });

  it("locks only within half the guard time, and stays locked up to the full guard time", () => {
    const host = new TimedHost();
    // With almost no coupling, the offsets stay as given.
    const lock = lockAt(host, { strength: 1e-9 });
    rounds(host, lock, 6, 0.6 * network.guardUs);
    expect(lock.isLocked).toBe(false);
    rounds(host, lock, 3, 0.4 * network.guardUs);
    expect(lock.isLocked).toBe(true);
    rounds(host, lock, 3, 0.6 * network.guardUs);
    expect(lock.isLocked).toBe(true);
  });

  it("without neighbours never locks", () => {
    const host = new TimedHost();
    const lock = lockAt(host);
    for (let round = 0; round < 10; round++) endRound(host, lock);
    expect(lock.isLocked).toBe(false);
  });

  it("loses lock immediately if a neighbour leads by more than the guard time", () => {
    const { host, lock } = lockedNode();
    lock.onFrame(beaconAhead(host, network.guardUs - 100), 0);
    expect(lock.isLocked).toBe(true);
    lock.onFrame(beaconAhead(host, network.guardUs + 100), 0);
    expect([lock.isLocked, host.rhythm.guardUs, host.count("out-of-step")]).toEqual([false, undefined, 1]);
    expect(host.timers.get(BEACON_TIMER)! - host.nowUs).toBeLessThanOrEqual(network.searchUs);
  });

  it.each([
    ["requests a reply", 0, true],
    ["is behind", -PERIOD, false],
  ])("that is locked replies soon to a neighbour that %s, without assuming its phase", (_, offUs, wantsReply) => {
    const { host, lock } = lockedNode();
    lock.onFrame(beaconAhead(host, offUs, { wantsReply }), 0);
    expect(lock.isLocked).toBe(true);
    expect(host.timers.get(BEACON_TIMER)! - host.nowUs).toBeLessThanOrEqual(network.searchUs);
    endRound(host, lock);
    expect([host.sent.length, host.rhythm.guardUs]).toEqual([1, undefined]);
    lock.onSent();
    expect(host.rhythm.guardUs).toBe(network.guardUs);
  });

  it("estimates its clock rate, and corrects the radio's schedule between rounds", () => {
    const { host, lock } = lockedNode();
    // The neighbour's clock gains 20 µs in a second.
    const fast = () => (host.nowUs - EPOCH_US) * 20e-6;
    for (let round = 0; round < 60; round++) {
      host.nowUs = lock.snapshot().roundEndUs;
      const cycles = (host.nowUs - ORIGIN_US + fast()) / PERIOD;
      const clock = { us: host.nowUs + Math.round(fast()), rate: 0 };
      lock.onFrame(encodeBeacon({ cycles, wantsReply: false, ordinal: 0, clock }, space.hash), 0, 7);
      lock.onTimer();
    }
    const before = aheadUs(host);
    host.nowUs += 10_000_000;
    lock.onTimer();
    // 20 ppm of 10 s.
    expect(aheadUs(host) - before).toBeCloseTo(200, -1);
    expect(Math.abs(aheadUs(host) - fast())).toBeLessThan(50);
  });

  it("without beacons requests replies from the second round, and loses lock after the third", () => {
    const { host, lock } = lockedNode();
    const seen = [1, 2, 3].map(() => {
      endRound(host, lock);
      lock.onSent();
      const { wantsReply } = space.decodeOrError(host.sent.at(-1)!.frame) as { wantsReply: boolean };
      return [wantsReply, lock.isLocked];
    });
    expect(seen).toEqual([
      [false, true],
      [true, true],
      [true, false],
    ]);
  });

  it("counts invalid beacons as malformed, and ignores them", () => {
    const host = new TimedHost();
    const lock = lockAt(host);
    lock.onFrame(Uint8Array.of(1, 2, 3), 0);
    // A valid beacon with a foreign space hash.
    lock.onFrame(encodeBeacon({ cycles: 0, wantsReply: false, ordinal: 0 }, 1), 0);
    expect(host.count("malformed")).toBe(2);
    expect(lock.snapshot().aheadUs).toEqual([]);
  });

  it("with pulse coupling shifts its phase on reception, and only forward", () => {
    const host = new TimedHost();
    const lock = lockAt(host, { rule: "pulse" });
    lock.onFrame(beaconAhead(host, 1000), 0);
    expect(aheadUs(host)).toBeCloseTo(1000, 0);
    lock.onFrame(beaconAhead(host, -1000), 0);
    expect(aheadUs(host)).toBeCloseTo(1000, 0);
  });

  it.each(["mean", "root"] as const)("behaves identically when restored from a snapshot: %s", (coupling) => {
    const { strength, beaconUs: beacon, searchUs: search, guardUs: guard } = network;
    const settings = { coupling, strength, beacon, search, guard, period: PERIOD };
    const protocol = por.build(settings, { encoder: undefined, epochMs: 0, audience: "all" });
    const host = new TimedHost({ draws: [0.3, 0.7] });
    const node = protocol.create(host);
    node.start();
    for (let ordinal = 0; ordinal < 5; ordinal++) {
      host.nowUs += 1_000_000;
      const cycles = (host.nowUs - ORIGIN_US) / PERIOD;
      node.onFrame(encodeBeacon({ cycles, wantsReply: false, ordinal }, space.hash), 4, 0);
    }
    const state = structuredClone(node.snapshot()) as PlainData;
    const twin = new TimedHost({ draws: [0.9], nowUs: host.nowUs });
    const restored = protocol.restore(twin, state);
    expect(restored.snapshot()).toEqual(state);
    for (const one of [host, twin]) one.nowUs += network.beaconUs;
    host.sent.length = 0;
    node.onTimer(BEACON_TIMER);
    restored.onTimer(BEACON_TIMER);
    expect(twin.sent.map(({ frame }) => frame)).toEqual(host.sent.map(({ frame }) => frame));
    expect(twin.rhythm).toEqual(host.rhythm);
  });
});
