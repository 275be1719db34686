/** The sentence encoder use-lite works well at a threshold of 0.45. A higher one is a risk if it suppresses texts that 0.45 sends. */
import { expect, it } from "vitest";
import { thresholdWarnings } from "../../../src/addons/text/threshold-check.ts";

it("warns if the sentence encoder is used with a letter-gram threshold that suppresses distinct texts", () => {
  /** The warnings for two texts at this distance. */
  const warningsFor = ({ threshold, distance, kind = "use-lite" }) => {
    const encoder = { encode: () => ({}), distance: () => distance };
    const setting = { kind, form: "ternary", threshold };
    return thresholdWarnings(setting, encoder as never, { texts: ["a", "b"] } as never);
  };
  const warnings = warningsFor({ threshold: 0.7, distance: 0.6 });
  expect(warnings).toMatchObject([{ code: "high-threshold", values: { threshold: 0.7, usual: 0.45 } }]);
  expect(warningsFor({ threshold: 0.45, distance: 0.6 })).toEqual([]);
  expect(warningsFor({ threshold: 0.7, distance: 0.8 })).toEqual([]);
  expect(warningsFor({ threshold: 0.7, distance: 0.3 })).toEqual([]);
  expect(warningsFor({ threshold: 0.7, distance: 0.6, kind: "letter-grams" })).toEqual([]);
});
