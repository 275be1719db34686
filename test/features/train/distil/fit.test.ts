import * as fc from "fast-check";
import { Matrix, solve } from "ml-matrix";
import { afterAll, describe, expect, it } from "vitest";
import { cosineDistance } from "../../../../models/base/cosine-distance.ts";
import { avalanche } from "../../../../models/base/random.ts";
import { PieceTable } from "../../../../models/encoder/distilled/piece-table.ts";
import { fitTable } from "../../../../src/features/train/distil/fit-table.ts";
import { solveRidge } from "../../../../src/features/train/distil/ridge.ts";
import { readTrainingTexts } from "../../../../src/features/train/distil/training-texts.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { EARLIER_TEXTS } from "../../../support/earlier-texts.ts";

it("the ridge regression solves the normal equations", async () => {
  const row = (length: number) => fc.array(fc.integer({ min: -2, max: 2 }), { minLength: length, maxLength: length });
  await fc.assert(
    fc.property(fc.array(fc.tuple(row(5), row(3)), { minLength: 1 }), (examples) => {
      const [x, y] = [0, 1].map((part) => new Matrix(examples.map((one) => one[part])));
      const expected = solve(
        x
          .transpose()
          .mmul(x)
          .add(Matrix.eye(5, 5, 0.1)),
        x.transpose().mmul(y),
      );
      const inputs = examples.map(([input]) => new Map([...input.entries()].filter(([, value]) => value !== 0)));
      const found = solveRidge(
        inputs,
        examples.map(([, output]) => Float64Array.from(output)),
        0.1,
      );
      expected.apply((i, j) => expect(found.get(i)?.[j] ?? 0).toBeCloseTo(expected.get(i, j), 9));
    }),
  );
});

describe("a fit", () => {
  const dimensions = 64;
  const words = [...new Set(EARLIER_TEXTS.join(" ").split(" "))];
  const pieces = ["[UNK]", "[CLS]", "a", "##a", ...Array.from({ length: 300 }, (_, i) => `w${i}`), ...words];
  const draw = (index: number) => avalanche(index + 1) / 2 ** 31;
  const teacher = {
    pieces,
    dimensions,
    values: Float32Array.from({ length: pieces.length * dimensions }, (_, i) => draw(i)),
  };
  // The teacher's output is a sum over words too, but has nothing in common with its input table.
  const examples = EARLIER_TEXTS.map((text) => ({
    text,
    vector: Float32Array.from({ length: dimensions }, (_, i) =>
      text.split(" ").reduce((sum, word) => sum + draw(1e6 + dimensions * words.indexOf(word) + i), 0),
    ),
  }));
  const { training, heldOut } = Object.groupBy(examples, (_, i) => (i % 7 === 0 ? "heldOut" : "training"));
  const worstDistance = (fitted) => {
    const table = new PieceTable(fitTable(teacher, fitted, 400));
    return Math.max(...heldOut.map(({ text, vector }) => cosineDistance(table.vectorOf(text), vector)));
  };

  it("reaches the teacher's space on new texts, which a fit to one text does not", () => {
    expect(worstDistance(training)).toBeLessThan(0.2);
    expect(worstDistance(training.slice(0, 1))).toBeGreaterThan(0.5);
  });

  it("keeps the characters and the site's pieces, and fills the table with the commonest others", () => {
    const kept = fitTable(teacher, training, words.length + 5).map(({ piece }) => piece);
    expect(kept).toEqual(["[UNK]", "a", "##a", "w0", "w1", ...words]);
  });

  it("keeps the other letters of a script that the texts use", () => {
    const lettered = { ...teacher, pieces: pieces.toSpliced(4, 4, "я", "ж", "##ж", "λ") };
    const kept = fitTable(lettered, [{ ...training[0], text: "я" }], 7).map(({ piece }) => piece);
    expect(kept).toEqual(["[UNK]", "a", "##a", "я", "ж", "##ж", "w4"]);
  });
});

describe("training texts", () => {
  const { folder, write, remove } = temporaryFolder();
  afterAll(remove);
  const read = (name: string, lines: readonly string[], settings = {}) => {
    write(name, lines.join("\r\n"));
    return readTrainingTexts(`${folder}/${name}`, "Message", settings);
  };
  const texts = EARLIER_TEXTS.map((text) => `${text}, again`);

  it.each([
    ["repeated.csv", ["text", ...texts.toReversed(), ...texts]],
    ["export.csv", ["# An export", "Time;MESSAGE;Level", ...texts.map((text) => `1;"${text}";low`)]],
    ["objects.jsonl", texts.map((text) => JSON.stringify({ text, level: 1 }))],
    ["device.log", texts.map((text) => `2026-01-01 10:00:00 INFO ${text}`)],
  ])("of %s equal those of plain lines", (name, lines) => {
    const plain = read("plain.txt", texts);
    expect([...plain.training, ...plain.heldOut].sort()).toEqual(texts.toSorted());
    expect(read(name, lines)).toEqual(plain);
  });

  it("count once if they differ only in capitals, accents or spacing, so none is both fitted and held out", () => {
    const lines = texts.flatMap((text) => [text, text.toUpperCase(), text.replace("the ", "thé  ").replace(",", " ,")]);
    const found = read("variants.txt", lines);
    expect([found.training.length, found.heldOut.length, found.distinct]).toEqual([360, 40, 400]);
    expect(read("reversed.txt", lines.toReversed())).toEqual(found);
  });

  const numbered = Array.from({ length: 5000 }, (_, i) => `error E${i}`);

  it("are a sample of a large file", () => {
    const { training, heldOut, distinct } = read("large.txt", numbered);
    expect([training.length, heldOut.length, distinct]).toEqual([2000, 222, 5000]);
  });

  it.each([
    ["empty.csv", [], {}],
    ["heading.csv", ["text"], {}],
    ["few.txt", texts.slice(0, 49), {}],
    ["masked.txt", numbered, { codes: false }],
    ["other.csv", ["note,time", ...texts], {}],
    ["quote.csv", ["text", '"open', ...texts], {}],
  ])("of %s are refused", (name, lines, settings) => {
    expect(() => read(name, lines, settings)).toThrow(expect.objectContaining({ name: "SettingError", path: "texts" }));
  });
});
