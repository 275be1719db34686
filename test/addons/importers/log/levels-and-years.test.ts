/** Levels after a separator, and dates without a year. */

import { expect, it } from "vitest";
import { findLogTime, yearCounter } from "../../../../models/data/table/log-time.ts";
import { messagesOf } from "./support.ts";

const ROUTINE = ["Pump started", "Valve of the north tank is open", "Waiting for the next batch", "Belt runs again"];
const logOf = (separator, marked) =>
  [...ROUTINE, ...marked, ...ROUTINE].map((text, at) => `2026-03-02 08:${10 + at}:00${separator}${text}\n`).join("");
const detect = (text, hints = {}) => messagesOf(text, hints);
const ALARMS = ["WARN Tank is nearly full", "ERROR Belt has stopped"];

it("a bar after the time does not hide the levels", () => {
  const { levelQuestion, texts } = detect(logOf(" | ", ALARMS));
  expect(levelQuestion.choices[0].values.toSorted()).toEqual(["error", "warn"]);
  expect(texts).toEqual(detect(logOf(" ", ALARMS)).texts);
});

it("a flag that names a column keeps such lines a table", () => {
  expect(detect(logOf(" | ", ALARMS), { event: "column 2" }).columns.event).toBe("column 2");
});

it.each([
  { months: [11, 1, 2], years: [2024, 2025, 2025] },
  { months: [12, 3], years: [2024, 2025] },
  { months: [5, 4, 1], years: [2024, 2024, 2024] },
  { months: [10, 1, 10, 1, 10], years: [2024, 2025, 2024, 2025, 2024] },
  { months: [11, 1, 6, 11, 1], years: [2024, 2025, 2025, 2025, 2026] },
  { months: [1, 11], years: [2024, 2023], isNewestFirst: true },
])("the months $months lie in $years", ({ months, years, isNewestFirst }) => {
  expect(months.map(yearCounter(isNewestFirst))).toEqual(years);
});

it.each([
  ["Sat 22 Jul 14:15:21 UTC 2017 open", "2017-07-22T14:15:21 UTC"],
  ["22. Jul 14:15:21 2017 open", "2017-07-22T14:15:21"],
  ["22 Jul 14:15:21.123 open", "2000-07-22T14:15:21.123"],
  ["22 Jul 17 14:15:21 open", "22 Jul 17 14:15:21"],
  ["22/Jul/17:14:15:21 open", "22/Jul/17 14:15:21"],
])("the hour after a month's name is neither a year nor a day: %s", (line, cell) => {
  expect(findLogTime(line).cell(() => 2000)).toBe(cell);
});
