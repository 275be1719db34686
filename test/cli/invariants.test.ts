/** The report of `run --check` on a violated invariant. Detection is tested with the invariants themselves. */
import { expect, it } from "vitest";
import { reportInvariants } from "../../src/features/run/invariant-text.ts";
import type { ProtocolResult } from "../../src/run/result/result.ts";

const request = { file: "my mesh.yaml", seed: "7", set: ["duration=1 h"] };
const isResumed = false;
const twice = { invariant: "twice", atS: 192.5, node: "node-3", what: "was handed X twice", times: 17 } as const;
const resultOf = (violations?: ProtocolResult["violations"]) =>
  ({ protocols: { mine: { violations } as ProtocolResult } }) as const;

it("names the time and node of a violation, and the commands to inspect it", () => {
  // 192.5 s is 03:12, and the suggested trace starts 60 s earlier.
  expect(reportInvariants(resultOf([twice]), request, isResumed).failure).toEqual([
    "mine, 03:12: node-3 was handed X twice. This violates the invariant that nothing is delivered, or sent, twice. It is the first of 17 such cases.",
    'What happened there: resonance explain "my mesh.yaml" --set "duration=1 h" --set seed=7 --protocol mine --node node-3',
    'Trace from that time: resonance run "my mesh.yaml" --seed 7 --set "duration=1 h" --only mine --trace --trace-from "132 s" --out traced',
  ]);
});

it("counts the properties that are met, violated and undecided", () => {
  const mine = { violations: [], properties: { a: "met", b: "undecided", c: "met" } };
  const { notes, failure } = reportInvariants({ protocols: { mine } }, request, isResumed);
  expect(notes.at(-1).match(/\d+/g)).toEqual(["2", "0", "1"]);
  expect(failure).toBeUndefined();
});

it("reports no failure without violations or without --check", () => {
  expect(reportInvariants(resultOf(), request, isResumed)).toEqual({});
  expect(reportInvariants(resultOf([]), request, isResumed)).toEqual({ notes: [expect.any(String)] });
});
