// Logs whose readings are text messages. The German headers are Zeit (time), Gerät (device), Meldung (message) and
// Störung (failure).

import { describe, expect, it } from "vitest";
import { messagesOf, questionsOf } from "./support.ts";

const ROWS = [
  "01.03.2026 08:00;Presse 1;Alles in Ordnung;",
  "01.03.2026 08:00;Presse 2;Öl läuft aus dem Ventil;Leck 7",
  "01.03.2026 08:10;Presse 1;Alles in Ordnung;",
  "01.03.2026 08:10;Presse 2;Ventil ist undicht;Leck 7",
  "13.03.2026 08:20;Presse 1;Riemen rutscht durch;Riemen",
  "13.03.2026 08:20;Presse 2;Alles in Ordnung;",
];
const detect = (head: string, rows: readonly string[], hints = {}) => messagesOf([head, ...rows].join("\n"), hints);

describe("a text log", () => {
  it("has the texts, nodes and events of the named columns", () => {
    const log = detect("Zeit;Gerät;Meldung;Störung", ROWS, { value: "Meldung", node: "Gerät", event: "Störung" })!;
    expect(log.columns).toEqual({ timestamp: "Zeit", text: "Meldung", node: "Gerät", event: "Störung" });
    // Four distinct messages; three rows have an entry in the event column.
    expect([log.texts.length, log.eventRowCount, log.texts[0]]).toEqual([4, 3, "Alles in Ordnung"]);
    expect(log.recordings.nodes).toHaveLength(2);
  });

  it("does not count info and debug rows as events", () => {
    const rows = ["INFO", "alarm", "debug"].map((event, i) => `01.03.2026 08:0${i};Ventil ist undicht;${event}`);
    expect(detect("Zeit;Meldung;Alarm", rows, { value: "Meldung", event: "Alarm" })!.eventRowCount).toBe(1);
  });

  it("may be a syslog file, whose hosts become the nodes", () => {
    const rows = Array.from(
      { length: 12 },
      (_, i) => `Mar  2 00:${10 + i}:09 mill-${i % 3} plcd[4]: Cycle ${i} done, well`,
    );
    const log = detect(rows[0]!, rows.slice(1))!;
    expect(log.columns).toEqual({ timestamp: "time", text: "text", node: "host", event: undefined });
    expect([log.rows.nodeNames, log.texts[0]]).toEqual([["mill-0", "mill-1", "mill-2"], "plcd[4]: Cycle 0 done, well"]);
    expect(log.notes).toEqual([expect.stringMatching(/no year.*2024/)]);
  });

  it("lists the values of a priority column, and uses those selected with --event", () => {
    const rows = Array.from(
      { length: 20 },
      (_, i) => `2026-03-01 08:${10 + i},Oil is ${i % 5},${i % 5 ? "info" : "B2"}`,
    );
    const [question] = questionsOf(["time,message,priority", ...rows].join("\n"), { value: "message", node: "none" });
    expect(question).toMatchObject({
      flag: "event",
      choices: [{ name: "priority", values: ["B2", "info"] }, { name: "none" }],
    });
    const selected = detect("time,message,priority", rows, { event: "priority = b2" })!;
    expect([selected.columns.event, selected.eventValues, selected.eventRowCount]).toEqual(["priority", ["b2"], 4]);
    expect(() => detect("time,message,priority", rows, { event: "priority=B3" })).toThrow("holds B2, info");
    expect(() => detect("time,message,priority", rows, { event: "prio" })).toThrow('no column "prio"');
    expect(() => detect("time,message,priority", rows, { event: "priority=" })).toThrow(
      /--event.*no value.*"priority"/,
    );
  });

  it("may contain only alarms or codes", () => {
    const rows = (of: (i: number) => string) =>
      Array.from({ length: 12 }, (_, i) => `2026-03-01 08:${10 + i},Mill ${i % 3},${of(i)}`);
    const alarms = rows((i) => ["Oil leaks", "Belt slips"][i % 2]!);
    const columns = { timestamp: "Time", text: "Alarm", node: "Machine" };
    expect(detect("Time,Machine,Alarm", alarms, { node: "Machine" }).columns).toEqual(columns);
    const log = detect("Time,Machine,Alarm", alarms, { node: "Machine", event: "Alarm" });
    expect([log.columns, log.eventRowCount]).toEqual([{ ...columns, event: "Alarm" }, 12]);
    const coded = rows((i) => `E21${i % 4}`);
    expect(detect("Time,Machine,Mode", coded, { node: "Machine" }).texts).toHaveLength(4);
  });

  it("may have its messages in an unnamed last column, as in Windows event exports", () => {
    const rows = Array.from(
      { length: 12 },
      (_, i) =>
        `${i % 3 ? "Information" : "Error"},03/13/2026 08:${10 + i}:00 AM,Disk,${41 + (i % 2)},The disk is full, again`,
    );
    const quoted = rows.map((row) => row.replace(/The.*/, '"$&"'));
    const head = "Level,Date and Time,Source,Event ID";
    const log = detect(head, quoted, { value: "column 5", node: "none", event: "Level=Error" });
    expect([log.texts.length, log.eventRowCount]).toEqual([2, 4]);
  });
});
