// `lossDb(from, to, metres)` takes node indices. NS3 holds the defaults of ns-3's log-distance model, without shadowing.

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { exp, fromDecibel } from "../../../models/base/maths.ts";
import { deriveKey, streamKey } from "../../../models/base/random.ts";
import { freeSpaceLossDb, logDistance, type PathLoss } from "../../../models/channel/path-loss.ts";
import { layer, logBitSuccess } from "../../../sim/radio/ieee802154/phy.ts";

const chunkSuccess = (sinr: number, bits: number): number => exp(bits * logBitSuccess(sinr));

const KEYS = Array.from({ length: 200 }, (_, i) => deriveKey(streamKey("fades", "shadowing"), `node-${i}`));
const NS3 = { exponent: 3, referenceLoss: 46.6777, referenceDistance: 1, shadowing: 0, asymmetry: 0 };

function lossWith(changes: Partial<typeof NS3>, nodeKeys = KEYS): PathLoss {
  return logDistance.build({ ...NS3, ...changes }, { nodeKeys });
}

describe("log-distance loss", () => {
  test("rises 30 dB per decade at exponent 3, and is flat within the reference distance", () => {
    const loss = lossWith({});
    expect(loss.lossDb(0, 1, 1)).toBe(46.6777);
    expect(loss.lossDb(0, 1, 0)).toBe(46.6777);
    expect(loss.lossDb(0, 1, 10)).toBeCloseTo(76.6777, 10);
    // 46.6777 + 30 · log10(150)
    expect(loss.lossDb(0, 1, 150)).toBeCloseTo(111.96044, 4);
  });

  test("ns-3's range test: 0 dBm over 95 m loses fewer than 10 of 1000 frames of 20 bytes", () => {
    const snr = fromDecibel(0 - lossWith({}).lossDb(0, 1, 95) - layer.thermalNoiseDbm);
    expect(1000 * chunkSuccess(snr, 160)).toBeGreaterThan(990);
  });

  test("in free space over 1 m: 40.05 dB at 2.4 GHz, and ns-3's default at 5.15 GHz", () => {
    expect(freeSpaceLossDb(1)).toBeCloseTo(40.05, 2);
    expect(freeSpaceLossDb(1, 5.15e9)).toBeCloseTo(NS3.referenceLoss, 1);
    expect(logDistance.parameters.referenceLoss.default).toBe("40.05 dB");
  });

  test("adds each floor between two nodes, upwards as downwards", () => {
    const loss = logDistance.build({ ...NS3, floorLoss: 15 }, { nodeKeys: KEYS, floors: [0, 2] });
    expect([loss.lossDb(0, 1, 1), loss.lossDb(1, 0, 1)]).toEqual(Array(2).fill(NS3.referenceLoss + 30));
  });

  test("grows with distance", async () => {
    const metres = fc.double({ min: 1, max: 1e4, noNaN: true });
    await fc.assert(
      fc.property(metres, metres, (d, more) => {
        expect(lossWith({}).meanLossDb(d + more)).toBeGreaterThan(lossWith({}).meanLossDb(d));
      }),
    );
  });
});

describe("shadowing values", () => {
  /** The shadowing of about 5,000 node pairs, in dB. */
  const fades = (loss: PathLoss, { reversed = false } = {}): number[] => {
    const found: number[] = [];
    for (let a = 0; a < 100; a++)
      for (let b = a + 1; b < 200; b += 3) found.push(loss.lossDb(reversed ? b : a, reversed ? a : b, 1) - 46.6777);
    return found;
  };
  const deviation = (values: readonly number[]): number =>
    Math.sqrt(values.reduce((s, v) => s + v * v, 0) / values.length);

  test("have the configured standard deviation", () => {
    const values = fades(lossWith({ shadowing: 4 }));
    // 5,000 draws: the standard error of the deviation is 1 %.
    expect(deviation(values) / 4).toBeGreaterThan(0.96);
    expect(deviation(values) / 4).toBeLessThan(1.04);
    expect(Math.abs(values.reduce((s, v) => s + v, 0) / values.length)).toBeLessThan(0.25);
  });

  test("are the same in both directions unless asymmetry is set", () => {
    expect(fades(lossWith({ shadowing: 4 }))).toEqual(fades(lossWith({ shadowing: 4 }), { reversed: true }));
    const loss = lossWith({ shadowing: 4, asymmetry: 1 });
    const there = fades(loss);
    const back = fades(loss, { reversed: true });
    const difference = deviation(there.map((value, i) => value - back[i]));
    expect(difference).toBeGreaterThan(0.96);
    expect(difference).toBeLessThan(1.04);
  });

  test("depend on the node pair, not on the nodes' indices", () => {
    const few = lossWith({ shadowing: 4, asymmetry: 1 }, [KEYS[7], KEYS[3]]);
    const all = lossWith({ shadowing: 4, asymmetry: 1 });
    expect(few.lossDb(0, 1, 20)).toBe(all.lossDb(7, 3, 20));
    expect(few.lossDb(1, 0, 20)).toBe(all.lossDb(3, 7, 20));
  });
});
