// A fault's start (`at`) may be a date, which is resolved to the time since the start of the run.
import { expect, it } from "vitest";
import { build } from "../../../src/run/setup/build.ts";
import { hasKind } from "../../support/kinds.ts";
import { scenarioOf } from "../../support/scenarios.ts";

/** A reading every half hour of 14 December 2026. */
const LOG = [
  "timestamp,value",
  ...Array.from(
    { length: 48 },
    (_, i) => `2026-12-14 ${String(Math.floor(i / 2)).padStart(2, "0")}:${i % 2 ? 30 : "00"}:00,${i}`,
  ),
].join("\n");
const LOGGED = "sensor: { kind: csv, file: log.csv }";
const SYNTHETIC = "sensor: { kind: vibration, every: 10 min }";

/** The resolved start of a fault that the scenario schedules at `at`. */
function timeOf(at: string, more: string) {
  const text = `
title: Dates
nodes: { count: 1 }
topology: { kind: line }
${more}
protocols: { send-all: }
faults: [{ who: gateways, at: ${at}, for: 1 h }]`;
  return build(scenarioOf(text), () => LOG).faults?.[0]?.at;
}

it.runIf(hasKind("csv"))("resolves a date against the replayed log or the scenario's epoch", () => {
  expect(timeOf("2026-12-14 22:00", LOGGED)).toBe("22 h");
  expect(timeOf("2026-12-14T22:00Z", LOGGED)).toBe("22 h");
  const dated = `epoch: 2026-05-01T06:00:00Z\nduration: 1 d\n${SYNTHETIC}`;
  expect(timeOf("2026-05-01 07:30", dated)).toBe("90 min");
  expect(timeOf("90 min", dated)).toBe("90 min");
});

it.runIf(hasKind("csv"))("rejects a date before the log, a date without an epoch, and an invalid time", () => {
  expect(() => timeOf("2026-12-13 22:00", LOGGED)).toThrow(/^faults\.0\.at: .*2026-12-14 00:00 UTC/);
  expect(() => timeOf("2026-05-01 07:30", `duration: 1 d\n${SYNTHETIC}`)).toThrow(/^faults\.0\.at: .*date.*time/);
  expect(() => timeOf("5 parsecs", LOGGED)).toThrow(/^faults\.0\.at: .*"5 parsecs".*time.*date/);
});
