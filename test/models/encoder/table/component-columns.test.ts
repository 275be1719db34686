import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { TextTable } from "../../../../models/base/text-table.ts";
import { columnDiagnostics } from "../../../../models/encoder/table/component-columns.ts";
import { readTextVectors } from "../../../../models/encoder/table/text-vectors.ts";
import { checkProperty } from "../../../support/properties.ts";

type Column = readonly [heading: string, cell: (row: number) => string | number];

const ROWS = [...Array(12).keys()];
const texts = new TextTable(ROWS.map((row) => `t${row}`));
const TEXT: Column = ["text", (row) => `t${row}`];
const fractions = (...headings: string[]): Column[] =>
  headings.map((heading, at) => [heading, (row) => (((row + 2) * (at + 3)) % 7) / 8 - 0.3]);
const ternary = (...headings: string[]): Column[] =>
  headings.map((heading, at) => [heading, (row) => ((row + at) % 3) - 1]);
const SERIES = fractions("e0", "e1", "e2", "e3");
const LIST: Column = ["embedding", (row) => `"[${SERIES.map(([, cell]) => cell(row)).join(", ")}]"`];
const TOKENS: Column = ["n_tokens", (row) => 5 + (row % 4)];

function read(columns: readonly Column[], ignore?: readonly string[]) {
  const lines = [columns.map(([heading]) => heading), ...ROWS.map((row) => columns.map(([, cell]) => cell(row)))];
  const table = readTextVectors(texts, { file: "a.csv", ignore }, { text: () => lines.join("\n") });
  const [note, ...warnings] = columnDiagnostics("a.csv", table.columns);
  const warned = warnings.flatMap(({ level, values }) => (level === "warning" ? values.columns : []));
  return { vectors: table.vectors, dimensions: note.values.dimensions, warned };
}

describe("the components of a table", () => {
  it.each<[string, Column[], string[]]>([
    ["an id", [["id", (row) => row], ...SERIES], []],
    ["a count", [TOKENS, ...SERIES], ["n_tokens"]],
    ["a numeric class", [...SERIES, ["class", (row) => row % 2]], ["class"]],
    ["a text", [["source", () => "[log] a"], ...SERIES], []],
    ["a count beside lists", [TOKENS, LIST], []],
  ])("do not include %s", (_, columns, warned) => {
    expect(read([TEXT, ...columns])).toEqual({ ...read([TEXT, ...SERIES]), warned });
  });

  it.each<[Column[], string[]]>([
    [[...fractions("mean", "rms"), TOKENS], []],
    [[...fractions("p25", "p50", "p75"), TOKENS], []],
    [fractions("mfcc1", "mfcc2", "delta1", "delta2"), []],
    [fractions("rms", "mfcc1", "mfcc2"), ["rms"]],
    [[...ternary("e0", "e1", "e2"), TOKENS], ["n_tokens"]],
  ])("may have names: %j", (columns, warned) => {
    expect(read([TEXT, ...columns])).toMatchObject({ dimensions: columns.length, warned });
  });

  it("are what `ignore` leaves", () => {
    expect(read([TEXT, TOKENS, ...SERIES], [])).toMatchObject({ dimensions: 5, warned: [] });
    expect(read([TEXT, TOKENS, ...SERIES], ["e0", "e1"])).toMatchObject({ dimensions: 3, warned: [] });
    expect(read([TEXT, ["tokens", () => "[1 2]"], LIST], ["tokens"])).toEqual(read([TEXT, SERIES[0], LIST], ["e0"]));
    expect(() => read([TEXT, ...SERIES], ["id"])).toThrow(expect.objectContaining({ path: "ignore" }));
  });

  it.each<[string, Column[]]>([
    ["tokens", [["tokens", () => "[1 2]"], LIST]],
    ["source", [["source", () => "log"], ...fractions("u", "v")]],
    ["e4", [...SERIES, ["e4", () => "nan"]]],
    ["rms", [...SERIES, ["rms", (row) => (row === 3 ? "" : 0.5)]]],
  ])("are refused by the column %s", (heading, columns) => {
    expect(() => read([TEXT, ...columns])).toThrow(`"${heading}"`);
  });
});

describe("an added column of row numbers", () => {
  const law = (reader: typeof read) =>
    fc.property(
      fc.constantFrom(
        SERIES,
        [LIST],
        fractions("0", "1", "2"),
        fractions("u", "v"),
        ternary("u", "v"),
        ternary("e1", "e2"),
      ),
      fc.constantFrom("id", "index", "Unnamed: 0", "", "row1", "3", "e4"),
      fc.oneof(
        fc.constant(ROWS),
        fc.constant(ROWS.map((row) => 3 * row)),
        fc.shuffledSubarray(ROWS, { minLength: 12 }),
      ),
      fc.constantFrom(0, 1, 1000),
      fc.nat(5),
      (components, heading, numbers, first, place) => {
        const columns = [TEXT, ...components];
        const { vectors, warned } = reader(columns.toSpliced(place, 0, [heading, (row) => first + numbers[row]]));
        return warned.includes(heading) || vectors.join() === reader(columns).vectors.join();
      },
    );

  it("changes no vector, or gets a warning that names it", () => fc.assert(law(read), { numRuns: 500 }));

  it("breaks that law if every column is taken unchecked", async () => {
    expect(
      (
        await checkProperty(
          law((columns) => read(columns, [])),
          { endOnFailure: true },
        )
      ).failed,
    ).toBe(true);
  });
});
