import { expect, it } from "vitest";
import { delayNotes } from "../../../../src/addons/advise/logs/hints.ts";
import { logOf } from "./fixtures.ts";

it("notes that an alarm may start before its first reading if the sampling period is long", () => {
  // The alarm limit of `logOf` is 24.
  const withAlarm = logOf([20, 25, 20]);
  const withoutAlarm = logOf([20, 20]);
  const [fifteenMinutesUs, tenSecondsUs] = [900e6, 10e6];
  expect(delayNotes({ ...withAlarm, periodUs: fifteenMinutesUs })).toEqual([
    expect.stringContaining("one every 15 min"),
  ]);
  expect(delayNotes({ ...withAlarm, periodUs: tenSecondsUs })).toEqual([]);
  expect(delayNotes({ ...withoutAlarm, periodUs: fifteenMinutesUs })).toEqual([]);
});
