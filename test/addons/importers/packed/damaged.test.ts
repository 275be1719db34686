/** Damaged and oversized files are refused, by their declared sizes where possible. */
import { crc32 } from "node:zlib";
import { zipSync } from "fflate";
import { parquetMetadata } from "hyparquet";
import { ByteWriter, parquetWriteBuffer } from "hyparquet-writer";
import { writeMetadata } from "hyparquet-writer/src/metadata.js";
import { describe, expect, it } from "vitest";
import { LogError } from "../../../../src/input/log/log-error.ts";
import { archive, gzip, textIn, workbookFiles } from "./support.ts";

const LOG = "time,temp\n2026-03-14T13:00:00Z,21.4\n2026-03-14T13:10:00Z,21.6\n2026-03-14T13:20:00Z,21.9\n";
const SHEET = "xl/worksheets/sheet0.xml";

/** Changes the size and checksum that a zip directory declares for a file. */
function declaring(zip: Uint8Array, path: string, size: number, crc?: number): Buffer {
  const bytes = Buffer.from(zip);
  // A central directory entry has the CRC at byte 16, the uncompressed size at 24 and the name at 46.
  const entry = bytes.lastIndexOf(path) - 46;
  bytes.writeUInt32LE(size, entry + 24);
  if (crc !== undefined) bytes.writeUInt32LE(crc, entry + 16);
  return bytes;
}

const bookFiles = (rows: string, more = {}) => ({
  ...workbookFiles({ A: [] }),
  [SHEET]: `<worksheet><sheetData>${rows}</sheetData></worksheet>`,
  ...more,
});
const book = (rows: string, more = {}) => archive(bookFiles(rows, more));
const shared = (items: string) => ({ "xl/sharedStrings.xml": `<sst>${items}</sst>` });
const sharedRow = (index: number) => `<row><c t="s"><v>${index}</v></c></row>`;

describe("an archive", () => {
  it.each([
    ["zip", archive({ "a.csv": LOG })],
    ["stored zip", zipSync({ "a.csv": Buffer.from(LOG) }, { level: 0 })],
    ["gzip", gzip(Buffer.from(LOG))],
  ])("with a flipped bit in any byte after the first four is refused or gives the same text (%s)", async (_, whole) => {
    for (let at = 4; at < whole.length; at++) {
      const outcome = await textIn(whole.with(at, whole[at]! ^ (1 << (at % 8)))).catch((error) => error);
      if (!(outcome instanceof LogError)) expect(outcome, `byte ${at}`).toBe(LOG);
    }
  });

  it("with a wrong size is refused, even if the checksum fits that size", async () => {
    const zip = archive({ "a.csv": LOG });
    await expect(textIn(declaring(zip, "a.csv", 36, crc32(LOG.slice(0, 36))))).rejects.toThrow(/longer/);
    await expect(textIn(declaring(zip, "a.csv", LOG.length + 1, crc32(`${LOG}\0`)))).rejects.toThrow(/shorter/);
  });
});

describe("a workbook", () => {
  const ROW = "<row><c><v>21.4</v></c></row>";

  it("with a changed digit is refused", async () => {
    const files = Object.entries(bookFiles(ROW)).map(([path, xml]) => [path, Buffer.from(xml)]);
    const bytes = Buffer.from(zipSync(Object.fromEntries(files), { level: 0 }));
    expect(await textIn(bytes)).toBe("21.4\n");
    bytes.write("9", bytes.indexOf("21.4"));
    await expect(textIn(bytes)).rejects.toThrow(/checksum/);
  });

  it.each([
    // Limits: 16,384 columns (XFD), about 512 MiB per part, 500,000 style elements, 100 levels, and bounded growth from XML to CSV.
    ["a cell beyond XFD", () => book('<row><c r="ZZZZZZZ1"><v>1</v></c></row>'), /XFD/],
    ["a part of 900 MB", () => declaring(book(ROW), SHEET, 9e8), /too large/],
    ["a far cell in each row", () => book('<row><c r="XFD1"><v>1</v></c></row>'.repeat(4000)), /too large/],
    [
      "a long text in each row",
      () => book(sharedRow(0).repeat(999), shared(`<si><t>${"a".repeat(1e5)}</t></si>`)),
      /too large/,
    ],
    ["too many styles", () => book(ROW, { "xl/styles.xml": `<a>${"<b/>".repeat(500_001)}</a>` }), /too large/],
    ["too deep nesting", () => book("<a>".repeat(200)), /nested/],
    ["broken styles", () => book(ROW, { "xl/styles.xml": "<styleSheet><cellXfs>" }), /not XML/],
    ["a missing shared string", () => book(sharedRow(1), shared("<si><t>a</t></si>")), /missing/],
  ])("with %s is refused", async (_, bytes, cause) => {
    await expect(textIn(bytes())).rejects.toThrow(cause);
  });

  it("is read up to column XFD, with 150,000 shared strings, and with dates out of range", async () => {
    expect(await textIn(book('<row><c r="XFD1"><v>1</v></c></row>'))).toBe(`${",".repeat(16_383)}1\n`);
    expect(await textIn(book(sharedRow(150_000), shared(`${"<si/>".repeat(150_000)}<si><t>z</t></si>`)))).toBe("z\n");
    expect(await textIn(book('<row><c s="1"><v>1e12</v></c><c s="1"><v>-1</v></c></row>'))).toBe("1000000000000,-1\n");
  });
});

describe("a Parquet file", () => {
  const whole = parquetWriteBuffer({
    columnData: [{ name: "v", data: [7], type: "INT32", nullable: false }],
    codec: "UNCOMPRESSED",
  });

  /** One column of sevens: a dictionary page, and a data page with a single run. */
  function sevens(rows: number, pageValues: number, dictionaryCrc?: number): Uint8Array {
    const writer = new ByteWriter();
    const append = (hex: string) => writer.appendBytes(Buffer.from(hex, "hex"));
    // "PAR1", the dictionary page's header, its one value (7), and the start of the data page's header.
    append("50415231" + "150415081508");
    if (dictionaryCrc !== undefined) {
      append("15");
      writer.appendZigZag(dictionaryCrc | 0);
    }
    append(`${dictionaryCrc === undefined ? "4c" : "3c"}15021500000007000000`);
    const dataAt = BigInt(writer.offset);
    append("1500150e150e2c15");
    writer.appendVarInt(2 * pageValues);
    append("1510150615060000" + "01");
    const end = writer.offset + 6;
    writer.appendVarInt(2 * pageValues);
    while (writer.offset < end) append("00");
    const metadata = parquetMetadata(whole);
    const group = metadata.row_groups[0]!;
    metadata.num_rows = group.num_rows = BigInt(rows);
    const place = { dictionary_page_offset: 4n, data_page_offset: dataAt, total_compressed_size: BigInt(end - 4) };
    group.columns = [
      { file_offset: 4n, meta_data: { ...group.columns[0]!.meta_data!, ...place, statistics: undefined } },
    ];
    writeMetadata(writer, metadata);
    append("50415231");
    return new Uint8Array(writer.getBuffer());
  }

  it("is read if its declared sizes are true", async () => {
    expect(await textIn(sevens(3, 3))).toBe("v\n7\n7\n7\n");
  });

  it("is refused if a page does not match its checksum", async () => {
    const bytes = Buffer.from(sevens(3, 3, crc32(Buffer.from("07000000", "hex"))));
    expect(await textIn(bytes)).toBe("v\n7\n7\n7\n");
    bytes[bytes.indexOf("07000000", 0, "hex")] ^= 0x40;
    await expect(textIn(bytes)).rejects.toThrow("checksum");
  });

  it("is refused if two columns have one name", async () => {
    const columnData = ["temp1", "temp2"].map((name, at) => ({ name, data: [at], type: "INT32" }));
    const bytes = Buffer.from(parquetWriteBuffer({ columnData }));
    expect(await textIn(bytes)).toBe("temp1,temp2\n0,1\n");
    const renamed = Buffer.from(bytes.toString("latin1").replaceAll("temp2", "temp1"), "latin1");
    await expect(textIn(renamed)).rejects.toThrow('2 columns named "temp1"');
  });

  it.each([
    // [declared rows, declared values in the page, expected error]
    [1.5e9, 1e9, /declares 1500000000 rows/],
    [3, 1e9, /declares 1000000000 values/],
    [9e7, 9e7, /declares 90000000 values/],
    [4, 3, /unreadable/],
  ])("of %d rows with a page of %d values is refused", async (rows, values, cause) => {
    await expect(textIn(sevens(rows, values))).rejects.toThrow(cause);
  });

  it("that repeats a long text beyond the limit is refused", async () => {
    const data = Array.from({ length: 100 }, () => "a".repeat(2000));
    const bytes = new Uint8Array(parquetWriteBuffer({ columnData: [{ name: "v", data, type: "STRING" }] }));
    await expect(textIn(bytes, { most: 100_000 })).rejects.toThrow(/too large/);
  });
});
