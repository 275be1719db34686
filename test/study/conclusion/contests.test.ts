/**
 * What a study recommends, depending on what it varies. The studies are synthetic, and all protocols deliver everything by default.
 * An arm is one protocol at one setting (`choices`) under given factors (`circumstances`); its `world` overrides the metrics of a run.
 */
import { describe, expect, it } from "vitest";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { toConclusion } from "../../../src/study/conclusion/conclusion-data.ts";
import type { Study } from "../../../src/study/study.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { type MadeArm, studyOf } from "./made-study.ts";

const SEEDS = 8;
const recommended = (study: Study) => concludeStudy(study).groups[0].leaders.map(({ arm }) => arm);
const EXPECTED_DELIVERIES = 12_000;
const delivering = (pdr: number) => () => ({ deliveries: EXPECTED_DELIVERIES * pdr, deliveryRatio: pdr });

describe("a study of one protocol", () => {
  const router = (name: string, { pdr }: { pdr: number }): MadeArm => ({
    protocol: "meshtastic",
    choices: { "protocols.meshtastic.roles.router": `[${name}]` },
    energyJ: 10,
    world: delivering(pdr),
  });

  it("recommends the best setting", () => {
    const study = studyOf(
      [router("A", { pdr: 0.95 }), router("B", { pdr: 0.75 }), router("C", { pdr: 0.74 })],
      2 * SEEDS,
    );
    expect(recommended(study)).toEqual([study.arms[0]]);
  });

  it("recommends both of two equivalent settings", () => {
    const preset = (name: string): MadeArm => ({
      protocol: "meshtastic",
      choices: { "radio.preset": name },
      energyJ: 10,
    });
    const study = studyOf([preset("LongFast"), preset("MediumFast")], SEEDS);
    expect(recommended(study)).toHaveLength(2);
  });

  it("compares factor values if nothing else was varied", () => {
    const lossy = ({ loss, energyJ }: { loss: number; energyJ: number }): MadeArm => ({
      protocol: "mqtt",
      circumstances: { "channel.loss": loss },
      energyJ,
    });
    const study = studyOf([lossy({ loss: 0, energyJ: 10 }), lossy({ loss: 0.2, energyJ: 20 })], SEEDS);
    const verdict = concludeStudy(study);
    expect(verdict.groups).toHaveLength(1);
    expect(recommended(study).map(({ choices }) => choices)).toEqual([{ "channel.loss": 0 }]);
  });
});

describe("a study without MQTT or Resonance", () => {
  it("compares its protocols by name", () => {
    const study = studyOf(
      [
        { protocol: "by-the-clock", kind: "meshtastic", energyJ: 30 },
        { protocol: "changes", kind: "meshtastic", energyJ: 10 },
      ],
      SEEDS,
    );
    expect(recommended(study)).toEqual([study.arms[1]]);
  });
});

describe("the figures of a conclusion", () => {
  const study = studyOf(
    [
      { protocol: "mqtt", energyJ: 100 },
      { protocol: "resonance", energyJ: 80 },
    ],
    SEEDS,
  );

  it("give the winner and its rival's cost ratio, with each value inside its interval", () => {
    const [{ winner, protocols }] = toConclusion(concludeStudy(study)).groups;
    expect([winner, protocols[1].protocol]).toEqual(["resonance", "mqtt"]);
    // The ratio is 100 J ÷ 80 J.
    const { ratio } = protocols[1];
    expect(ratio.interval.low).toBeGreaterThan(1 / 0.82);
    expect(ratio.interval.high).toBeLessThan(1 / 0.78);
    for (const { mean, interval } of [ratio, ...protocols.map(({ value }) => value)]) {
      expect(mean).toBeGreaterThanOrEqual(interval.low);
      expect(mean).toBeLessThanOrEqual(interval.high);
    }
  });

  it("recommend no arm while the conclusion is open", () => {
    const afterThreeSeeds = { ...study, arms: study.arms.map((arm) => ({ ...arm, worlds: arm.worlds.slice(0, 3) })) };
    expect(concludeStudy(afterThreeSeeds, { isSequential: true }).groups[0]).toMatchObject({
      leaders: [],
      outcome: "undecided",
    });
  });
});

describe("the order of protocols", () => {
  it("is the same in the recommendation and in the report", () => {
    // Without its `verdict: { by: "energy" }`, the study is ranked by lifetime.
    const { verdict: _, ...study } = studyOf(
      [
        { protocol: "mqtt", energyJ: 100, world: lifetimeYears(3.5) },
        { protocol: "resonance", energyJ: 90, world: lifetimeYears(2.4) },
        { protocol: "resonance-tree", kind: "resonance", energyJ: 95, world: lifetimeYears(6.8) },
        { protocol: "mqtt-sn", energyJ: 99, world: lifetimeYears(6.7) },
      ],
      12,
    );
    const { sites } = buildStudyView(study, concludeStudy(study));
    expect(sites[0]!.best.map(({ arm }) => arm.protocol)).toEqual(["resonance-tree", "mqtt-sn", "mqtt", "resonance"]);
    expect(recommended(study).map(({ protocol }) => protocol)).toEqual(["resonance-tree", "mqtt-sn"]);
  });
});

function lifetimeYears(years: number) {
  const days = 365 * years;
  return () => ({ lifeDays: { firstDead: days, tenthDead: days, median: days, projected: true, atShelfLife: false } });
}
