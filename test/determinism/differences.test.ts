import { describe, expect, it } from "vitest";
import { DIGESTS } from "../run/digests.ts";
import { differencesFrom } from "./differences.ts";
import { PINNED_RUNS } from "./pinned-runs.ts";

describe("digest comparison", () => {
  it("reports no differences between equal digests, and every pinned run has digests", () => {
    expect(differencesFrom(DIGESTS, structuredClone(DIGESTS), Object.keys(PINNED_RUNS))).toEqual([]);
    for (const name of Object.keys(PINNED_RUNS)) expect(Object.keys(DIGESTS[name] ?? {}).length).toBeGreaterThan(0);
  });

  it("reports a changed digit, a missing protocol, an extra protocol and a missing scenario", () => {
    const expected = { one: { mqtt: "00", resonance: "01" }, two: { mqtt: "02" } };
    const actual = { one: { mqtt: "10", deadband: "07" } };
    expect(differencesFrom(expected, actual, ["one", "two"])).toEqual([
      "one, mqtt: 10 instead of 00",
      "one, resonance: no digest instead of 01",
      "one, deadband: 07 instead of no digest",
      "two, mqtt: no digest instead of 02",
    ]);
  });
});
