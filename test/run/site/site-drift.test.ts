import { expect, it } from "vitest";
import { defineProtocol } from "../../../sim/protocol/custom/define-protocol.ts";
import { registerCustomKind } from "../../../src/scenario/custom-kinds.ts";
import { runText } from "../../support/scenarios.ts";

const model = defineProtocol({
  summary: "Is never ready.",
  needsNoSensor: true,
  node: () => ({ snapshot: () => ({}) }),
  check: (_, { eventually }) => eventually("ready", false, 10e6),
});

it.each([
  ["drift: 0.4 ppm, recovery: ignored", true],
  ["ahead: 1 s", true],
  ["drift: 100 ppm", false],
])("with a lasting clock fault of { %s }, a deadline is missed: %s", (effect, isMissed) => {
  const text = `title: A deadline
duration: 2 min
nodes: { count: 2 }
topology: line
sensor: none
faults: [{ kind: clock, who: all, at: 1 s, ${effect} }]`;
  const set = [`protocols.p.kind=${registerCustomKind({ name: "never-ready", model })}`];
  expect(runText(text, set, { isChecked: true }).protocols.p.violations!.length > 0).toBe(isMissed);
});
