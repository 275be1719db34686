/** Whether many settings win by luck: the whole verdict, asked for after each world. */
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { comparePaired, logRatios } from "../../../src/run/statistics/paired-comparison.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import type { Arm, Study } from "../../../src/study/study.ts";
import { studyOf } from "./made-study.ts";

const SETTINGS = 30;
const WORLDS = 14;
const STUDIES = 120;
/** How far settings lie apart by chance in a world: enough for some to look better than it is. */
const NOISE = 0.3;

/** MQTT against Resonance with thirty settings, none of which differs in truth. */
function luckyStudy(name: string): Study {
  const draw = seedrandom(name);
  const energyJ = () => 100 * (1 + NOISE * (draw() - 0.5));
  const settings = Array.from({ length: SETTINGS }, (_, i) => ({
    protocol: "resonance",
    choices: { "protocols.resonance.threshold": i },
    energyJ,
  }));
  return studyOf([{ protocol: "mqtt", energyJ: 100 }, ...settings], WORLDS);
}

const after = (study: Study, count: number): Study => ({
  ...study,
  arms: study.arms.map((arm) => ({ ...arm, worlds: arm.worlds.map((world, i) => (i < count ? world : undefined)) })),
});

/** The share of studies in which somebody ever wins. */
function wrong(isWon: (study: Study) => boolean): number {
  const studies = Array.from({ length: STUDIES }, (_, i) => luckyStudy(`lucky ${i}`));
  const looks = Array.from({ length: WORLDS }, (_, i) => i + 1);
  return studies.filter((study) => looks.some((count) => isWon(after(study, count)))).length / STUDIES;
}

describe("many settings", () => {
  it("win no more often than one", () => {
    const isWon = (study: Study) => {
      const { outcome } = concludeStudy(study).circumstances[0]!;
      return outcome === "MQTT" || outcome === "Resonance";
    };
    expect(wrong(isWon)).toBeLessThanOrEqual(0.05);
  });

  it("would win by luck if they were chosen in the worlds that judge them", () => {
    const needs = ({ worlds }: Arm) => worlds.map((world) => world?.energyJ);
    const isWon = ({ arms: [mqtt, ...settings] }: Study) => {
      const compared = settings.map((arm) =>
        comparePaired(logRatios(needs(arm), needs(mqtt!)), { alpha: 0.05, margin: 0.05 }),
      );
      return compared.toSorted((a, b) => a.mean - b.mean)[0]!.outcome === "first";
    };
    expect(wrong(isWon)).toBeGreaterThan(0.1);
  });
});
