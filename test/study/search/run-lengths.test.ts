import { describe, expect, it } from "vitest";
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Settings } from "../../../src/scenario/resolved.ts";
import { planConfirmation } from "../../../src/study/search/run-lengths.ts";
import type { Arm } from "../../../src/study/study.ts";

const US_PER_HOUR = 3600e6;
const SLOW_TRICKLE = diagnose("not-settled", "", { values: { reason: "trickle", maxIntervalS: 9 * 3600 } });

/** Returns the confirmation's warm-up and measured time, after a search with one hour of each. */
function confirmationHours(diagnostics: Diagnostic[][], kind = "projected", settings = {}, arm = {}): number[] {
  const written = { warmupUs: US_PER_HOUR, measuredUs: US_PER_HOUR };
  const base = { ...written, written, isRecorded: false, faultTimesUs: new Map() };
  const chosen = { base, warmupUs: base.warmupUs, trial: { arm: arm as Arm, diagnostics } };
  const { warmupUs, measuredUs } = planConfirmation([chosen], { lifetime: { kind }, ...settings } as Settings);
  return [warmupUs / US_PER_HOUR, measuredUs / US_PER_HOUR];
}

describe("the confirmation of a search", () => {
  it("warms up for Trickle's longest interval and measures two, if any seed has not settled", () => {
    expect(confirmationHours([[], [SLOW_TRICKLE], []])).toEqual([9, 18]);
  });

  it.each([
    ["messages <= 40", 1],
    ["bytesByLayer.link <= 3 kB", 1],
    ["groups.pumps.energyJ <= 3 J", 1],
    ["latencyS.count >= 3", 1],
    ["missedEvents <= 2", 1],
    ["missedAlarms <= 2", 1],
    ["missedAlarms <= 2 %", 3],
    ["messagesPerNodeHour <= 40", 3],
    ["groups.energyJ.deliveryRatio >= 90 %", 3],
  ])("keeps the written measured time only for a limit on a total: %s", (limit, hours) => {
    for (const settings of [{ verdict: { require: [limit] } }, { expect: [limit] }])
      expect(confirmationHours([[]], "projected", settings)).toEqual([2, hours]);
  });

  it("keeps the written length if a battery of any seed would not outlast the longer one", () => {
    const withLife = (hours: number) => {
      const worlds = [1000, null, hours / 24].map((firstDead) => ({ lifeDays: { firstDead } }));
      return confirmationHours([[SLOW_TRICKLE]], "projected", {}, { worlds });
    };
    expect(withLife(26)).toEqual([1, 1]);
    expect(withLife(28)).toEqual([9, 18]);
  });

  it("stays short if all seeds have settled, or if the life is followed", () => {
    expect(confirmationHours([[], []])).toEqual([2, 3]);
    expect(confirmationHours([[SLOW_TRICKLE]], "followed")).toEqual([2, 3]);
  });
});
