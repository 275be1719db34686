// The levels of a log's lines, and the alarms that are offered. All rows are model-written.

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { formatAlarmPrompt, savingsWarnings } from "../../../../src/addons/importers/api.ts";
import { detectLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { detectTextLog } from "../../../../src/addons/importers/log/detect-text-log.ts";
import { decodeText } from "../../../../src/platform/node/file-text.ts";

const TEXTS = ["Mill has stopped now", "Filter is blocked once again", "Door is open", "Belt is too slow to go on"];
const LONG = "The belt of the second mill runs far too slowly, ".repeat(5);
const linesOf = (lineAt: (row: number) => string) => Array.from({ length: 40 }, (_, row) => lineAt(row)).join("\n");
const timeOf = (row: number) => `2026-03-02 08:${10 + row}:00`;
const tableOf = (head: string, cellsAt: (row: number) => string) =>
  `time,${head}\n${linesOf((row) => `${timeOf(row)},${cellsAt(row)}`)}`;
const detect = (text: string, hints = {}) => detectTextLog(toLogText(text), "a.log", hints)!;

describe("a line's level", () => {
  it.each([" %", " [%]", " level=% unit=4"])("is read after a long text, as in '%s'", (form) => {
    const ending = (level: string) => form.replace("%", level);
    const textAt = (row: number) => (row % 5 ? TEXTS[row % 4] + ending("INFO") : `${LONG}${ending("ERROR")}`);
    const log = detect(linesOf((row) => `${timeOf(row)} plc ${textAt(row)}`));
    expect(log.offer).toMatchObject({ values: ["error", "info"], rowCounts: [8, 32], alarms: ["error"] });
  });

  it("is the last word, not an earlier one, if most lines end with theirs", () => {
    const textAt = (row: number) => (row === 7 ? "Counter of ERROR frames is zero" : TEXTS[row % 4]);
    const log = detect(linesOf((row) => `${timeOf(row)} plc ${textAt(row)} ${row % 2 ? "INFO" : "DEBUG"}`));
    expect(log.offer).toMatchObject({ rowCounts: [20, 20], alarms: [] });
  });

  it("is counted where it is missing", () => {
    const log = detect(linesOf((row) => `${timeOf(row)} ${row % 4 ? "INFO" : "GRAVE"} ${TEXTS[row % 3]}`));
    expect(log.notes).toEqual([expect.stringContaining("10 of 40")]);
  });
});

describe("the offer", () => {
  it.each(["Cleared", "off", "Gone", "OK", "RTN", "resolved", "Inactive", "Return to normal"])(
    "is the state's other value if texts begin with %s",
    (allClear) => {
      const cellsAt = (row: number) => `${TEXTS[(row >> 1) % 4]},${row % 2 ? "Occurred" : allClear},Digital`;
      const log = detect(`${tableOf("text,change,type", cellsAt)}\n${timeOf(40)},Unit has started up,Occurred,Boot`);
      expect(log.offer).toMatchObject({ column: "change", alarms: ["Occurred"], rowCounts: [20, 21] });
      const said = [formatAlarmPrompt(log.offer!), ...savingsWarnings(log)].join(" ");
      expect(new Set(said.match(/--event \w+=\w+/g))).toEqual(new Set(["--event change=Occurred"]));
    },
  );

  it("is a failure among the texts, not a value of an unknown column", () => {
    const table = tableOf(
      "part,what",
      (row) => `${["Fan", "Belt", "Mill"][row % 3]},${row % 4 ? "REPAIR" : "FAILURE"}`,
    );
    const hints = { value: "what", node: "none" };
    expect(detect(table, hints).offer).toMatchObject({ column: "what", alarms: ["FAILURE"], rowCounts: [10, 30] });
    expect(detect(table, { ...hints, event: "what=FAILURE" }).eventRowCount).toBe(10);
  });

  it("is the known severities under any heading, and stays so when it is followed", () => {
    const cellsAt = (row: number) =>
      `${TEXTS[row % 4]},${row % 2 ? "High" : "Warning"},${["normal", "drift", "noise"][row % 3]}`;
    const table = tableOf("text,taso,cause", cellsAt);
    expect(detect(table).offer).toMatchObject({ column: "taso", alarms: ["Warning", "High"] });
    expect(savingsWarnings(detect(table, { event: "taso=High" }))).toEqual([expect.not.stringContaining("--event")]);
  });

  it("names a column of alarms beside measurements", () => {
    const table = tableOf("humidity,Alarma", (row) => `8${row % 3}.5,Too damp`);
    expect(detectLog(toLogText(table), "a.csv").notes).toContainEqual(expect.stringContaining("--value Alarma"));
    expect(detect(table, { value: "Alarma" }).texts).toEqual(["Too damp"]);
  });

  it("is no measured quantity", () => {
    const log = detect(
      tableOf("severity,text,value", (row) => `${row % 2 ? "TRIP" : "ALARM"},${TEXTS[row % 4]},${row % 3}.25`),
    );
    expect([log.state, log.offer?.column]).toEqual([undefined, "severity"]);
  });

  it("changes neither the kind of log nor its texts when it is followed", () => {
    const cells: { [name: string]: (row: number) => string } = {
      severity: (row) => (row % 3 ? "ALARM" : "TRIP"),
      level: (row) => (row % 5 ? "info" : "error"),
      status: (row) => ((row >> 2) % 2 ? "OFF" : "ON"),
      value: (row) => `${row % 3}.25`,
      code: (row) => `${50 + (row % 4)}`,
    };
    const property = fc.property(
      fc.shuffledSubarray(Object.keys(cells)),
      fc.constantFrom("text", "alarm"),
      (names, heading) => {
        const table = tableOf([heading, ...names].join(), (row) =>
          [TEXTS[row % 4], ...names.map((name) => cells[name]!(row))].join(),
        );
        const log = detect(table);
        fc.pre(log?.offer !== undefined);
        const flags = [{ event: `${log.offer!.column}=${log.offer!.alarms.join()}` }, { node: log.state?.column }];
        for (const hints of flags) expect(detect(table, hints)?.columns.text).toBe(log.columns.text);
      },
    );
    fc.assert(property, { seed: 1, numRuns: 40 });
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

  it("is refused if it is binary, or a table", () => {
    expect(() => detect(`${"\0\x01\x02".repeat(20)}\n${capture}`)).toThrow("NUL");
    expect(() => detect(tableOf("text", (row) => TEXTS[row % 4]!).replace("Mill", "\0"))).toThrow("NUL");
  });

  it("is read after a build's output, even if that has a time", () => {
    const build = `2026-03-02 08:00:00 build starts\n${"Compiling one more file\n".repeat(400)}`;
    expect(detect(build + capture).rows.values.length).toBe(40);
  });
});
