/** The law of all table readers: a row is used, or a message names it, or the file is refused. */
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { type Diagnostic, diagnosticText } from "../../../models/base/diagnostics/diagnostic.ts";
import { streamKey } from "../../../models/base/random.ts";
import { SettingError } from "../../../models/base/setting-error.ts";
import { parseMeshTable } from "../../../models/data/site/mesh-table.ts";
import { meshDiagnostics, toDiagnostic } from "../../../models/data/site/site-notes.ts";
import { sampleLog, shrinkSample, toLogText } from "../../../models/data/table/sample.ts";
import { readVectors } from "../../../models/encoder/table/vector-file.ts";
import { TrackFile } from "../../../models/mobility/track-file.ts";
import { readTracks } from "../../../models/mobility/track-formats.ts";
import type { Sensor } from "../../../models/sensor/sensor.ts";
import { inspectFile, inspectLogText } from "../../../src/addons/advise/draft/inspect-log.ts";
import { importTracks } from "../../../src/addons/importers/api.ts";
import { readLinkLog } from "../../../src/addons/importers/links/link-log.ts";
import { detectSignal } from "../../../src/addons/importers/log/detect-signal.ts";
import { readK7 } from "../../../src/addons/importers/mesh/kinds/k7.ts";
import { defaultFormat, readSignalRows } from "../../../src/addons/recordings/models/api.ts";
import { readLabelTable } from "../../../src/addons/recordings/models/recording/label-table.ts";
import { readWindows } from "../../../src/addons/recordings/models/recording/windows-file.ts";
import { quantities } from "../../../src/addons/recordings/models/sensor/quantities/multi-quantity-sensor.ts";
import { readPairs } from "../../../src/addons/text/encoders/pairs-file.ts";
import { createQuestionSensor } from "../../../src/addons/text/models/sensor/question-sensor.ts";
import { parseLinkLog } from "../../../src/input/links/link-tests.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { checkProperty } from "../../support/properties.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const ROWS = 24;

interface Outcome {
  /** Rows that are used, or that the reader counts as left out without naming them. */
  readonly count: number;
  readonly messages?: readonly string[] | undefined;
}

interface Reader {
  readonly header: string;
  row(i: number): string;
  read(text: string): Outcome;
}

const time = (i: number) => `2026-05-04T08:${10 + i}:00Z`;
const textsOf = ({ diagnostics }: { diagnostics: readonly Diagnostic[] }) => diagnostics.map(diagnosticText);
const sampleCount = (sensor: Sensor) => sensor.series("a", 0, streamKey("", "sensor"), 0, sensor.durationUs!).count;

function readLog(text: string, hints = {}): Outcome {
  const { data, warnings } = inspectLogText(toLogText(text), "a.csv", hints);
  return { count: data.rows, messages: warnings };
}

function readLinks(text: string): Outcome {
  const log = parseLinkLog(text, "a.csv", readLinkLog);
  const heard = log.links.flatMap(({ samples }) => samples).filter((one) => one.heard > 0);
  return { count: heard.length, messages: textsOf(log) };
}

function readWaypoints(text: string): Outcome {
  const file = readTracks(text, new TrackFile("a.csv"), importTracks);
  return { count: file.rows.length, messages: textsOf(file) };
}

const READERS = {
  tracks: { header: "time,node,x,y", row: (i) => `${i},a,${i},5`, read: readWaypoints },
  "GPS tracks": { header: "node,time,lat,lon", row: (i) => `a,${time(i)},47,8`, read: readWaypoints },
  "four columns": {
    header: "#node,time,x,y",
    row: (i) => `0,${i},${i},5`,
    read: (text) => readWaypoints(text.replaceAll(",", " ")),
  },
  logs: { header: "time,temp", row: (i) => `${time(i)},${20 + (i % 7)}`, read: readLog },
  "logs of nodes": {
    header: "node,time,temp",
    row: (i) => `${"ab"[i % 2]},${time(i)},${i % 7}`,
    read: (text) => readLog(text, { value: "temp", node: "node" }),
  },
  "logs of elapsed times": {
    header: "time (s),temp,rh",
    row: (i) => `${10 * i},${i % 7},${i % 5}`,
    read: (text) => readLog(text, { value: "temp", node: "none" }),
  },
  "text logs": { header: "time,message", row: (i) => `${time(i)},the pump n${i} has stopped`, read: readLog },
  quantities: {
    header: "timestamp,a,b",
    row: (i) => `${time(i)},${i},${i % 7}`,
    read(text) {
      const given = { file: "a.csv", quantities: ["a", "b"].map((name) => ({ name, range: [0, 100] })) };
      const sensor = quantities.build({ ...given, timestamp: "timestamp", speedup: 1 } as never, { text: () => text });
      return { count: sampleCount(sensor), messages: textsOf(sensor) };
    },
  },
  signals: {
    header: "x,y,state",
    row: (i) => `${i % 5},${i % 7},walk`,
    read(text) {
      const columns = { channels: ["x", "y"], state: "state", node: undefined, group: undefined, timestamp: undefined };
      const { format } = detectSignal(toLogText(text), "a.csv", { ...columns, rate: 1 });
      const fallback = defaultFormat([text], "a.csv", { timestamp: "x", value: "y" });
      const { lines, incomplete } = readSignalRows([text], "a.csv", columns, format ?? fallback);
      return { count: lines.length - incomplete.count, messages: [String(incomplete)] };
    },
  },
  positions: {
    header: "name,x,y",
    row: (i) => `n${i},${10 * i},5`,
    read(text) {
      const mesh = parseMeshTable(text, "a.csv", { positions: true });
      return {
        count: mesh.nodes.filter(({ place }) => place).length,
        messages: meshDiagnostics(mesh).map(({ text }) => text),
      };
    },
  },
  neighbours: {
    header: "node,neighbour,snr",
    row: (i) => `n${i},hub,${i % 7}`,
    read(text) {
      const mesh = parseMeshTable(text, "a.csv", { links: true });
      return { count: mesh.links.length, messages: mesh.linkNotes.map(toDiagnostic).map(({ text }) => text) };
    },
  },
  "link tests": { header: "node,neighbour,pdr", row: (i) => `n${i},hub,0.9`, read: readLinks },
  "frame logs": { header: "device,fcnt,rssi", row: (i) => `a,${i},-90`, read: readLinks },
  "K7 traces": {
    header: "{}\ndatetime,src,dst,channel,mean_rssi,pdr",
    row: (i) => `${time(i)},1,2,11,-60,0.9`,
    read: (text) => ({ count: readK7(text).rows.length, messages: readK7(text).notes }),
  },
  "event windows": {
    header: "start,end",
    row: (i) => `${time(i)},${time(i + 1)}`,
    read(text) {
      const messages: string[] = [];
      return { count: readWindows(text, "w.csv", "a.csv", undefined, messages).length, messages };
    },
  },
  labels: {
    header: "recording,start,end,state",
    row: (i) => `n${i},${i},${i + 1},walk`,
    read(text) {
      const format = { time: "any", decimal: "point", order: "oldest-first" } as const;
      return { count: readLabelTable([text], "a.csv", undefined, format).intervals.length };
    },
  },
  vectors: {
    header: "text,a,b",
    row: (i) => `n${i},${i},1`,
    read(text) {
      const keys = text
        .split("\n")
        .slice(1)
        .map((line) => line.split(",")[0]);
      const match = () => ({ lastKey: 0, sampleOf: ([key]: readonly string[]) => keys.indexOf(key) });
      return {
        count: readVectors([text], "a.csv", { count: ROWS, noun: "texts", describe: String, match }).vectors.length,
      };
    },
  },
  pairs: {
    header: "sentence1,sentence2,score",
    row: (i) => `n${i},m${i},${5 * (i % 2)}`,
    read(text) {
      const { pairs, unscored } = readPairs(temporary.write("pairs.csv", text));
      return { count: pairs.length + unscored };
    },
  },
  questions: {
    header: "text,topic",
    row: (i) => `n${i} is broken,${"ab"[i % 2]}`,
    read(text) {
      const sensor = createQuestionSensor({ every: 1, file: "a.csv", right: "topic" }, { text: () => text });
      return { count: sensor.texts!.texts.length, messages: textsOf(sensor) };
    },
  },
} satisfies Record<string, Reader>;

/** Damages a row's cells. */
const DAMAGES: Record<string, (cells: string[], column: number) => string[]> = {
  "commented out": (cells) => cells.with(0, `#${cells[0]}`),
  "cut short": (cells, column) => cells.slice(0, column + 1),
  ...Object.fromEntries(
    ["#7", "#REF!", "", "n/a", "oops", "12:x"].map((cell) => [
      `cell "${cell}"`,
      (cells: string[], column: number) => cells.with(column, cell),
    ]),
  ),
};

const tableOf = ({ header }: Reader, rows: readonly string[]) => [header, ...rows].join("\n");
const rowsOf = ({ row }: Reader) => Array.from({ length: ROWS }, (_, i) => row(i));

function tryRead(reader: Reader, rows: readonly string[]): Outcome | undefined {
  try {
    return reader.read(tableOf(reader, rows));
  } catch (error) {
    if (error instanceof SettingError) return undefined;
    throw error;
  }
}

function law(reader: Reader) {
  const rows = rowsOf(reader);
  const intact = tryRead(reader, rows)!;
  expect(intact.count).toBe(ROWS);
  // The first row is the one that may be taken for a heading.
  const anyRow = fc.oneof(fc.constant(0), fc.nat(ROWS - 1));
  const anyColumn = fc.nat(rows[0].split(",").length - 1);
  return fc.property(anyRow, anyColumn, fc.constantFrom(...Object.keys(DAMAGES)), (at, column, damage) => {
    const outcome = tryRead(reader, rows.with(at, DAMAGES[damage](rows[at].split(","), column).join(",")));
    if (outcome === undefined || outcome.count === ROWS) return;
    expect(outcome.count).toBe(ROWS - 1);
    // By its line, by its node, or as a count of one.
    const mention = new RegExp(`line ${at + 1 + reader.header.split("\n").length}\\b|\\bn${at}\\b|\\(1\\)`);
    expect(outcome.messages?.filter((one) => !intact.messages?.includes(one)).join(" ")).toMatch(mention);
  });
}

describe("no row is dropped silently", () => {
  const runs = { seed: 1, numRuns: 200 };

  it.each<[string, Reader]>(Object.entries(READERS))("from %s", (_, reader) => fc.assert(law(reader), runs));

  it.each(["logs", "signals", "positions", "event windows", "labels", "pairs", "tracks"] as const)(
    "broken twin: %s without the lines that start with #",
    async (name) => {
      const read = (text: string) => READERS[name].read(text.replace(/^#.*/gm, ""));
      expect((await checkProperty(law({ ...READERS[name], read }), runs)).failed).toBe(true);
    },
  );
});

describe("intact rows that are left out are counted", () => {
  it.each<Reader>([
    { header: "time,node,neighbour,pdr", row: (i) => `${time(i)},a,b,0.${1 + (i % 7)}`, read: readLinks },
    { header: "time,device,fcnt,rssi", row: (i) => `${time(i)},a,${i},-90`, read: readLinks },
    { ...READERS["frame logs"], row: (i) => `a,${i},-9${i % 7}` },
    { ...READERS["K7 traces"], row: (i) => `${time(i)},1,2,11,-6${i % 7},0.9`, read: readLinks },
    READERS.tracks,
  ])("overlapping exports of $header", (reader) => {
    const rows = rowsOf(reader);
    const { count, messages } = tryRead(reader, [...rows.slice(0, 16), ...rows.slice(10)])!;
    expect(count).toBe(ROWS);
    expect(messages).toHaveLength(tryRead(reader, rows)!.messages!.length + 1);
  });

  it.each([
    [0, 6],
    [1, 0],
  ])("signals whose second export differs by %i lose %i rows", (offset, count) => {
    const all = Array.from({ length: ROWS }, (_, i) => [i, i % 7]);
    const written = [...all.slice(0, 16), ...all.slice(10).map(([atS, x]) => [atS, x + offset])];
    const text = ["time (s),x", ...written].join("\n");
    const columns = { channels: ["x"], state: undefined, node: undefined, group: undefined, timestamp: "time (s)" };
    const { format } = detectSignal(toLogText(text), "a.csv", { ...columns, rate: 1 });
    const { timesUs, copyRow, notes } = readSignalRows([text], "a.csv", columns, format!);
    const samples = new Float32Array(timesUs!.length);
    for (const row of samples.keys()) copyRow(row, samples, row);
    expect(Array.from(timesUs!, (us, row) => [us / 1e6, samples[row]])).toEqual(count > 0 ? all : written);
    expect(notes![0]?.values.count ?? 0).toBe(count);
  });

  it("broken twin: a counter that restarts at a steady level is no overlap", () => {
    const reader = READERS["frame logs"];
    expect(tryRead(reader, [...rowsOf(reader), ...rowsOf(reader)])!.count).toBe(2 * ROWS);
  });

  it("other metrics, and rows above the header", () => {
    const rows = rowsOf(READERS.logs).flatMap((row) => [`${row},temperature`, `${row},humidity`]);
    const text = ["Serial,1234", `${time(0)},oops,1`, "time,value,metric", ...rows].join("\n");
    const { data } = inspectLogText(toLogText(text), "a.csv", { metric: "humidity" });
    expect(data).toMatchObject({ rows: ROWS, diagnostics: [1, ROWS].map((count) => ({ values: { count } })) });
  });

  it("a server's other events", () => {
    const uplink = (fCnt: number) => JSON.stringify({ devEui: "a", fCnt, rxInfo: [{ gatewayId: "g", rssi: -90 }] });
    const text = [uplink(1), '{"devEui":"a","fCnt":1,"acknowledged":true}', uplink(2)].join("\n");
    expect(readLinks(text)).toEqual({ count: 2, messages: [expect.stringContaining("line 2")] });
  });

  it("vectors that no sample needs", () => {
    const match = () => ({ lastKey: 0, sampleOf: ([key]: readonly string[]) => (key === "a" ? 0 : undefined) });
    const keys = { count: 1, noun: "texts", describe: String, match } as const;
    expect(readVectors(["text,u,v\na,1,2\nb,3,4"], "a.csv", keys).surplusRows).toBe(1);
  });
});

describe("a table of samples keeps its header", () => {
  const text = `time (s),x,y,label\n${Array.from({ length: ROWS }, (_, i) => `${i},${i % 5},${i % 7},\n`).join("")}`;

  it.each([
    ["without labels", text, ROWS],
    ["with a damaged first time", text.replace("\n0", "\nabout 0"), ROWS - 1],
  ])("%s", (_, table, rows) => {
    expect(inspectFile(temporary.write("a.csv", table), { value: "x", node: "none" }).data).toMatchObject({
      time: "time (s)",
      rows,
    });
  });

  it("with CR line ends, however long", () => {
    const sampleOf = (end: string) => shrinkSample(sampleLog(toLogText(text.replaceAll("\n", end).repeat(6000))));
    expect(JSON.stringify(sampleOf("\r")).replaceAll("\\r", "\\n")).toBe(JSON.stringify(sampleOf("\n")));
  });
});

describe("a line that starts with #", () => {
  const { positions, neighbours, questions } = READERS;

  it("is a node if it is a number among names", () => {
    expect(positions.read("name,x,y\npump,20,0\n#7,10,10")).toEqual({ count: 2, messages: [] });
  });

  it.each(["6,20,0\n#7,10,10", "pump,20,0\n#fan,10,10", "pump,20,0\n# fan,10,10"])(
    "is named if it may be commented out: %j",
    (rows) => {
      expect(positions.read(`name,x,y\n${rows}`)).toEqual({ count: 1, messages: [expect.stringContaining("line 3")] });
    },
  );

  it("is named in a list of links if it has a known node", () => {
    expect(neighbours.read("a b\n#7 b\n#two words").messages).toEqual([expect.stringMatching(/line 2\.$/)]);
  });

  it.each(["# hall 2", '# the 5" pipe, "old', "# north, east, and west", "# moved, twice", "####"])(
    "stays a comment: %s",
    (comment) => {
      for (const reader of [positions, neighbours, questions, READERS["link tests"]])
        expect(tryRead(reader, rowsOf(reader).toSpliced(3, 0, comment))).toEqual(tryRead(reader, rowsOf(reader)));
    },
  );
});
