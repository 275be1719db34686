/** `meaning` lists published results about text encoders. Its first row is the share of sentences recognised after aligning two spaces. */
import { expect, it } from "vitest";
import { compare } from "../../src/tools/validation/compare.ts";
import { meaning } from "../../src/tools/validation/models/meaning.ts";

it("a rotated copy of an encoder's space is aligned as published, with or without the optional data", () => {
  const [copy] = compare({ ...meaning, rows: meaning.rows.slice(0, 1) });
  expect(copy).toMatchObject({ row: "sentences recognised, turned copy", ours: 1, isMissed: false });
});
