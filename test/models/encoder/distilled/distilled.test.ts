import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import {
  formatDistilledModel,
  hashWords,
  parseDistilledModel,
} from "../../../../models/encoder/distilled/model-file.ts";
import { PieceTable } from "../../../../models/encoder/distilled/piece-table.ts";
import { WordPieces } from "../../../../models/encoder/distilled/word-pieces.ts";
import { ModelFileError } from "../../../../models/encoder/model-format.ts";
import { readModelSettings } from "../../../../models/encoder/sentence/model-settings.ts";
import { createTokeniser } from "../../../../models/encoder/sentence/tokeniser.ts";
import { jsonReader } from "../../../../src/addons/text/neural/sentence/model-folder.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { DISTILLED_MODEL } from "../../../support/distilled-model.ts";
import { writeTinyModel } from "../../../support/tiny-sentence-model.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const model = parseDistilledModel(DISTILLED_MODEL);
const table = new PieceTable(model.rows);
const anyText = fc.string({
  unit: fc.oneof(
    fc.constantFrom("pump", "Valve", "hot", "ing", " ", "\t", "é", "ΟΣ", "电", "𠮷", "я", "\u200b", "—"),
    fc.string({ minLength: 1, maxLength: 1 }),
  ),
  maxLength: 20,
});

it("the tokeniser of version 1 gives the pieces that the teacher's gives", async () => {
  writeTinyModel(join(temporary.folder, "model"));
  const read = jsonReader(join(temporary.folder, "model"));
  const tokenise = createTokeniser(read, readModelSettings(read));
  const { vocab } = read("tokenizer.json").model;
  const pieces = new WordPieces(
    Object.keys(vocab).sort((a, b) => vocab[a] - vocab[b]),
    true,
  );
  await fc.assert(
    fc.property(anyText, (text) => void expect(pieces.split(text)).toEqual(tokenise(text).slice(1, -1))),
    { numRuns: 1000 },
  );
});

describe("a table", () => {
  it("sums the weighted rows of a text's pieces", () => {
    expect([...table.vectorOf("Pumping HOT, pump")]).toEqual([2 * 200 - 100, -2 * 200 + 10, 100 + 10, 1]);
  });

  it("keeps the rest of a word with an unknown character, except in version 1", () => {
    expect([...table.vectorOf("pump°ing")]).toEqual([200, -200 + 10, 10, 1]);
    expect([...new PieceTable(model.rows, model.erasesWords).vectorOf("pump°ing")]).toEqual([0, 0, 0, 1]);
    expect(["pumping", "pump°"].map((word) => table.spells(word))).toEqual([true, false]);
  });

  it("charges even an empty text for rounding each component", () => {
    const wide = new PieceTable(model.rows.map((row) => ({ ...row, trits: new Int8Array(384) })));
    expect(wide.workOf("").operations).toBeGreaterThan(6000);
  });

  it("gives two texts together the sum of their vectors", async () => {
    await fc.assert(
      fc.property(anyText, anyText, (a, b) => {
        const second = table.vectorOf(b);
        expect(table.vectorOf(`${a} ${b}`)).toEqual(table.vectorOf(a).map((value, i) => value + second[i]));
      }),
    );
  });

  it("charges a text for its own rows, and only holds the others", () => {
    const others = Array.from({ length: 996 }, (_, i) => ({ ...model.rows[1], piece: `x${i}` }));
    const [small, large] = [table, new PieceTable([...model.rows, ...others])].map((one) => one.workOf("pump hot"));
    expect([small.modelBytes, large.modelBytes]).toEqual([4, 4]);
    expect([small.tableBytes, large.tableBytes]).toEqual([24, 6000]);
    expect(table.workOf("pump hot pump hot").modelBytes).toBe(8);
  });
});

describe("a model file", () => {
  const { erasesWords, ...content } = model;

  it("is read as it was written, and one of version 1 keeps its rule for unknown characters", () => {
    expect(parseDistilledModel(formatDistilledModel(content))).toEqual(content);
    expect([erasesWords, model.textHashes]).toEqual([true, [hashWords("Pump  HOT")]]);
  });

  it.each([DISTILLED_MODEL, formatDistilledModel(content)])("that lacks a row is refused (%#)", (text) => {
    expect(() => parseDistilledModel(text.replace(/ *\["hot".*\n/, ""))).toThrow(ModelFileError);
  });

  it("of a later version or another kind is refused", () => {
    for (const [from, to] of [
      ['"version": 1', '"version": 3'],
      ["distilled", "trained"],
    ])
      expect(() => parseDistilledModel(DISTILLED_MODEL.replace(from, to))).toThrow(ModelFileError);
  });

  it("that is damaged is refused, or else encodes any text", async () => {
    await fc.assert(
      fc.property(
        fc.nat(DISTILLED_MODEL.length),
        fc.nat(8),
        fc.oneof(fc.constant(""), fc.json({ maxDepth: 1 })),
        anyText,
        (at, cut, put, text) => {
          try {
            const { rows } = parseDistilledModel(DISTILLED_MODEL.slice(0, at) + put + DISTILLED_MODEL.slice(at + cut));
            expect(new PieceTable(rows).vectorOf(text).every(Number.isInteger)).toBe(true);
          } catch (error) {
            expect(error).toBeInstanceOf(ModelFileError);
          }
        },
      ),
      { numRuns: 3000 },
    );
  });
});
