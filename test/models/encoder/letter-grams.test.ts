import { describe, expect, it } from "vitest";
import { cosineDistance } from "../../../models/base/cosine-distance.ts";
import { LetterGrams } from "../../../models/encoder/letter-grams.ts";
import { quantiseToInt8 } from "../../../models/encoder/quantise.ts";

const encoder = new LetterGrams(512);
const distance = (a: string, b: string) =>
  cosineDistance(quantiseToInt8(encoder.vectorOf(a)), quantiseToInt8(encoder.vectorOf(b)));

describe("letter n-gram vectors", () => {
  it("are close for texts that share letters, and distant otherwise", () => {
    const text = "Bearing 3 is too hot";
    expect(distance(text, "  bearing 3\tis TOO hot\n")).toBe(0);
    expect(distance("\u00D6l fehlt", "O\u0308l fehlt")).toBe(0); // Ö as one character, and as O with two dots
    expect(distance(text, "Bearing 3 is hot")).toBeLessThan(0.4);
    expect(distance(text, "Oil pump low")).toBeGreaterThan(0.8);
  });

  it("are the same in every release", () => {
    const entries = [...encoder.vectorOf("Öl 🔥")].flatMap((x, i) => (x === 0 ? [] : [`${x > 0 ? "+" : "-"}${i}`]));
    expect(entries.join(" ")).toMatchInlineSnapshot(`"-1 +101 -114 +136 +143 +144 -221 -454"`);
  });

  it("are zero without letters, and cost nothing", async () => {
    expect([...(await encoder.vectorsOf([" \n"]))[0]!].every((component) => component === 0)).toBe(true);
    expect(encoder.workOf("")).toMatchObject({ operations: 0, bytes: 0 });
  });

  it("cost a constant amount per additional letter", () => {
    const operations = (text: string) => encoder.workOf(text).operations;
    expect(operations("abc") - operations("ab")).toBe(operations("abcdef") - operations("abcde"));
    expect(operations("abc") - operations("ab")).toBeLessThan(40);
  });

  it.each([0, 1.5, 32_769])("cannot have %s dimensions", (dimensions) => {
    expect(() => new LetterGrams(dimensions)).toThrow(RangeError);
  });
});
