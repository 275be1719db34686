import { expect, it } from "vitest";
import { renderSummary } from "../../../src/features/compare/index.ts";
import { describeFaults } from "../../../src/run/common-faults/fault-descriptions.ts";
import { runText } from "../../support/scenarios.ts";

const DAY_S = 86_400;
const gateway = { kind: "down", who: ["gateway"], at: "16 h", for: "8 h" } as const;

it("says what went wrong in the order of time, the first few at least", () => {
  const jammed = { kind: "jammed", who: ["node-1", "node-2"], at: "90 min", for: "1 min" } as const;
  expect(describeFaults([gateway, jammed], 2 * DAY_S)).toEqual([
    "node-1 and node-2 were jammed from 1:30:00 to 1:31:00 of the run.",
    "The gateway was down from 16:00:00 to 1 d 00:00:00 of the run.",
  ]);
  expect(describeFaults([gateway], DAY_S)).toEqual(["The gateway was down from 16:00:00 to the end of the run."]);
  expect(describeFaults(Array(6).fill(gateway), DAY_S)).toHaveLength(6);
  expect(describeFaults(Array(9).fill(gateway), DAY_S).at(-1)).toBe("And 4 more faults.");
  expect(describeFaults([], DAY_S)).toEqual([]);
});

const ranWith = (fault: string, radio = "radio: { kind: ieee802154 }") =>
  runText(`
title: Outage
duration: 3 h
nodes: { count: 2, placement: { kind: grid, spacing: 5 m, columns: 2 } }
sensor: { kind: vibration, every: 5 min }
protocols: { mqtt: }
${radio}
faults: [${fault}]`);

it("says beside battery lives how often they take faults to come back", () => {
  const result = ranWith("{ who: gateways, at: 1 h, for: 10 min }");
  const text = renderSummary(result).replace(/\s+/g, " ");
  expect(text).toContain("The gateway was down from 1:00:00 to 1:10:00 of the run.");
  expect(text).toContain("assume that the faults of this run recur every 3 h");
  // What comes by chance comes as often as it should, and what is gone for good does not come back.
  for (const other of ["{ who: gateways, every: 1 h, for: 1 min }", "{ who: [node-1], at: 1 h }"])
    expect(ranWith(other).warnings.join()).not.toContain("recur");
});
