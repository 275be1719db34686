/** Reads result tables from Parquet files. */
import { type DecodedArray, type FileMetaData, parquetMetadata, parquetRead } from "hyparquet";
import { type ColumnDescription, TABLES, type Table, type TableName } from "../tables/table-schemas.ts";
import { StoreError } from "./store-error.ts";
import { tableSchema } from "./write-table.ts";

/** Sanity limit: no run writes this many rows. */
const ROWS_MAX = 20_000_000;

/**
 * Parses a table.
 * @param file name for error messages
 * @throws {StoreError} if the bytes are not Parquet or the columns differ
 */
export async function readParquetTable<Name extends TableName>(
  name: Name,
  bytes: Uint8Array<ArrayBuffer>,
  file: string,
): Promise<Table<Name>> {
  const buffer = bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.byteLength);
  try {
    const metadata = parquetMetadata(buffer);
    checkSchema(name, metadata, file);
    const rows = Number(metadata.num_rows);
    if (!(rows <= ROWS_MAX)) throw new StoreError(file, `${rows} rows`, `at most ${ROWS_MAX}`);
    return await readColumns(name, buffer, metadata, file);
  } catch (error) {
    if (error instanceof StoreError) throw error;
    throw new StoreError(file, `a damaged file (${error instanceof Error ? error.message : error})`, "a Parquet file");
  }
}

function checkSchema(name: TableName, { schema }: FileMetaData, file: string): void {
  const actual = describeColumns(schema);
  const expected = describeColumns(tableSchema(name));
  const missing = expected.find((column) => !actual.includes(column) && !isAddedLater(name, column.split(" ")[0]));
  const unexpected = actual.find((column) => !expected.includes(column));
  if (missing === undefined && unexpected === undefined) return;
  const hint = "other versions of resonance-sim have other columns: run the folder's resolved.yaml again";
  throw new StoreError(file, unexpected ?? "fewer columns", missing ?? "no such column", hint);
}

/** Whether folders of earlier versions may lack this column. */
function isAddedLater(name: TableName, column: string): boolean {
  return (TABLES[name] as { readonly [column: string]: ColumnDescription })[column]?.isLater === true;
}

async function readColumns<Name extends TableName>(
  name: Name,
  file: ArrayBuffer,
  metadata: FileMetaData,
  path: string,
): Promise<Table<Name>> {
  const rows = Number(metadata.num_rows);
  const columns = new Map(
    Object.entries(TABLES[name]).map(([column, { type }]) => [
      column,
      { data: type === "text" ? new Array<string>(rows) : new Float64Array(rows), filled: 0 },
    ]),
  );
  await parquetRead({
    file,
    metadata,
    onChunk: ({ columnName, columnData, rowStart }) => {
      const column = columns.get(columnName);
      if (column !== undefined) column.filled += fill(column.data, columnData, rowStart);
    },
  });
  for (const [column, { data, filled }] of columns) {
    if (filled === 0 && isAddedLater(name, column)) {
      if (data instanceof Float64Array) data.fill(Number.NaN);
      else data.fill("");
      continue;
    }
    if (filled !== rows) throw new StoreError(path, `${filled} rows of ${column}`, `${rows}, as in the metadata`);
  }
  return Object.fromEntries([...columns].map(([column, { data }]) => [column, data])) as Table<Name>;
}

/** Copies a column chunk into place and returns its row count. */
function fill(data: string[] | Float64Array, chunk: DecodedArray, rowStart: number): number {
  const end = Math.min(data.length, rowStart + chunk.length);
  for (let row = rowStart; row < end; row++) {
    const value = chunk[row - rowStart];
    if (data instanceof Float64Array) data[row] = value === null || value === undefined ? Number.NaN : Number(value);
    else data[row] = String(value);
  }
  return end - rowStart;
}

/** Lists a schema's columns as name and type. */
export function describeColumns(schema: FileMetaData["schema"]): readonly string[] {
  return schema.slice(1).map((element) => `${element.name} ${element.repetition_type} ${element.type}`);
}
