/** Reads and queries stored traces. */
import { join } from "node:path";
import { type ColumnData, type DecodedArray, type FileMetaData, parquetMetadata, parquetRead } from "hyparquet";
import { sumBy } from "../../../models/base/sums.ts";
import { NODE_KINDS } from "../../../sim/trace/message-trace.ts";
import { readManifest, readVerifiedFile } from "../../run/store/open-results.ts";
import { describeColumns } from "../../run/store/read-table.ts";
import { tracedProtocol, traceFile } from "../../run/store/result-folder.ts";
import { StoreError } from "../../run/store/store-error.ts";
import { TRACE_COLUMNS, TRACE_DETAILS, type TraceColumnName } from "./trace-schema.ts";
import { TRACE_SCHEMA } from "./write-trace.ts";

const ROWS_MAX = 2147483647;

/** A trace by columns; undefined texts are null, undefined timestamps NaN. */
export interface StoredTrace {
  readonly length: number;
  readonly timeUs: Float64Array;
  readonly node: readonly string[];
  readonly kind: readonly string[];
  readonly group: readonly string[];
  readonly cause: Float64Array;
  readonly peer: readonly (string | null)[];
  readonly origin: readonly (string | null)[];
  readonly timestampMs: Float64Array;
  readonly a: Float64Array;
  readonly b: Float64Array;
  readonly label: readonly (string | null)[];
}

/**
 * Parses a trace.
 * @param file name for error messages
 * @throws {StoreError} if it is no trace, or a cause is not an earlier row
 */
export async function parseTrace(bytes: Uint8Array<ArrayBuffer>, file: string): Promise<StoredTrace> {
  const buffer = bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.byteLength);
  try {
    const metadata = parquetMetadata(buffer);
    checkSchema(metadata, file);
    const trace = await readColumns(buffer, metadata, file);
    checkCauses(trace.cause, file);
    return trace;
  } catch (error) {
    if (error instanceof StoreError) throw error;
    throw new StoreError(file, `a damaged file (${error instanceof Error ? error.message : error})`, "a trace");
  }
}

function checkSchema({ schema, num_rows }: FileMetaData, file: string): void {
  // Traces of earlier versions lack the last column, `label`.
  const known = [TRACE_SCHEMA, TRACE_SCHEMA.slice(0, -1)].map((columns) => describeColumns(columns).join());
  if (!known.includes(describeColumns(schema).join())) {
    throw new StoreError(file, "other columns", "a trace of this version", "run the folder's resolved.yaml again");
  }
  if (!(Number(num_rows) <= ROWS_MAX)) throw new StoreError(file, `${num_rows} rows`, `at most ${ROWS_MAX}`);
}

async function readColumns(file: ArrayBuffer, metadata: FileMetaData, path: string): Promise<StoredTrace> {
  const names = Object.keys(TRACE_COLUMNS) as TraceColumnName[];
  const length = Number(metadata.num_rows);
  // Allocate by actual chunk content, not by the declared row count.
  const chunks = new Map<string, { at: number; data: DecodedArray }[]>(names.map((name) => [name, []]));
  const onChunk = ({ columnName, columnData, rowStart }: ColumnData) =>
    chunks.get(columnName)?.push({ at: rowStart, data: columnData });
  await parquetRead({ file, metadata, onChunk });
  const column = (name: TraceColumnName) => {
    const parts = (chunks.get(name) ?? []).sort((chunk, other) => chunk.at - other.at);
    const rows = sumBy(parts, ({ data }) => data.length);
    if (rows !== length) throw new StoreError(path, `${rows} rows of ${name}`, `${length}, as in the metadata`);
    return parts;
  };
  const numbers = (name: TraceColumnName) => {
    const values = new Float64Array(length);
    let at = 0;
    for (const { data } of column(name)) for (const value of data) values[at++] = value === null ? NaN : Number(value);
    return values;
  };
  const texts = (name: TraceColumnName) =>
    column(name).flatMap(({ data }) => Array.from(data as Iterable<unknown>, (value) => value ?? null)) as string[];
  return {
    length,
    timeUs: numbers("timeUs"),
    node: texts("node"),
    kind: texts("kind"),
    group: texts("group"),
    cause: numbers("cause"),
    peer: texts("peer"),
    origin: texts("origin"),
    timestampMs: numbers("timestampMs"),
    a: numbers("a"),
    b: numbers("b"),
    label: metadata.schema.length < TRACE_SCHEMA.length ? new Array(length).fill(null) : texts("label"),
  };
}

/** Guarantees that following causes backwards terminates. */
function checkCauses(cause: Float64Array, file: string): void {
  cause.forEach((before, row) => {
    if (!(before >= -1 && before < row && Number.isInteger(before))) {
      throw new StoreError(file, `row ${row} caused by ${before}`, "an earlier row, or -1");
    }
  });
}

export interface OpenedTrace {
  readonly protocol: string;
  readonly trace: StoredTrace;
}

/**
 * Reads a protocol's trace from a result folder.
 * @param protocol may be omitted if there is only one trace
 * @throws {StoreError} if the trace is missing, ambiguous or modified
 */
export async function openTrace(folder: string, protocol: string | undefined): Promise<OpenedTrace> {
  const manifest = readManifest(folder);
  const traced = Object.keys(manifest.contents).flatMap((path) => tracedProtocol(path) ?? []);
  if (traced.length === 0) throw new StoreError(folder, "no trace", "one", "`resonance run FILE --trace --out FOLDER`");
  const selected = protocol ?? (traced.length === 1 ? traced[0] : undefined);
  const choice = `one of ${traced.join(", ")}`;
  if (selected === undefined) throw new StoreError(folder, `${traced.length} traces`, choice, "--protocol NAME");
  if (!traced.includes(selected)) throw new StoreError(folder, `no trace of ${selected}`, choice);
  const path = traceFile(selected);
  const bytes = Uint8Array.from(readVerifiedFile(folder, path, manifest));
  return { protocol: selected, trace: await parseTrace(bytes, join(folder, path)) };
}

// Queries on a stored trace: cause chains, and the rows of a node or message.

/** Returns the rows from the root cause to this row. */
export function causeChain(trace: StoredTrace, row: number): readonly number[] {
  const chain: number[] = [];
  for (let at = row; at >= 0; at = trace.cause[at]) chain.push(at);
  return chain.reverse();
}

/**
 * Finds the losses behind a chain's waits: unicast frames that followed from one of its rows, and were dropped or missed by their
 * destination before its next row. A timeout is caused by the row that set it, so the chain itself has none of them.
 */
export function findLosses({ cause, kind, group, node, peer }: StoredTrace, chain: readonly number[]): number[] {
  const losses: number[] = [];
  for (let i = 1; i < chain.length; i++) {
    const effects = new Set([chain[i - 1]]);
    for (let row = chain[i - 1] + 1; row < chain[i]; row++) {
      if (!effects.has(cause[row])) continue;
      effects.add(row);
      // An outcome's peer is the sender, and that of its cause the destination.
      const isOutcome = group[row] === "frame" && !Object.hasOwn(TRACE_DETAILS, kind[row]);
      const isAddressed = peer[row] === node[row] || peer[cause[row]] === node[row];
      if (isOutcome && kind[row] !== "received" && isAddressed) losses.push(row);
    }
  }
  return losses;
}

/** Returns a node's last row at or before `atUs`, if any. */
export function findLastRow(trace: StoredTrace, node: string, atUs: number): number | undefined {
  for (let row = trace.length - 1; row >= 0; row--) {
    if (trace.node[row] === node && trace.timeUs[row] <= atUs) return row;
  }
  return undefined;
}

export interface MessageRows {
  /** Publication row; `undefined` if the trace ends earlier. */
  readonly published: number | undefined;
  /** First delivery at each node, in order. */
  readonly delivered: readonly number[];
}

/** Finds a message's publication and deliveries. */
export function findMessageRows(trace: StoredTrace, origin: string, timestampMs: number): MessageRows {
  let published: number | undefined;
  const delivered = new Map<string, number>();
  for (let row = 0; row < trace.length; row++) {
    if (trace.timestampMs[row] !== timestampMs || trace.origin[row] !== origin) continue;
    const { [row]: node } = trace.node;
    if (trace.kind[row] === NODE_KINDS.published) published ??= row;
    else if (trace.kind[row] === NODE_KINDS.delivered && !delivered.has(node)) delivered.set(node, row);
  }
  return { published, delivered: [...delivered.values()] };
}
