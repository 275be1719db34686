// The second argument of `parseDecimal` allows a decimal comma.

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseDecimal } from "../../../../models/data/table/number.ts";

describe("the fast path for plain decimals", () => {
  it("gives the same bits as Number", () => {
    const plain = fc.stringMatching(/^-?\d{0,10}\.?\d{0,10}$/).filter((text) => /\d/.test(text));
    fc.assert(
      fc.property(plain, (text) => Object.is(parseDecimal(text, false), Number(text))),
      { numRuns: 5000 },
    );
    for (const text of ["-", ".", "1.2.3", "1-2"]) expect(parseDecimal(text, false)).toBeNaN();
  });
});
