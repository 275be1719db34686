/** Recognises a file in a code page other than Western Europe's. Such a file is decoded as ISO 8859-1, which garbles its letters. */

import { quoted } from "./name-text.ts";

/** What other code pages look like in ISO 8859-1. The lengths are our choice. */
const GARBLED = new RegExp(
  [
    // Cyrillic, Greek, Hebrew, Arabic, Thai, GBK and Korean have no ASCII bytes in a word. A repeated character is a ruler.
    "([\\x80-\\xff])(?!\\1\\1)[\\x80-\\xff]{3,}",
    // In Shift JIS and Big5, a character's second byte may be ASCII.
    "(?:[\\x81-\\x9f][\\x40-\\xfc]){2,}",
    "(?:[\\xa4-\\xc6][\\x40-\\xfe]){3,}",
    // Windows-1250 has the Polish ł, ą and ż where ISO 8859-1 has signs.
    "[a-ln-z][³¹¿][a-z]",
  ].join("|"),
  "g",
);
/** Many of GBK's byte pairs are valid UTF-8, so a file may pass for that. Its words then mix invalid bytes with foreign letters. */
const GARBLED_UTF8 = /[\x80-\ufffc]\ufffd+[\x80-\ufffc]?|\ufffd{1,4}[\x80-\ufffc]/g;
/** Share of the non-ASCII characters that must look garbled, so that one odd word in a Western file does not count. Our choice. */
const MIN_GARBLED_SHARE = 0.15;

const countNonAscii = (text: string) => text.length - text.replace(/[\x80-\uffff]+/g, "").length;

/** Line noise damages few lines; another code page damages most. One in four is our choice. */
function hasManyInvalidBytes(text: string): boolean {
  return text.includes("\ufffd") && text.match(/\ufffd.*/g)!.length * 4 > (text.match(/\n/g)?.length ?? 0);
}

/** No line in another code page is valid UTF-8 by chance if it has this many non-ASCII characters. Our choice. */
const MIN_UTF8_CHARACTERS = 8;

/** Whether a text that was decoded as UTF-8 has a line that proves this encoding. */
export function hasUtf8Line(text: string): boolean {
  return text.split("\n").some((line) => !line.includes("\ufffd") && countNonAscii(line) >= MIN_UTF8_CHARACTERS);
}

/** A file that is partly UTF-8 cannot be converted as a whole, so the note names its other lines. */
function invalidLinesNote(invalidLines: ReadonlySet<number>): string {
  const [first] = invalidLines;
  const lines =
    invalidLines.size === 1 ? `line ${first}` : `${invalidLines.size} lines, of which line ${first} is the first`;
  return `the file is UTF-8 except for ${lines}; invalid bytes are read as \ufffd, so correct or delete each such line if its text matters`;
}

/**
 * Returns a note with the cause and the remedy if the text is garbled.
 * @param pieces the file's text; a sample serves if it has no invalid bytes
 */
export function codePageNote(pieces: Iterable<string>): string | undefined {
  let nonAsciiCount = 0;
  let garbledCount = 0;
  let example: string | undefined;
  const invalidLines = new Set<number>();
  let line = 1;
  let isUtf8 = false;
  let mayBeCodePage = true;
  for (const piece of pieces) {
    for (const [found] of piece.matchAll(/[\n\ufffd]/g)) {
      if (found === "\n") line++;
      else invalidLines.add(line);
    }
    const isUnicode = /[\u0100-\uffff]/.test(piece);
    isUtf8 ||= isUnicode && hasUtf8Line(piece);
    if (isUnicode && !hasManyInvalidBytes(piece)) mayBeCodePage = false;
    if (!mayBeCodePage) continue;
    nonAsciiCount += countNonAscii(piece);
    for (const [run] of piece.matchAll(isUnicode ? GARBLED_UTF8 : GARBLED)) {
      example ??= run;
      garbledCount += countNonAscii(run);
    }
  }
  if (isUtf8 && invalidLines.size > 0) return invalidLinesNote(invalidLines);
  if (!mayBeCodePage || example === undefined || garbledCount < MIN_GARBLED_SHARE * nonAsciiCount) return undefined;
  return `texts such as ${quoted(example)} look garbled, so the file is probably neither UTF-8 nor Western European: save it as UTF-8, or convert it with iconv -f CP1251 -t UTF-8 OLD > NEW (CP1251 is Cyrillic, CP1250 Central European, CP932 Japanese, GBK or BIG5 Chinese, and CP949 Korean)`;
}
