import { describe, expect, it } from "vitest";
import {
  createUnigramTokeniser,
  createWordTokeniser,
} from "../../../../../src/addons/text/models/encoder/tokenisers.ts";

const marks = ["�", "<s>", "</s>", "x1", "x2", "x3"].map((mark) => [mark, 0] as const);
const pieces = [...marks, ["▁", -3], ["▁pump", -4], ["▁p", -2], ["ump", -3], ["s", -2], ["▁pumps", -6.5]] as const;

describe("a text in pieces", () => {
  const cut = createUnigramTokeniser(pieces);

  it("is the likeliest sequence", () => {
    expect(cut("pump")).toEqual([7]); // −4 beats −2 − 3
    expect(cut("pumps")).toEqual([7, 10]); // −6 beats −6.5
    expect(cut("pump pumps")).toEqual([7, 7, 10]);
  });

  it("has one number for characters in a row that are unknown", () => {
    expect(cut("🔥🔥s")).toEqual([6, 0, 10]);
    expect(cut("s ü s")).toEqual([6, 10, 6, 0, 6, 10]);
    expect(cut("")).toEqual([]);
  });
});

it("cuts into words, without case and punctuation", () => {
  const cut = createWordTokeniser(["", "[UNK]", "oil", "low"]);
  expect(cut(" Oil: very LOW! ")).toEqual([2, 1, 3]);
});
