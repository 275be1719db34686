import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseDecimal } from "../../../../models/data/table/number.ts";

const NO_DECIMAL_COMMA = false;

describe("the fast path for plain decimals", () => {
  it("gives the same bits as Number", async () => {
    const plain = fc.stringMatching(/^-?\d{0,10}\.?\d{0,10}$/).filter((text) => /\d/.test(text));
    await fc.assert(
      fc.property(plain, (text) => Object.is(parseDecimal(text, NO_DECIMAL_COMMA), Number(text))),
      { numRuns: 5000 },
    );
    for (const text of ["-", ".", "1.2.3", "1-2"]) expect(parseDecimal(text, NO_DECIMAL_COMMA)).toBeNaN();
  });
});
