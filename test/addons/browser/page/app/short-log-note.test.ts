import { expect, it } from "vitest";
import { shortLogNote } from "../../../../../src/addons/advise/logs/recommendation-text.ts";
import { logOf, questionFor } from "../../../advise/logs/fixtures.ts";

const wordsFor = (readings: number) =>
  shortLogNote(questionFor(["mqtt"], { readings: logOf(Array.from({ length: readings }, () => 20)) }));

it("notes the number of readings if a log is very short", () => {
  expect(wordsFor(2)).toContain("only 2 readings,");
  expect(wordsFor(1)).toContain("only 1 reading,");
  expect(wordsFor(500)).toBe("");
});
