/** The letter-grams encoder maps texts to vectors by their letter n-grams. `encode` and `decode` refer to a text by its index below. */
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../../models/base/random.ts";
import { TextTable } from "../../../../../models/base/text-table.ts";
import { encoders } from "../../../../../models/encoder/catalogue.ts";
import { builtInCatalogues } from "../../../../../src/scenario/built-in-catalogues.ts";

const texts = new TextTable([
  "Oil leaks at the valve",
  "The valve leaks oil",
  "Operator logged in",
  "",
  "Oil leaks at the valve.",
]);
const context = { key: streamKey("", "encoder"), earlyRange: undefined, texts };
const build = (settings = {}) =>
  builtInCatalogues.encoders["letter-grams"].build({ dimensions: 384, form: "ternary", ...settings }, context);

describe("a text encoder", () => {
  it("round-trips the index of each text in every vector form", () => {
    for (const form of ["ternary", "sparse", "binary", "steps"] as const) {
      const encoder = build({ form });
      for (const text of texts.texts.keys()) {
        const { components } = encoder.encode(text);
        expect(encoder.decode(components)).toBe(text);
        expect(encoder.recognise(components.slice())).toBe(encoder.encode(text));
      }
    }
  });

  it("decodes a corrupted vector as the nearest text, and one of the wrong length as NaN", () => {
    const encoder = build();
    const damaged = encoder.encode(0).components.map((component, i) => (i % 9 === 0 ? 0 : component));
    expect(encoder.decode(damaged)).toBe(0);
    const emptyText = 3;
    expect(encoder.decode(new Int8Array(384))).toBe(emptyText);
    expect(encoder.decode(new Int8Array(7))).toBeNaN();
  });

  it("places texts with shared letter n-grams closer together, and has no sensor unit", () => {
    const encoder = build();
    const distance = (a: number, b: number) => encoder.distance(encoder.encode(a), encoder.encode(b));
    expect(distance(0, 0)).toBe(0);
    expect(distance(0, 1)).toBeLessThan(distance(0, 2));
    expect(encoder.distanceInSensorUnits()).toBeNaN();
    expect(encoder.work.operations).toBeGreaterThan(2 * 384);
  });

  it("rejects numeric readings, and numeric encoders reject texts", () => {
    const readings = { ...context, texts: undefined };
    expect(() =>
      builtInCatalogues.encoders["letter-grams"].build({ dimensions: 384, form: "ternary" }, readings),
    ).toThrow("takes text,");
    const range = [0, 1] as const;
    expect(() => encoders["level-hdc"].build({ dimensions: 384, range, levels: undefined }, context)).toThrow(
      "takes single readings",
    );
    expect(() => encoders["oracle-label"].build({ dimensions: 384 }, context)).toThrow("takes single readings");
  });
});
