import { describe, expect, it } from "vitest";
import { toLogText } from "../../../models/data/table/sample.ts";
import { detectTextLog } from "../../../src/input/log/detect-text-log.ts";

const ROWS = [
  "01.03.2026 08:00;Presse 1;Alles in Ordnung;",
  "01.03.2026 08:00;Presse 2;Öl läuft aus dem Ventil;Leck 7",
  "01.03.2026 08:10;Presse 1;Alles in Ordnung;",
  "01.03.2026 08:10;Presse 2;Ventil ist undicht;Leck 7",
  "13.03.2026 08:20;Presse 1;Riemen rutscht durch;Riemen",
  "13.03.2026 08:20;Presse 2;Alles in Ordnung;",
];
const settled = (head: string, rows: readonly string[], hints = {}) =>
  detectTextLog(toLogText([head, ...rows].join("\n")), "log.csv", hints);

describe("a log of texts", () => {
  it("is understood by its longest texts, whatever its columns are called", () => {
    const log = settled("Zeit;Gerät;Meldung;Störung", ROWS)!;
    expect(log.columns).toEqual({ timestamp: "Zeit", text: "Meldung", node: "Gerät", event: "Störung" });
    expect([log.different, log.eventRowCount, log.first]).toEqual([4, 3, "Alles in Ordnung"]);
    expect(log.recordings.nodes).toHaveLength(2);
  });

  it("holds no event where its column says that a text is mere information", () => {
    const rows = ["INFO", "alarm", "debug"].map((event, i) => `01.03.2026 08:0${i};Ventil ist undicht;${event}`);
    expect(settled("Zeit;Meldung;Alarm", rows)!.eventRowCount).toBe(1);
  });

  it("tells machines apart in German too", () => {
    const rows = Array.from({ length: 9 }, (_, i) => `13.03.2026 08:0${i};Presse ${i % 2};Ventil ist undicht`);
    expect(settled("Zeit;Maschine;Meldung", rows)!.columns.node).toBe("Maschine");
    expect(settled("Zeit;Schicht;Meldung", rows)!.columns.node).toBeUndefined();
  });

  it("is one of readings where it holds numbers, unless its texts are asked for", () => {
    const rows = ROWS.map((row, i) => `${row};${20 + i / 2}`);
    expect(settled("Zeit;Gerät;Meldung;Störung;Temperatur", rows)).toBeUndefined();
    expect(settled("Zeit;Gerät;Meldung;Störung;Temperatur", rows, { value: "Meldung" })?.columns.text).toBe("Meldung");
  });

  it("is none where its words are mere states", () => {
    const states = ["on", "off", "on", "off"].map((state, i) => `2026-03-01 08:0${i},${state}`);
    expect(settled("time,state", states)).toBeUndefined();
  });

  it("is understood by its headings where its messages are codes", () => {
    const rows = Array.from({ length: 12 }, (_, i) => `2026-03-01 08:${10 + i},Mill ${i % 3},E21${i % 4}`);
    expect(settled("Time,Machine,Message", rows)?.columns).toMatchObject({ text: "Message", node: "Machine" });
    expect(settled("Time,Machine,State", rows)).toBeUndefined();
  });

  it("is one of texts where numbers beside its messages count, or say how bad they are", () => {
    const rows = ROWS.map((row, i) => `${row};${i};${i % 3}`);
    expect(settled("Zeit;Gerät;Meldung;Störung;Id;Priorität", rows)?.columns.text).toBe("Meldung");
    expect(settled("Zeit;Gerät;Meldung;Störung;Id;Druck", rows)).toBeUndefined();
  });

  it("may be one of syslog, whose hosts are the nodes", () => {
    const rows = Array.from(
      { length: 12 },
      (_, i) => `Mar  2 00:${10 + i}:09 mill-${i % 3} plcd[4]: Cycle ${i} done, well`,
    );
    const log = settled(rows[0]!, rows.slice(1))!;
    expect(log.columns).toEqual({ timestamp: "time", text: "text", node: "host", event: undefined });
    expect([log.rows.nodeNames, log.first]).toEqual([["mill-0", "mill-1", "mill-2"], "plcd[4]: Cycle 0 done, well"]);
    expect(log.notes).toEqual([expect.stringMatching(/no year.*2024/)]);
  });

  it("asks which values of a priority count, and takes them", () => {
    const rows = Array.from(
      { length: 20 },
      (_, i) => `2026-03-01 08:${10 + i},Oil is ${i % 5},${i % 5 ? "info" : "B2"}`,
    );
    const open = settled("time,message,priority", rows)!;
    expect([open.columns.event, open.priority]).toEqual([undefined, { column: "priority", values: ["B2", "info"] }]);
    const told = settled("time,message,priority", rows, { event: "priority = b2" })!;
    expect([told.columns.event, told.eventValues, told.eventRowCount]).toEqual(["priority", ["b2"], 4]);
    expect(() => settled("time,message,priority", rows, { event: "priority=B3" })).toThrow("holds B2, info");
    expect(() => settled("time,message,priority", rows, { event: "prio" })).toThrow('no column "prio"');
    expect(() => settled("time,message,priority", rows, { event: "priority=" })).toThrow(
      /--event.*no value.*"priority"/,
    );
  });

  it("may have nothing but alarms, or codes", () => {
    const rows = (of: (i: number) => string) =>
      Array.from({ length: 12 }, (_, i) => `2026-03-01 08:${10 + i},Mill ${i % 3},${of(i)}`);
    const alarms = rows((i) => ["Oil leaks", "Belt slips"][i % 2]!);
    const columns = { timestamp: "Time", text: "Alarm", node: "Machine" };
    expect(settled("Time,Machine,Alarm", alarms)?.columns).toEqual({ ...columns, event: undefined });
    expect(settled("Time,Machine,Alarm", alarms, { event: "Alarm" })?.columns).toEqual({ ...columns, event: "Alarm" });
    const coded = rows((i) => `E21${i % 4}`);
    expect(settled("Time,Machine,Code", coded)?.columns.text).toBe("Code");
    expect(settled("Time,Machine,Mode", coded)).toBeUndefined();
  });

  it("may have its messages in a last column without a heading, as Windows exports its events", () => {
    const rows = Array.from(
      { length: 12 },
      (_, i) =>
        `${i % 3 ? "Information" : "Error"},03/13/2026 08:${10 + i}:00 AM,Disk,${41 + (i % 2)},The disk is full, again`,
    );
    const quoted = rows.map((row) => row.replace(/The.*/, '"$&"'));
    const log = settled("Level,Date and Time,Source,Event ID", quoted)!;
    expect([log.columns.text, log.columns.event, log.priority?.column]).toEqual(["column 5", undefined, "Level"]);
  });
});
