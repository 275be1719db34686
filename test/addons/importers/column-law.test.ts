/** The law of all table readers: an added column of row numbers changes no result, or a message or question names it. */
import { afterAll, describe, expect, it } from "vitest";
import { type Diagnostic, diagnosticText } from "../../../models/base/diagnostics/diagnostic.ts";
import { streamKey } from "../../../models/base/random.ts";
import { SettingError } from "../../../models/base/setting-error.ts";
import { parseMeshTable } from "../../../models/data/site/mesh-table.ts";
import { meshDiagnostics } from "../../../models/data/site/site-notes.ts";
import { TrackFile } from "../../../models/mobility/track-file.ts";
import { readTracks } from "../../../models/mobility/track-formats.ts";
import { inspectFile } from "../../../src/addons/advise/draft/inspect-log.ts";
import { importTracks } from "../../../src/addons/importers/api.ts";
import { readLinkLog } from "../../../src/addons/importers/links/link-log.ts";
import { describeRecordings } from "../../../src/addons/importers/sets/describe-recordings.ts";
import { quantities } from "../../../src/addons/recordings/models/sensor/quantities/multi-quantity-sensor.ts";
import { createQuestionSensor } from "../../../src/addons/text/models/sensor/question-sensor.ts";
import { parseLinkLog } from "../../../src/input/links/link-tests.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { messagesOf, questionsOf } from "./log/support.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const ROWS = 36;
const HEADINGS = [
  "id",
  "ID",
  "index",
  "",
  "Unnamed: 0",
  "No.",
  "row",
  "n",
  "seq",
  "counter",
  "sample",
  "name",
  "Zeile",
];
/** The last looks like a spreadsheet's day. */
const FIRST_NUMBERS = [0, 501, 45_001];

interface Outcome {
  readonly result: unknown;
  /** Without the lists of unused columns, which would name the added one even if it was misread. */
  readonly messages?: readonly string[] | undefined;
  /** Whether the reader asks which columns are meant, and so has no result. */
  readonly isOpen?: boolean;
}

interface Reader {
  readonly header: string;
  row(i: number): string;
  read(text: string): Outcome;
}

const time = (minutes: number) => `2026-05-04 08:${10 + minutes}:00`;
const warningsOf = ({ diagnostics }: { diagnostics: readonly Diagnostic[] }) =>
  diagnostics.filter(({ code }) => code !== "unused-columns").map(diagnosticText);

function readLog(text: string, hints = {}): Outcome {
  const { data, warnings } = inspectFile(temporary.write("a.csv", text), hints);
  const { time, node, nodes, rows, first, last, min, max, periodS } = data as Record<string, unknown>;
  return {
    result: { time, node, nodes, rows, first, last, min, max, periodS },
    messages: warnings,
    isOpen: "undecided" in data,
  };
}

function readTexts(text: string): Outcome {
  if (questionsOf(text).length > 0) return { result: undefined, isOpen: true };
  const { columns, recordings } = messagesOf(text);
  return { result: [columns, recordings.nodes] };
}

function readSignal(text: string): Outcome {
  const described = describeRecordings([temporary.write("a.csv", text)], { state: "state", rateHz: 50 })!;
  return { result: [described.sensor, described.recordings] };
}

function readWaypoints(text: string): Outcome {
  const file = readTracks(text, new TrackFile("a.csv"), importTracks);
  return { result: file.rows, messages: warningsOf(file) };
}

function readMesh(text: string, parts: Parameters<typeof parseMeshTable>[2]): Outcome {
  const mesh = parseMeshTable(text, "a.csv", parts);
  return { result: [mesh.nodes, mesh.links], messages: meshDiagnostics(mesh).map(({ text }) => text) };
}

function readLinks(text: string): Outcome {
  const { diagnostics, ...result } = parseLinkLog(text, "a.csv", readLinkLog);
  return { result, messages: warningsOf({ diagnostics }) };
}

const fix = (i: number) => `${time(i >> 1)},47.${100 + (i >> 1)},8.${1 + (i % 2)}`;
const link = (i: number) => `${"abc"[i % 3]},hub,-9${i % 7}`;

const READERS = {
  logs: { header: "time,temp", row: (i) => `${time(i)},${20 + (i % 7)}`, read: readLog },
  "logs of an unknown quantity": { header: "time,abc", row: (i) => `${time(i)},${i % 7}`, read: readLog },
  "logs of nodes": {
    header: "uid,time,temp",
    row: (i) => `${i % 2},${time(i >> 1)},${i % 7}.5`,
    read: (text) => readLog(text, { node: "uid" }),
  },
  "logs of elapsed times": { header: "time (s),temp", row: (i) => `${10 * i},${i % 7}`, read: readLog },
  "logs of axes": { header: "time (s),x,y", row: (i) => `${10 * i},${i % 7},${i % 5}`, read: readLog },
  "text logs": { header: "time,message", row: (i) => `${time(i)},pump n${i} stopped`, read: readTexts },
  "texts under any heading": { header: "time,what", row: (i) => `${time(i)},pump n${i} stopped`, read: readTexts },
  questions: {
    header: "text,topic",
    row: (i) => `n${i} is broken,${"ab"[i % 2]}`,
    read: (text) => ({
      result: createQuestionSensor({ every: 1, file: "a.csv", right: "topic" }, { text: () => text }).texts!.texts,
    }),
  },
  quantities: {
    header: "timestamp,a,b",
    row: (i) => `${time(i)},${i},${i % 7}`,
    read(text) {
      const given = { file: "a.csv", quantities: ["a", "b"].map((name) => ({ name, range: [0, 100] })) };
      const sensor = quantities.build({ ...given, timestamp: "timestamp", speedup: 1 } as never, { text: () => text });
      return { result: JSON.stringify(sensor.series("a", 0, streamKey("", "sensor"), 0, sensor.durationUs!)) };
    },
  },
  recordings: { header: "t,x,state", row: (i) => `${20 * i},${i % 7},${i < 18 ? "sit" : "walk"}`, read: readSignal },
  "recordings without times": { header: "x,state", row: (i) => `${i % 7},${i < 18 ? "a" : "b"}`, read: readSignal },
  tracks: { header: "vehicle_id,time,lat,lon", row: (i) => `${"ab"[i % 2]},${fix(i)}`, read: readWaypoints },
  "tracks under any heading": { header: "uid,time,lat,lon", row: (i) => `${i % 2},${fix(i)}`, read: readWaypoints },
  "a single track": { header: "time,lat,lon", row: (i) => fix(2 * i), read: readWaypoints },
  positions: {
    header: "device,x,y",
    row: (i) => `d${i},${9 * i},5`,
    read: (text) => readMesh(text, { positions: true }),
  },
  neighbours: { header: "from,to,rssi", row: link, read: (text) => readMesh(text, { links: true }) },
  "calibration by ratios": { header: "from,to,rssi,pdr", row: (i) => `${link(i)},0.9`, read: readLinks },
  "calibration by levels": { header: "from,to,rssi", row: link, read: readLinks },
  "calibration of one link": { header: "from,to,rssi", row: (i) => link(3 * i), read: readLinks },
  "calibration by frames": { header: "from,to,rssi,seqno", row: (i) => `${link(i)},${i >> 1}`, read: readLinks },
  "calibration by uplinks": { header: "fcnt,rssi", row: (i) => `${i + (i >> 2)},-90`, read: readLinks },
} satisfies Record<string, Reader>;

/** Every heading at every position; returns those that change the result silently. */
function findViolations({ header, row, read }: Reader): string[] {
  const lines = [header, ...Array.from({ length: ROWS }, (_, i) => row(i))].map((line) => line.split(","));
  const intact = read(lines.join("\n"));
  const show = (value: unknown) => JSON.stringify(value);
  return HEADINGS.flatMap((heading, turn) =>
    Array.from({ length: lines[0].length + 1 }, (_, at) => {
      const first = FIRST_NUMBERS[(turn + at) % FIRST_NUMBERS.length];
      const added = lines.map((cells, i) => cells.toSpliced(at, 0, i === 0 ? heading : `${first + i - 1}`));
      const label = `"${heading}" from ${first} at ${at}`;
      try {
        const { result, messages = [], isOpen } = read(added.join("\n"));
        const isNamed = messages.some((one) => one.includes(`"${heading}"`) && !intact.messages?.includes(one));
        return show(result) === show(intact.result) || isNamed || isOpen ? [] : label;
      } catch (error) {
        if (error instanceof SettingError) return `${label}: ${error.message}`;
        throw error;
      }
    }).flat(),
  );
}

describe("a column of row numbers changes no result, or is named", () => {
  it.each<[string, Reader]>(Object.entries(READERS))("in %s", (_, reader) =>
    expect(findViolations(reader)).toEqual([]),
  );

  it.each(["a single track", "positions", "logs of axes", "calibration of one link"] as const)(
    "broken twin: %s without messages",
    (name) => {
      const read = (text: string) => ({ result: READERS[name].read(text).result });
      expect(findViolations({ ...READERS[name], read })).not.toEqual([]);
    },
  );

  it.each(["logs", "tracks", "quantities", "neighbours"] as const)(
    "broken twin: %s that use the first column",
    (name) => {
      const read = (text: string) => ({ ...READERS[name].read(text), result: text.split("\n")[1].split(",")[0] });
      expect(findViolations({ ...READERS[name], read })).not.toEqual([]);
    },
  );
});
