// Syslog and application log lines, split into [timestamp, host, severity, message]. Dates without a year start in 2024.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { logLineReader, parseLogLine } from "../../../../models/data/table/log-lines.ts";
import { detectLines } from "../../../../src/addons/importers/log/detect-lines.ts";
import { checkProperty } from "../../../support/properties.ts";

const cellsOf = (line: string) => logLineReader([line])(line);

describe("log lines", () => {
  it("in either syslog format yield their host, with or without a priority", () => {
    const text = "plcd[412]: Temperature 45.7 °C, rising";
    const old = `Mar  2 00:00:09 mill-12 ${text}`;
    expect(cellsOf(old)).toEqual(["2024-03-02T00:00:09", "mill-12", "", text]);
    expect(cellsOf(`<11>${old}`)).toEqual(["2024-03-02T00:00:09", "mill-12", "error", text]);
    const current = '<14>1 2026-03-02T00:00:09.5Z mill-12 plcd 412 ID7 [at@1 hall="B ] \\"2\\""] \ufeffOil leaks';
    expect(cellsOf(current)).toEqual([
      "2026-03-02T00:00:09.5Z",
      "mill-12",
      "info",
      'plcd[412]: ID7 [at@1 hall="B ] \\"2\\""] Oil leaks',
    ]);
    expect(cellsOf("<14>1 2026-03-02T00:00:09Z - plcd - - -")).toEqual(["2026-03-02T00:00:09Z", "", "info", "plcd:"]);
    expect(cellsOf("2026-03-02T00:00:09+0100 mill-12 plcd: Oil leaks")[1]).toBe("mill-12");
  });

  it("without a year roll over into the next year", () => {
    const read = logLineReader([]);
    const yearsOf = (...dates: string[]) =>
      dates.map((date) => read(`${date} 00:00:09 mill Oil leaks`)[0]!.slice(0, 4));
    expect(yearsOf("Feb 29", "Dec 31", "Jan  1", "Dec 31", "Jan  1")).toEqual(["2024", "2024", "2025", "2025", "2026"]);
  });

  it("from applications yield the severity that precedes the message", () => {
    const lines = {
      "2026-03-02 00:00:09,123 - root - WARNING - Oil leaks": ["warning", "root - Oil leaks"],
      "2026/03/02 00:00:09 [error] Oil leaks": ["error", "Oil leaks"],
      "[Mon Mar 02 00:00:09.000001 2026] [core:notice] Oil leaks": ["notice", "core: Oil leaks"],
      "02.03.2026 00:00 Oil leaks": ["", "Oil leaks"],
      "03-02 00:00:09.123  412  413 E Oil leaks": ["error", "412 413 Oil leaks"],
      "\u001b[0;33mW (312) pump: Oil leaks\u001b[0m": ["warning", "pump: Oil leaks"],
      "[0;31mE (312) pump: Oil leaks[0m": ["error", "pump: Oil leaks"],
      "00:00:09.123 -> V (312) pump: Oil leaks": ["debug", "pump: Oil leaks"],
    };
    for (const [line, cells] of Object.entries(lines)) expect(cellsOf(line).slice(2)).toEqual(cells);
  });

  it.each([
    ["AB 08:00:00 #12 *** LINE EMERGENCY no. 2 ***", "AB 08:00:00 #11 Belt runs", ""],
    ["AB 08:00:00 #12 LINE EMERGENCY no. 2", "AB 08:00:00 INFO Belt runs", ""],
    ["Mar  2 08:00:00 mill plcd: the LINE EMERGENCY stop is tested", "Mar  2 08:00:00 mill plcd: Belt runs", ""],
    ["Mar  2 08:00:00 mill plcd: ERROR Belt is torn", "Mar  2 08:00:00 mill plcd: Belt runs", "error"],
    ["AB 08:00:00 #12 belt drive ERROR: torn", "AB 08:00:00 #11 Belt runs", "error"],
    ["AB 08:00:00 #12 belt drive ERROR torn", "AB 08:00:00 #11 belt drive INFO runs", "error"],
  ])("take a word in capitals for a level only if it is a field: %s", (line, usual, level) => {
    expect(logLineReader([usual, usual, line])(line)[2]).toBe(level);
  });

  describe("lose no word", () => {
    // Each @ becomes a word of its own, and each # a number.
    const times = [
      "2026-03-02 00:00:09,123",
      "2026-03-02T00:00:09Z",
      "[Mon Mar 02 00:00:09.000001 2026]",
      "Mar  2 00:00:09",
      "03-02 00:00:09.123",
      "1772409609 2026.03.02 @ 2026-03-02-00.00.09.675872",
      "1772409609 2026.03.02 @ Mar 2 00:00:09",
      "[  400.120000]",
      "[100:00:09.123,456]",
      "I (312)",
      "E (00:00:09.123)",
      '<14>1 2026-03-02T00:00:09Z @ @ # @ [@ @="@"]',
    ];
    const fields = ["@", "@:", "[@]", "@[#]:", "@=@", "ERROR", "[warn]", "[@:error]", "<inf>", "# # E", "W (312) @:"];
    const anyLine = fc
      .tuple(
        fc.constantFrom("", "<11>", "@ ", "[@] ", "INFO @ "),
        fc.constantFrom(...times),
        fc.array(fc.tuple(fc.constantFrom(" ", " - ", "|", "\t", ", "), fc.constantFrom(...fields)), { maxLength: 5 }),
      )
      .map(([prefix, time, rest]) => {
        const words: string[] = [];
        const line = `${prefix}${time}${rest.flat().join("")} @`.replace(/[@#]/g, (mark) => {
          words.push(mark === "@" ? `w${String.fromCharCode(97 + words.length)}x` : String(7700 + words.length));
          return words.at(-1)!;
        });
        return { line, words };
      });
    const keepsWords = (read: typeof cellsOf) =>
      fc.property(anyLine, ({ line, words }) => {
        const [, host, , text] = read(line);
        expect(words.filter((word) => !`${host} ${text}`.includes(word))).toEqual([]);
      });

    it("in any layout", () => fc.assert(keepsWords(cellsOf), { seed: 1, numRuns: 5000 }));

    it("unlike a reader that drops the logger's name", async () => {
      const broken = (line: string) => cellsOf(line.replace(/ - \w+ - ERROR/, " - ERROR"));
      expect((await checkProperty(keepsWords(broken), { seed: 1, numRuns: 5000, endOnFailure: true })).failed).toBe(
        true,
      );
    });
  });

  it("are distinguished from table rows", () => {
    const isLog = (of: (i: number) => string) =>
      detectLines(Array.from({ length: 30 }, (_, i) => of(i)).join("\n"))?.mayBeTable === false;
    const words = (i: number) => ["Oil leaks", "The belt slips, again", "All well"][i % 3]!;
    const time = (i: number) => `2026-03-02 00:${10 + i}:00`;
    expect(isLog((i) => `${time(i)} ${words(i)}`)).toBe(true);
    expect(isLog((i) => `${time(i)} [error] Oil leaks\n  at the valve`.slice(0, i % 3 ? undefined : 40))).toBe(true);
    expect(isLog((i) => `${time(i)},${words(i)}`)).toBe(false);
    expect(isLog((i) => `${time(i)} ; ${words(i)}`)).toBe(false);
    expect(isLog((i) => `${time(i)} boiler ${20 + i}`)).toBe(false);
    expect(isLog((i) => `${time(i)} boiler ${20 + i}${i % 2 ? " °C" : ""}`)).toBe(false);
    expect(isLog((i) => `${time(i)} INFO mqtt {"t": ${i}}`)).toBe(false);
  });

  it("keep arbitrary message text intact", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "binary" }), (text) => {
        const line = text.replace(/[\r\n\0]/g, "");
        expect(cellsOf(line).at(-1)).toBe(line);
        if (line.trim() !== "") expect(cellsOf(`Mar  2 00:00:09 mill-12 ${line}`).at(-1)).toBe(line);
      }),
      { seed: 1 },
    );
  });
});

it.each([
  ["I/O error, dev sda, sector 8", "I/O error, dev sda, sector 8"],
  ["Warning, the fan has stopped", "the fan has stopped"],
])("takes a word before a comma for a level only at the start of %s", (message, text) => {
  expect(parseLogLine(`2026-03-02 08:00:00 ${message}`).text).toBe(text);
});

it("takes a level from the cells after a heading, and not from the heading", () => {
  const states = ["WARNING", "OK", "CRITICAL", "OK"];
  const lines = states.map((state) => `[Tue Jan 12 00:00:32 2016] SERVICE ALERT: mill-4;disk;${state};SOFT;1;checked`);
  const sentence = "[Tue Jan 12 00:00:33 2016] MQTT ERROR: refused; retrying; attempt 2; giving up";
  expect([...lines, sentence].map((line) => cellsOf(line)[2])).toEqual(["warning", "", "critical", "", "error"]);
});

it("reads a date and a time that a spaced underscore joins", () => {
  expect(cellsOf("2018-07-10 _ 23:07:05 The fan has stopped")).toEqual(
    cellsOf("2018-07-10 23:07:05 The fan has stopped"),
  );
});
