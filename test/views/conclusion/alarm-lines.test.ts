/** The report's lines about alarms from a recorded log. */
import { expect, it } from "vitest";
import { alarmLines } from "../../../src/views/conclusion/alarm-lines.ts";

// The log's UTC offsets: +1 h, and +2 h from the start of summer time.
const clock = [
  { fromMs: null, offsetMs: 3_600_000 },
  { fromMs: Date.parse("2026-03-29T01:00:00Z"), offsetMs: 7_200_000 },
];
// `times` is how often the alarm was simulated, and `staleS` how long it stayed raised after its end.
const alarm = (source: string, time: string, more = {}) => ({
  ...{ source, startMs: Date.parse(time), lastsS: 6 * 3600, times: 10, missed: 0, delayS: 70, staleS: 20 },
  ...more,
});

const linesOf = (alarms, { maxLines = 4 } = {}) => alarmLines(alarms, maxLines, clock);

it("an alarm's line gives its source, its local time in the log, and its outcome", () => {
  expect(linesOf([alarm("KR04", "2026-06-06T00:10:00Z")])).toEqual([
    "Alarm of KR04, 2026-06-06 02:10, 6 h long: noticed after up to 70 s.",
  ]);
  expect(linesOf([alarm("", "2026-01-06T00:10:00Z", { missed: 10, delayS: undefined })])).toEqual([
    "Alarm 2026-01-06 01:10, 6 h long: missed.",
  ]);
  const late = alarm("M1", "2026-06-06T00:10:00Z", { staleS: 17 * 3600 });
  expect(linesOf([late])[0]).toMatch(/, cleared 17 h after its end\.$/);
});

it("missed alarms are listed first, then the slowest, and the rest are counted", () => {
  const alarms = [
    alarm("a", "2026-06-01T00:00:00Z"),
    alarm("b", "2026-06-02T00:00:00Z", { missed: 3 }),
    alarm("c", "2026-06-03T00:00:00Z", { delayS: 600 }),
    alarm("d", "2026-06-04T00:00:00Z"),
  ];
  // The maximum includes the line that counts the rest.
  const lines = linesOf(alarms, { maxLines: 3 });
  expect(lines.map((line) => line.replace(/^Alarm of /, "").slice(0, 1))).toEqual(["b", "c", "…"]);
  expect(lines[0]).toMatch(/missed 3 of 10 times, else noticed after up to/);
  expect(lines[2]).toBe("… and 2 more, all noticed.");
  expect(linesOf(alarms, { maxLines: 2 })[1]).toBe("… and 3 more, all noticed.");
  expect(linesOf(alarms, { maxLines: 1 })).toEqual(["… and 4 more, 1 of them missed at times."]);
});
