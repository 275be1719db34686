/** The hash functions that replace Node's in browsers. `describeHashes` checks them against published test vectors. */
import { expect, it } from "vitest";
import * as inNode from "../../../models/base/hashes.ts";
import * as inPages from "../../../src/addons/browser/platform/substitutes/hashes.ts";
import { describeHashes, sanityBuffer } from "../../models/base/hash-vectors.ts";

describeHashes("browsers", inPages);

it("XXH3-64 matches the Node implementation, including multi-block input", () => {
  for (const length of [3, 4, 8, 9, 16, 17, 32, 33, 127, 128, 129, 240, 241, 1024, 1025, 100_003]) {
    expect(inPages.xxh3Hex([sanityBuffer(length)])).toBe(inNode.xxh3Hex([sanityBuffer(length)]));
  }
});
