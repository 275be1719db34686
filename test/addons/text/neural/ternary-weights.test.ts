import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, it } from "vitest";
import { EncoderError } from "../../../../models/encoder/encoder-model.ts";
import { roundRow } from "../../../../models/encoder/sentence/ternary-weights.ts";
import { openEncoder } from "../../../../src/addons/text/neural/open-encoder.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { rewriteTensors, writeTinyModel } from "../../../support/tiny-sentence-model.ts";

const { folder, remove } = temporaryFolder();
afterAll(remove);

function rounded(row: Float32Array): Float32Array {
  const { trits, scale } = roundRow(row);
  return Float32Array.from(trits, (trit) => trit * scale);
}

it("zeroes the weights up to 0.75 of the mean magnitude, and scales by the mean of the others", () => {
  expect(roundRow([3, -3.25, 8.75, -1])).toEqual({ trits: Int8Array.of(0, -1, 1, 0), scale: 6 });
  expect(roundRow([0, 0])).toEqual({ trits: Int8Array.of(0, 0), scale: 0 });
});

it("keeps a row that is already ternary", async () => {
  const rows = fc.float32Array({ noNaN: true, noDefaultInfinity: true }).map(rounded);
  await fc.assert(fc.property(rows, (row) => void expect(rounded(row)).toEqual(row)));
});

it.each([Number.NaN, Number.POSITIVE_INFINITY])("does not hide a weight of %d", (weight) => {
  expect(rounded(Float32Array.of(1, weight)).every(Number.isFinite)).toBe(false);
});

it("gives the vectors of a model whose linear maps were rounded in its file, and caches them apart", async () => {
  const [original, copy] = ["original", "copy"].map((name) => join(folder, name));
  // MPNet also has a matrix of position biases, which must keep its floats.
  for (const model of [original, copy]) writeTinyModel(model, 1, "mpnet");
  rewriteTensors(copy, (tensor) => {
    const { name, values, shape } = tensor;
    if (/(dense|attn\.[qkvo])\.weight$/.test(name))
      for (let at = 0; at < values.length; at += shape[1]) values.set(rounded(values.subarray(at, at + shape[1])), at);
    return tensor;
  });
  async function encode(name: string) {
    const encoder = await openEncoder(name, { cache: join(folder, "cache") });
    return { vectors: await encoder.vectorsOf(["pump hot"]), weights: encoder.workOf("pump hot").weights };
  }
  const { vectors } = await encode(copy);
  expect((await encode(original)).vectors).not.toEqual(vectors);
  expect(await encode(`${original}:ternary`)).toEqual({ vectors, weights: "ternary" });
});

it.each(["letter-grams", "use-lite", "model.json"])("refuses to round %s", async (name) => {
  await expect(openEncoder(`${name}:ternary`)).rejects.toThrow(EncoderError);
});
