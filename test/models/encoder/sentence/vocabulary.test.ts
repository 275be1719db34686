import { expect, it } from "vitest";
import { readWords } from "../../../../models/encoder/sentence/vocabulary.ts";

it.each([
  ["WordPiece", { "[CLS]": 0, pump: 1, "##ing": 2, of: 3, 1999: 4, heiß: 5 }],
  ["SentencePiece", ["<s>", "▁pump", "ing", "▁of", "▁1999", "▁heiß"].map((token) => [token, -1])],
])("only whole words are read from %s", (_, vocab) => {
  expect(readWords(() => ({ model: { vocab } }))).toEqual(["heiß", "pump"]);
});
