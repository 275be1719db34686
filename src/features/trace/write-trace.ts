/** Writes a trace as a Parquet file, deterministically. */
import { ByteWriter, type ColumnSource, ParquetWriter } from "hyparquet-writer";
import { NOBODY, type Trace } from "../../../sim/trace/trace.ts";
import { buildParquetSchema, COLUMNS_KEY } from "../../run/store/write-table.ts";
import { VERSION } from "../../run/version.ts";
import { TRACE_COLUMNS, TRACE_DETAILS, type TraceColumnName } from "./trace-schema.ts";

/** Metadata key for the trace's end and the count per kind, including events beyond that end. */
export const KINDS_KEY = "resonance-sim.kinds";

/** Only the row group being written is in memory twice. */
const ROW_GROUP_ROWS = 100_000;

/** For increasing columns; the writer chooses for the others. */
const ENCODINGS: { readonly [column: string]: ColumnSource["encoding"] } = {
  row: "DELTA_BINARY_PACKED",
  timeUs: "DELTA_BINARY_PACKED",
  cause: "DELTA_BINARY_PACKED",
};

export const TRACE_SCHEMA = buildParquetSchema("trace", TRACE_COLUMNS);

/**
 * Encodes a trace, one row group at a time.
 * @param names node names by index
 */
export function encodeParquetTrace(trace: Trace, names: readonly string[]): Uint8Array<ArrayBuffer> {
  const writer = new ByteWriter();
  const file = new ParquetWriter({
    writer,
    schema: TRACE_SCHEMA,
    kvMetadata: [
      { key: COLUMNS_KEY, value: JSON.stringify(TRACE_COLUMNS) },
      { key: KINDS_KEY, value: JSON.stringify(kindSummary(trace)) },
    ],
    createdBy: `resonance-sim version ${VERSION}`,
  });
  for (let from = 0; from < trace.length; from += ROW_GROUP_ROWS) {
    const columns = buildRowGroup(trace, from, Math.min(ROW_GROUP_ROWS, trace.length - from), names);
    const columnData = Object.entries(columns).map(([name, data]) => ({ name, data, encoding: ENCODINGS[name] }));
    file.write({ columnData: columnData as ColumnSource[], rowGroupSize: ROW_GROUP_ROWS });
  }
  file.finish();
  return new Uint8Array(writer.getBuffer());
}

type Columns = { readonly [C in TraceColumnName]: ColumnSource["data"] };

function buildRowGroup(trace: Trace, from: number, length: number, names: readonly string[]): Columns {
  const rows = Array.from({ length }, (_, i) => trace.row(from + i));
  const kinds = rows.map(({ kind }) => trace.kinds[kind]);
  const messages = rows.map(({ about }, i) => (kinds[i].group === "message" ? trace.messages[about] : undefined));
  return {
    row: new Int32Array(rows.map((_, i) => from + i)),
    timeUs: new BigInt64Array(rows.map(({ timeUs }) => BigInt(timeUs))),
    node: rows.map(({ node }) => names[node]),
    kind: kinds.map(({ name }) => name),
    group: kinds.map(({ group }) => group),
    cause: new Int32Array(rows.map(({ cause }) => cause)),
    peer: rows.map(({ about }, i) => (kinds[i].group === "frame" && about !== NOBODY ? names[about] : undefined)),
    origin: messages.map((message) => message?.origin),
    timestampMs: messages.map((message) => message && BigInt(message.timestampMs)),
    a: new Int32Array(rows.map(({ a }) => a)),
    b: new Int32Array(rows.map(({ b }) => b)),
    label: rows.map((_, i) => trace.labelOf(from + i)?.text),
  };
}

function kindSummary({ kinds, counts, stoppedUs }: Trace) {
  const rows = kinds.map(({ name, group }, i) => ({ kind: name, group, count: counts[i], ...TRACE_DETAILS[name] }));
  return { stoppedUs: stoppedUs ?? null, kinds: rows };
}
