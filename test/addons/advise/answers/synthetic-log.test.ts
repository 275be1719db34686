/** Logs that test the advice. A log covers one week; its continuation is the next week of the same random process. */
import { expect, it } from "vitest";
import { LOG_CASES } from "./log-cases.ts";
import { SWEEP_CASES } from "./sweep-cases.ts";
import { generateLogs } from "./synthetic-log.ts";

it("generates a reproducible log and continuation, with the reported number of alarms", () => {
  const { process, name } = LOG_CASES.find((one) => one.name === "few-alarms")!;
  const [log, continuation] = generateLogs(process, "columns", name);
  expect(generateLogs(process, "columns", name)).toEqual([log, continuation]);
  const above = log.text.split("\n").map((row) => Number(row.split(",")[1]) > process.limit);
  expect(log.alarms).toBe(above.filter((isAbove, i) => isAbove && !above[i - 1]).length);
  expect(log.alarms).toBeGreaterThan(0);
  const ends = [log, continuation].map(({ text }) => text.trim().split("\n").at(-1)!.slice(0, 16));
  expect(ends).toEqual(["2026-03-07 23:50", "2026-03-14 23:50"]);
  expect(generateLogs(process, "rows", name)[0].text.split("\n")[1]).toMatch(/^2026-03-01 00:00,temperature,/);
});

it("has at least thirty cases, with unique names", () => {
  const names = [...LOG_CASES, ...SWEEP_CASES].map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
  expect(names.length).toBeGreaterThanOrEqual(30);
});
