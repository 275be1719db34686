import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { afterAll, describe, expect, it, vi } from "vitest";
import { decodeUpload } from "../../../src/addons/browser/page/input-bytes.ts";
import { decodeText } from "../../../src/platform/node/file-text.ts";
import { chunkedFileText, hashFile } from "../../../src/platform/node/text-file.ts";
import { sha256Hex } from "../../../src/run/store/sha256.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const ENCODINGS: { readonly [name: string]: (text: string) => Buffer } = {
  utf8: (text) => Buffer.from(text),
  utf16: (text) => Buffer.from(`\ufeff${text}`, "utf16le"),
  utf16BigEndian: (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16(),
  markedUtf8: (text) => Buffer.from(`\ufeff${text}`),
  strayByte: (text) => Buffer.concat([Buffer.from(text), Buffer.of(0xe2), Buffer.from(text)]),
  latin1: (text) => Buffer.from(`${text}°\n`, "latin1"),
};

describe("a file that is read in chunks", () => {
  it("gets no buffer larger than itself, since every output is hashed", () => {
    const path = temporary.write("short.txt", "short");
    using allocations = vi.spyOn(Buffer, "allocUnsafe");
    hashFile(path);
    expect(Math.max(...allocations.mock.calls.map(([size]) => size))).toBe(5);
  });

  it("has the same text and hash as one read at once or by the page, for any chunk size", () => {
    const content = fc
      .string({ unit: "grapheme", minLength: 1, maxLength: 60 })
      .filter((one) => !one.startsWith("\ufeff"));
    return fc.assert(
      fc.property(
        content,
        fc.constantFrom(...Object.keys(ENCODINGS)),
        fc.integer({ min: 1, max: 9 }),
        async (text, name, size) => {
          const path = temporary.write("long.txt", ENCODINGS[name]!(`${text}\n`));
          const bytes = readFileSync(path);
          const joined = [...chunkedFileText(path, size).pieces()].join("");
          expect(joined).toBe(decodeText(bytes));
          expect(await decodeUpload({ content: new Blob([bytes]) })).toBe(joined);
          expect(hashFile(path)).toBe(sha256Hex(bytes));
        },
      ),
      { numRuns: 60 },
    );
  });
});
