/** The erasure code that protects streams: any k of a block's k data shards and its parity shards restore the data. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  addScaled,
  gfInverse,
  gfMultiply,
  parityShards,
  recoverShards,
} from "../../../../../src/addons/language-models/protocol/vstream/reed-solomon.ts";

/** The product by its definition: polynomials over GF(2), modulo 0x11d. */
function slowProduct(a: number, b: number): number {
  let product = 0;
  for (let bit = 0; bit < 8; bit++) if (b & (1 << bit)) product ^= a << bit;
  for (let bit = 14; bit >= 8; bit--) if (product & (1 << bit)) product ^= 0x11d << (bit - 8);
  return product;
}

describe("GF(256)", () => {
  it("multiplication matches polynomial multiplication", () => {
    for (let a = 0; a < 256; a++)
      for (let b = 0; b < 256; b++) if (gfMultiply(a, b) !== slowProduct(a, b)) expect.fail(`${a} × ${b}`);
    expect(gfMultiply(0x80, 2)).toBe(0x1d);
  });

  it("has the published RAID 6 inverse of 2, and an inverse for every non-zero element", () => {
    expect(gfInverse(2)).toBe(0x8e);
    for (let a = 1; a < 256; a++) expect(slowProduct(a, gfInverse(a))).toBe(1);
  });

  it("addScaled adds a multiple of a vector", () => {
    const sum = Uint8Array.of(1, 2, 3);
    addScaled(sum, 3, Uint8Array.of(7, 0));
    expect([...sum]).toEqual([1 ^ slowProduct(3, 7), 2, 3]);
  });
});

describe("parity", () => {
  it("matches its definition", () => {
    const data = [Uint8Array.of(5, 6), Uint8Array.of(7)];
    const inverseOf = (a: number) => Array.from({ length: 256 }, (_, b) => b).find((b) => slowProduct(a, b) === 1)!;
    // A Cauchy code: in parity shard j, data shard i has the coefficient 1 / ((255 − j) XOR i). Short shards are padded with zeros.
    const expected = [0, 1].map((j) => {
      const [c, d] = [inverseOf(255 - j), inverseOf((255 - j) ^ 1)];
      return [slowProduct(c, 5) ^ slowProduct(d, 7), slowProduct(c, 6)];
    });
    expect(parityShards(data, 2).map((shard) => [...shard])).toEqual(expected);
  });

  /** Recovers the `lost` shards from as many parity shards, starting at index `firstParity`. */
  function restored(
    data: readonly Uint8Array[],
    parity: readonly Uint8Array[],
    lost: ReadonlySet<number>,
    firstParity: number,
  ) {
    const withErasures = data.map((shard, i) => (lost.has(i) ? undefined : shard));
    const indexedParity = parity.map((shard, j) => [j, shard] as const).slice(firstParity, firstParity + lost.size);
    return recoverShards(withErasures, new Map(indexedParity));
  }

  const shardsAt = (data: readonly Uint8Array[], lost: ReadonlySet<number>) =>
    new Map([...lost].map((i) => [i, data[i]]));

  it("recovers every erasure pattern of a small code up to the number of parity shards", () => {
    const data = Array.from({ length: 5 }, (_, i) => Uint8Array.of(i, 17 * i, 255 - i));
    const parity = parityShards(data, 4);
    for (let mask = 0; mask < 32; mask++) {
      const lost = new Set([0, 1, 2, 3, 4].filter((i) => mask & (1 << i)));
      for (let firstParity = 0; firstParity + lost.size <= 4; firstParity++)
        expect(restored(data, parity, lost, firstParity)).toEqual(shardsAt(data, lost));
      if (lost.size > 4) expect(() => restored(data, parity, lost, 0)).toThrow(RangeError);
    }
  });

  it("recovers erasures in a large code, but not from a corrupted shard", async () => {
    const losses = fc.uniqueArray(fc.nat(199), { minLength: 1, maxLength: 20 });
    await fc.assert(
      fc.property(losses, fc.nat(36), (indices, firstParity) => {
        const data = Array.from({ length: 200 }, (_, i) => Uint8Array.from({ length: 9 }, (_, n) => i * n + (i >>> n)));
        const parity = parityShards(data, 56);
        const lost = new Set(indices);
        expect(restored(data, parity, lost, firstParity)).toEqual(shardsAt(data, lost));
        parity[firstParity][0] ^= 1;
        const wrong = [...restored(data, parity, lost, firstParity)].some(([i, shard]) => shard[0] !== data[i][0]);
        expect(wrong).toBe(true);
      }),
      { numRuns: 20 },
    );
  });

  it("requires between one data shard and 256 shards in total", () => {
    expect(() => parityShards([], 1)).toThrow(RangeError);
    expect(() => parityShards(new Array(200).fill(Uint8Array.of(1)), 57)).toThrow(RangeError);
  });
});
