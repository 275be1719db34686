// Each file is written twice: in UTF-8, and in Windows-1252, where "ü" is the invalid byte 0xFC.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { encodingWarnings } from "../../../models/data/table/invalid-bytes.ts";
import { inspectFile } from "../../../src/addons/advise/draft/inspect-log.ts";
import { openRecordings } from "../../../src/addons/advise/draft/open-recordings.ts";
import { readMeasurements } from "../../../src/features/calibrate/measurements.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const table = (header: string, count: number, row: (at: number) => string) =>
  `${[header, ...Array.from({ length: count }, (_, at) => row(at))].join("\n")}\n`;
const time = (at: number) => new Date(Date.UTC(2026, 2, 1, 0, at)).toISOString();
const room = (at: number) => ["Flur", "Büro"][at % 2];
const badLines = ({ diagnostics }) =>
  diagnostics.filter(({ code }) => code === "not-utf8").map(({ values }) => values.line);
const write = (name: string, text: string, encoding: BufferEncoding) =>
  temporary.write(name, Buffer.from(text, encoding));

describe("a file in another code page gives its numbers and one warning, which names its first bad line", () => {
  it.each([
    ["readings", table("time,node,value", 24, (at) => `${time(at)},${room(at)},${20 + at / 8}`), { min: 20, rows: 24 }],
    ["messages", table("time,message", 24, (at) => `${time(at)},The pump in ${room(at)} has stopped`), { rows: 24 }],
    ["positions", "name,x,y\nFlur,0,0\nBüro,3,4\n", { extentM: [3, 4] }],
    ["links", "node,neighbour,snr\nFlur,Hof,9\nFlur,Büro,7\n", { links: 2 }],
    ["tracks", table("time (s),node,x,y", 24, (at) => `${at},${room(at)},${at},${2 * at}`), { tracks: {} }],
  ])("in inspect: %s", (name, text, figures) => {
    const [clean, other] = ["utf8", "latin1"].map(
      (encoding) => inspectFile(write(`${name}.csv`, text, encoding), {}).data,
    );
    for (const data of [clean, other]) expect(data).toMatchObject(figures);
    expect([clean, other].map(badLines)).toEqual([[], [3]]);
  });

  it("in calibrate", () => {
    const text = table("from,to,rssi", 8, (at) => `${room(at)},Hof,${-60 - at}`);
    const read = (encoding) => readMeasurements(write("levels.csv", text, encoding));
    expect(read("latin1").links).toHaveLength(2);
    expect([read("utf8"), read("latin1")].map(badLines)).toEqual([[], [3]]);
  });

  it("in a folder of recordings", () => {
    mkdirSync(join(temporary.folder, "set"));
    const open = (encoding) => {
      for (const name of ["a", "b", "c"]) {
        const row = (at: number) => `${at / 50},${Math.sin(at).toFixed(3)},${at < 400 ? "idle" : "Tür"}`;
        write(`set/${name}.csv`, table("time (s),x,state", 800, row), encoding);
      }
      return openRecordings([join(temporary.folder, "set")], { group: "file" }, temporary.folder);
    };
    expect([open("utf8"), open("latin1")].map(badLines)).toEqual([[], [402]]);
  });
});

it.each(["\n", "\r\n", "\r"])("the first bad line is counted across chunks, with the line end %j", (end) => {
  const pieces = [`a${end}b`, `${end}c${end}`, `d\ufffd${end}\ufffd`];
  expect(badLines({ diagnostics: encodingWarnings({ pieces: () => pieces }, "a.csv") })).toEqual([4]);
});

it.each([
  ["d0cf11e0a1b11ae10000", ".xls"],
  ["d4c3b2a102000400", "pcap"],
  ["a1b2c3d400020004", "pcap"],
  ["4d3cb2a102000400", "pcap"],
  ["a1b23c4d00020004", "pcap"],
  ["0a0d0d0a1c0000004d3c2b1a", "pcap"],
  ["894844460d0a1a0a", "HDF5"],
])("a binary file that begins with %s is still recognised as %s", (hex, kind) => {
  const inspect = () => inspectFile(temporary.write("binary.dat", Buffer.from(hex.padEnd(80, "0"), "hex")), {});
  expect(inspect).toThrow(kind);
  expect(inspect).not.toThrow("UTF-8");
});
