import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeText } from "../../../src/platform/node/file-text.ts";

/** Any text of whole graphemes that does not start with a byte order mark. */
const text = fc.string({ unit: "grapheme" }).filter((each) => !each.startsWith("\uFEFF"));

const littleEndian = (of: string) => Buffer.from(of, "utf16le");
const bigEndian = (of: string) => Buffer.from(of, "utf16le").swap16();

describe("decodeText", () => {
  it("decodes UTF-8 and UTF-16 of either byte order, and strips the BOM", () => {
    fc.assert(
      fc.property(text, (content) => {
        expect(decodeText(Buffer.from(content, "utf8"))).toBe(content);
        const marked = `\uFEFF${content}`;
        expect(decodeText(Buffer.from(marked, "utf8"))).toBe(content);
        expect(decodeText(littleEndian(marked))).toBe(content);
        expect(decodeText(bigEndian(marked))).toBe(content);
      }),
    );
  });

  it("decodes as UTF-8 despite one invalid byte, and as ISO 8859-1 if most non-ASCII bytes are invalid", () => {
    const names = "Königsstuhl, Jägerhütte, Süßwasser";
    expect(decodeText(Buffer.concat([Buffer.from(names), Buffer.from([0xe9])]))).toBe(`${names}\uFFFD`);
    expect(decodeText(Buffer.from(names, "latin1"))).toBe(names);
  });

  it("detects UTF-16 without a BOM in a table", () => {
    const cell = fc.oneof(text, fc.double({ noNaN: true }).map(String));
    fc.assert(
      fc.property(fc.array(cell, { minLength: 1, maxLength: 5 }), (cells) => {
        const content = `time,value\n${cells.map((one) => `2026-03-14 13:00:00,${one.slice(0, 20)}\r\n`).join("")}`;
        expect(decodeText(littleEndian(content))).toBe(content);
        expect(decodeText(bigEndian(content))).toBe(content);
      }),
    );
  });

  it("falls back to Latin-1, as written by Western spreadsheets", () => {
    expect(decodeText(Buffer.from("Temperatur \u00B0C;M\u00FCller", "latin1"))).toBe("Temperatur \u00B0C;M\u00FCller");
  });

  it("accepts any bytes, and does not modify them", () => {
    fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        const given = Buffer.from(bytes);
        expect(typeof decodeText(given)).toBe("string");
        expect(given).toEqual(Buffer.from(bytes));
      }),
    );
  });
});
