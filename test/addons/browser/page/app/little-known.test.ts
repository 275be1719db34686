import { expect, it } from "vitest";
import { shortLogNote } from "../../../../../src/addons/advise/logs/recommendation-text.ts";
import { logOf, questionFor } from "../../../advise/logs/made-question.ts";

const wordsFor = (readings: number) =>
  shortLogNote(questionFor(["mqtt"], { readings: logOf(Array.from({ length: readings }, () => 20)) }));

it("says first how little an answer rests on, where a log has hardly any readings", () => {
  expect(wordsFor(2)).toContain("only 2 readings,");
  expect(wordsFor(1)).toContain("only 1 reading,");
  expect(wordsFor(500)).toBe("");
});
