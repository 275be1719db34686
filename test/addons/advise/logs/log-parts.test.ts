/** If a log has more readings than the sample budget, only parts of it are simulated. A part is an interval [from, to] in µs. */
import { expect, it } from "vitest";
import { partsLengthUs, relativeActivity, selectParts } from "../../../../src/addons/advise/logs/log-parts.ts";
import type { LogAlarm, Readings } from "../../../../src/addons/advise/logs/readings.ts";
import { DAY_US, logOf } from "./fixtures.ts";

const HOUR_US = 3600e6;

/** Twenty days with a thousand readings each, and alarms of three hours that begin at these hours. */
const twentyDays = ({ alarmHours }: { alarmHours: readonly number[] }): Readings => ({
  series: [{ timesUs: Float64Array.from({ length: 20_000 }, (_, i) => (i * DAY_US) / 1000) }],
  alarms: alarmHours.map((hour): LogAlarm => ({ series: 0, startUs: hour * HOUR_US, endUs: (hour + 3) * HOUR_US })),
  samples: 20_000,
  durationUs: 20 * DAY_US,
  graceUs: 0,
});

const coversAlarm = (parts: ReturnType<typeof selectParts>, { startUs, endUs }: LogAlarm) =>
  parts!.some(([from, to]) => from <= startUs && to >= endUs);

it("uses the whole log if it fits the sample budget", () => {
  expect(selectParts(twentyDays({ alarmHours: [30] }), { samples: 20_000, nodes: 1 })).toBeUndefined();
});

it("selects whole days with alarms first, then evenly spaced other days", () => {
  // The second alarm goes on beyond midnight.
  const log = twentyDays({ alarmHours: [30, 23 + 24 * 17] });
  const parts = selectParts(log, { samples: 6000, nodes: 1 })!;
  expect(log.alarms.every((alarm) => coversAlarm(parts, alarm))).toBe(true);
  // A budget of 6000 readings is six days.
  expect(partsLengthUs(parts) / DAY_US).toBeGreaterThan(5.9);
  expect(partsLengthUs(parts) / DAY_US).toBeLessThan(7.1);
  const betweenAlarms = parts.filter(([from]) => from > 2 * DAY_US && from < 17 * DAY_US);
  expect(betweenAlarms.length).toBeGreaterThanOrEqual(3);
  // In order, and disjoint.
  for (const [i, [from]] of parts.entries()) expect(from).toBeGreaterThanOrEqual(parts[i - 1]?.[1] ?? 0);
});

it("selects no part that lies within a gap, unless values hold there", () => {
  const whole = twentyDays({ alarmHours: [30] });
  const timesUs = whole.series[0].timesUs.filter((us) => us < 3 * DAY_US || us >= 16 * DAY_US);
  const emptyParts = (holdsValues) =>
    selectParts({ ...whole, series: [{ timesUs }], holdsValues }, { samples: 6000, nodes: 1 })!.filter(
      ([from, to]) => !timesUs.some((us) => us >= from && us < to),
    );
  expect(emptyParts(false)).toEqual([]);
  expect(emptyParts(true)).not.toEqual([]);
});

it("selects only from the allowed interval", () => {
  const within = [10 * DAY_US, 20 * DAY_US] as const;
  expect(selectParts(twentyDays({ alarmHours: [30] }), { samples: 20_000, nodes: 1, within })).toEqual([within]);
  const parts = selectParts(twentyDays({ alarmHours: [30, 300] }), { samples: 3000, nodes: 1, within })!;
  expect(parts[0]![0]).toBeGreaterThanOrEqual(within[0]);
  expect(coversAlarm(parts, twentyDays({ alarmHours: [300] }).alarms[0]!)).toBe(true);
});

it("computes a part's rate of changes relative to the whole log", () => {
  // Half of the time nothing changes.
  const log = logOf(Array.from({ length: 2000 }, (_, i) => (i < 1000 ? i % 2 : 0)));
  const [minuteUs, threshold] = [60e6, 0.5];
  // The first half has all changes above the threshold, so twice the mean rate.
  expect(relativeActivity([[0, 1000 * minuteUs]], log, threshold)).toBeCloseTo(2, 1);
  expect(relativeActivity([[0, 2000 * minuteUs]], log, threshold)).toBe(1);
});
