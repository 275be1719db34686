import { expect, it } from "vitest";
import { buildWorld } from "../../../src/run/setup/world.ts";
import { valuesOf } from "../../support/diagnostics.ts";
import { hasKind } from "../../support/kinds.ts";
import { scenarioOf } from "../../support/scenarios.ts";

/** A reading every 10 min, and none from 2:00 to 4:00. */
const TIMES = Array.from({ length: 36 }, (_, i) => i * 10).filter((minute) => minute < 120 || minute >= 240);
const LOG = [
  "timestamp,value",
  ...TIMES.map((minute) => {
    const [hours, minutes] = [Math.floor(minute / 60), minute % 60].map((one) => String(one).padStart(2, "0"));
    return `2026-03-01 ${hours}:${minutes}:00,20`;
  }),
].join("\n");

const warningsWith = (at: string, lasts: string) => {
  const scenario = scenarioOf(`
title: Gap
nodes: { count: 1 }
topology: { kind: line, link: ideal }
sensor: { kind: csv, file: log.csv }
encoder: { kind: level-hdc, range: [0, 100] }
protocols: { mqtt: }
faults: [{ who: gateways, at: ${at}, for: ${lasts} }]`);
  return valuesOf(buildWorld(scenario, () => LOG).diagnostics, "fault-in-log-gap");
};

it.runIf(hasKind("csv"))("warns of faults during which a log has no readings", () => {
  expect(warningsWith("150 min", "1 h")).toEqual({ count: 1, firstAtUs: 150 * 60e6 });
  // The first fault overlaps some readings; the second is shorter than the log's interval, so it is expected to have
  // none.
  expect(warningsWith("100 min", "1 h")).toBeUndefined();
  expect(warningsWith("62 min", "1 min")).toBeUndefined();
});
