// One node's phase lock. It collects its neighbours' beacons during a round, and then corrects its phase and sends its own.
// A round lasts about `searchUs` until it locks, and then up to `beaconUs`. A beacon carries the sender's cycle count.
// A `TimedHost` records the wake-up schedule (`rhythm`) that the node gives its radio; the guard time is set there only while locked.
import { describe, expect, it } from "vitest";
import type { PlainData } from "../../../../../sim/host.ts";
import { TOKEN } from "../../../../../sim/protocol/framework/send-tokens.ts";
import { TIMER } from "../../../../../sim/protocol/framework/timers.ts";
import { BeaconCodecs, encodeBeacon } from "../../../../../sim/protocol/resonance/phase-locking/beacon.ts";
import { FtspLock } from "../../../../../sim/protocol/resonance/phase-locking/ftsp-lock.ts";
import {
  PhaseLock,
  type PhaseNetwork,
  type PhaseState,
} from "../../../../../sim/protocol/resonance/phase-locking/phase-locking.ts";
import { por } from "../../../../../sim/protocol/resonance/phase-locking/por-protocol.ts";
import { EPOCH_US, FakeHost } from "../../../../support/fake-host.ts";
import { TimedHost } from "./timed-host.ts";

/** The second argument of `onFrame`: how long ago the beacon was timestamped, µs. */
const [AGE_ZERO, AGE_UNKNOWN] = [0, undefined];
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
const codec = network.codecs.of(PERIOD);
/** The time at which the cycle count starts, on all clocks. */
const ORIGIN_US = EPOCH_US - 10 * PERIOD;

function newPhaseLock(host: FakeHost, settings: Partial<PhaseNetwork> = {}): PhaseLock {
  const state: PhaseState = {
    originUs: ORIGIN_US,
    asOfUs: host.nowUs,
    rate: 0,
    clocks: [],
    roundStartUs: host.nowUs,
    roundEndUs: host.nowUs,
    discoveryShare: 0,
    heardUs: {},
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
  return encodeBeacon({ cycles, wantsReply, ordinal: 0 }, codec.hash);
}

/** How far the node has advanced its phase, from the schedule (`rhythm`) that it last gave to its radio. */
const aheadUs = (host: TimedHost) => ORIGIN_US - host.rhythm.beatUs;

/** Advances to the end of the round. */
function endRound(host: FakeHost, lock: PhaseLock): void {
  host.nowUs = Math.max(host.nowUs, lock.snapshot().roundEndUs);
  lock.onTimer();
}

/** Runs rounds with a neighbour whose phase offset is `offsetUs`. */
function runRounds(host: TimedHost, lock: PhaseLock, { count, offsetUs }: { count: number; offsetUs: number }): void {
  for (let round = 0; round < count; round++) {
    host.nowUs = Math.max(host.nowUs, lock.snapshot().roundEndUs);
    lock.onFrame(beaconAhead(host, offsetUs), AGE_ZERO);
    lock.onTimer();
    lock.onSent();
  }
}

/** The length of a round that has just begun, µs. */
function roundLengthUs(host: FakeHost, lock: PhaseLock): number {
  return lock.snapshot().roundEndUs - host.nowUs;
}

function lockedNode(settings: Partial<PhaseNetwork> = {}) {
  const host = new TimedHost();
  const lock = newPhaseLock(host, settings);
  runRounds(host, lock, { count: 3, offsetUs: 0 });
  expect(lock.isLocked).toBe(true);
  host.sent.length = 0;
  return { host, lock };
}

describe("beacons for discovery", () => {
  const [HEARD, SILENT] = [1, 2];
  const HOUR_US = 3_600_000_000;

  /** The hours in which a locked node sends one, within a day. It hears the neighbours `heard` in every round. */
  function discoveryHours(neighbours: number[], ofHost = {}, heard = [HEARD]): number[] {
    const host = Object.assign(new TimedHost({ neighbours }), ofHost);
    const lock = newPhaseLock(host);
    const hours: number[] = [];
    for (const startUs = host.nowUs; host.nowUs < startUs + 23 * HOUR_US; lock.onSent()) {
      host.nowUs = lock.snapshot().roundEndUs;
      for (const from of heard) lock.onFrame(beaconAhead(host, 0), AGE_ZERO, from);
      lock.onTimer();
      if (lock.isLocked && host.rhythm.guardUs === undefined) hours.push(Math.floor((host.nowUs - startUs) / HOUR_US));
    }
    return hours;
  }

  it("go out every 6 h while all neighbours are heard", () => {
    expect(discoveryHours([HEARD])).toEqual([6, 12, 18]);
  });

  it("go out three times an hour while a neighbour is overdue, until it is taken for dead after 6 h", () => {
    const hours = discoveryHours([HEARD, SILENT]);
    expect(hours.filter((hour) => hour === 2 || hour === 3)).toHaveLength(6);
    expect(hours.filter((hour) => hour > 6)).toHaveLength(2);
  });

  it("do not wait for a neighbour beyond the three strongest, unless it is the next hop", () => {
    const [neighbours, weakest] = [[1, 2, 3, 4], 4];
    const signals = { signalStrengthDbm: (node) => -60 - node };
    const heard = [1, 2, 3];
    expect(discoveryHours(neighbours, signals, heard)).toEqual([6, 12, 18]);
    expect(discoveryHours(neighbours, { ...signals, nextHopToGateway: () => weakest }, heard).length).toBeGreaterThan(
      18,
    );
  });

  it("do not wait for a sleepy neighbour, which has no phase", () => {
    expect(discoveryHours([HEARD, SILENT], { isSleepy: (node) => node === SILENT })).toEqual([6, 12, 18]);
  });
});

describe("a round", () => {
  it("moves the phase by `strength` towards the mean of the received beacons", () => {
    const host = new TimedHost();
    const lock = newPhaseLock(host);
    host.nowUs += 1_000_000;
    lock.onFrame(beaconAhead(host, 4800), AGE_UNKNOWN);
    lock.onFrame(beaconAhead(host, 1200), AGE_UNKNOWN);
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
      const lock = newPhaseLock(host, { strength: 1, guardUs: PERIOD });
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
      const lock = newPhaseLock(host);
      host.nowUs += 25_000;
      lock.onTimer();
      expect(host.sent).toEqual([expect.objectContaining({ to: undefined, token: TOKEN.beacon })]);
      expect(codec.decodeOrError(host.sent[0].frame)).toMatchObject({
        // The count started 10 periods before the test, and 25 ms is a quarter of a period.
        cycles: expect.closeTo(10.25, 6),
        wantsReply: true,
      });
      expect(host.timers.has(TIMER.beacon)).toBe(true);
    }
  });

  it("suppresses its beacon after three consistent ones, but not if one lagged", () => {
    // The guard time is 5000 µs.
    for (const { thirdOffsetUs, sent } of [
      { thirdOffsetUs: 0, sent: 0 },
      { thirdOffsetUs: -6000, sent: 1 },
    ]) {
      const host = new TimedHost();
      const lock = newPhaseLock(host);
      for (const offsetUs of [0, 100, thirdOffsetUs]) lock.onFrame(beaconAhead(host, offsetUs), AGE_ZERO);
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
    const lock = newPhaseLock(host);
    lock.onFrame(beaconAhead(host, 7.3 * PERIOD), AGE_ZERO);
    expect(aheadUs(host)).toBeCloseTo(7.3 * PERIOD, 0);
    lock.onFrame(beaconAhead(host, 0), AGE_ZERO);
    lock.onTimer();
    expect(aheadUs(host)).toBeCloseTo(7.3 * PERIOD, 0);
  });

  it("locks after three steady rounds, sets the radio's guard time, and then lengthens its rounds", () => {
    const host = new TimedHost({ draws: [0.5] });
    const lock = newPhaseLock(host);
    runRounds(host, lock, { count: 2, offsetUs: 1000 });
    expect(lock.isLocked).toBe(false);
    expect(host.rhythm.guardUs).toBeUndefined();
    expect(roundLengthUs(host, lock)).toBe(network.searchUs);
    runRounds(host, lock, { count: 1, offsetUs: 1000 });
    expect(lock.isLocked).toBe(true);
    expect(host.rhythm.guardUs).toBe(network.guardUs);
    expect(host.count("in-step")).toBe(1);
    const lengths = [1, 2, 3, 4].map(() => {
      runRounds(host, lock, { count: 1, offsetUs: 0 });
      return roundLengthUs(host, lock) / network.searchUs;
    });
    // The length doubles up to `beaconUs`, which is 12 × `searchUs`.
    expect(lengths).toEqual([4, 8, 12, 12]);
  });

  it("locks only within half the guard time, and stays locked up to the full guard time", () => {
    const host = new TimedHost();
    // With almost no coupling, the offsets stay as given.
    const lock = newPhaseLock(host, { strength: 1e-9 });
    runRounds(host, lock, { count: 6, offsetUs: 0.6 * network.guardUs });
    expect(lock.isLocked).toBe(false);
    runRounds(host, lock, { count: 3, offsetUs: 0.4 * network.guardUs });
    expect(lock.isLocked).toBe(true);
    runRounds(host, lock, { count: 3, offsetUs: 0.6 * network.guardUs });
    expect(lock.isLocked).toBe(true);
  });

  it("without neighbours never locks", () => {
    const host = new TimedHost();
    const lock = newPhaseLock(host);
    for (let round = 0; round < 10; round++) endRound(host, lock);
    expect(lock.isLocked).toBe(false);
  });

  it.each([
    { leadUs: 3000, stepUs: 1750, guardUs: network.guardUs },
    { leadUs: 9900, stepUs: 8650, guardUs: undefined },
  ])("catches up with a lead of $leadUs µs, keeps its lock, and soon sends a beacon", ({ leadUs, stepUs, guardUs }) => {
    const { host, lock } = lockedNode();
    lock.onFrame(beaconAhead(host, leadUs), AGE_ZERO);
    expect(roundLengthUs(host, lock)).toBeLessThanOrEqual(network.searchUs);
    endRound(host, lock);
    expect(aheadUs(host)).toBeCloseTo(stepUs, 0);
    expect([lock.isLocked, host.sent.length, host.rhythm.guardUs]).toEqual([true, 1, guardUs]);
  });

  it("that leaves a lock strobes five beacons in full, however many neighbours agree with it", () => {
    const { host, lock } = lockedNode();
    const guardsUs = Array.from({ length: 6 }, () => {
      for (let i = 0; i < 3; i++) lock.onFrame(beaconAhead(host, 7.3 * PERIOD), AGE_ZERO);
      endRound(host, lock);
      const { guardUs } = host.rhythm;
      lock.onSent();
      return guardUs;
    });
    expect(host.sent).toHaveLength(5);
    expect(guardsUs).toEqual([...Array(5).fill(undefined), network.guardUs]);
  });

  it("loses lock immediately if a neighbour leads by more than twice the guard time", () => {
    const { host, lock } = lockedNode();
    lock.onFrame(beaconAhead(host, 2 * network.guardUs + 100), AGE_ZERO);
    expect(lock.isLocked).toBe(false);
    expect(host.rhythm.guardUs).toBeUndefined();
    expect(host.count("out-of-step")).toBe(1);
    expect(host.timers.get(TIMER.beacon)! - host.nowUs).toBeLessThanOrEqual(network.searchUs);
  });

  it.each([
    ["requests a reply, with a short strobe", 0, true, network.guardUs],
    ["is near the guard's edge, without assuming its phase", -0.6 * network.guardUs, true, undefined],
    ["is behind, without assuming its phase", -PERIOD, false, undefined],
  ])("that is locked replies soon to a neighbour that %s", (_, offsetUs, wantsReply, guardUs) => {
    const { host, lock } = lockedNode();
    lock.onFrame(beaconAhead(host, offsetUs, { wantsReply }), AGE_ZERO);
    expect(lock.isLocked).toBe(true);
    expect(host.timers.get(TIMER.beacon)! - host.nowUs).toBeLessThanOrEqual(network.searchUs);
    endRound(host, lock);
    expect(host.sent).toHaveLength(1);
    expect(host.rhythm.guardUs).toBe(guardUs);
    lock.onSent();
    expect(host.rhythm.guardUs).toBe(network.guardUs);
  });

  it("estimates its clock rate, and passes it to the radio, so that its timer waits for the round's end", () => {
    const { host, lock } = lockedNode();
    // The neighbour's clock gains 20 µs in a second.
    const neighbourLeadUs = () => (host.nowUs - EPOCH_US) * 20e-6;
    for (let round = 0; round < 60; round++) {
      host.nowUs = lock.snapshot().roundEndUs;
      const cycles = (host.nowUs - ORIGIN_US + neighbourLeadUs()) / PERIOD;
      const clock = { us: host.nowUs + Math.round(neighbourLeadUs()), rate: 0 };
      const neighbour = 7;
      lock.onFrame(encodeBeacon({ cycles, wantsReply: false, ordinal: 0, clock }, codec.hash), AGE_ZERO, neighbour);
      lock.onTimer();
    }
    expect(host.rhythm.rate! * 1e6).toBeCloseTo(-20, 0);
    expect(host.timers.get(TIMER.beacon)).toBe(lock.snapshot().roundEndUs);
    expect(Math.abs(aheadUs(host) - neighbourLeadUs())).toBeLessThan(50);
  });

  it("without beacons requests replies from the second round of full length, and loses lock after the third", () => {
    const { host, lock } = lockedNode();
    const seen = [1, 2, 3, 4, 5, 6].map(() => {
      endRound(host, lock);
      lock.onSent();
      const { wantsReply } = codec.decodeOrError(host.sent.at(-1)!.frame) as { wantsReply: boolean };
      return { wantsReply, isLocked: lock.isLocked };
    });
    expect(seen).toEqual([
      // The first three rounds last 10, 20 and 40 s.
      ...Array(4).fill({ wantsReply: false, isLocked: true }),
      { wantsReply: true, isLocked: true },
      { wantsReply: true, isLocked: false },
    ]);
  });

  it("counts invalid beacons as malformed, and ignores them", () => {
    const host = new TimedHost();
    const lock = newPhaseLock(host);
    lock.onFrame(Uint8Array.of(1, 2, 3), AGE_ZERO);
    // A valid beacon with a foreign space hash.
    lock.onFrame(encodeBeacon({ cycles: 0, wantsReply: false, ordinal: 0 }, 1), AGE_ZERO);
    expect(host.count("malformed")).toBe(2);
    expect(lock.snapshot().aheadUs).toEqual([]);
  });

  it("with pulse coupling shifts its phase on reception, and only forward", () => {
    const host = new TimedHost();
    const lock = newPhaseLock(host, { rule: "pulse" });
    lock.onFrame(beaconAhead(host, 1000), AGE_ZERO);
    expect(aheadUs(host)).toBeCloseTo(1000, 0);
    lock.onFrame(beaconAhead(host, -1000), AGE_ZERO);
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
      node.onFrame(encodeBeacon({ cycles, wantsReply: false, ordinal }, codec.hash), 4, 0);
    }
    const state = structuredClone(node.snapshot()) as PlainData;
    const restoredHost = new TimedHost({ draws: [0.9], nowUs: host.nowUs });
    const restored = protocol.restore(restoredHost, state);
    expect(restored.snapshot()).toEqual(state);
    for (const one of [host, restoredHost]) one.nowUs += network.beaconUs;
    host.sent.length = 0;
    node.onTimer(TIMER.beacon);
    restored.onTimer(TIMER.beacon);
    expect(restoredHost.sent.map(({ frame }) => frame)).toEqual(host.sent.map(({ frame }) => frame));
    expect(restoredHost.rhythm).toEqual(host.rhythm);
  });
});

describe.each([-40e-6, 40e-6])("a beacon that was queued for 200 s on a clock with a rate error of %d", (rate) => {
  const ageUs = 200e6;
  /** Delivers the sender's last beacon to a node whose clock is exact. Without conversion, it is wrong by 8 ms. */
  function deliver(sender: TimedHost, host: TimedHost, lock: PhaseLock | FtspLock): void {
    host.nowUs = EPOCH_US + (sender.nowUs + ageUs - EPOCH_US) * (1 - rate);
    lock.onFrame(sender.sent.at(-1)!.frame, ageUs, 1);
  }

  it.each(["mean", "kuramoto", "pulse"] as const)("agrees with a locked node: %s", (rule) => {
    const sender = new TimedHost();
    new PhaseLock(sender, network, { ...newPhaseLock(sender).snapshot(), rate }).onTimer();
    const { host, lock } = lockedNode({ rule });
    deliver(sender, host, lock);
    expect(lock.isLocked).toBe(true);
    expect(lock.snapshot().aheadUs).toEqual([expect.closeTo(0, 0)]);
  });

  it("gives the root's time in FTSP", () => {
    const [sender, host] = [new TimedHost(), new TimedHost()];
    const relay = new FtspLock(sender, network);
    for (const ordinal of [0, 1, 2]) {
      sender.nowUs += network.beaconUs;
      const cycles = (EPOCH_US - ORIGIN_US + (sender.nowUs - EPOCH_US) * (1 - rate)) / PERIOD;
      relay.onFrame(encodeBeacon({ cycles, wantsReply: false, ordinal }, codec.hash));
    }
    relay.onTimer();
    deliver(sender, host, new FtspLock(host, network));
    expect(aheadUs(host)).toBeCloseTo(0, 0);
  });
});

describe("a search", () => {
  /** The lengths of the next rounds in search intervals, with a neighbour at `offsetUs` or with none. */
  function roundLengths(host: TimedHost, lock: PhaseLock, count: number, offsetUs?: number): number[] {
    return Array.from({ length: count }, () => {
      if (offsetUs !== undefined) lock.onFrame(beaconAhead(host, offsetUs), AGE_ZERO);
      const startUs = host.nowUs;
      endRound(host, lock);
      lock.onSent();
      return (host.nowUs - startUs) / network.searchUs;
    });
  }
  function searchingNode(rounds: number): [TimedHost, PhaseLock] {
    const host = new TimedHost({ draws: [0.5] });
    const lock = newPhaseLock(host, { strength: 1e-9 });
    roundLengths(host, lock, rounds);
    return [host, lock];
  }

  it.each([
    ["nobody", undefined],
    ["a neighbour that stays too far ahead", 0.6 * network.guardUs],
  ])("backs off to the beacon interval if it hears %s", (_, offsetUs) => {
    expect(roundLengths(...searchingNode(1), 10, offsetUs)).toEqual([1, 1, 1, 1, 1, 2, 4, 8, 12, 12]);
  });

  it("keeps its back-off in a snapshot", () => {
    const [host, lock] = searchingNode(6);
    expect(roundLengths(host, new PhaseLock(host, network, lock.snapshot()), 3)).toEqual([2, 4, 8]);
  });

  it("locks without delay once a neighbour appears", () => {
    const [host, lock] = searchingNode(20);
    expect(roundLengths(host, lock, 3, 0)).toEqual([0.5, 1, 1]);
    expect(lock.isLocked).toBe(true);
  });

  it.each([
    { steadyRounds: 3, length: 12 },
    { steadyRounds: 12, length: 1 },
  ])("resumes at $length times its interval after $steadyRounds steady rounds", ({ steadyRounds, length }) => {
    const [host, lock] = searchingNode(20);
    roundLengths(host, lock, steadyRounds, 0);
    while (lock.isLocked) roundLengths(host, lock, 1);
    expect(roundLengths(host, lock, 1)).toEqual([length]);
  });
});

it.each([
  ["an awake neighbour's", false, true],
  ["a sleepy child's", true, false],
])(
  "a locked node that hears no beacons but %s frames keeps its lock and its short strobes: %s",
  (_, isChild, keeps) => {
    const host = Object.assign(new TimedHost(), { isSleepy: (node) => node !== undefined && isChild });
    const lock = newPhaseLock(host);
    runRounds(host, lock, { count: 10, offsetUs: 0 });
    const guardsUs = [1, 2, 3, 4, 5].map(() => {
      lock.onTraffic(7);
      endRound(host, lock);
      const { guardUs } = host.rhythm;
      lock.onSent();
      return guardUs;
    });
    expect([lock.isLocked, !guardsUs.includes(undefined)]).toEqual([keeps, keeps]);
  },
);
