import { expect, it } from "vitest";
import { thresholdWarnings } from "../../../src/addons/text/threshold-check.ts";

it("warns if the sentence encoder is used with a letter-gram threshold that suppresses distinct texts", () => {
  const warningsAt = (threshold: number, distance: number, kind = "use-lite") => {
    const encoder = { encode: () => ({}), distance: () => distance };
    const setting = { kind, form: "ternary", threshold };
    return thresholdWarnings("r", setting, encoder as never, { texts: ["a", "b"] } as never);
  };
  expect(warningsAt(0.7, 0.6)).toEqual([expect.stringMatching(/^r: a threshold of 0.7 .* threshold: 0.45\.$/)]);
  expect(warningsAt(0.45, 0.6)).toEqual([]);
  expect(warningsAt(0.7, 0.8)).toEqual([]);
  expect(warningsAt(0.7, 0.3)).toEqual([]);
  expect(warningsAt(0.7, 0.6, "letter-grams")).toEqual([]);
});
