/** A reader takes no guess that leaves most of a file unexplained. */

import { describe, expect, it } from "vitest";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { neighbourMesh } from "../../../../models/data/site/neighbour-table.ts";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { TrackFile } from "../../../../models/mobility/track-file.ts";
import { importTracks } from "../../../../src/addons/importers/api.ts";
import { detectLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { readRows } from "../../../../src/addons/recordings/models/api.ts";
import { choicesOf, messagesOf } from "./support.ts";

const at = (second: number) => new Date(Date.UTC(2026, 4, 4, 6, 0, second)).toISOString();
const jsonLines = (count: number, recordOf: (i: number) => object) =>
  Array.from({ length: count }, (_, i) => JSON.stringify(recordOf(i))).join("\n");

describe("a list in a JSON record", () => {
  // Batches have one to four readings.
  const batches = jsonLines(12, (batch) => ({
    device: "cellar",
    sent: at(60 * batch + 50),
    readings: Array.from({ length: 1 + (batch % 4) }, (_, i) => ({
      time: at(60 * batch + 10 * i),
      level: batch + i / 10,
    })),
  }));

  it("gives all of its timed readings", () => {
    const { columns, rows } = detectLog(toLogText(batches), "a.jsonl");
    expect(columns).toMatchObject({ timestamp: "time", value: "level" });
    expect(rows.values).toHaveLength(30);
    expect([...rows.values.slice(0, 4)]).toEqual([0, 1, 1.1, 2]);
  });

  it("is read whole under the names that released drafts have", () => {
    const { format } = detectLog(toLogText(batches), "a.jsonl");
    const columns = { timestamp: "readings.0.time", value: "readings.0.level", node: undefined };
    expect(readRows([batches], "a.jsonl", columns, format).values).toHaveLength(30);
  });

  it.each([
    ["receivers", (i: number) => ({ rxInfo: [0, 1].map((gateway) => ({ time: at(60 * i + gateway), rssi: -90 })) })],
    ["channels", (i: number) => ({ channels: [0, 1].map((channel) => ({ time: at(60 * i), raw: channel })) })],
  ])("stays one row if it holds %s", (_, listOf) => {
    const text = jsonLines(12, (i) => ({ time: at(60 * i), level: i / 2, ...listOf(i) }));
    expect(detectLog(toLogText(text), "a.jsonl", { value: "level" }).rows.values).toHaveLength(12);
  });
});

describe("a journal with two times", () => {
  const timesOf = (rows: readonly string[], endTime?: string) => {
    const text = ["State,Raised,Ended,Text", ...rows].join("\n");
    const { recordings } = messagesOf(text, { value: "Text", event: "State=1", endTime });
    return Array.from(recordings.nodes[0].timesUs, (us) => us / 1e6);
  };
  const alarms = [0, 100, 200, 300].map((startS) => ({ startS, text: `The hopper of line ${startS} is empty` }));

  it("sends an all-clear at its own time on request, even if its alarm precedes the log", () => {
    const old = `0,${at(-300_000)},${at(-10)},The oil is too hot`;
    const pairs = alarms.flatMap(({ startS, text }) => [
      `1,${at(startS)},,${text}`,
      `0,${at(startS)},${at(startS + 30)},${text}`,
    ]);
    expect(timesOf(pairs).map(Math.floor)).toEqual([0, 0, 100, 100, 200, 200, 300, 300]);
    expect(timesOf([old, ...pairs], "Ended")).toEqual([0, 10, 40, 110, 140, 210, 240, 310, 340]);
  });

  it("refuses a column without end times", () => {
    const rows = alarms.map(({ startS, text }) => `1,${at(startS)},soon,${text}`);
    expect(() => timesOf(rows, "Ended")).toThrow("no row of my.log with an end time");
  });

  it("keeps the starts where each alarm has one row", () => {
    expect(timesOf(alarms.map(({ startS, text }) => `1,${at(startS)},${at(startS + startS / 10)},${text}`))).toEqual([
      0, 100, 200, 300,
    ]);
  });
});

describe("rows that begin with one word", () => {
  const nodes = [0, 1, 2, 3];
  const gains = nodes.flatMap((from) => nodes.flatMap((to) => (from === to ? [] : `gain ${from} ${to} -${70 + to}.5`)));
  const tagged = [...gains, ...nodes.map((node) => `noise ${node} -104.0 4.0`)].join("\n");

  it("are refused as links and as tracks if that word is a tag", () => {
    expect(() => neighbourMesh(tagged, "a.txt")).toThrow(SettingError);
    expect(() => importTracks(tagged, new TrackFile("a.txt"))).toThrow(SettingError);
  });

  it("are read with the headings that the refusal names", () => {
    const mesh = neighbourMesh(["tag from to rssi", ...gains].join("\n"), "a.txt");
    expect([mesh.nodes.length, mesh.links.length]).toEqual([4, 12]);
  });

  it("are a star if each neighbour occurs once", () => {
    expect(neighbourMesh("hub 1 2\nhub 2 3\nhub 3 1", "a.txt").nodes).toHaveLength(4);
  });
});

it("reads numbers that have labels as readings, and not as texts that a mask would erase", () => {
  const lines = Array.from(
    { length: 40 },
    (_, i) => `${1638202643 + 30 * i} Humidity=${60 + (i % 3)} and Temp=17.${i % 10} C`,
  );
  const log = toLogText(lines.join("\n"));
  expect(choicesOf(lines.join("\n")).value).toEqual(["column 2", "column 4", "text"]);
  expect([...detectLog(log, "a.log", { value: "column 4", node: "none" }).rows.values.slice(0, 2)]).toEqual([17, 17.1]);
});
