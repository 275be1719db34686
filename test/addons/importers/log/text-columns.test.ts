// The columns of a log of messages. All rows are model-written.

import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { detectLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { messagesOf, questionsOf } from "./support.ts";

const TEXTS = ["Mill has stopped now", "Filter is blocked again", "Door is still open", "Belt is too slow"];
const linesOf = (count: number, lineAt: (row: number) => string) =>
  Array.from({ length: count }, (_, row) => lineAt(row)).join("\n");
/** Two rows share each time. */
const tableOf = (head: string, cellsAt: (row: number) => string) =>
  `time,${head}\n${linesOf(24, (row) => `2026-03-02 08:${10 + (row >> 1)}:00,${cellsAt(row)}`)}`;
const detect = (text: string, hints = {}) => messagesOf(text, hints);
const journalLine = (row: number, PRIORITY: string, MESSAGE: unknown) =>
  JSON.stringify({ __REALTIME_TIMESTAMP: String(1772438400e6 + row * 1e6), PRIORITY, MESSAGE });

describe("a journal", () => {
  it("has its priorities counted beyond the sample", () => {
    const rare: { [row: number]: string } = { 5000: "3", 5001: "3", 7000: "2" };
    const text = linesOf(9000, (row) => journalLine(row, rare[row] ?? "6", TEXTS[row % 4]!.repeat(4)));
    const [question] = questionsOf(text, { value: "MESSAGE" });
    expect(question.choices[0]).toMatchObject({ name: "PRIORITY", values: ["2", "3", "6"] });
  });

  it("has a message in bytes read as text", () => {
    const bytes = [...Buffer.from("\u001b[31mTür ist offen\u001b[0m")];
    const log = detect(linesOf(8, (row) => journalLine(row, "6", row === 0 ? bytes : TEXTS[row % 4])));
    expect([log.rows.values.length, log.texts[0]]).toEqual([8, "Tür ist offen"]);
  });
});

describe("an unread column", () => {
  const rowsOf = (head: string, cellsAt: (row: number) => string) =>
    `time,${head}\n${linesOf(32, (row) => `2026-03-02 08:${10 + row}:00,${cellsAt(row)}`)}`;
  const switched = rowsOf("text,tila", (row) => `${TEXTS[(row >> 1) % 4]},${row % 2 ? "poistui" : "tuli"}`);

  it("is a state if one text has several of its few values, until it is read", () => {
    const hints = { value: "text", node: "none", event: "none" };
    expect(detect(switched, hints).rows.unreadState).toEqual({
      column: "tila",
      values: ["tuli", "poistui"],
      changeCount: 28,
    });
    const log = detect(switched, { ...hints, event: "tila=tuli" });
    expect([log.rows.unreadState, log.unreadColumns, log.texts.length]).toEqual([undefined, [], 8]);
  });

  it.each([
    ["follows from the text", "text,tila", (row) => `${TEXTS[row % 4]},S${row % 2}`],
    ["has many values", "text,tila", (row) => `${TEXTS[row % 4]},S${row}`],
    ["follows from the node", "text,machine,tila", (row) => `${TEXTS[row % 3]},A${row % 2},S${row % 2}`],
  ])("is no state if it %s", (_, head, cellsAt) => {
    const node = head.includes("machine") ? "machine" : "none";
    const log = detect(rowsOf(head, cellsAt), { value: "text", node, event: "none" });
    expect([log.rows.unreadState, log.unreadColumns]).toEqual([undefined, ["tila"]]);
  });
});

describe("a level before a comma", () => {
  const logOf = (startAt: (row: number) => string) =>
    linesOf(12, (row) => `2026-03-02 08:${10 + row}:00.250 ${startAt(row)} ${TEXTS[row % 4]}`);

  it("is read", () => {
    const log = detect(
      logOf((row) => (row % 4 ? "Info," : "Warning,")),
      { event: "severity=warning" },
    );
    expect([log.texts[0], log.eventRowCount]).toEqual([TEXTS[0], 3]);
  });

  it("stays in a sentence, and the refusal says that the column is empty", () => {
    expect(() =>
      detect(
        logOf(() => "Bus error,"),
        { event: "severity=error" },
      ),
    ).toThrow(/empty/);
  });
});

describe("none", () => {
  it("declines the nodes and alarms of messages", () => {
    const text = tableOf("machine,fault,text", (row) => `A${row % 2},${row % 5 ? "" : "jam"},${TEXTS[row % 3]}`);
    const log = detect(text, { value: "text", node: "none", event: "none" });
    expect([log.columns.node, log.columns.event]).toEqual([undefined, undefined]);
  });

  it("declines those of readings", () => {
    const text = toLogText(
      tableOf("sensor,metric,value", (row) => `A${row % 2},${row % 3 ? "humidity" : "temperature"},2${row}.5`),
    );
    const log = detectLog(text, "a.csv", { value: "value", node: "none", metric: "none" });
    expect([log.columns.node, log.format.metric, log.rows.values.length]).toEqual([undefined, undefined, 24]);
  });

  it("names a column of that name", () => {
    const text = tableOf("none,text", (row) => `A${row % 2},${TEXTS[row % 3]}`);
    expect(detect(text, { node: "none" }).recordings.nodes).toHaveLength(2);
  });
});

it("names the hosts of lines that are read as one node", () => {
  const text = linesOf(12, (row) => `Mar  2 08:${10 + row}:00 ${row < 6 ? "mill" : "press"} plc[4]: ${TEXTS[row % 4]}`);
  expect(detect(text, { node: "none" }).notes.join()).toMatch(/mill.*press.*--node host/);
});

describe("Chinese texts", () => {
  const texts = ["电机温度过高", "冷却水泵已停止运行", "阀门打开"];

  it("in lines are messages", () => {
    expect(detect(linesOf(12, (row) => `2026-03-02 08:${10 + row}:00 ${texts[row % 3]}`)).texts.length).toBe(3);
  });
});
