import { expect, it } from "vitest";
import { buildSensor } from "../../../src/run/site/sensor.ts";
import { hasKind } from "../../support/kinds.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const settingsOf = (sensor: string) =>
  scenarioOf(`title: log
nodes: { count: 1 }
topology: line
sensor: ${sensor}
protocols: { send-all: }
`).settings.sensor;

it.runIf(hasKind("csv"))("a sensor is cached across runs, and rebuilt if its settings or files change", () => {
  const log = settingsOf("{ kind: csv, file: log.csv }");
  const faster = settingsOf("{ kind: csv, file: log.csv, speedup: 2 }");
  const minutes = (count: number) => () =>
    `timestamp,value\n${Array.from({ length: count }, (_, i) => `${i * 60},${i}`).join("\n")}`;
  // An unchanged sensor is returned as the same object. `minutes(n)` reads a log file of n minutes.
  const first = buildSensor(log, minutes(10));
  expect(first.durationUs).toBe(600e6);
  expect(buildSensor(settingsOf("{ kind: csv, file: log.csv }"), minutes(10))).toBe(first);
  expect(buildSensor(settingsOf("{ kind: vibration }"), () => "").durationUs).toBeUndefined();
  expect(buildSensor(log, minutes(10))).toBe(first);
  expect(buildSensor(log, minutes(11)).durationUs).toBe(660e6);
  expect(buildSensor(faster, minutes(11)).durationUs).toBe(330e6);
  expect(buildSensor(log, minutes(10))).not.toBe(first);
});
