// `textIn` unpacks the bytes of a file named "my.file" to text. Its option `most` is the size limit in bytes, and `part` selects
// a file in an archive or a sheet in a workbook.

import * as fc from "fast-check";
import { compressors } from "hyparquet-compressors";
import { parquetWriteBuffer } from "hyparquet-writer";
import { describe, expect, it } from "vitest";
import { splitCells } from "../../../../models/data/table/records.ts";
import { archive, gzip, textIn, workbook } from "./support.ts";

const LOG = "time,temp\n2026-03-14T13:00:00Z,21.4\n2026-03-14T13:10:00Z,21.6\n2026-03-14T13:20:00Z,21.9\n";
const rejectionOf = (...args: Parameters<typeof textIn>) =>
  textIn(...args).then(
    () => expect.unreachable("The file was accepted."),
    (error) => error,
  );
const PLACES = "node,lat,lon\na,52.1,13.2\nb,52.2,13.3\n";
const bytesOf = (text: string) => new TextEncoder().encode(text);

describe("a compressed text", () => {
  it("round-trips through gzip, zip and nested archives", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "grapheme", minLength: 1 }), fc.integer({ min: 0, max: 3 }), async (text, way) => {
        const bytes = bytesOf(text);
        const half = bytes.length >> 1;
        const ways = [
          () => gzip(bytes),
          () => Buffer.concat([gzip(bytes.subarray(0, half)), gzip(bytes.subarray(half))]),
          () => archive({ "a.csv": bytes }),
          () => gzip(archive({ "logs/a.csv": bytes, "__MACOSX/._a.csv": "x", "logs/.DS_Store": "x" })),
        ];
        fc.pre(!["\x1f\x8b", "PK", "PAR1"].some((signature) => text.startsWith(signature)));
        expect(await textIn(ways[way]!())).toBe(new TextDecoder().decode(bytes));
      }),
      { numRuns: 60 },
    );
  });

  it.each([
    ["gzip", gzip(bytesOf(LOG))],
    ["zip", archive({ "a.csv": LOG })],
  ])("is rejected if it is truncated (%s)", async (_, whole) => {
    const { found, expected } = await rejectionOf(whole.subarray(0, whole.length - 20));
    expect(found).toMatch(/my\.file .*truncated/);
    expect(expected).toContain("Copy");
  });

  it.each([
    ["gzip", gzip(new Uint8Array(200_000))],
    ["zip", archive({ "a.csv": new Uint8Array(200_000) })],
    ["a workbook", workbook({ A: Array.from({ length: 9000 }, (_, row) => [row, row]) })],
    ["gzip in zip", archive({ "a.gz": gzip(new Uint8Array(200_000)) })],
  ])("is rejected if it expands beyond the size limit (%s)", async (_, bytes) => {
    const { found, expected } = await rejectionOf(bytes, { most: 100_000 });
    expect(found).toContain("0.0001 GB");
    expect(expected).toContain("every tenth row");
  });
});

describe("an archive", () => {
  it.each([
    ["UTF-8", Buffer.from("Kühlraum.zip")],
    ["decomposed UTF-8", Buffer.from("Kühlraum.zip".normalize("NFD"))],
    ["code page 437", Buffer.from("K\x81hlraum.zip", "latin1")],
  ])("finds a file whose name is in %s, without the flag for UTF-8", async (_, name) => {
    const stand = "x".repeat(name.length);
    const zip = Buffer.from(
      archive({ [stand]: archive({ "a.csv": LOG, "b.csv": "a,b\n1,2\n" }), "c.csv": "a,b\n3,4\n" }),
    );
    const renamed = Buffer.from(zip.toString("latin1").replaceAll(stand, name.toString("latin1")), "latin1");
    expect(await textIn(renamed, { part: "Kühlraum.zip#a.csv" })).toBe(LOG);
  });

  it("yields its only table and ignores other files", async () => {
    const notes = "This log was written in the loft, by hand.\nMind the gap on Sunday, please.\n";
    expect(await textIn(archive({ "README.txt": notes, "a.csv": LOG }))).toBe(LOG);
  });

  it("with several tables requires one to be selected by name", async () => {
    const both = archive({ "logs/a.csv": LOG, "places.csv": PLACES });
    expect(await rejectionOf(both)).toMatchObject({
      found: expect.stringMatching(/2 files.*logs\/a\.csv, places\.csv/),
      expected: expect.stringContaining('"my.file#logs/a.csv"'),
    });
    expect(await textIn(both, { part: "places.csv" })).toBe(PLACES);
    expect((await rejectionOf(both, { part: "b.csv" })).found).toMatch(/"b\.csv".*logs\/a\.csv/);
    const deep = archive({
      "a.csv": LOG,
      "b.xlsx": workbook({
        A: [
          ["x", 1],
          ["y", 2],
        ],
        B: [
          ["z", 3],
          ["u", 4],
        ],
      }),
    });
    expect(await textIn(deep, { part: "b.xlsx#B" })).toBe("z,3\nu,4\n");
  });

  it("in OpenDocument format is rejected", async () => {
    const { expected } = await rejectionOf(archive({ mimetype: "x", "content.xml": "<a/>" }));
    expect(expected).toMatch(/save .*\.xlsx.*CSV/);
  });
});

const CELL = fc.oneof(
  fc.double({ noNaN: true, noDefaultInfinity: true }).map((number) => number + 0),
  fc.stringMatching(/^[a-z";,& \n]{0,6}[a-z]$/).map((text) => text.trim()),
);
/** Whole seconds, as loggers have them. */
const TIME = fc.integer({ min: 946_684_800, max: 4_000_000_000 }).map((second) => new Date(second * 1000));
const iso = (date: Date) => date.toISOString().slice(0, 19);

/** Parses CSV whose cells may contain line breaks. */
function recordsOf(csv: string): readonly (readonly string[])[] {
  const lines: string[] = [];
  for (const line of csv.split("\n")) {
    const open = lines.at(-1);
    if (open !== undefined && open.split('"').length % 2 === 0) lines[lines.length - 1] = `${open}\n${line}`;
    else lines.push(line);
  }
  return lines.slice(0, -1).map((line) => splitCells(line, ",") ?? []);
}

describe("a workbook", () => {
  it("converts to CSV without losing digits, text or times", async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(TIME, CELL, CELL), { minLength: 2, maxLength: 8 }), async (rows) => {
        fc.pre(rows.some(([time]) => time.getTime() % 86_400_000 !== 0));
        const csv = await textIn(workbook({ Log: [["time", "a", "b"], ...rows] }));
        expect(recordsOf(csv)).toEqual([
          ["time", "a", "b"],
          ...rows.map(([time, ...cells]) => [iso(time), ...cells.map(String)]),
        ]);
      }),
      { numRuns: 60 },
    );
  });

  it("keeps separate date and time columns, and skips a sheet of notes", async () => {
    const day = new Date("2026-03-14T00:00:00Z");
    const clock = (text: string) => new Date(`1899-12-30T${text}Z`);
    const sheets = {
      Notes: [["Logger 7"]],
      Log: [
        ["day", "time", "T"],
        [day, clock("13:00:00"), 21.4],
        [day, clock("13:10:00"), 21.6],
      ],
    };
    expect(await textIn(workbook(sheets))).toBe("day,time,T\n2026-03-14,13:00:00,21.4\n2026-03-14,13:10:00,21.6\n");
  });

  it("detects dates by cell format, and joins rich-text runs", async () => {
    // <r> is a rich-text run and <rPh> a phonetic hint, which is dropped. Style 1 is a date, counted from 1904; style 2 is a number.
    const texts = ["<t>ti</t>", "<r><t>te</t></r><r><t>mp &amp; more</t></r><rPh><t>x</t></rPh>"];
    const files = {
      "xl/workbook.xml": '<workbook><workbookPr date1904="1"/><sheets><sheet name="A" r:id="a"/></sheets></workbook>',
      "xl/_rels/workbook.xml.rels": '<R><Relationship Id="a" Type="x/worksheet" Target="/xl/a.xml"/></R>',
      "xl/sharedStrings.xml": `<sst>${texts.map((text) => `<si>${text}</si>`).join("")}</sst>`,
      "xl/styles.xml": `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="[$-407]dd.mm.yyyy\\ hh:mm;@"/>
        <numFmt numFmtId="165" formatCode="[Red]0.0&quot; days&quot;"/></numFmts>
        <cellXfs><xf numFmtId="0"/><xf numFmtId="164"/><xf numFmtId="165"/></cellXfs></styleSheet>`,
      "xl/a.xml": `<x:worksheet><x:row><x:c t="s"><x:v>0</x:v></x:c><x:c t="s"><x:v>1</x:v></x:c></x:row>
        <x:row/><x:row><x:c r="A3" s="1"><x:v>44633.5416666667</x:v></x:c><x:c r="C3" s="2"><x:v>21.399999999999999</x:v></x:c></x:row></x:worksheet>`,
    };
    expect(await textIn(archive(files))).toBe("ti,temp & more\n2026-03-14T13:00:00,,21.4\n");
  });

  it("with tables on several sheets requires one to be selected", async () => {
    const sheets = workbook({
      May: [
        ["t", "v"],
        [1, 2],
      ],
      June: [
        ["t", "v"],
        [3, 4],
      ],
    });
    expect(await rejectionOf(sheets)).toMatchObject({
      found: expect.stringMatching(/2 sheets.*May, June/),
      expected: expect.stringContaining('"my.file#May"'),
    });
    expect(await textIn(sheets, { part: "June" })).toBe("t,v\n3,4\n");
  });
});

describe("a Parquet file", () => {
  const plain = (name: string, more = {}) => ({ name, type: "BYTE_ARRAY", repetition_type: "OPTIONAL", ...more });
  const hex = (...values: (string | null)[]) =>
    values.map((value) => value && new Uint8Array(Buffer.from(value, "hex")));

  it("decides for each column without an annotation whether it is text, from all its rows", async () => {
    const fixed = { type: "FIXED_LEN_BYTE_ARRAY", type_length: 2 };
    const bytes = parquetWriteBuffer({
      schema: [
        { name: "root", num_children: 5 },
        ...[plain("room"), plain("late"), plain("low"), plain("eui", fixed), plain("code", fixed)],
      ],
      columnData: [
        { name: "room", data: hex("42c3bc726f", null, "486f66") },
        { name: "late", data: hex("4142", "4143", "41ff") },
        { name: "low", data: hex("0001", "0002", null) },
        { name: "eui", data: hex("7080", "7081", "7082") },
        { name: "code", data: hex("4131", "4132", "4133") },
      ],
      rowGroupSize: 2,
    });
    expect(await textIn(new Uint8Array(bytes), { compressors })).toBe(
      "room,late,low,eui,code\nBüro,4142,0001,7080,A1\n,4143,0002,7081,A2\nHof,41ff,,7082,A3\n",
    );
  });

  it("keeps binary values apart within a struct", async () => {
    const bytes = parquetWriteBuffer({
      schema: [
        { name: "root", num_children: 1 },
        { name: "device", repetition_type: "REQUIRED", num_children: 2 },
        ...[plain("eui"), plain("room", { converted_type: "UTF8" })],
      ],
      columnData: [{ name: "device", data: hex("7080", "7081").map((eui) => ({ eui, room: "Hof" })) }],
    });
    expect((await textIn(new Uint8Array(bytes), { compressors })).replaceAll('"', "")).toBe(
      "device\n{eui:7080,room:Hof}\n{eui:7081,room:Hof}\n",
    );
  });

  it("converts to CSV with full precision for numbers and times", async () => {
    const time = [1_773_493_200_123_456n, 1_773_493_200_000_000n, 1_773_493_201_000_000n];
    const bytes = parquetWriteBuffer({
      schema: [
        { name: "root", num_children: 5 },
        { name: "utc", type: "INT64", repetition_type: "REQUIRED", converted_type: "TIMESTAMP_MICROS" },
        {
          ...{ name: "local", type: "INT64", repetition_type: "REQUIRED" },
          logical_type: { type: "TIMESTAMP", isAdjustedToUTC: false, unit: "MICROS" },
        },
        { name: "single", type: "FLOAT", repetition_type: "REQUIRED" },
        { name: "double, too", type: "DOUBLE", repetition_type: "OPTIONAL" },
        { name: "note", type: "BYTE_ARRAY", repetition_type: "OPTIONAL", converted_type: "UTF8" },
      ],
      columnData: [
        { name: "utc", data: time },
        { name: "local", data: time },
        { name: "single", data: [21.4, 0.1, 1e-7] },
        { name: "double, too", data: [0.1 + 0.2, null, 3] },
        { name: "note", data: ['a "b"', "x,y", null] },
      ],
    });
    expect(await textIn(new Uint8Array(bytes))).toBe(
      [
        'utc,local,single,"double, too",note',
        '2026-03-14T13:00:00.123456Z,2026-03-14T13:00:00.123456,21.4,0.30000000000000004,"a ""b"""',
        '2026-03-14T13:00:00Z,2026-03-14T13:00:00,0.1,,"x,y"',
        "2026-03-14T13:00:01Z,2026-03-14T13:00:01,1e-7,3,",
        "",
      ].join("\n"),
    );
  });

  it("is decompressed, and rejected if it is truncated", async () => {
    const columnData = [{ name: "v", data: Array.from({ length: 5000 }, (_, at) => at % 7), type: "DOUBLE" as const }];
    const whole = new Uint8Array(parquetWriteBuffer({ columnData }));
    const text = await textIn(whole, { compressors });
    expect(text.split("\n").slice(0, 4)).toEqual(["v", "0", "1", "2"]);
    // The header, 5000 rows, and the empty string after the last line break.
    expect(text.split("\n")).toHaveLength(5002);
    await expect(textIn(whole.subarray(0, whole.length >> 1))).rejects.toThrow(/unreadable Parquet file.*truncated/);
  });
});
