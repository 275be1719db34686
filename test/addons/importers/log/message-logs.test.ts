// The content decides what a file is. All lines are model-written, in the styles of common programs.

import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { draftScenario } from "../../../../src/addons/advise/draft/draft-scenario.ts";
import { parseEdgeList } from "../../../../src/addons/advise/mesh/parse-mesh.ts";
import { detectLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { detectSensorFormat } from "../../../../src/addons/importers/log/sensor-format.ts";
import { choicesOf, messagesOf, questionsOf } from "./support.ts";

const TEXTS = ["Work cycle 7 has started", "Coolant is flowing", "Pressure fell to 2 bar in the press"];
const DAY_S = 86_400;

/** Twelve rows on two days. %d is the day, %m the minute, %u Unix time, %L and %l the level, %n a code and %t the text. */
function logOf(row: string, head = ""): string {
  const rows = Array.from({ length: 12 }, (_, i) => {
    const [L, day] = [i % 3 === 2 ? "ERROR" : "INFO", i < 6 ? 0 : 1];
    const parts = {
      d: 14 + day,
      m: 10 + i,
      u: 1773468000 + day * DAY_S + 60 * i,
      L,
      l: L.toLowerCase(),
      n: i % 3,
      t: TEXTS[i % 3],
    };
    return row.replace(/%(\w)/g, (_, key: keyof typeof parts) => String(parts[key]));
  });
  return `${head && `${head}\n`}${rows.join("\n")}\n`;
}
/** Reads a log. If it asks, the column whose sample has the first text is chosen, and all else is declined. */
function detect(text: string, hints = {}) {
  const value = questionsOf(text, hints)
    .find(({ flag }) => flag === "value")
    ?.choices.find(({ name, about }) => name === "text" || about.includes(TEXTS[0]))?.name;
  return messagesOf(text, value === undefined ? hints : { value, node: "none", event: "none" });
}

/** The values of each column that a log offers for its alarms. */
function levelsOf(text: string) {
  const question = questionsOf(text).find(({ flag }) => flag === "event") ?? detect(text).levelQuestion;
  return question?.choices.map(({ values = [] }) => values.map((value) => value.toLowerCase()));
}

const spanS = (log: ReturnType<typeof detect>) =>
  Math.max(...log.recordings.nodes.map(({ timesUs }) => timesUs.at(-1)!)) / 1e6;

describe("a log of messages", () => {
  it.each([
    ["2603%d 06%m00 148 %L store.Block: %t"],
    ["26/03/%d 06:%m:00 %L Worker: %t"],
    ["2026-03-%d 06:%m:00, %L    Setup    %t"],
    ["2026-03-%d 06:%m:00.120 | %L | main:run:4 - %t"],
    ["2026-03-%d 06:%m:00.120 UTC [41] %L:  %t"],
    ["2026-03-%d 06:%m:00,120 - %L  [main:Peer@7] - %t", "Starting up, please wait for a moment"],
    ["2026-03-%dT06:%m:00Z %L press: %t"],
    ['2026/03/%d 06:%m:00.120\t%L\t%t\t{"size": %n}'],
    ["202603%d-6:%m:0:60|Step|%L|%t"],
    ["[03.%d 06:%m:00] [%l] %t"],
    ["[2026-03-%dT06:%m:00,120][%L ][node] %t"],
    ["[%L] [%u.250] [driver]: %t"],
    ["%L [main] 2026-03-%d 06:%m:00,120 Main.java:4 - %t"],
    ["api.log.2026-03-01_13:55:31 2026-03-%d 06:%m:00.008 25 %L api %t"],
    ["- %u 2026.03.%d rack-2 2026-03-%d-06.%m.00.675872 rack-2 KERNEL %L %t"],
    ["7:M %d Mar 2026 06:%m:00.120 %L %t"],
    ["Mar %d 06:%m:00.000 [%l] %t"],
    ["Sat Mar %d 06:%m:00 2026 daemon.%l press[4]: %t"],
    ["3/%d/2026 6:%m:00 AM %L %t\n  at a\n  at b"],
    ['time="2026-03-%dT06:%m:00Z" level=%l msg="%t"'],
    ['{"level":"%l","ts":%u.5,"msg":"%t","took":0.%n5}'],
    ['{"event":"%t","lvl":"%l","timestamp":"2026-03-%dT06:%m:00Z"}'],
    ["2026-03-%d 06:%m:00\t%l\t%t", "time\tlevel\tmessage"],
    ["2026-03-%d 06:%m:00,%n,%L,%t", "Time,Main State,Status,What"],
    ["Mar,%d,06:%m:00,%L,%t,E%n", "Month,Day,Time,Level,Content,EventId"],
    ["2026,3,%d,06:%m:00,%L,%t", "Year,Month,Day,Time,Level,Content"],
    ["2026-03-%d 06:%m:00;%L;%t", "Exported 2026-04-01 08:00 by Ann\nTime;Level;Content"],
    ["Mar %d 06:%m:00 mill plc: <%l> %t", "-- Logs begin at Mon 2026-03-02 00:00:09 UTC. --"],
    ["03-%d,06:%m:00.120,%L,%t", "Date,Time,Level,Content"],
    ["2603%d,06%m00,%L,%t", "Date,Time,Level,Content"],
    ["Mar %d 06:%m:00,%L,%t", "Time,Level,Content"],
  ])("has its times, texts and levels read from %j", (row, head?: string) => {
    const log = detect(logOf(row, head));
    expect([log.rows.values.length, log.texts.length, spanS(log)]).toEqual([12, 3, DAY_S + 660]);
    expect(log.texts[0]).toContain(TEXTS[0]);
    expect(log.columns).toMatchObject({ node: undefined, event: undefined });
    expect(levelsOf(logOf(row, head))).toContainEqual(["error", "info"]);
  });

  it.each([
    ['10.0.0.1 - - [%d/Mar/2026:06:%m:00 +0100] "GET /page%n HTTP/1.1" 200 5%n', DAY_S + 660],
    ["I03%d 06:%m:00.120000 1 main.go:4] %t", DAY_S + 660],
    ["Mar %d 06:%m:00 dns[%n]: %t", DAY_S + 660],
    ["%u,10.0.0.%n,%t", DAY_S + 660],
    ["41 node-4 fan %u 1 %t", DAY_S + 660],
    ["[ 400%m.120000] %t", 11],
    ["[06:%m:00] [Server thread/%L]: %t", 660],
  ])("has its times read from %j", (row, expectedS) => {
    const log = detect(logOf(row));
    expect([log.rows.values.length, log.columns.node, spanS(log)]).toEqual([12, undefined, expectedS]);
  });

  it("keeps a level that is part of a sentence, and ignores a time that a continuation mentions", () => {
    const log = detect(`${logOf("2026-03-%d 06:%m:00 Connection error on %t")}Expired at 2020-01-01 00:00:00 for good`);
    expect([log.texts[0], log.rows.untimed?.count]).toEqual([`Connection error on ${TEXTS[0]}`, 1]);
    expect(log.rows.firstUntimed).toEqual({ line: 13, text: "Expired at 2020-01-01 00:00:00 for good" });
  });

  it.each([
    ["%u,%m,Overheat%n", "time,code,alarm", "alarm"],
    ["%u,2%n.5,%t", "time,temperature,remark", "remark"],
    ["2026-03-%d 06:%m:00 boiler flow temperature 2%n.5", "", "text"],
  ])("is offered beside the numbers of %j", (row, head, value) => {
    const text = logOf(row, head);
    expect(choicesOf(text).value).toContain(value);
    expect(detect(text, { value, node: "none", event: "none" }).texts.length).toBe(3);
  });

  it("is sorted if it was joined from two files, as readings are", () => {
    const joined = (cell: string) =>
      logOf(`2026-03-%d 07:%m:00,${cell}`, "time,a") + logOf(`2026-03-%d 06:%m:00,${cell}`);
    const log = detect(joined("%t"));
    expect([log.recordings.sortedCount, log.recordings.outOfOrder.count, spanS(log)]).toEqual([24, 0, DAY_S + 4260]);
    expect(String(log.recordings.backwardSteps)).toBe("line 14");
    expect(detectLog(toLogText(joined("2%n.5")), "a.log").recordings.sortedCount).toBe(24);
  });

  it.each([
    ["dropped", "07:00:00,", 1],
    ["cut", `07:00:00,${"very long ".repeat(101)}`, 1],
    ["late", "06:00:00,Oil is low", 1],
    ["simultaneous", "06:21:00,Oil is low", 0],
  ])("is drafted with the notes that a %s row needs", (_, row, count) => {
    const text = `${logOf("2026-03-%d 06:%m:00,%t", "time,text")}2026-03-15 ${row}\n`;
    const { sentences } = draftScenario("a.csv", text, { unit: undefined, folder: "." });
    expect(sentences.filter((one) => one.includes("line 14"))).toHaveLength(count);
  });

  it.each([
    ["26/03/14", true],
    ["11/03/12", true],
    ["%d/03/26", false],
    ["26/03/%d", false],
    ["26/03/2014", false],
  ])("has a note if %s may begin with the year", (date, hasNote) => {
    expect(
      detect(logOf(`${date} 06:%m:00 %L %t`))
        .notes.join()
        .includes("--date-order ymd"),
    ).toBe(hasNote);
  });

  it.each([
    [["Pump alarm:", "Valve state:", "Fan error:"], undefined, 0],
    [["pump alarm:", "valve state:", "all is well"], undefined, 0],
    [["Mill sudo:", "Press plc[4]:", "Mill plc:"], "host", 0],
    [["mill plc:", "press plc:", "saw plc:"], "host", 1],
  ])("tells hosts from first words in %j", (starts, node, noteCount) => {
    const log = detect(logOf("2026-03-%dT06:%m:00Z @%n %t").replace(/@(\d)/g, (_, n) => starts[n]!));
    expect([log.columns.node, log.notes.length, log.rows.values.length]).toEqual([node, noteCount, 12]);
    expect(log.texts[0].startsWith(starts[0]!)).toBe(node === undefined);
  });

  it("is no list of links, and keeps its own error", () => {
    const text = logOf("2026-03-14 06:00:00 %L %t {'steps': %m}");
    expect(parseEdgeList(text, "a.log")).toBeUndefined();
    expect(() => detect(text)).toThrow("no two distinct times");
  });

  it("has its format detected for a scenario, unless the default format serves", () => {
    const formatOf = (head: string, row = "2026-03-%d 06:%m:00,%t") =>
      detectSensorFormat({ kind: "text", file: "a.csv", timestamp: "time", text: "text" } as never, () => ({
        log: toLogText(logOf(row, head)),
        sha256: head + row,
      }))?.format;
    expect(formatOf("# An export\n#\ntime,text")).toMatchObject({ names: 3, data: 4 });
    expect(formatOf("time,text", "202603%d06%m,%t")?.time).toBe("compact");
    expect(formatOf("time,text")).toBeUndefined();
  });
});

it("reads Zephyr's microseconds as part of the time, but not a table's next cell", () => {
  const log = detect(logOf("[00:%m:01.123,%n00] <%l> fridge: %t"));
  expect(log.texts[0]).toBe(`<info> fridge: ${TEXTS[0]}`);
  expect(spanS(log)).toBeCloseTo(660.0002, 6);
  expect(spanS(detect(logOf("2026-03-14 00:%m:01.123,%n00,%L,%t")))).toBe(660);
});

it("names the missing time in lines that have only a counter", () => {
  expect(() => detectLog(toLogText(logOf("(%m312) fridge: %t")), "a.log", {})).toThrow(/clock time|no times/);
});
