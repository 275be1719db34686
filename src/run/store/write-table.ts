/** Writes result tables as Parquet files, deterministically. */
import { type DecodedArray, parquetMetadata } from "hyparquet";
import { parquetWriteBuffer, type SchemaElement } from "hyparquet-writer";
import { type ColumnDescription, TABLES, type Table, type TableName } from "../tables/table-schemas.ts";
import { VERSION } from "../version.ts";

/** Metadata key of the column documentation: JSON, column → { doc, unit }. */
export const COLUMNS_KEY = "resonance-sim.columns";

/**
 * Encodes a table as Parquet.
 * @param sensorUnit unit of the sensor readings, if known
 * @throws RangeError if a required column holds NaN
 */
export function encodeParquetTable<Name extends TableName>(
  name: Name,
  table: Table<Name>,
  sensorUnit: string | null = null,
): Uint8Array<ArrayBuffer> {
  const columns = Object.entries(TABLES[name] as { readonly [column: string]: ColumnDescription });
  const bytes = parquetWriteBuffer({
    schema: tableSchema(name),
    columnData: columns.map(([column, description]) => ({
      name: column,
      data: toWriterColumn(description, (table as Columns)[column], `${name}.${column}`),
    })),
    kvMetadata: [{ key: COLUMNS_KEY, value: JSON.stringify(columnDocs(columns, sensorUnit)) }],
    createdBy: `resonance-sim version ${VERSION}`,
  });
  return fixEmptyRowGroups(new Uint8Array(bytes));
}

/** Footer bytes of an empty table: `num_rows` 0, the empty untyped list `row_groups`, then another list. */
const UNTYPED_GROUPS = [0x16, 0x00, 0x19, 0x00, 0x19] as const;
/** Element type "struct" (Thrift compact protocol, "List and set"). */
const STRUCT = 0x0c;

/** Sets the element type of an empty row-group list. The library omits it, which strict readers reject. */
export function fixEmptyRowGroups(bytes: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> {
  const at = Buffer.from(bytes.buffer).indexOf(Uint8Array.from(UNTYPED_GROUPS));
  // In a non-empty file the pattern may occur in page data.
  if (at >= 0 && Number(parquetMetadata(bytes.buffer).num_rows) === 0) bytes[at + 3] = STRUCT;
  return bytes;
}

/** Returns a table's Parquet schema, which is independent of the data. */
export function tableSchema(name: TableName): SchemaElement[] {
  return buildParquetSchema("table", TABLES[name]);
}

interface StoredColumn {
  readonly type: keyof typeof PHYSICAL;
  readonly isOptional?: true;
}

/** Builds a Parquet schema from column descriptions. */
export function buildParquetSchema(
  name: string,
  descriptions: { readonly [column: string]: StoredColumn },
): SchemaElement[] {
  const columns = Object.entries(descriptions);
  return [
    { name, num_children: columns.length },
    ...columns.map(
      ([column, { type, isOptional }]): SchemaElement => ({
        name: column,
        repetition_type: isOptional === true ? "OPTIONAL" : "REQUIRED",
        ...PHYSICAL[type],
      }),
    ),
  ];
}

type Columns = { readonly [column: string]: readonly string[] | Float64Array };

const PHYSICAL = {
  text: { type: "BYTE_ARRAY", converted_type: "UTF8", logical_type: { type: "STRING" } },
  integer: { type: "INT64" },
  int32: { type: "INT32" },
  int64: { type: "INT64" },
  number: { type: "DOUBLE" },
  boolean: { type: "BOOLEAN" },
} as const satisfies { readonly [type: string]: Partial<SchemaElement> };

function toWriterColumn(
  { type, isOptional }: ColumnDescription,
  data: readonly string[] | Float64Array,
  label: string,
): DecodedArray {
  if (!(data instanceof Float64Array)) return [...data];
  const hasNaN = data.some(Number.isNaN);
  if (hasNaN && isOptional !== true) throw new RangeError(`${label} holds a NaN`);
  if (type === "number" && !hasNaN) return data;
  const convert = type === "integer" ? BigInt : type === "boolean" ? Boolean : Number;
  return Array.from(data, (value) => (Number.isNaN(value) ? null : convert(value)));
}

function columnDocs(columns: readonly (readonly [string, ColumnDescription])[], sensorUnit: string | null) {
  const unitOf = ({ unit }: ColumnDescription) => (unit === "sensor" ? (sensorUnit ?? undefined) : unit);
  return Object.fromEntries(
    columns.map(([column, description]) => [column, { doc: description.doc, unit: unitOf(description) }]),
  );
}
