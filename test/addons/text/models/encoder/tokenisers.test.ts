import { describe, expect, it } from "vitest";
import {
  createUnigramTokeniser,
  createWordTokeniser,
} from "../../../../../src/addons/text/models/encoder/tokenisers.ts";

const marks = ["�", "<s>", "</s>", "x1", "x2", "x3"].map((mark) => [mark, 0] as const);
const pieces = [...marks, ["▁", -3], ["▁pump", -4], ["▁p", -2], ["ump", -3], ["s", -2], ["▁pumps", -6.5]] as const;

describe("the unigram tokeniser", () => {
  const tokenise = createUnigramTokeniser(pieces);

  it("chooses the most probable segmentation", () => {
    expect(tokenise("pump")).toEqual([7]); // −4 beats −2 − 3
    expect(tokenise("pumps")).toEqual([7, 10]); // −6 beats −6.5
    expect(tokenise("pump pumps")).toEqual([7, 7, 10]);
  });

  it("gives one token for a run of unknown characters", () => {
    expect(tokenise("🔥🔥s")).toEqual([6, 0, 10]);
    expect(tokenise("s ü s")).toEqual([6, 10, 6, 0, 6, 10]);
    expect(tokenise("")).toEqual([]);
  });
});

it("the word tokeniser ignores case and punctuation", () => {
  const tokenise = createWordTokeniser(["", "[UNK]", "oil", "low"]);
  expect(tokenise(" Oil: very LOW! ")).toEqual([2, 1, 3]);
});
