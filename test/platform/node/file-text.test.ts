import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeText } from "../../../src/platform/node/file-text.ts";

/** Any text of whole graphemes that does not start with a byte order mark. */
const text = fc.string({ unit: "grapheme" }).filter((each) => !each.startsWith("\uFEFF"));

const littleEndian = (of: string) => Buffer.from(of, "utf16le");
const bigEndian = (of: string) => Buffer.from(of, "utf16le").swap16();

describe("decodeText", () => {
  it("decodes UTF-8 and UTF-16 of either byte order, and strips the BOM", async () => {
    await fc.assert(
      fc.property(text, (content) => {
        expect(decodeText(Buffer.from(content, "utf8"))).toBe(content);
        const marked = `\uFEFF${content}`;
        expect(decodeText(Buffer.from(marked, "utf8"))).toBe(content);
        expect(decodeText(littleEndian(marked))).toBe(content);
        expect(decodeText(bigEndian(marked))).toBe(content);
      }),
    );
  });

  it("replaces invalid bytes, and leaves the rest of the file as it is", () => {
    const names = "Königsstuhl, Jägerhütte, Süßwasser";
    expect(decodeText(Buffer.concat([Buffer.from(names), Buffer.from([0xe9])]))).toBe(`${names}\uFFFD`);
    expect(decodeText(Buffer.from("5 \x80;M\xfcller;21.5", "latin1"))).toBe("5 \uFFFD;M\uFFFDller;21.5");
  });

  it("accepts any bytes, and does not modify them", async () => {
    await fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        const given = Buffer.from(bytes);
        expect(typeof decodeText(given)).toBe("string");
        expect(given).toEqual(Buffer.from(bytes));
      }),
    );
  });
});
