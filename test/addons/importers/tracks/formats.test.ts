import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { WAYPOINTS_MAX } from "../../../../models/mobility/listed-track.ts";
import { TrackCursor } from "../../../../models/mobility/track.ts";
import { TrackFile } from "../../../../models/mobility/track-file.ts";
import { projectTracks, readTracks } from "../../../../models/mobility/track-formats.ts";
import { importTracks } from "../../../../src/addons/importers/api.ts";
import { assignTracks } from "../../../../src/run/site/track-site.ts";

const names = ["a", "b", "gateway"];

function read(text: string) {
  const file = readTracks(text, new TrackFile("f"), importTracks);
  projectTracks([file]);
  const assigned = assignTracks({ setting: [], file }, names, false, {});
  const [tracks, warnings] = [names.map((name) => assigned.tracks.get(name)), file.diagnostics];
  const at = (atS: number, node = 0) => {
    const { x, y } = new TrackCursor(tracks[node]!).seek(atS * 1e6);
    return [x, y];
  };
  return { tracks, warnings, at };
}

const HEAD = "time,node,x,y\n";
const START = "$node_(0) set X_ 0\n$node_(0) set Y_ 0\n";
const setdest = (atS: number, to: string) => `$ns_ at ${atS} "$node_(0) setdest ${to}"\n`;
const SAMPLES = [
  [`${HEAD}0,a,0,0\n10,a,30,40\n`, 0],
  ['\uFEFFsep=;\r\nNode;Time (ms);X [km];y_m\r\n"a";0;0;0\r\na;10000;0,03;40 m\r\n;;;\r\n', 0],
  ["t\tid\tx\ty\tz\n0\t0\t0\t0\t1\n10\t0\t30\t40\t1", 1],
  ["0.0 0.0 0.0 1.0E1 30.0 40.0\n", 0],
  ["#3D\n0 0 0 2 10 30 40 2\n", 1],
  [`# nodes: 1\n${START}$node_(0) set Z_ 0\n$god_ set-dist 0 1 1\n${setdest(0, "30 40 5")}`, 0],
  [`${START}$node_(0) set Z_ 2\n${setdest(0, "30 40 5")}`, 1],
  ["node time x y\n0 0 0 0\n0 10 30 40", 0],
  ["# Time [s]: 600.0\n#node time(s) x y\n0 0 0 0\n0 10 30 40", 1],
  ["0 0.0 0 0\n#0 5.0 9 9\n0 10.0 30 40", 2],
  ["0 a 0 0\n10 a 30 40", 1],
  ["100 110 5 35 7 47\n100 a 5 7\n110 a 35 47", 0],
  [`${HEAD}1770000000,a,0,0\n1770000005,a,NA,NA\n1770000010,a,30,40`, 2],
  ["Date;Time;Name;x;y\n14.03.2026;00:00:05;a;30;40\n13.03.2026;23:59:55;a;0;0", 1],
  ["100 110 5 35 7 47 0 9\n100 a 5 7 1\n110 a 35 47 1", 1],
  ["time_ms,node_id,pos_x,y_pos (km)\n0,a,0,0\n10000,a,30,0.04", 0],
  ["Time,NodeId,Easting,Northing (m)\n+0ns,0,0,0\n+1e+10ns,0,30,40", 0],
  ["timestep_time;vehicle_id;vehicle_x;vehicle_y\n0;a;0;0\n10;a;30;40", 0],
  [HEAD + "0,a,0,0\n10,a,30,40\n".repeat(2), 1],
  [`${START}${setdest(0, "30 40 5")}# ${setdest(10, "30 40 0.0")}`, 0],
  [`${START}${setdest(0, "30 40 5")}# ${setdest(10, "0 0 5")}`, 1],
] as const;

describe("a track file", () => {
  it.each(SAMPLES)("%j is read with %i warnings", (text, count) => {
    const { at, tracks, warnings } = read(text);
    expect([...at(5), ...at(99)]).toEqual([15, 20, 30, 40]);
    expect(tracks.map((track) => track?.speedMaxMps)).toEqual([5, undefined, undefined]);
    expect(warnings).toHaveLength(count);
  });

  it("numbers the gateways last", () => expect(read("0 1 1\n0 2 2\n0 3 4").at(0, 2)).toEqual([3, 4]));

  it("lets a setdest turn or stop a node on its way", () => {
    const { at } = read(START + setdest(2, "16 0 1") + setdest(10, "8 32 2") + setdest(14, "99 99 0"));
    expect([2, 10, 12, 50].map((atS) => at(atS).join())).toEqual(["0,0", "8,0", "8,4", "8,8"]);
  });

  it.each([
    [`${HEAD}0,a,0,0\n# note\n0,c,0,0`, 4, '"c"'],
    [`${HEAD}5,a,0,0\n0,b,0,0\n4,a,0,0`, 4, "4 s"],
    [`${HEAD}0,a,0,0\n1,a,344,0`, 3, "344 m"],
    [`${HEAD}0,a,1,5,2,5`, 2, "6"],
    [`${HEAD}0,a,,0`, 2, '""'],
    [`${HEAD}12:30,a,0,0`, 2, "12:30"],
    ["time,node,x (yd),y\n0,a,1,1", 2, "yd"],
    ["time,node,lat,lon\n0,a,120,1", 2, "120"],
    ["0 0 1 1\n0 1 2 2\n1 0 3 3\n1 1 4 4", 1, "order"],
    ["#node time x y\n\n0 0 1 1\n0 1 oops 2", 4, "oops"],
    ["0 9 0 9 0 9\n0 a 1 1\n1 a oops 2", 3, "oops"],
    ["<fcd-export></fcd-export>", 1, "SUMO"],
    ["0 0 0\n".repeat(4), 4, "3"],
    ["0 0 0\n0 0 0 1 1", 2, ""],
    [START + setdest(5, "9 9 1") + setdest(4, "0 0 1"), 4, "4 s"],
    [START + setdest(5, "9 9 400"), 3, "400"],
    [`${START}$ns_ at 1 "$node_(0) set X_ 5"`, 3, "X_"],
    [setdest(0, "1 1 1"), 1, ""],
  ])("%j is refused at line %i", (text, line, value) => {
    expect(() => read(text)).toThrow(new RegExp(`${value}.*\\(f, line ${line}\\)`));
  });

  it("reads the same fixes from GPX and from Movebank, without its outliers and repeats", () => {
    const point = (lat: number, s: number) => `<trkpt lat="${lat}" lon="8"><time>2026-01-01T00:00:${s}Z</time></trkpt>`;
    const gpx = read(`<gpx><trk><name>a</name><trkseg>${point(47, 10)}${point(47.001, 20)}</trkseg></trk></gpx>`);
    const movebank = read(`visible,timestamp,location-long,location-lat,individual-local-identifier
true,2026-01-01 00:00:10.000,8,47,a
true,2026-01-01 00:00:10.000,8,47.0001,a
false,2026-01-01 00:00:15.000,9,48,a
true,2026-01-01 00:00:20.000,8,47.001,a`);
    expect(gpx.tracks[0]!.speedMaxMps).toBeCloseTo(11.12, 2);
    expect(movebank.tracks).toEqual(gpx.tracks);
    expect(movebank.warnings.filter(({ code }) => code === "rows-skipped")).toHaveLength(2);
  });

  it.each([
    [0.001, ["bus"]],
    [0, []],
  ])("without nodes, and %f degrees between alternate rows, warns of %j", (apartDeg, columns) => {
    const rows = Array.from({ length: 8 }, (_, i) => `${10 * i},${i % 2},${47 + i / 1e4},${8 + (i % 2) * apartDeg}`);
    const { diagnostics } = readTracks(["time,bus,lat,lon", ...rows].join("\n"), new TrackFile("f"), importTracks);
    expect(diagnostics.filter(({ level }) => level === "warning").map(({ values }) => values.column)).toEqual(columns);
  });

  const open = (text: string) => readTracks(text, new TrackFile("f"), importTracks);
  const pathsOf = ({ rows }: TrackFile) =>
    Object.fromEntries(
      [...Map.groupBy(rows, ({ node }) => node)].map(([node, own]) => [node, own.map(({ atUs }) => atUs / 1e6)]),
    );
  const fix = (lat: number, s: number) => `<trkpt lat="${lat}" lon="8"><time>2026-01-01T00:00:${s}Z</time></trkpt>`;
  const trk = (name: string, lat: number, ...times: number[]) =>
    `<trk><trkseg>${times.map((s) => fix(lat, s)).join("")}</trkseg><name>${name}</name></trk>`;

  it.each([
    ["simultaneous", trk("a", 47, 10, 20) + trk("a", 47.001, 15, 25), { "a-1": [0, 10], "a-2": [5, 15] }],
    ["consecutive", trk("a", 47, 30, 40) + trk("a", 47.001, 10, 20), { a: [0, 10, 20, 30] }],
    ["touching", trk("a", 47, 10, 20) + trk("a", 47.001, 20, 30), { a: [0, 10, 20] }],
    ["exported twice", trk("a", 47, 10, 20, 30) + trk("a", 47, 20, 30, 40), { a: [0, 10, 20, 30] }],
    [
      "beside a numbered one",
      trk("a", 47, 10, 20) + trk("a", 48, 15) + trk("a-1", 49, 10),
      { "a-1": [0], "a-2": [0, 10], "a-3": [5] },
    ],
    ["empty", trk("", 47, 10) + trk("", 48, 10), { "track-1": [0], "track-2": [0] }],
  ])("finds the nodes of GPX tracks of one name: %s", (_, tracks, paths) => {
    expect(pathsOf(open(`<gpx>${tracks}</gpx>`))).toEqual(paths);
  });

  it("reads a long GPX track as the same table, and leaves out a point with a bad time", () => {
    const points = Array.from({ length: 2001 }, (_, i) => [new Date(1772e9 + 1250 * i).toISOString(), 47 + i / 1e6]);
    const body = points.map(([time, lat]) => `<trkpt lat="${lat}" lon="8"><time>${time}</time></trkpt>`).join("");
    const gpx = `<gpx><trk><name>a</name>${body}</trk></gpx>`;
    expect(read(gpx).tracks).toEqual(read(`time,lat,lon,node\n${points.map((one) => `${one},8,a`).join("\n")}`).tracks);
    const { diagnostics } = open(gpx.replace(`${points[1500][0]}`, "noon"));
    expect(diagnostics.find(({ code }) => code === "rows-skipped")?.values.count).toBe(1);
  });

  it("takes no name or time of a GPX track from other elements, and counts what it leaves out", () => {
    const extras = "<name>p</name><extensions><time>2020-01-01T00:00:00Z</time></extensions><ele>5</ele><time>";
    const points = `${fix(47, 10).replace("<time>", extras)}<trkpt lat="47" lon="8"/>${fix(47, 20)}`;
    const file = open(
      `<g:gpx><wpt lat="1" lon="1"/><g:trk>${points}<name>a &amp; <![CDATA[b]]></name></g:trk></g:gpx>`,
    );
    expect(pathsOf(file)).toEqual({ "a & b": [0, 10] });
    expect(file.diagnostics.map(({ code, values }) => [code, values.count])).toEqual([
      ["rows-skipped", 1],
      ["track-reading", undefined],
      ["track-reading", 1],
      ["track-heights", undefined],
    ]);
  });

  it.each([`<gpx>${trk("a", 47, 10)}`, `<kml>${trk("a", 47, 10)}</kml>`, `<gpx>${trk("a", 147, 10)}</gpx>`, "<gpx/>"])(
    "refuses %s",
    (text) => expect(() => open(text)).toThrow(SettingError),
  );

  it.each([1, 10])("recognises Cooja's integers in steps of %i s, but not the same rows in other orders", (stepS) => {
    const rows = [0, 1, 2, 3].flatMap((step) =>
      [0, 1, 2].map((node) => [node, step * stepS, 10 * node + step, 5 * node]),
    );
    const textOf = (table: number[][]) => table.map((row) => row.join(" ")).join("\n");
    expect(pathsOf(open(textOf(rows)))).toEqual(pathsOf(open(`#node time x y\n${textOf(rows)}`)));
    const byNode = rows.toSorted((a, b) => a[0] - b[0]);
    const timeFirst = (table: number[][]) => table.map(([node, atS, x, y]) => [atS, node, x, y]);
    for (const table of [byNode, timeFirst(rows), timeFirst(byNode)])
      expect(() => open(textOf(table))).toThrow(SettingError);
  });

  it("is not a labelled signal", () =>
    expect(importTracks("time,x,y,label\n0,1,1,walk", new TrackFile("f"))).toBe(false));

  it("has a size limit", () => expect(() => read("\n".repeat(WAYPOINTS_MAX + 1))).toThrow(`${WAYPOINTS_MAX}`));

  it("gives the same track in all three formats", async () => {
    const metres = fc.integer({ min: -100, max: 100 });
    const legs = fc.array(fc.tuple(fc.integer({ min: 1, max: 20 }), metres, metres));
    await fc.assert(
      fc.property(legs, fc.nat(100), (all, atS) => {
        const points = [[0, 0, 0]];
        let ns2 = START;
        for (const [legS, x, y] of all) {
          const [fromS, fromX, fromY] = points.at(-1)!;
          ns2 += setdest(fromS, `${x} ${y} ${Math.hypot(x - fromX, y - fromY) / legS}`);
          points.push([fromS + legS, x, y]);
        }
        const table = read(HEAD + points.map(([t, x, y]) => `${t},a,${x},${y}`).join("\n"));
        for (const other of [read(ns2), read(points.flat().join(" "))]) {
          expect(other.at(atS)).toEqual(table.at(atS).map((value) => expect.closeTo(value, 6)));
          expect(other.tracks[0]!.speedMaxMps).toBeCloseTo(table.tracks[0]!.speedMaxMps, 6);
        }
      }),
    );
  });

  it("gives finite positions or a setting error if damaged", async () => {
    const garbage = fc.oneof(fc.string(), fc.constantFrom("e308", "e-320", "-", "\n", '"', "NaN", "\0"));
    await fc.assert(
      fc.property(fc.constantFrom(...SAMPLES), fc.nat(), fc.nat(3), garbage, ([text], place, cut, insert) => {
        const from = place % text.length;
        try {
          const { tracks, at } = read(text.slice(0, from) + insert + text.slice(from + cut));
          return tracks.every((track, node) => !track || [track.speedMaxMps, ...at(5, node)].every(Number.isFinite));
        } catch (error) {
          return error instanceof SettingError;
        }
      }),
      { numRuns: 500 },
    );
  });
});
