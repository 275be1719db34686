import { describe, expect, it } from "vitest";
import { buildAnswer, recommendedArms } from "../../../src/study/conclusion/claims.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import type { Study } from "../../../src/study/study.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { type MadeArm, studyOf } from "./made-study.ts";

const recommended = (study: Study) => recommendedArms(concludeStudy(study).circumstances[0]);
const delivering = (share: number) => () => ({ deliveries: 12_000 * share, deliveryRatio: share });

describe("a study of one protocol", () => {
  const router = (name: string, share: number): MadeArm => ({
    protocol: "meshtastic",
    choices: { "protocols.meshtastic.roles.router": `[${name}]` },
    energyJ: 10,
    world: delivering(share),
  });

  it("recommends the best setting", () => {
    const study = studyOf([router("A", 0.95), router("B", 0.75), router("C", 0.74)], 16);
    expect(recommended(study)).toEqual([study.arms[0]]);
  });

  it("recommends both of two equivalent settings", () => {
    const preset = (name: string): MadeArm => ({
      protocol: "meshtastic",
      choices: { "radio.preset": name },
      energyJ: 10,
    });
    const study = studyOf([preset("LongFast"), preset("MediumFast")], 8);
    expect(recommended(study)).toHaveLength(2);
  });

  it("compares factor values if nothing else was varied", () => {
    const lossy = (loss: number, energyJ: number): MadeArm => ({
      protocol: "mqtt",
      circumstances: { "channel.loss": loss },
      energyJ,
    });
    const study = studyOf([lossy(0, 10), lossy(0.2, 20)], 8);
    const verdict = concludeStudy(study);
    expect(verdict.circumstances).toHaveLength(1);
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
      8,
    );
    expect(recommended(study)).toEqual([study.arms[1]]);
  });
});

describe("the claims of an answer", () => {
  const study = studyOf(
    [
      { protocol: "mqtt", energyJ: 100 },
      { protocol: "resonance", energyJ: 80 },
    ],
    8,
  );

  it("give the recommended arm and its cost ratio, with each value inside its interval", () => {
    const { recommended, isSettled, claims } = buildAnswer(concludeStudy(study).circumstances[0]!);
    expect([recommended, isSettled]).toEqual([[study.arms[1]!.id], true]);
    const need = claims.find(({ quantity }) => quantity === "need")!;
    expect(need).toMatchObject({ arm: study.arms[1]!.id, against: study.arms[0]!.id, worlds: 8 });
    expect(need.range.low).toBeGreaterThan(0.78);
    expect(need.range.high).toBeLessThan(0.82);
    for (const { value, range } of claims) {
      expect(value).toBeGreaterThanOrEqual(range.low);
      expect(value).toBeLessThanOrEqual(range.high);
    }
  });

  it("recommend no arm while the conclusion is open", () => {
    const early = { ...study, arms: study.arms.map((arm) => ({ ...arm, worlds: arm.worlds.slice(0, 3) })) };
    expect(buildAnswer(concludeStudy(early).circumstances[0]!)).toMatchObject({ recommended: [], isSettled: false });
  });
});

describe("the order of protocols", () => {
  it("is the same in the recommendation and in the report", () => {
    const { verdict: _, ...study } = studyOf(
      [
        { protocol: "mqtt", energyJ: 100, world: life(3.5) },
        { protocol: "resonance", energyJ: 90, world: life(2.4) },
        { protocol: "resonance-tree", kind: "resonance", energyJ: 95, world: life(6.8) },
        { protocol: "mqtt-sn", energyJ: 99, world: life(6.7) },
      ],
      12,
    );
    const { sites } = buildStudyView(study, concludeStudy(study));
    expect(sites[0]!.best.map(({ arm }) => arm.protocol)).toEqual(["resonance-tree", "mqtt-sn", "mqtt", "resonance"]);
    expect(recommended(study).map(({ protocol }) => protocol)).toEqual(["resonance-tree", "mqtt-sn"]);
  });
});

function life(years: number) {
  const days = 365.25 * years;
  return () => ({ lifeDays: { firstDead: days, tenthDead: days, median: days, projected: true, atShelfLife: false } });
}
