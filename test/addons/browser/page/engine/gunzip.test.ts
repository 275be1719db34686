import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { gunzip } from "../../../../../src/addons/browser/page/engine/unpack.ts";

const textIn = async (bytes: Uint8Array) =>
  Buffer.concat(await Array.fromAsync(gunzip(new Uint8Array(bytes)))).toString();

it("decompresses concatenated gzip members, and rejects truncation or a wrong checksum or size", async () => {
  const text = fc.string({ unit: "grapheme", minLength: 1, maxLength: 200 }).map((one) => one.repeat(900));
  await fc.assert(
    // `offset` selects where to cut or corrupt the data.
    fc.property(fc.array(text, { minLength: 1, maxLength: 3 }), fc.nat(), async (texts, offset) => {
      const whole = Buffer.concat(texts.map((one) => gzipSync(one)));
      expect(await textIn(whole)).toBe(texts.join(""));
      await expect(textIn(whole.subarray(0, -1 - (offset % 12)))).rejects.toThrow();
      // Corrupt the first member's trailer: a flipped bit in the compressed data may decode to the same text.
      const checksum = gzipSync(texts[0]!).length - 8;
      whole[checksum + (offset % 8)]! ^= 0x10;
      await expect(textIn(whole)).rejects.toThrow();
    }),
    { numRuns: 60 },
  );
});
