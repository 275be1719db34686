/** Guesses of times and nodes are tested against the data. */

import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { toLogText } from "../../../models/data/table/sample.ts";
import { TrackFile } from "../../../models/mobility/track-file.ts";
import { readTracks } from "../../../models/mobility/track-formats.ts";
import { inspectFile } from "../../../src/addons/advise/draft/inspect-log.ts";
import { importTracks } from "../../../src/addons/importers/api.ts";
import { readLinkLog } from "../../../src/addons/importers/links/link-log.ts";
import { detectLog } from "../../../src/addons/importers/log/detect-log.ts";
import { describeRecordings } from "../../../src/addons/importers/sets/describe-recordings.ts";
import { joinSet } from "../../../src/addons/importers/sets/join-set.ts";
import { openSet } from "../../../src/addons/importers/sets/open-set.ts";
import { validateScenario } from "../../../src/features/validate/index.ts";
import { parseLinkLog } from "../../../src/input/links/link-tests.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const table = (header: string, count: number, row: (i: number) => string) =>
  [header, ...Array.from({ length: count }, (_, i) => row(i))].join("\n");

describe("calibration reads the times of logs", () => {
  const START_S = Date.UTC(2025, 2, 14, 9) / 1000;
  const read = (text: string) => parseLinkLog(text, "a.csv", readLinkLog);
  const links = (heading: string, time: (i: number) => string) =>
    read(table(`${heading},sender,receiver,pdr`, 6, (i) => `${time(i)},a,b,0.${i + 1}`));
  const frames = (heading: string, time: (i: number) => string) =>
    read(table(`${heading},sender,receiver,seq,rssi`, 6, (i) => `${time(i)},a,b,${i + (i >> 2)},-90`));
  const iso = (i: number) => `2025-03-14 09:${i}0:00`;

  it.each<[string, (i: number) => string]>([
    ["time", (i) => `2025/03/14 09:${i}0:00`],
    ["time", (i) => `3/14/2025 9:${i}0 AM`],
    ["time", (i) => `14 Mar 2025 10:${i}0 CET`],
    ["date,time", (i) => `14.03.2025,09:${i}0`],
    ["time", (i) => `${START_S + 600 * i}000000000`],
    ["time", (i) => `2025031409${i}0`],
    ["time", (i) => (45730.375 + i / 144).toFixed(7)],
  ])("%s, case %#", (heading, time) => {
    expect(links(heading, time)).toEqual(links("time", iso));
    expect(frames(heading, time)).toEqual(frames("time", iso));
    expect(links(heading, time).links[0].samples[1].timeUs).toBe((START_S + 600) * 1e6);
  });

  it("keeps seconds that look like a spreadsheet's days", () => {
    expect(links("time", (i) => `${45_000 + 10 * i}`).links[0].samples[1].timeUs).toBe(45_010e6);
  });

  it.each<[number, (i: number) => string]>([
    [1, (i) => (i === 2 ? "noon" : iso(i))],
    [6, (i) => `0${i + 1}/03/2025`],
  ])("counts %i unreadable times, which cause no loss", (count, time) => {
    for (const { diagnostics } of [links("time", time), frames("time", time)])
      expect(diagnostics).toMatchObject([{ code: "unreadable-times", values: { column: "time", count } }]);
    expect(frames("time", time).links[0].samples.map(({ heard }) => heard)).toEqual([1, 1, 1, 1, 0, 1, 1]);
  });

  it("finds the senders as a log's nodes", () => {
    const log = read(table("time,mote,seq,rssi", 12, (i) => `${iso(i >> 1)},${"ab"[i % 2]},${i >> 1},-90`));
    expect(log.links.map(({ from }) => from)).toEqual(["a", "b"]);
  });
});

describe("the nodes of a track", () => {
  const fix = (step: number, node: number) => `2026-04-01 09:${step}0:00,48.20${step},16.370${node}`;
  const carts = table("id,vehicle_id,timestamp,lat,lon", 8, (i) => `${501 + i},${"ab"[i % 2]},${fix(i >> 1, i % 2)}`);
  const read = (text: string) => {
    const { rows, diagnostics } = readTracks(text, new TrackFile("a.csv"), importTracks);
    const doubts = diagnostics.flatMap(({ code, values }) => (code === "doubtful-column" ? values.column : []));
    return { nodes: new Set(rows.map(({ node }) => node)).size, rows: rows.length, doubts };
  };

  it("are not its row numbers", () => {
    expect(read(carts)).toEqual({ nodes: 2, rows: 8, doubts: [] });
    expect(inspectFile(temporary.write("carts.csv", carts), {}).answer.headline).toHaveLength(1);
  });

  it("are found by content, even if they walk together", () => {
    const walks = table("datetime,lat,lng,uid", 9, (i) => `${fix(i % 3, Math.floor(i / 3))},${Math.floor(i / 3)}`);
    expect(read(walks)).toEqual({ nodes: 3, rows: 9, doubts: ["uid"] });
  });

  it("are under the heading node, whatever it holds", () => {
    expect(read(carts.replace("id", "node"))).toEqual({ nodes: 8, rows: 8, doubts: ["node"] });
  });

  it("are not a property that alternates along one track", () => {
    const text = table("time,lat,lon,source", 6, (i) => `${fix(i, 0)},${i % 2 ? "gps" : "wifi"}`);
    expect(read(text)).toEqual({ nodes: 1, rows: 6, doubts: [] });
  });

  it("are not the sources of one device's simultaneous fixes", () => {
    const text = table("time,lat,lon,provider", 8, (i) => `${fix(i >> 1, 0)}${i % 2},${i % 2 ? "gps" : "wifi"}`);
    expect(read(text)).toMatchObject({ nodes: 1, doubts: [] });
  });

  it("are found beside row numbers if they report in turn", () => {
    const text = table(
      "id,bus,time,lat,lon",
      6,
      (i) => `${i},${"ab"[i % 2]},2026-04-01 09:${i}0:00,48.20${i},16.${i % 2}`,
    );
    expect(read(text)).toEqual({ nodes: 2, rows: 6, doubts: ["bus"] });
  });

  it("are not row numbers that restart for each node", () => {
    const text = table("id,vehicle_id,time,lat,lon", 8, (i) => `${i % 4},${"ab"[i >> 2]},${fix(i % 4, i >> 2)}`);
    expect(read(text)).toEqual({ nodes: 2, rows: 8, doubts: [] });
  });

  it("are not the owners in a list of positions", () => {
    const text = table("id,time,lat,lon,user", 6, (i) => `${i},${fix(0, i)},${"ab"[i % 2]}`);
    expect(read(text)).toEqual({ nodes: 6, rows: 6, doubts: [] });
  });

  it("keep their other fixes if a time is unreadable", () => {
    const { rows, diagnostics } = readTracks(carts.replace("09:10:00", "?"), new TrackFile("a.csv"), importTracks);
    expect(rows).toHaveLength(7);
    expect(diagnostics.find(({ code }) => code === "rows-skipped")?.values.count).toBe(1);
  });

  it("are stated by validate", () => {
    temporary.write("carts.csv", carts);
    const yaml = `title: Carts\nduration: 30 min\nnodes: { mobility: { kind: file, path: carts.csv } }\nchannel: { environment: ideal }\nradio: lora
traffic: { kind: periodic, every: 1 min, size: 12 B }\nprotocols: { lorawan: }`;
    expect(validateScenario(temporary.write("carts.yaml", yaml), []).data).toMatchObject({
      tracks: [{ moving: ["a", "b"], columns: { time: "timestamp", node: "vehicle_id" } }],
    });
  });
});

describe("times since boot", () => {
  const recording = (first: number, step: number) =>
    table("timestamp,x", 60, (i) => `${first + i * step},${(i * i) % 11}.5`);
  const writeSet = (first: number, step: number) => {
    const folder = join(dirname(temporary.write("empty", "")), `from-${first}`);
    for (const state of ["calm", "shake"]) {
      mkdirSync(join(folder, state), { recursive: true });
      for (const name of ["0.csv", "1.csv"]) writeFileSync(join(folder, state, name), recording(first, step));
    }
    return folder;
  };
  const ODD = [
    ["ns after 25 min", 1_505_962_326_000, 2e7],
    ["ns after 13 h", 47_115_962_326_000, 2e7],
    ["µs after 20 min", 1_200_000_000, 2e4],
  ] as const;

  it.each([...ODD, ["ns after 14 d", 1_209_600_000_000_000, 2e7], ["ms after 45 s", 45_000, 20]] as const)(
    "take their unit from the rate: %s",
    (_, first, step) => {
      const { sensor, recordings } = describeRecordings([writeSet(first, step)], { rateHz: 50, group: "file" })!;
      expect([sensor.resample, recordings.map(({ rateHz }) => rateHz)]).toEqual([undefined, [50, 50, 50, 50]]);
    },
  );

  it("are not Unix seconds whose steps fit the rate only roughly", () => {
    const roles = { channels: ["x"], state: "folder", node: undefined, group: undefined, timestamp: undefined };
    const { rows } = joinSet(openSet([writeSet(1_772_000_000, 60)]), { ...roles, rate: 10 }, "set");
    expect(rows.timeColumns).toEqual([{ column: "timestamp", format: "unix-s" }]);
  });

  it.each(ODD)("need a rate: %s", (_, first, step) => {
    expect(() => describeRecordings([writeSet(first, step)])).toThrow('--rate "50 Hz"');
  });

  it("report the format in which they are read", () => {
    const roles = { channels: ["x"], state: "folder", node: undefined, group: undefined, timestamp: undefined };
    const { rows } = joinSet(openSet([writeSet(1_505_962_326_000, 2e7)]), { ...roles, rate: 50 }, "set");
    expect(rows.timeColumns).toEqual([{ column: "timestamp", format: "elapsed-ns" }]);
  });

  it("broken twin: hourly Unix times need none", () => {
    expect(describeRecordings([writeSet(1_700_000_000, 3600)], { group: "file" })!.sensor.rateHz).toBeCloseTo(
      1 / 3600,
      4,
    );
  });

  it("are doubted in a log, until the unit is given", () => {
    const text = toLogText(recording(1_505_962_326_000, 2e7));
    expect(detectLog(text, "a.csv").notes).toEqual([expect.stringContaining("--timestamp")]);
    const { notes, recordings } = detectLog(text, "a.csv", { timestamp: "timestamp (ns)" });
    expect([notes, recordings.periodUs]).toEqual([[], 20_000]);
  });
});
