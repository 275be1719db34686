import { expect, it } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const DELTA = "protocols.deadband.delta=10 %";

it.each([
  ["level", [DELTA], ["protocols.deadband.delta"]],
  ["level", ["audience.tolerance=5%"], ["audience.tolerance"]],
  ["level", [DELTA, "sensor={ kind: vibration }"], ["protocols.deadband.delta"]],
  ["level (W)", [DELTA], ["sensor.value"]],
  ["level (%)", [DELTA], []],
  ["level", [DELTA, "audience.alarm={ outside: [10 %, 80 %] }"], []],
  ["level", [], []],
])("with the column %s and %j, warns of the unit at %j", (heading, set, paths) => {
  const text = `
duration: 1 min
nodes: { count: 1 }
topology: { kind: line }
sensor: { kind: csv, file: log.csv, timestamp: time, value: "${heading}" }
protocols: { deadband: { delta: 1 } }
`;
  const { result } = run(scenarioOf(text, set), () => `time,${heading}\n1700000000,20\n1700000060,25\n`);
  const found = result.diagnostics.filter(({ code }) => code === "percent-as-unit" || code === "unit-mismatch");
  expect(found.map(({ path }) => path)).toEqual(paths);
});
