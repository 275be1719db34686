/** Writes a trace as a Parquet file, deterministically. */
import { ByteWriter, type ColumnSource, ParquetWriter } from "hyparquet-writer";
import { NOBODY, type Trace } from "../../../sim/trace/trace.ts";
import { buildParquetSchema, COLUMNS_KEY } from "../store/write-table.ts";
import { VERSION } from "../version.ts";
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
  const stamps = trace.messages.map(({ timestampMs }) => BigInt(timestampMs));
  for (let from = 0; from < trace.length; from += ROW_GROUP_ROWS) {
    const columns = buildRowGroup(trace, from, Math.min(ROW_GROUP_ROWS, trace.length - from), names, stamps);
    const columnData = Object.entries(columns).map(([name, data]) => ({ name, data, encoding: ENCODINGS[name] }));
    file.write({ columnData: columnData as ColumnSource[], rowGroupSize: ROW_GROUP_ROWS });
  }
  file.finish();
  return new Uint8Array(writer.getBuffer());
}

type Columns = { readonly [C in TraceColumnName]: ColumnSource["data"] };

function buildRowGroup(
  trace: Trace,
  from: number,
  length: number,
  names: readonly string[],
  stamps: readonly bigint[],
): Columns {
  const { kinds, messages } = trace;
  const row = new Int32Array(length);
  const timeUs = new BigInt64Array(length);
  const cause = new Int32Array(length);
  const a = new Int32Array(length);
  const b = new Int32Array(length);
  const node = new Array<string>(length);
  const kind = new Array<string>(length);
  const group = new Array<string>(length);
  const peer = new Array<string | undefined>(length);
  const origin = new Array<string | undefined>(length);
  const label = new Array<string | undefined>(length);
  const timestampMs = new Array<bigint | undefined>(length);
  for (let i = 0; i < length; i++) {
    const entry = trace.row(from + i);
    const { name, group: groupName } = kinds[entry.kind];
    row[i] = from + i;
    timeUs[i] = BigInt(entry.timeUs);
    cause[i] = entry.cause;
    a[i] = entry.a;
    b[i] = entry.b;
    node[i] = names[entry.node];
    kind[i] = name;
    group[i] = groupName;
    label[i] = trace.labelOf(from + i)?.text;
    if (entry.about === NOBODY) continue;
    if (groupName === "frame") peer[i] = names[entry.about];
    else {
      origin[i] = messages[entry.about].origin;
      timestampMs[i] = stamps[entry.about];
    }
  }
  return { row, timeUs, node, kind, group, cause, peer, origin, timestampMs, a, b, label };
}

function kindSummary({ kinds, counts, stoppedUs }: Trace) {
  const rows = kinds.map(({ name, group }, kind) => ({
    kind: name,
    group,
    count: counts[kind],
    ...TRACE_DETAILS[name],
  }));
  return { stoppedUs: stoppedUs ?? null, kinds: rows };
}
