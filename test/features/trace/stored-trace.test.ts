import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type DuckDBConnection, DuckDBInstance } from "@duckdb/node-api";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Trace } from "../../../sim/trace/trace.ts";
import { RunInstruments } from "../../../src/features/trace/instruments.ts";
import {
  causeChain,
  findLastRow,
  findMessageRows,
  openTrace,
  parseTrace,
} from "../../../src/features/trace/read-trace.ts";
import { TRACE_COLUMNS, type TraceColumn } from "../../../src/features/trace/trace-schema.ts";
import { formatTraceRow } from "../../../src/features/trace/trace-text.ts";
import { encodeParquetTrace, KINDS_KEY } from "../../../src/features/trace/write-trace.ts";
import { openResults } from "../../../src/run/store/open-results.ts";
import { tracedProtocol, traceFile } from "../../../src/run/store/result-folder.ts";
import { StoreError } from "../../../src/run/store/store-error.ts";
import { filesOfRun, folderWith } from "../../run/store/stored-run.ts";
import { outputOfShipped } from "../../support/scenarios.ts";

const TYPES = { text: "VARCHAR", int32: "INTEGER", int64: "BIGINT" } as const;
const PROTOCOLS = ["mqtt", "mqtt-compact", "mqtt-deadband", "mqtt-deadband-compact", "deadband"];
/** Five minutes of the hall scenario with twelve nodes. */
const SET = ["duration=5 min", "warmup=0 s", "nodes.count=12"];
const LIMIT = 20_000;

const kept: Trace[] = [];
const write = (trace: Trace, names: readonly string[]) => {
  kept.push(trace);
  return encodeParquetTrace(trace, names);
};
const instruments = new RunInstruments({ trace: { rows: LIMIT, write }, clockNs: () => 0 });
const output = outputOfShipped("battery-hall", SET, { tables: true, instruments });
const { traces } = instruments;
const traceOf = (protocol: string) => kept[traces.findIndex((one) => one.protocol === protocol)];

let folder = "";
let connection: DuckDBConnection;
beforeAll(async () => {
  const files = Object.fromEntries(traces.map(({ protocol, bytes }) => [traceFile(protocol), bytes]));
  folder = folderWith(filesOfRun(output, files));
  connection = await (await DuckDBInstance.create(":memory:", { threads: "1" })).connect();
});
afterAll(() => {
  connection.closeSync();
  rmSync(folder, { recursive: true });
});

async function rows(query: string): Promise<{ readonly [column: string]: unknown }[]> {
  return (await connection.runAndReadAll(query)).getRowObjectsJS();
}

const from = (protocol: string) => `from '${join(folder, traceFile(protocol))}'`;

describe("a traced run", () => {
  it("gives the same result as an untraced one", () => {
    expect(JSON.stringify(output.result)).toBe(JSON.stringify(outputOfShipped("battery-hall", SET).result));
  });

  it("has a trace and a profile of every protocol", () => {
    const names = Object.keys(output.result.protocols);
    expect(traces.map(({ protocol }) => protocol)).toEqual(names);
    expect(instruments.profiles.map(({ protocol }) => protocol)).toEqual(names);
    expect(names).toEqual(expect.arrayContaining(PROTOCOLS));
    for (const { simulatedUs, shares } of instruments.profiles) {
      const { transmit, listen, sampling, radioOff } = shares;
      expect(simulatedUs).toBe(300e6);
      expect(transmit + listen + sampling + radioOff).toBeCloseTo(1, 12);
      expect(transmit).toBeGreaterThan(0);
    }
  });

  it("has event counts that match the metrics", () => {
    for (const [protocol, { metrics }] of Object.entries(output.result.protocols)) {
      const trace = traceOf(protocol);
      const count = (name: string) => trace.counts[trace.kind(name, "frame")];
      expect(count("frame on air")).toBe(metrics.framesOnAir - metrics.copiesOnAir);
      expect(count("collision")).toBe(metrics.losses.collision ?? 0);
      expect(trace.counts[trace.kind("published", "message")]).toBe(metrics.transmissions);
    }
  });
});

describe("DuckDB", () => {
  it("opens a trace, with its columns and types, and joins rows to their causes", async () => {
    const found = await rows(`describe select * ${from("mqtt")}`);
    const columns = Object.entries(TRACE_COLUMNS as { readonly [column: string]: TraceColumn });
    expect(found.map((row) => [row.column_name, row.column_type])).toEqual(
      columns.map(([column, { type }]) => [column, TYPES[type]]),
    );
    const [received] = await rows(`select count(*) as rows, count(*) filter (sent.kind = 'frame on air'
      and sent.node = it.peer and it.timeUs >= sent.timeUs) as sound
      from '${join(folder, traceFile("mqtt"))}' it left join '${join(folder, traceFile("mqtt"))}' sent
      on it.cause = sent.row where it.kind = 'received'`);
    expect(Number(received.rows)).toBeGreaterThan(100);
    expect(received.sound).toEqual(received.rows);
    const [kinds] =
      await rows(`select decode(value) as value from parquet_kv_metadata('${join(folder, traceFile("mqtt"))}')
      where decode(key) = '${KINDS_KEY}'`);
    const counted = JSON.parse(String(kinds.value)) as {
      readonly kinds: { kind: string; group: string; count: number }[];
    };
    const [{ published }] = await rows(`select count(*) as published ${from("mqtt")} where kind = 'published'`);
    expect(counted.kinds.find(({ kind }) => kind === "published")?.count).toBe(Number(published));
  });
});

describe("a stored trace", () => {
  it("survives a round trip, and gives the causal chain of a delivery", async () => {
    const { trace } = await openTrace(folder, "deadband");
    const original = traceOf("deadband");
    expect(trace.length).toBe(original.length);
    for (let row = 0; row < trace.length; row += 7) {
      const { timeUs, cause, kind, a, b } = original.row(row);
      const read = [trace.timeUs[row], trace.cause[row], trace.kind[row], trace.a[row], trace.b[row]];
      expect(read).toEqual([timeUs, cause, original.kinds[kind].name, a, b]);
    }
    const delivery = trace.kind.lastIndexOf("delivered");
    const chain = causeChain(trace, delivery);
    const message = findMessageRows(trace, trace.origin[delivery]!, trace.timestampMs[delivery]);
    expect(chain).toContain(message.published);
    expect(message.delivered).toContain(delivery);
    expect(trace.kind[chain[0]]).toBe("sample");
    expect(formatTraceRow(trace, delivery)).toMatch(/^\d+\.\d{6} s {2}gateway: receives node-\d+:\d+ after \d hops?$/);
    expect(findLastRow(trace, trace.node[delivery], trace.timeUs[delivery] - 1)).toBeLessThan(delivery);
    expect(findMessageRows(trace, "nobody", 1)).toEqual({ published: undefined, delivered: [] });
  });

  it("is selected by protocol name, and does not affect the stored result", async () => {
    await expect(openTrace(folder, undefined)).rejects.toThrow(/9 traces.*mqtt, /);
    await expect(openTrace(folder, "nope")).rejects.toThrow(/nope.*mqtt/);
    expect(JSON.stringify((await openResults(folder)).result)).toBe(JSON.stringify(output.result));
    for (const path of ["trace/../x.parquet", "trace/a/b.parquet", "trace/a.parquet2", "x/trace/a.parquet"]) {
      expect(tracedProtocol(path)).toBeUndefined();
    }
  });

  it("is rejected if it is damaged, is another table, or has a causal cycle", async () => {
    const [{ bytes }] = traces;
    const refused = (file: Uint8Array<ArrayBuffer>) => expect(parseTrace(file, "f")).rejects.toThrow(StoreError);
    await refused(new Uint8Array(0));
    await refused(bytes.slice(0, bytes.length / 2));
    await refused(bytes.slice(bytes.length / 2));
    const table = filesOfRun(output)["tables/nodes.parquet"] as Uint8Array<ArrayBuffer>;
    await refused(Uint8Array.from(table));
    const circle = new Trace(9);
    const kind = circle.kind("tick", "event");
    // The fourth argument is the causing row: rows 0 and 1 cause each other.
    circle.add(0, 0, kind, 1, -1, 0, 0);
    circle.add(1, 0, kind, 0, -1, 0, 0);
    await expect(parseTrace(encodeParquetTrace(circle, ["a"]), "f")).rejects.toThrow(/row 0 .* 1\b/);
    await expect(parseTrace(encodeParquetTrace(new Trace(1), ["a"]), "f")).resolves.toMatchObject({ length: 0 });
  });

  it("is rejected if its file was changed or removed", async () => {
    const path = join(folder, traceFile("resonance-tree"));
    writeFileSync(path, "changed");
    await expect(openTrace(folder, "resonance-tree")).rejects.toThrow(/found other content/);
    rmSync(path);
    await expect(openTrace(folder, "resonance-tree")).rejects.toThrow(/found nothing/);
  });
});
