import * as fc from "fast-check";
import { expect, it } from "vitest";
import { EncoderError } from "../../../models/encoder/encoder-model.ts";
import { networkKey } from "../../../models/encoder/text-network.ts";
import { formatStoredVectors, parseStoredVectors } from "../../../src/run/store/stored-vectors.ts";

const KEY = networkKey({ format: "sentence", model: "a/b", revision: "c", backend: "wasm" });
const encoded = fc.record({ vector: fc.float32Array({ noNaN: true }), operations: fc.nat(), weightCount: fc.nat() });
const records = fc.array(fc.tuple(fc.string({ unit: "binary" }), encoded)).map((texts) => ({
  predatesRounding: texts.length % 2 === 0,
  commits: new Map([["a/b@main", "c"]]),
  networks: new Map([[KEY, new Map(texts)]]),
  words: new Map([[KEY, texts.map(([text]) => text)]]),
}));

it("stored vectors are read with every bit", async () => {
  await fc.assert(
    fc.property(records, (one) => void expect(parseStoredVectors(formatStoredVectors([one]), "")).toEqual(one)),
  );
});

it("a file of vectors that lacks any one character is refused", async () => {
  await fc.assert(
    fc.property(records, fc.nat(), (one, place) => {
      const json = formatStoredVectors([one]);
      const at = place % json.length;
      expect(() => parseStoredVectors(json.slice(0, at) + json.slice(at + 1), "")).toThrow(EncoderError);
    }),
  );
});
