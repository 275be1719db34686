/** Logs that test the advice. A log covers one week; its continuation is the next week of the same random process. */
import { expect, it } from "vitest";
import { LOG_CASES } from "../../../../src/tools/answers/log-cases.ts";
import { SWEEP_CASES } from "../../../../src/tools/answers/sweep-cases.ts";
import { generateLogs } from "../../../../src/tools/answers/synthetic-log.ts";

const { process: signal, name: seed } = LOG_CASES.find(({ name }) => name === "few-alarms")!;
// The "columns" layout has lines of "time,value", one every 10 minutes from 1 March 2026.
const [log, continuation] = generateLogs(signal, "columns", seed);

it("generates the same logs from the same seed", () => {
  expect(generateLogs(signal, "columns", seed)).toEqual([log, continuation]);
});

it("counts each upward crossing of the limit as an alarm", () => {
  const isAbove = log.text.split("\n").map((row) => Number(row.split(",")[1]) > signal.limit);
  const crossings = isAbove.filter((isAboveNow, i) => isAboveNow && !isAbove[i - 1]);
  expect(log.alarms).toBe(crossings.length);
  expect(log.alarms).toBeGreaterThan(0);
});

it("ends the log after one week, and its continuation after two", () => {
  const lastTimestamp = ({ text }) => text.trim().split("\n").at(-1)!.slice(0, 16);
  expect(lastTimestamp(log)).toBe("2026-03-07 23:50");
  expect(lastTimestamp(continuation)).toBe("2026-03-14 23:50");
});

it("names the quantity in each line of the rows layout", () => {
  const [inRows] = generateLogs(signal, "rows", seed);
  const [_header, firstRow] = inRows.text.split("\n");
  expect(firstRow).toMatch(/^2026-03-01 00:00,temperature,/);
});

it("has at least thirty cases, with unique names", () => {
  const names = [...LOG_CASES, ...SWEEP_CASES].map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
  expect(names.length).toBeGreaterThanOrEqual(30);
});
