import { expect, it } from "vitest";
import { LOG_CASES } from "./log-cases.ts";
import { madeLogs } from "./made-log.ts";
import { SWEEP_CASES } from "./sweep-cases.ts";

it("makes a log and what follows, with the alarms that it says", () => {
  const { process, name } = LOG_CASES.find((one) => one.name === "few-alarms")!;
  const [log, continuation] = madeLogs(process, "columns", name);
  expect(madeLogs(process, "columns", name)).toEqual([log, continuation]);
  const above = log.text.split("\n").map((row) => Number(row.split(",")[1]) > process.limit);
  expect(log.alarms).toBe(above.filter((isAbove, i) => isAbove && !above[i - 1]).length);
  expect(log.alarms).toBeGreaterThan(0);
  const ends = [log, continuation].map(({ text }) => text.trim().split("\n").at(-1)!.slice(0, 16));
  expect(ends).toEqual(["2026-03-07 23:50", "2026-03-14 23:50"]);
  expect(madeLogs(process, "rows", name)[0].text.split("\n")[1]).toMatch(/^2026-03-01 00:00,temperature,/);
});

it("has thirty cases or more, each by a name of its own", () => {
  const names = [...LOG_CASES, ...SWEEP_CASES].map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
  expect(names.length).toBeGreaterThanOrEqual(30);
});
