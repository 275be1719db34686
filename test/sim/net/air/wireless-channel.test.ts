/**
 * Received powers and interference on the shared channel. `field` gives the powers among 60 random nodes, as integers in which the
 * noise is `NOISE_UNITS`. Each transmitter has a row of links (edges): up to `split` those whose receivers can lock on to its frames.
 * An added isolated node makes the channel keep its power sums incrementally, instead of computing them on demand.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { fromDecibel, toDecibel } from "../../../../models/base/maths.ts";
import { type EndedReceptions, NOT_REPORTED, RADIO_MODE, TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import { PowerThresholds } from "../../../../sim/net/air/frame-error-model.ts";
import {
  buildRows,
  findLink,
  NOISE_UNITS,
  type RadioRows,
  type RowSource,
  toPowerUnits,
} from "../../../../sim/net/air/power-rows.ts";
import { WirelessChannel } from "../../../../sim/net/air/wireless-channel.ts";
import { FRAME_OUTCOMES } from "../../../../sim/net/frame-outcome.ts";
import { layer } from "../../../../sim/radio/ieee802154/phy.ts";
import { checkProperty } from "../../../support/properties.ts";
import { radioKeys } from "../../radio/ieee802154/ns3-grid.ts";
import { airOver, field, NODES, sourcesOf, withIsolatedNode } from "./air-field.ts";

const BYTES = 50;
const IS_COMPLETE = true;

/**
 * Starts one frame per node at the given times; returns the outcomes at the receivers, in order.
 * With `asTrains`, each frame is a copy in a strobe train (low-power listening), on to which receivers lock one by one.
 */
function outcomeLog(
  rows: RadioRows,
  errorRule: "physical" | "ns3",
  startsUs: readonly number[],
  { asTrains = false } = {},
): string[] {
  const log: string[] = [];
  const missed = (node: number, from: number, why: string): void => {
    log.push(`${node} missed ${from}: ${why}`);
  };
  const ended = (from: number, { nodes, outcomes }: EndedReceptions, at: number, to: number): void => {
    for (let i = at; i < to; i++) {
      if (outcomes[i] !== NOT_REPORTED) log.push(`${nodes[i]}: ${FRAME_OUTCOMES[outcomes[i]]} from ${from}`);
    }
  };
  const clock = { nowUs: 0 };
  const frameErrorKeys = radioKeys("air", rows.nodes).frameError;
  const options = { layer, rows, clock, frameErrorKeys, lockThresholdDb: -5, ccaAboveNoiseDb: 10, errorRule };
  const air = new WirelessChannel(options, { ended, missed });
  air.mode.fill(RADIO_MODE.listening);
  const times = startsUs.flatMap((atUs, node) => [
    { atUs, node, begins: true },
    { atUs: atUs + 2000, node, begins: false },
  ]);
  times.sort((a, b) => a.atUs - b.atUs || a.node - b.node);
  for (const { atUs, node, begins } of times) {
    clock.nowUs = atUs;
    if (begins) air.dropLock(node, "half-duplex");
    const links = asTrains
      ? Array.from({ length: rows.split[node] - rows.start[node] }, (_, i) => i + rows.start[node])
      : [];
    if (begins && !asTrains) air.begin(node, BYTES, TO_ALL);
    else if (begins) {
      air.beginTrain(node, BYTES, TO_ALL);
      for (const link of links) air.catchCopy(node, link);
    } else {
      air.mode[node] = RADIO_MODE.listening;
      for (const link of links) if (air.lockOf(rows.receiver[link]) === node) air.endCopy(rows.receiver[link]);
      air.end(node, IS_COMPLETE);
    }
  }
  return log;
}

describe("the sparse matrix of received powers", () => {
  test("holds integers; each row is split at the lock threshold and each part is sorted by receiver", () => {
    const rows = field({ kind: "none" });
    const lock = fromDecibel(-5) * NOISE_UNITS;
    for (let node = 0; node < NODES; node++) {
      for (let edge = rows.start[node]; edge < rows.start[node + 1]; edge++) {
        expect(Number.isInteger(rows.power[edge])).toBe(true);
        expect(rows.power[edge] > lock).toBe(edge < rows.split[node]);
        if (edge > rows.start[node] && edge !== rows.split[node])
          expect(rows.receiver[edge]).toBeGreaterThan(rows.receiver[edge - 1]);
      }
    }
  });

  test("is symmetric if the path loss is", () => {
    const rows = field({ kind: "none" });
    const sources = sourcesOf(rows);
    for (let edge = 0; edge < sources.length; edge++) {
      const canLock = edge < rows.split[sources[edge]];
      // `findLink` finds only links whose receivers can lock on.
      const back = findLink(rows, rows.receiver[edge], sources[edge]);
      expect(back >= 0).toBe(canLock);
      if (canLock) expect(rows.power[back]).toBe(rows.power[edge]);
    }
  });

  test("a cut-off culls exactly the weak links, and adds their mean power to the noise", () => {
    const whole = field({ kind: "none" });
    const activity = 0.01;
    const culled = field({ kind: "cut-off", belowNoiseDb: 10, activity });
    const limit = toPowerUnits(-10);
    const strong = (rows: RadioRows): string[] =>
      Array.from(sourcesOf(rows), (source, edge) => [source, rows.receiver[edge], rows.power[edge]] as const)
        .filter(([, , power]) => power > limit)
        .map((link) => link.join());
    expect(strong(culled)).toEqual(strong(whole));
    expect(culled.receiver.length).toBe(strong(whole).length);
    expect(culled.receiver.length).toBeLessThan(0.8 * whole.receiver.length);
    const culledPower = new Float64Array(NODES);
    sourcesOf(whole).forEach((_source, edge) => {
      if (whole.power[edge] <= limit) culledPower[whole.receiver[edge]] += whole.power[edge];
    });
    for (let node = 0; node < NODES; node++) {
      const added = culled.noise[node] - NOISE_UNITS;
      // Distant groups of nodes are approximated by their centres, without shadowing, so the sum is accurate to a few dB.
      expect(added).toBeGreaterThan(activity * culledPower[node] * 0.2);
      expect(added).toBeLessThan(activity * culledPower[node] * 5);
    }
  });

  test("powers below half a unit round to zero, and sums of the largest powers are exact", () => {
    // `toPowerUnits` takes dB above the noise, and saturates at about 69 dB.
    expect(toPowerUnits(-90)).toBe(0);
    expect(toPowerUnits(0)).toBe(NOISE_UNITS);
    expect(toPowerUnits(300) * 63).toBeLessThan(Number.MAX_SAFE_INTEGER);
    expect(toPowerUnits(69)).toBeLessThan(toPowerUnits(300));
  });

  test("omits links whose power rounds to zero", () => {
    const oneWayLink = (dbm: number) => {
      const pairsOf: RowSource["pairsOf"] = (node, add) => node === 0 && add(1, dbm, -400);
      return buildRows({ nodes: 2, pairsOf, noiseDbm: () => 0, lockThresholdDb: 0 });
    };
    expect(oneWayLink(-400).receiver).toHaveLength(0);
    expect(sourcesOf(oneWayLink(-50))).toEqual(Uint16Array.of(0));
  });
});

describe("interference", () => {
  /** Starts transmissions in one order and ends them in another; returns whether node 0 then senses zero power. */
  function isGoneAfter(rows: RadioRows, begins: readonly number[], ends: readonly number[]): boolean {
    // Any power at all makes the channel busy.
    const ccaAboveNoiseDb = -1000;
    const clock = { nowUs: 0 };
    const air = airOver(rows, ccaAboveNoiseDb, clock);
    for (const node of begins) {
      clock.nowUs++;
      air.begin(node, BYTES, TO_ALL);
    }
    air.beginCca(0, 0);
    expect(air.endCca(0)).toBe(true);
    for (const node of ends) {
      clock.nowUs++;
      air.end(node, IS_COMPLETE);
      air.mode[node] = RADIO_MODE.listening;
    }
    air.beginCca(0, 1);
    return !air.endCca(0);
  }

  const others = Array.from({ length: NODES - 1 }, (_, i) => i + 1);
  const orders = fc
    .shuffledSubarray(others, { minLength: 30 })
    .chain((begins) => fc.tuple(fc.constant(begins), fc.shuffledSubarray(begins, { minLength: begins.length })));

  test.each([
    ["all nodes are in range", field({ kind: "none" })],
    ["one node is isolated", withIsolatedNode(field({ kind: "none" }))],
  ])("returns to exactly zero after all transmissions end, in any order, when %s", async (_, rows) => {
    await fc.assert(
      fc.property(orders, ([begins, ends]) => isGoneAfter(rows, begins, ends)),
      { numRuns: 50 },
    );
  });

  test("does not return to zero if fractional powers are summed incrementally (negative control)", async () => {
    const rows = withIsolatedNode(field({ kind: "none" }));
    const power = Float64Array.from(rows.power, (units) => units / 3) as unknown as Float32Array;
    const fractional = { ...rows, power };
    const check = await checkProperty(
      fc.property(orders, ([begins, ends]) => isGoneAfter(fractional, begins, ends)),
      { numRuns: 50 },
    );
    expect(check.failed).toBe(true);
  });

  test("gives the same outcomes whether sums are incremental or computed on demand", async () => {
    const onDemand = field({ kind: "none" });
    const incremental = withIsolatedNode(onDemand);
    const starts = fc.array(fc.integer({ min: 0, max: 20_000 }), { minLength: NODES, maxLength: NODES });
    await fc.assert(
      fc.property(starts, fc.constantFrom("physical", "ns3"), (startsUs, rule) => {
        const log = outcomeLog(onDemand, rule, startsUs);
        expect(log).toEqual(outcomeLog(incremental, rule, startsUs));
        expect(log.some((line) => line.includes("received"))).toBe(true);
        expect(log.some((line) => line.includes("collision"))).toBe(true);
      }),
      { numRuns: 20 },
    );
  });
});

describe("a copy in a strobe train", () => {
  test("has the same outcome at each locked receiver as a broadcast frame with the same start", async () => {
    const onDemand = field({ kind: "none" });
    const rows = fc.constantFrom(onDemand, withIsolatedNode(onDemand));
    const starts = fc.array(fc.integer({ min: 0, max: 20_000 }), { minLength: NODES, maxLength: NODES });
    const withoutMisses = (log: readonly string[]) => log.filter((line) => !line.includes("missed"));
    await fc.assert(
      fc.property(rows, starts, fc.constantFrom("physical", "ns3"), (over, startsUs, rule) => {
        const caught = withoutMisses(outcomeLog(over, rule, startsUs, { asTrains: true }));
        expect(caught).toEqual(withoutMisses(outcomeLog(over, rule, startsUs)));
        expect(caught.some((line) => line.includes("collision"))).toBe(true);
      }),
      { numRuns: 20 },
    );
  });
});

describe("link loss", () => {
  const rows = field({ kind: "none" });

  /** The link and outcome of each reported reception, for non-overlapping broadcasts from every node. `isTaken` injects a loss. */
  function broadcastOutcomes(
    isTaken: (transmitter: number, receiver: number) => boolean,
  ): [edge: number, outcome: string][] {
    const reported: [number, string][] = [];
    const clock = { nowUs: 0 };
    const ended = (from: number, { nodes, outcomes }: EndedReceptions, at: number, to: number): void => {
      for (let i = at; i < to; i++)
        if (outcomes[i] !== NOT_REPORTED) reported.push([findLink(rows, from, nodes[i]), FRAME_OUTCOMES[outcomes[i]]]);
    };
    const frameErrorKeys = radioKeys("air", rows.nodes).frameError;
    const settings = { lockThresholdDb: -5, ccaAboveNoiseDb: 10, errorRule: "physical" } as const;
    const air = new WirelessChannel(
      { layer, rows, clock, frameErrorKeys, isTaken, ...settings },
      { ended, missed() {} },
    );
    for (let round = 0; round < 20; round++) {
      for (let node = 0; node < NODES; node++) {
        air.mode.fill(RADIO_MODE.listening);
        clock.nowUs += 10_000;
        air.begin(node, BYTES, TO_ALL);
        clock.nowUs += 2_000;
        air.end(node, IS_COMPLETE);
      }
    }
    return reported;
  }

  test("is reported only for receivers in range, whereas a reception is also reported beyond it", () => {
    const isWithin = ([edge]: [number, string]) => rows.power[edge] >= new PowerThresholds(layer).inRangeUnits(BYTES);
    const received = broadcastOutcomes(() => false).filter(([, outcome]) => outcome === "received");
    const taken = broadcastOutcomes(() => true).filter(([, outcome]) => outcome === "link-loss");
    expect(received.some((entry) => !isWithin(entry))).toBe(true);
    expect(taken.map(([edge]) => edge)).toEqual(received.filter(isWithin).map(([edge]) => edge));
  });
});

test("the range of a 1,000-byte frame uses its full length, not the length modulo 256, when losses are reported", () => {
  const long = { ...layer, longestFrameBytes: 1500 };
  const thresholds = new PowerThresholds(long);
  const least = thresholds.inRangeUnits(1000);
  // This power is in range for 232 bytes but not for 1,000, so no loss may be reported.
  const betweenDb = toDecibel((least + thresholds.inRangeUnits(1000 % 256)) / 2 / NOISE_UNITS);
  const pairsOf: RowSource["pairsOf"] = (node, add) => node === 0 && add(1, betweenDb, betweenDb);
  const rows = buildRows({ nodes: 2, pairsOf, noiseDbm: () => 0, lockThresholdDb: -5 });
  const clock = { nowUs: 0 };
  const reported: string[] = [];
  const ended = (_: number, { outcomes }: EndedReceptions, at: number, to: number): void => {
    for (let i = at; i < to; i++) reported.push(outcomes[i] === NOT_REPORTED ? "nothing" : FRAME_OUTCOMES[outcomes[i]]);
  };
  const settings = { lockThresholdDb: -5, ccaAboveNoiseDb: 10, errorRule: "physical" } as const;
  const frameErrorKeys = radioKeys("air", 2).frameError;
  const air = new WirelessChannel({ layer: long, rows, clock, frameErrorKeys, ...settings }, { ended, missed() {} });
  for (let round = 0; round < 100; round++) {
    air.mode.fill(RADIO_MODE.listening);
    air.begin(0, 1000, TO_ALL);
    clock.nowUs += layer.airtimeUs(1000);
    air.end(0, IS_COMPLETE);
  }
  expect(new Set(reported)).toEqual(new Set(["nothing", "received"]));
});
