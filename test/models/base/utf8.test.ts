import * as fc from "fast-check";
import { expect, it } from "vitest";
import { utf8Bytes } from "../../../models/base/bytes.ts";

it("utf8Bytes agrees with TextEncoder for any text", async () => {
  const text = fc.oneof(fc.string(), fc.string({ unit: "binary" }), fc.constantFrom("20 °C", "\u007f\u0080", "\ud800"));
  await fc.assert(
    fc.property(text, (one) => {
      expect([...utf8Bytes(one)]).toEqual([...new TextEncoder().encode(one)]);
    }),
  );
});
