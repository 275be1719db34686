// Writing and reading a run's tables as Parquet. In memory a table maps each column to strings or a Float64Array, with NaN for a
// missing value; TABLES describes the columns. The last argument of `readParquetTable` is the file name for error messages.
import * as fc from "fast-check";
import { parquetMetadata } from "hyparquet";
import { parquetWriteBuffer } from "hyparquet-writer";
import { describe, expect, it } from "vitest";
import { readParquetTable } from "../../../src/run/store/read-table.ts";
import { TABLE_NAMES } from "../../../src/run/store/result-folder.ts";
import { StoreError } from "../../../src/run/store/store-error.ts";
import { COLUMNS_KEY, encodeParquetTable, tableSchema } from "../../../src/run/store/write-table.ts";
import { type ColumnDescription, TABLES, type Table, type TableName } from "../../../src/run/tables/table-schemas.ts";
import { outputOfShipped } from "../../support/scenarios.ts";

type AnyTable = { readonly [column: string]: readonly string[] | Float64Array };

/** Arbitrary column content: any Unicode text, any double, and NaN in optional columns. */
function columnOf(
  { type, isOptional }: ColumnDescription,
  rows: number,
): fc.Arbitrary<readonly string[] | Float64Array> {
  const length = { minLength: rows, maxLength: rows };
  if (type === "text") return fc.array(fc.string({ unit: "binary" }), length);
  const value = {
    integer: fc.maxSafeInteger(),
    number: fc.double({ noNaN: true }).map((value) => value + 0), // dictionary encoding does not distinguish -0 from 0
    boolean: fc.constantFrom(0, 1),
  }[type];
  const perhaps = isOptional === true ? fc.oneof(value, fc.constant(Number.NaN)) : value;
  return fc.array(perhaps, length).map((values) => Float64Array.from(values));
}

const anyTable = fc.tuple(fc.constantFrom(...TABLE_NAMES), fc.oneof(fc.constant(0), fc.nat(40))).chain(([name, rows]) =>
  fc.record({
    name: fc.constant(name),
    table: fc.record(
      Object.fromEntries(Object.entries(TABLES[name]).map(([column, type]) => [column, columnOf(type, rows)])),
    ),
  }),
);

const written = (name: TableName, table: AnyTable) => encodeParquetTable(name, table as never);

const LOSSES: Table<"losses"> = {
  protocol: ["a", "b"],
  cause: ["collision", "link-loss"],
  frames: Float64Array.of(3, 4),
};

describe("a table in a Parquet file", () => {
  it("survives a round trip", async () => {
    await fc.assert(
      fc.property(anyTable, async ({ name, table }) => {
        expect(await readParquetTable(name, written(name, table), "x")).toEqual(table);
      }),
    );
  });

  it("has the same bytes each time", async () => {
    await fc.assert(
      fc.property(anyTable, ({ name, table }) => {
        expect(Buffer.compare(written(name, table), written(name, structuredClone(table)))).toBe(0);
      }),
      { numRuns: 30 },
    );
  });

  it("survives a round trip with several row groups", async () => {
    const rows = 150_000;
    const frames = Float64Array.from({ length: rows }, (_, i) => i);
    const table = { protocol: Array(rows).fill("p"), cause: Array.from(frames, (i) => `c${i % 7}`), frames };
    const bytes = encodeParquetTable("losses", table);
    expect(parquetMetadata(bytes.buffer).row_groups.length).toBeGreaterThan(1);
    const back = await readParquetTable("losses", bytes, "x");
    expect(Buffer.compare(Buffer.from(back.frames.buffer), Buffer.from(frames.buffer))).toBe(0);
    expect(back.cause.join() === table.cause.join()).toBe(true);
  });

  it("from an earlier version may lack a column added later, but no other", async () => {
    const { nodes } = outputOfShipped("line-of-ten", ["duration=10 s"], { tables: true }).tables!;
    const without = (column: string) => {
      const kept = Object.entries(TABLES.nodes).filter(([name]) => name !== column);
      const schema = tableSchema("nodes").filter(({ name }) => name !== column);
      return parquetWriteBuffer({
        schema: [{ ...schema[0]!, num_children: kept.length }, ...schema.slice(1)],
        columnData: kept.map(([name, { type }]) => {
          const data = Array.from(nodes[name]);
          const plain = { boolean: (value) => value === 1, integer: BigInt, text: String }[type];
          return { name, data: data.map((value) => (Number.isNaN(value) ? null : (plain?.(value) ?? value))) };
        }),
      });
    };
    const back = await readParquetTable("nodes", new Uint8Array(without("partsJ")), "x");
    expect(back).toEqual({ ...nodes, partsJ: nodes.partsJ.map(() => Number.NaN) });
    await expect(readParquetTable("nodes", new Uint8Array(without("sleepJ")), "x")).rejects.toThrow(StoreError);
  });

  it("documents its columns in the metadata", () => {
    const bytes = encodeParquetTable("losses", LOSSES);
    const { key_value_metadata: pairs } = parquetMetadata(bytes.buffer);
    const meaning = JSON.parse(pairs?.find(({ key }) => key === COLUMNS_KEY)?.value ?? "");
    expect(meaning.frames).toEqual({ doc: TABLES.losses.frames.doc });
  });

  it("records the sensor's unit if it is known", () => {
    const truth: Table<"truth"> = {
      node: ["a"],
      quantity: [""],
      atS: Float64Array.of(0),
      value: Float64Array.of(21.5),
    };
    const unitOf = (unit: string | null) => {
      const { key_value_metadata: pairs } = parquetMetadata(encodeParquetTable("truth", truth, unit).buffer);
      return JSON.parse(pairs?.find(({ key }) => key === COLUMNS_KEY)?.value ?? "").value.unit;
    };
    expect(unitOf("°C")).toBe("°C");
    expect(unitOf(null)).toBe(undefined);
  });

  it("declares row groups as structs even without rows, as strict readers require", () => {
    // Thrift compact protocol: field 4, a list; its size and the type of its elements.
    const header = (table: Table<"losses">) => {
      const bytes = Buffer.from(encodeParquetTable("losses", table));
      const footer = bytes.subarray(bytes.length - 8 - bytes.readUInt32LE(bytes.length - 8));
      const rows = Uint8Array.of(0x16, 2 * table.frames.length, 0x19);
      return footer[footer.indexOf(rows) + rows.length];
    };
    // The high four bits are the number of row groups; 0xc is the struct type.
    expect(header({ protocol: [], cause: [], frames: new Float64Array(0) })).toBe(0x0c);
    expect(header(LOSSES)).toBe(0x1c);
  });

  it("rejects NaN in a required column", () => {
    expect(() => encodeParquetTable("losses", { ...LOSSES, frames: Float64Array.of(1, Number.NaN) })).toThrow(
      "losses.frames",
    );
  });
});

describe("an invalid table file", () => {
  const failure = async (name: TableName, bytes: Uint8Array<ArrayBuffer>) => {
    try {
      await readParquetTable(name, bytes, "tables/x.parquet");
      return undefined;
    } catch (error) {
      expect(error).toBeInstanceOf(StoreError);
      return error as StoreError;
    }
  };

  it("is rejected with what was found and what was expected", async () => {
    expect(await failure("links", encodeParquetTable("losses", LOSSES))).toMatchObject({
      file: "tables/x.parquet",
      found: "protocol REQUIRED BYTE_ARRAY",
      expected: "from REQUIRED BYTE_ARRAY",
    });
    expect((await failure("losses", new Uint8Array(0)))?.expected).toBe("a Parquet file");
    expect((await failure("losses", new TextEncoder().encode("PAR1 or not, PAR1")))?.expected).toBe("a Parquet file");
  });

  it("is rejected or read after any truncation or changed byte, without a crash or hang", async () => {
    const whole = encodeParquetTable("losses", LOSSES);
    await fc.assert(
      fc.property(fc.nat(whole.length - 1), fc.nat(255), fc.boolean(), async (at, byte, isCut) => {
        const changed = isCut ? whole.slice(0, at) : whole.slice();
        if (!isCut) changed[at] = byte;
        const error = await failure("losses", changed);
        if (isCut) expect(error).toBeDefined();
      }),
      { numRuns: 300 },
    );
  });
});
