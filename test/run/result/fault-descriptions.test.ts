import { expect, it } from "vitest";
import { resultText } from "../../../src/features/answer/index.ts";
import { describeFaults } from "../../../src/run/result/fault-descriptions.ts";
import { hasFaultEvents } from "../../../src/run/site/drawn-fault.ts";
import { runText } from "../../support/scenarios.ts";

const DAY_S = 86_400;
const gateway = { kind: "down", who: ["gateway"], at: "16 h", for: "8 h" } as const;

it("describes faults in chronological order, and truncates a long list", () => {
  const jammed = { kind: "jammed", who: ["node-1", "node-2"], at: "90 min", for: "1 min" } as const;
  expect(describeFaults([gateway, jammed], 2 * DAY_S)).toEqual([
    expect.stringMatching(/^node-1 and node-2 .*jammed.* 1:30:00 .* 1:31:00/),
    expect.stringMatching(/gateway .*down.* 16:00:00 .* 1 d 00:00:00/),
  ]);
  expect(describeFaults([gateway], DAY_S)).toEqual([expect.stringMatching(/gateway .*down.* 16:00:00 \D*\bend\b/)]);
  expect(describeFaults(Array(6).fill(gateway), DAY_S)).toHaveLength(6);
  expect(describeFaults(Array(9).fill(gateway), DAY_S).at(-1)).toContain("4 more");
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

it("states when a fault struck", () => {
  const text = resultText(ranWith("{ who: gateways, at: 1 h, for: 10 min }"), {}).replace(/\s+/g, " ");
  expect(text).toMatch(/gateway \w+ down \w+ 1:00:00 \w+ 1:10:00/);
});

it("keeps the clocks' wander out of the list of faults, but not a jump or a drift whose recovery is measured", () => {
  const drawn = (rest: string) => ranWith(`{ kind: clock, who: all, every: 10 min, for: 5 min, ${rest} }`).faults;
  const wander = drawn("drift: 1 ppm, recovery: ignored");
  expect(wander.length).toBeGreaterThan(6);
  expect(hasFaultEvents(wander)).toBe(false);
  expect(describeFaults([...wander, gateway], DAY_S)).toEqual([
    ...describeFaults([gateway], DAY_S),
    expect.any(String),
  ]);
  for (const other of ["drift: 1 ppm", "ahead: 1 s, recovery: ignored"])
    expect(hasFaultEvents(drawn(other))).toBe(true);
});

it.each([
  ["{ who: [node-1], at: 1 h }", [/from its start/]],
  ["{ who: [node-1], at: 1 h, for: 1 min }, { who: [node-2], at: 2 h, for: 5 h }", [/leaves out/]],
  ["{ who: [node-1], at: 1 h, for: 1 min }", []],
  ["{ who: [node-2], at: 2 h, for: 5 h }", []],
])("qualifies a recovery time only beside a fault that does not end: %s", (written, patterns) => {
  const { happened, faults } = ranWith(written);
  expect(happened.slice(faults.length)).toEqual(patterns.map((one) => expect.stringMatching(one)));
});
