import { describe, expect, it } from "vitest";
import { DIGESTS } from "../run/digests.ts";
import { SHIPPED } from "../support/scenarios.ts";
import { differencesFrom } from "./differences.ts";

describe("digest comparison", () => {
  it("reports no differences between equal digests, and every shipped scenario has pinned digests", () => {
    expect(differencesFrom(DIGESTS, structuredClone(DIGESTS), SHIPPED)).toEqual([]);
    for (const name of SHIPPED) expect(Object.keys(DIGESTS[name] ?? {}).length).toBeGreaterThan(0);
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
