import { expect, it } from "vitest";
import { findSensitivityRanges } from "../../../src/features/variations/flip-ranges.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const REST = "title: t\nduration: 5 min\nsensor: { kind: vibration, every: 5 s }\nprotocols: { send-all: {} }\n";
const PLACED = `${REST}nodes: { count: 4, placement: { kind: grid, spacing: 60 m } }\n`;

it("--flip tries the exponents of real sites around the scenario's", () => {
  const ranges = findSensitivityRanges(scenarioOf(`${PLACED}channel: { environment: factory }`));
  const { steps, own } = ranges.find((range) => "channel.pathLoss.exponent" in range.steps[0].changes);
  // `own` is the index of the scenario's exponent, 2.9.
  expect([steps.map(({ value }) => value), own]).toEqual([[1.7, 2.9, 4, 5.5], 1]);
});
