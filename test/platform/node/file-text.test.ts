import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeText } from "../../../src/platform/node/file-text.ts";

/** Text of whole characters, none of them beyond the basic plane's surrogates or a byte order mark. */
const text = fc.string({ unit: "grapheme" }).filter((each) => !each.startsWith("\uFEFF"));

const littleEndian = (of: string) => Buffer.from(of, "utf16le");
const bigEndian = (of: string) => Buffer.from(of, "utf16le").swap16();

describe("the text of a file", () => {
  it("is the same from UTF-8 and from UTF-16 of either order, without the mark", () => {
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

  it("is UTF-8 also where a byte is broken, and ISO 8859-1 where most would be", () => {
    const names = "Königsstuhl, Jägerhütte, Süßwasser";
    expect(decodeText(Buffer.concat([Buffer.from(names), Buffer.from([0xe9])]))).toBe(`${names}\uFFFD`);
    expect(decodeText(Buffer.from(names, "latin1"))).toBe(names);
  });

  it("is the same from UTF-16 that no mark announces, where it is a table", () => {
    const cell = fc.oneof(text, fc.double({ noNaN: true }).map(String));
    fc.assert(
      fc.property(fc.array(cell, { minLength: 1, maxLength: 5 }), (cells) => {
        const content = `time,value\n${cells.map((one) => `2026-03-14 13:00:00,${one.slice(0, 20)}\r\n`).join("")}`;
        expect(decodeText(littleEndian(content))).toBe(content);
        expect(decodeText(bigEndian(content))).toBe(content);
      }),
    );
  });

  it("is read byte by byte where it is no UTF-8, as Western spreadsheets write it", () => {
    expect(decodeText(Buffer.from("Temperatur \u00B0C;M\u00FCller", "latin1"))).toBe("Temperatur \u00B0C;M\u00FCller");
  });

  it("comes of any bytes, and leaves them as they were", () => {
    fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        const given = Buffer.from(bytes);
        expect(typeof decodeText(given)).toBe("string");
        expect(given).toEqual(Buffer.from(bytes));
      }),
    );
  });
});
