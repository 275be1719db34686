// Logs of firmware, whose times count from boot. All lines are model-written.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseLogLine } from "../../../../models/data/table/log-lines.ts";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { detectAnyLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { messagesOf } from "./support.ts";

const detect = (lines: readonly string[], hints = {}) => messagesOf(lines.join("\r\n"), hints);
const timesMs = (log: ReturnType<typeof detect>) =>
  Array.from(log.recordings.nodes[0]!.timesUs, (us) => Math.floor(us / 1000));
const padded = (value: number, digits = 2) => String(Math.floor(value)).padStart(digits, "0");
const clock = (ms: number) =>
  `${padded(ms / 3600e3)}:${padded((ms / 60e3) % 60)}:${padded((ms / 1e3) % 60)}.${padded(ms % 1e3, 3)}`;

const ROM = ["ets Jun  8 2016 00:22:57", "rst:0x1 (POWERON_RESET),boot:0x13", "mode:DIO, clock div:2"];

describe("times since boot", () => {
  it.each([
    ["Zephyr", (ms: number) => `[${clock(ms)},000] <inf> app: report was sent`],
    ["Linux", (ms: number) => `[${(ms / 1e3).toFixed(6).padStart(12)}] usb: report was sent`],
    ["firmware with milliseconds", (ms: number) => `[${ms}ms] app: report was sent`],
    ["firmware with seconds", (ms: number) => `[${ms / 1e3} s] app: report was sent`],
    ["ROS", (ms: number) => `${(ms / 1e3).toFixed(9)} INFO app: report was sent`],
    ["ESP-IDF", (ms: number) => `I (${ms}) app: report was sent`],
    ["ESP-IDF in colour", (ms: number) => `\u001b[0;32mI (${ms}) app: report was sent\u001b[0m`],
  ])("of %s keep the order of the boots, and each boot's intervals", async (_, lineAt) => {
    const anyBoot = fc.record({
      stepMs: fc.constantFrom(200, 60e3, 7 * 3600e3, 60 * 3600e3),
      count: fc.integer({ min: 3, max: 7 }),
    });
    await fc.assert(
      fc.property(fc.array(anyBoot, { minLength: 1, maxLength: 5 }), (boots) => {
        const stampsMs = boots.flatMap(({ stepMs, count }) =>
          Array.from({ length: count }, (_, k) => (k < 2 ? 30 + k : k * stepMs)),
        );
        const log = detect(stampsMs.map(lineAt));
        expect([...log.recordings.nodes[0]!.lines]).toEqual(stampsMs.map((_, row) => row + 1));
        expect(log.recordings.restarts.count).toBe(boots.length - 1);
        const steps = (values: number[]) =>
          values.map((ms, row) => ms - values[row - 1]!).filter((_, row) => stampsMs[row] !== 30);
        expect(steps(timesMs(log))).toEqual(steps(stampsMs));
      }),
      { seed: 1, numRuns: 40 },
    );
  });

  it("do not reset where another task writes a little late", () => {
    const log = detect([5000, 6000, 5990, 5995, 7000].map((ms) => `I (${ms}) app: report was sent`));
    expect([log.recordings.restarts.count, timesMs(log).at(-1)]).toEqual([0, 2000]);
  });

  it("continue in a table's column of uptimes", () => {
    const rows = [...Array(12).keys()].map((row) => `${clock((row % 6) * 60e3)},Report ${row} was sent`);
    expect(timesMs(detect(["uptime,text", ...rows])).at(-1)).toBe(11 * 60e3);
  });
});

describe("ESP-IDF's lines", () => {
  it("have severities, and leave out only those of the boot ROM", () => {
    const boot = [...ROM, "I (29) boot: compile time 15:40:26", "W (900) fan: slow, 3", "E (1500) fan: stalled, 0"];
    const log = detect([...boot, ...boot], { event: "severity=error" });
    expect([log.rows.values.length, log.rows.untimed?.count, log.eventRowCount]).toEqual([6, 6, 2]);
    expect(log.texts[0]).toBe("boot: compile time 15:40:26");
    expect(detect(boot).levelQuestion?.choices[0].values?.toSorted()).toEqual(["error", "info", "warning"]);
  });

  it.each([
    ["", ""],
    ["26-03-02 ", "26-03-03 "],
  ])("follow the system time %j across midnight", (today, tomorrow) => {
    const log = detect([
      ...ROM,
      "I (29) boot: loaded the app",
      `I (${today}23:59:00.000) app: has started`,
      "I (4000) wifi:connected",
      `W (${tomorrow}00:01:00.500) app: is too warm`,
    ]);
    expect(timesMs(log)).toEqual([0, 0, 0, 120_500]);
  });

  it("do not hide a table of readings below them", () => {
    const rows = [...Array(8).keys()].map((row) => `${1000 * row},2${row}.5`);
    const text = toLogText(
      [..."1234567"]
        .map((ms) => `I (${ms}) boot: step was done`)
        .concat("millis,temperature", rows)
        .join("\n"),
    );
    expect(detectAnyLog(text, "a.log", {})).toMatchObject({
      columns: { value: "temperature" },
      rows: { values: { length: 8 } },
    });
  });
});

describe("the start of a line", () => {
  it.each([
    ["févr.", "02"],
    ["mars", "03"],
    ["août", "08"],
    ["Okt", "10"],
    ["Mär", "03"],
    ["dic", "12"],
  ])("may be a journal's month %s", (name, month) => {
    const line = parseLogLine(`${name} 05 17:36:57 mill plcd[4]: Belt is torn`)!;
    expect([line.time(() => 2024), line.host, line.text]).toEqual([
      `2024-${month}-05T17:36:57`,
      "mill",
      "plcd[4]: Belt is torn",
    ]);
  });

  it.each(["21.500 degrees in the hall", "[12] Belt is torn", "output 05 17:36:57 is on"])(
    "is no time in %s",
    (line) => {
      expect(parseLogLine(line)).toBeUndefined();
    },
  );

  it.each(["[12ms]", "0.012 INFO"])("yields to a date that follows %s", (start) => {
    expect(parseLogLine(`${start} 2026-03-02 08:00:00 Job is done`)!.time(() => 0)).toBe("2026-03-02 08:00:00");
  });
});
