/**
 * A report names each protocol's best setting per factor combination (`sites`). The study is synthetic, with 200 alarms per run;
 * `change` overrides the metrics of each run, and `choices` holds the threshold.
 */
import { describe, expect, it } from "vitest";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { madeUp } from "../../support/made-studies.ts";

/** The best threshold of each protocol, if the higher one misses two more alarms and multiplies the lifetime by `lifetimeGain`. */
function bestThresholds({ lifetimeGain }: { lifetimeGain: number }) {
  const study = madeUp({
    protocols: [
      ["mqtt", "mqtt"],
      ["resonance", "resonance"],
      ["send-all", "send-all"],
      ["deadband", "deadband"],
    ],
    thresholds: [0.1, 0.2],
    change: (metrics, { choices, protocol }) => {
      const isHigh = Object.values(choices)[0] === 0.2;
      const firstDead = (protocol === "deadband" ? 1000 : 1500) * (isHigh ? lifetimeGain : 1);
      return {
        ...metrics,
        lifeDays: { firstDead, tenthDead: 2000, median: 2500, projected: true, atShelfLife: false },
        missedEvents: isHigh ? 2 : 0,
      };
    },
  });
  const { best } = buildStudyView(study, concludeStudy(study, { isSequential: true })).sites[0]!;
  return Object.fromEntries(best.map(({ arm }) => [arm.protocol, Object.values(arm.choices)[0]]));
}

describe("the best setting of each protocol", () => {
  it("is the one without missed alarms if the lifetime gain is negligible, for every protocol", () => {
    expect(bestThresholds({ lifetimeGain: 1.001 })).toEqual({
      mqtt: 0.1,
      resonance: 0.1,
      "send-all": 0.1,
      deadband: 0.1,
    });
  });

  it("may miss a few alarms if the lifetime is clearly longer", () => {
    expect(bestThresholds({ lifetimeGain: 1.2 })).toEqual({
      mqtt: 0.2,
      resonance: 0.2,
      "send-all": 0.2,
      deadband: 0.2,
    });
  });
});
