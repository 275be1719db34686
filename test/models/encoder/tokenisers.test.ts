import { describe, expect, it } from "vitest";
import { createUnigramTokeniser, createWordTokeniser } from "../../../models/encoder/tokenisers.ts";

/** A unigram vocabulary has pieces with their log-probabilities, after six reserved ones. "▁" marks the start of a word. */
const UNKNOWN = "�";
const reserved = [UNKNOWN, "<s>", "</s>", "x1", "x2", "x3"].map((piece) => [piece, 0] as const);
const pieces = [...reserved, ["▁", -3], ["▁pump", -4], ["▁p", -2], ["ump", -3], ["s", -2], ["▁pumps", -6.5]] as const;

describe("the unigram tokeniser", () => {
  const tokenise = createUnigramTokeniser(pieces);
  const piecesOf = (text: string) => tokenise(text).map((token) => pieces[token]![0]);

  it("chooses the most probable segmentation", () => {
    expect(piecesOf("pump")).toEqual(["▁pump"]); // −4 beats −2 − 3
    expect(piecesOf("pumps")).toEqual(["▁pump", "s"]); // −6 beats −6.5
    expect(piecesOf("pump pumps")).toEqual(["▁pump", "▁pump", "s"]);
  });

  it("gives one token for a run of unknown characters", () => {
    expect(piecesOf("🔥🔥s")).toEqual(["▁", UNKNOWN, "s"]);
    expect(piecesOf("s ü s")).toEqual(["▁", "s", "▁", UNKNOWN, "▁", "s"]);
    expect(piecesOf("")).toEqual([]);
  });
});

it("the word tokeniser ignores case and punctuation", () => {
  const vocabulary = ["", "[UNK]", "oil", "low"];
  const tokens = createWordTokeniser(vocabulary)(" Oil: very LOW! ");
  expect(tokens.map((token) => vocabulary[token])).toEqual(["oil", "[UNK]", "low"]);
});
