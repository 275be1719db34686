/** Tables in the shapes in which pandas and Polars save them. */
import { parquetWriteBuffer } from "hyparquet-writer";
import { describe, expect, it } from "vitest";
import { timeReader } from "../../../models/data/table/time-format.ts";
import { inferStatePart } from "../../../src/addons/importers/sets/infer-labels.ts";
import { choicesOf, lines, understood } from "./log/support.ts";
import { archive, textIn, workbookFiles } from "./packed/support.ts";

const parquetText = (options: Parameters<typeof parquetWriteBuffer>[0]) =>
  textIn(new Uint8Array(parquetWriteBuffer(options)));

describe("an index", () => {
  const rows = lines(({ iso, value, other }) => `${iso},${value},${other}`);

  it.each([",temp,humidity", "# loft\n,temp,humidity", ",temp,humidity\n,°C,%", "time,temp,humidity\n,21,40\n,22,41"])(
    "of times keeps the names in %j",
    (header) => expect(choicesOf(`${header}\n${rows}`).value.slice(0, 2)).toEqual(["temp", "humidity"]),
  );

  it.each(["ms", "us"])("of numbers takes the unit %s from --timestamp, whatever its name", (unit) => {
    const log = `offset,temp\n${lines(({ i, value }) => `${i * 500},${value}`)}`;
    expect(understood(log, { timestamp: `offset (${unit})` }).timeForm).toBe(`elapsed-${unit}`);
  });

  it("of row numbers is not offered as a reading", () => {
    const filtered = lines(({ iso, value, i }) => `${iso},${value},${i}`);
    expect(understood(`time,temp,__index_level_0__\n${filtered}`).otherValues).toEqual([]);
  });

  it("comes first in Parquet if it is named", async () => {
    const columnData = ["0", "text", "__index_level_1__"].map((name, at) => ({ name, data: [at] }));
    const kvMetadata = [{ key: "pandas", value: '{"index_columns":["text","__index_level_1__"]}' }];
    expect(await parquetText({ columnData, kvMetadata })).toBe("text,0,__index_level_1__\n1,0,2\n");
  });

  it("in merged cells repeats within its range, but not in the header", async () => {
    const cells = [["node", "t"], ["", "s"], [], ["a", 1], ["", 2], ["", 3], ["b", 1], ["", 2]];
    const files = workbookFiles({ Log: cells });
    const path = "xl/worksheets/sheet0.xml";
    const merges = ["A7:A1048576", "A1:A2", "A4:A5"].map((ref) => `<mergeCell ref="${ref}"/>`).join("");
    const sheet = files[path]!.replace("</sheetData>", `$&<mergeCells>${merges}</mergeCells>`);
    expect(await textIn(archive({ ...files, [path]: sheet }))).toBe("node,t\n,s\na,1\na,2\n,3\nb,1\nb,2\n");
  });
});

describe("Parquet's integers", () => {
  /** From PyArrow 27: durations in s, ms, µs and ns, and an int64. */
  const SCHEMA =
    "/////zABAAAQAAAAAAAKAAwABgAFAAgACgAAAAABBAAMAAAACAAIAAAABAAIAAAABAAAAAUAAADQAAAAlAAAAGgAAAA8AAAABAAAAFT///8AAAECEAAAABwAAAAEAAAAAAAAAAEAAABuAAAACAAMAAgABwAIAAAAAAAAAUAAAACI////AAABEhAAAAAUAAAABAAAAAAAAAACAAAAbnMAAHr///8AAAMAsP///wAAARIQAAAAFAAAAAQAAAAAAAAAAgAAAHVzAACi////AAACANj///8AAAESEAAAABgAAAAEAAAAAAAAAAIAAABtcwAABAAEAAQAAAAQABQACAAGAAcADAAAABAAEAAAAAAAARIQAAAAGAAAAAQAAAAAAAAAAQAAAHMABgAIAAYABgAAAAAAAAAAAAAA";
  const durations = async (data: bigint[], value = SCHEMA) => {
    const columnData = ["s", "ms", "us", "ns", "n"].map((name) => ({ name, data }));
    const text = await parquetText({ columnData, kvMetadata: [{ key: "ARROW:schema", value }] });
    return text
      .trim()
      .split("\n")
      .slice(1)
      .map((line) => line.split(","));
  };

  it.each(["elapsed-clock", "elapsed-us"] as const)("are durations in their own unit, read as %s", async (time) => {
    const read = timeReader({ time, decimal: "point", order: "oldest-first" });
    const rows = await durations([-2000n, 100_000n]);
    expect(rows.map((row) => [...row.slice(0, 4).map(read), row[4]])).toEqual([
      [-2e9, -2e6, -2000, -2, "-2000"],
      [1e11, 1e8, 1e5, 100, "100000"],
    ]);
  });

  it("stay readings if the durations fluctuate", async () => {
    expect((await durations([5n, 9n, 2n])).map(([first]) => first)).toEqual(["5", "9", "2"]);
  });

  it("are refused if their units are damaged", async () => {
    await expect(durations([1n, 2n], SCHEMA.slice(0, 80))).rejects.toMatchObject({ path: "file" });
  });

  it("are numbers in a list, unless that would round them", async () => {
    const text = await parquetText({
      schema: [
        { name: "root", num_children: 1 },
        { name: "vector", repetition_type: "OPTIONAL", converted_type: "LIST", num_children: 1 },
        { name: "list", repetition_type: "REPEATED", num_children: 1 },
        { name: "element", repetition_type: "OPTIONAL", type: "INT64" },
      ],
      columnData: [{ name: "vector", data: [[9n, -1n], [2n ** 53n + 1n]] }],
    });
    expect(text).toBe('vector\n"[9,-1]"\n"[""9007199254740993""]"\n');
  });
});

describe("a form that is not read", () => {
  const byColumns = (rows: number) => JSON.stringify({ temp: { ...Array(rows).fill(21.5) } });

  it.each([
    ["JSON by columns", 'orient="records"', byColumns(5)],
    ["long JSON by columns", 'orient="records"', byColumns(100_000)],
    ["Feather", "read_feather", "ARROW1\0\0"],
    ["an array from .npz", "load(FILE)[NAME]", "\u0093NUMPY"],
  ])("%s gets the advice %s", (_, call, text) => expect(() => understood(text)).toThrow(call));

  it("is a partitioned table, unless its folders are states", () => {
    const infer = (column: string) =>
      inferStatePart(
        ["a", "b"].map((one) => `${column}=${one}/0.parquet`),
        undefined,
        "log",
      );
    expect(() => infer("node")).toThrow("read_parquet");
    expect(infer("activity")).toBe("folder");
  });
});
