import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeBase85, encodeBase85 } from "../../../../src/addons/browser/embed/base85.ts";

describe("Base85 encoding", () => {
  it("round-trips any bytes and contains no markup or whitespace", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 99 }), (bytes) => {
        const text = encodeBase85(bytes);
        expect(text).not.toMatch(/[<&\s]/);
        expect(decodeBase85(text)).toEqual(Uint8Array.from(bytes));
      }),
    );
    expect(decodeBase85(encodeBase85(Uint8Array.of(255, 255, 255, 255, 255)))).toEqual(
      Uint8Array.of(255, 255, 255, 255, 255),
    );
  });
});
