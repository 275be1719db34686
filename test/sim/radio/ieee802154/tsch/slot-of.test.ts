import * as fc from "fast-check";
import { expect, it } from "vitest";
import { slotOf } from "../../../../../sim/radio/ieee802154/modes/tsch/schedule.ts";

it("finds the slot of any ASN of 40 bits, also at the ends of a slotframe", async () => {
  const lengths = fc.integer({ min: 1, max: 0xffff });
  await fc.assert(
    fc.property(fc.integer({ min: 0x10000, max: 2 ** 40 - 1 }), lengths, (asn, length) => {
      const first = asn - (asn % length);
      for (const each of [asn, first, first - 1]) expect(slotOf(each, length)).toBe(each % length);
    }),
  );
});
