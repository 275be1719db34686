import { expect, it } from "vitest";
import { QUANTITIES, ratioSentence } from "../../src/views/conclusion/ratio-text.ts";

it("states no ratio for an exact tie", () => {
  const hasFigure = (ratio: Parameters<typeof ratioSentence>[2]) =>
    /\d/.test(ratioSentence("A", "B", ratio, QUANTITIES.energy));
  expect([{ value: 1 }, { value: 1.001 }, { value: 1, low: 0.9, high: 1.1 }].map(hasFigure)).toEqual([
    false,
    true,
    true,
  ]);
});
