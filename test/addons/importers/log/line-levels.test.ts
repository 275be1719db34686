// The levels of a log's lines, and serial captures. All rows are model-written.

import { describe, expect, it } from "vitest";
import { decodeText } from "../../../../src/platform/node/file-text.ts";
import { messagesOf } from "./support.ts";

const TEXTS = ["Mill has stopped now", "Filter is blocked once again", "Door is open", "Belt is too slow to go on"];
const LONG = "The belt of the second mill runs far too slowly, ".repeat(5);
const linesOf = (lineAt: (row: number) => string) => Array.from({ length: 40 }, (_, row) => lineAt(row)).join("\n");
const timeOf = (row: number) => `2026-03-02 08:${10 + row}:00`;
const detect = (text: string, hints = {}) => messagesOf(text, hints);

/** The levels that the log asks about, each with its number of rows. */
function levelsOf({ levelQuestion }) {
  const counts = levelQuestion.choices[0].about.matchAll(/"(\w+)" \((\d+)\)/g);
  return Object.fromEntries(Array.from(counts, ([, level, count]) => [level, Number(count)]));
}

describe("a line's level", () => {
  it.each([" %", " [%]", " level=% unit=4"])("is read after a long text, as in '%s'", (form) => {
    const ending = (level: string) => form.replace("%", level);
    const textAt = (row: number) => (row % 5 ? TEXTS[row % 4] + ending("INFO") : `${LONG}${ending("ERROR")}`);
    const log = detect(linesOf((row) => `${timeOf(row)} plc ${textAt(row)}`));
    expect(levelsOf(log)).toEqual({ error: 8, info: 32 });
  });

  it("is the last word, not an earlier one, if most lines end with theirs", () => {
    const textAt = (row: number) => (row === 7 ? "Counter of ERROR frames is zero" : TEXTS[row % 4]);
    const log = detect(linesOf((row) => `${timeOf(row)} plc ${textAt(row)} ${row % 2 ? "INFO" : "DEBUG"}`));
    expect(levelsOf(log)).toEqual({ debug: 20, info: 20 });
  });

  it("is counted where it is missing", () => {
    const log = detect(linesOf((row) => `${timeOf(row)} ${row % 4 ? "INFO" : "GRAVE"} ${TEXTS[row % 3]}`));
    expect(log.notes).toEqual([expect.stringContaining("10 of 40")]);
  });
});

it("names a column whose rows share a date without times of day", () => {
  expect(() => detect(`Raised,text\n${linesOf((row) => `13/09/2021,${TEXTS[row % 4]}`)}`)).toThrow(
    /Raised.*times of day/,
  );
});

describe("a serial capture", () => {
  const capture = linesOf((row) => `${row % 5 ? "I" : "E"} (${100 * row + 30}) app: ${TEXTS[row % 4]}`);

  it("loses its stray NULs, with a note", () => {
    const log = detect(`\0\n\0${capture.replace("Mill", "Mi\0ll")}`);
    expect([log.texts, log.rows.values.length]).toEqual([detect(capture).texts, 40]);
    expect(log.notes).toContainEqual(expect.stringContaining("3 NUL"));
  });

  it.each(["<27>", "^[", "\\x1b", "\\033", "\\e"])("loses colour codes that begin with %s", (written) => {
    const coloured = capture.replace(/.+/g, (line) => `${written}[0;31m${line}${written}[0m<\\r><\\n>`);
    expect(detect(coloured).texts).toEqual(detect(capture).texts);
  });

  it("stays UTF-8 beside lines in another code page", () => {
    const invalid = Buffer.from(`\nI (9000) app: ${"\xcd\xe0\xf1\xee\xf1 ".repeat(4)}`.repeat(3), "latin1");
    const log = detect(decodeText(Buffer.concat([Buffer.from(`${capture}\nI (8000) app: Насос стоит`), invalid])));
    expect(log.texts).toContain("app: Насос стоит");
  });

  it("is refused if it is binary", () => {
    expect(() => detect(`${"\0\x01\x02".repeat(20)}\n${capture}`)).toThrow("NUL");
  });

  it("is read after a build's output, even if that has a time", () => {
    const build = `2026-03-02 08:00:00 build starts\n${"Compiling one more file\n".repeat(400)}`;
    expect(detect(build + capture).rows.values.length).toBe(40);
  });
});
