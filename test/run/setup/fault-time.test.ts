import { expect, it } from "vitest";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const LOG = [
  "timestamp,value",
  ...Array.from(
    { length: 48 },
    (_, i) => `2026-12-14 ${String(Math.floor(i / 2)).padStart(2, "0")}:${i % 2 ? 30 : "00"}:00,${i}`,
  ),
].join("\n");
const LOGGED = "sensor: { kind: csv, file: log.csv }";
const MADE_UP = "sensor: { kind: vibration, every: 10 min }";

/** When a fault happens that a scenario has at this time. */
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

it("takes a date of the log that is played, or of the scenario", () => {
  expect(timeOf("2026-12-14 22:00", LOGGED)).toBe("22 h");
  expect(timeOf("2026-12-14T22:00Z", LOGGED)).toBe("22 h");
  const dated = `epoch: 2026-05-01T06:00:00Z\nduration: 1 d\n${MADE_UP}`;
  expect(timeOf("2026-05-01 07:30", dated)).toBe("90 min");
  expect(timeOf("90 min", dated)).toBe("90 min");
});

it("says what is wrong with a time", () => {
  const expected = "faults.0.at: found";
  expect(() => timeOf("2026-12-13 22:00", LOGGED)).toThrow("expected a date from 2026-12-14 00:00 UTC on");
  expect(() => timeOf("2026-05-01 07:30", `duration: 1 d\n${MADE_UP}`)).toThrow(`${expected} a date, expected a time`);
  expect(() => timeOf("5 parsecs", LOGGED)).toThrow(`${expected} "5 parsecs", expected a time such as 10 s, or a date`);
});
