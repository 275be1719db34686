// Tables with surplus or empty fields. All rows are model-written.

import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { detectLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { textLogNotes } from "../../../../src/addons/importers/log/text-log-summary.ts";
import { messagesOf } from "./support.ts";

const TEXTS = ["Mill has stopped now", "Filter is blocked once again", "Door is open"];
const timeOf = (row: number) => `2026-03-02 08:${10 + row}:00`;
const linesOf = (lineAt: (row: number) => string) => Array.from({ length: 40 }, (_, row) => lineAt(row)).join("\n");
const tableOf = (head: string, cellsAt: (row: number) => string) =>
  `time,${head}\n${linesOf((row) => `${timeOf(row)},${cellsAt(row)}`)}`;
const detect = (text: string, node = "device") => messagesOf(text, { value: "message", node, event: "none" });
const soundCells = (row: number) => `${TEXTS[row % 3]},${row % 2 ? "east" : "west"}`;

describe("a row with more fields than headings", () => {
  it.each([
    [5, "Belt is slow,or stuck,east,7"],
    [5, "Belt is slow, or stuck,east,"],
    [0, "Belt is slow, or stuck,east,"],
  ])("supplies no node and no text, as row %i: %s", (at, cells) => {
    const log = detect(tableOf("message,device,code", (row) => (row === at ? cells : `${soundCells(row)},`)));
    expect(log.rows.nodeNames!.toSorted()).toEqual(["east", "west"]);
    expect(log.texts.toSorted()).toEqual(TEXTS.toSorted());
    expect(textLogNotes(log).join()).toContain(`1 in all, line ${at + 2}`);
  });

  it("is read if the surplus fields are empty", () => {
    const { rows } = detect(tableOf("message,device", (row) => soundCells(row) + (row % 5 === 4 ? ",," : "")));
    expect([rows.values.length, rows.overfullMessages!.count]).toEqual([40, 0]);
  });

  it("is read and counted in a log of numbers", () => {
    const text = tableOf("temperature", (row) => `${20 + row / 10}${row === 5 ? ",checked" : ""}`);
    const { rows } = detectLog(toLogText(text), "a.csv");
    expect([rows.values.length, rows.overfullReadings!.count]).toEqual([40, 1]);
  });
});

describe("a table of messages", () => {
  it("starts at its first row, although two columns have dates only in late rows", () => {
    const datesAt = (row: number) => `${row === 30 ? timeOf(row) : ""},${row === 35 ? timeOf(row) : ""}`;
    const log = detect(tableOf("message,device,seen,repaired", (row) => `${soundCells(row)},${datesAt(row)}`));
    expect([log.format.separator, log.format.data, log.rows.values.length]).toEqual(["comma", 2, 40]);
  });

  it("names --node none for rows without a node", () => {
    const log = detect(tableOf("message,device", (row) => (row === 5 ? `${TEXTS[0]},` : soundCells(row))));
    expect(String(log.rows.withoutNode)).toBe("line 7");
    expect(textLogNotes(log).join()).toContain("--node none");
    expect(textLogNotes(log).join()).not.toContain("sensor.format");
  });

  it("has no state in a repeat counter", () => {
    const withHeading = (name: string) =>
      detect(
        tableOf(`message,${name}`, (row) => `${TEXTS[row % 3]},${1 + (row % 4)}`),
        "none",
      ).rows;
    expect(withHeading("Count").unreadState).toBeUndefined();
    expect(withHeading("Mode").unreadState?.column).toBe("Mode");
  });
});
