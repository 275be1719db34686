/**
 * Selection bias: how often a study with many equivalent settings reports a winner, if it is evaluated after each seed.
 * `studyOf(arms, seeds)` builds a synthetic study; an arm is one protocol at one setting (`choices`).
 */
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { comparePaired, logRatios } from "../../../src/run/statistics/paired-comparison.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import type { Arm, Study } from "../../../src/study/study.ts";
import { studyOf } from "./made-study.ts";

const SETTINGS = 30;
const SEEDS = 14;
const STUDIES = 120;
/** Relative noise per seed: large enough for some settings to look better than they are. */
const NOISE = 0.3;

/** MQTT against 30 settings of Resonance, all with the same true energy. */
function nullStudy(name: string): Study {
  const draw = seedrandom(name);
  const energyJ = () => 100 * (1 + NOISE * (draw() - 0.5));
  const settings = Array.from({ length: SETTINGS }, (_, i) => ({
    protocol: "resonance",
    choices: { "protocols.resonance.threshold": i },
    energyJ,
  }));
  return studyOf([{ protocol: "mqtt", energyJ: 100 }, ...settings], SEEDS);
}

/** The study as it stood after `count` seeds. `worlds` holds an arm's results by seed. */
const firstSeeds = (study: Study, count: number): Study => ({
  ...study,
  arms: study.arms.map((arm) => ({ ...arm, worlds: arm.worlds.map((world, i) => (i < count ? world : undefined)) })),
});

/** The share of studies that report a winner after any number of seeds. */
function falsePositiveRate(hasWinner: (study: Study) => boolean): number {
  const studies = Array.from({ length: STUDIES }, (_, i) => nullStudy(`lucky ${i}`));
  const looks = Array.from({ length: SEEDS }, (_, i) => i + 1);
  return studies.filter((study) => looks.some((count) => hasWinner(firstSeeds(study, count)))).length / STUDIES;
}

describe("a study of 30 equivalent settings", () => {
  it("reports a false winner in at most 5 % of studies", () => {
    const hasWinner = (study: Study) => concludeStudy(study, { isSequential: true }).groups[0].outcome === "winner";
    expect(falsePositiveRate(hasWinner)).toBeLessThanOrEqual(0.05);
  });

  it("would exceed 10 % if settings were selected and evaluated on the same seeds", () => {
    const energies = ({ worlds }: Arm) => worlds.map((world) => world?.energyJ);
    const hasWinner = ({ arms: [mqtt, ...settings] }: Study) => {
      const compared = settings.map((arm) =>
        comparePaired(logRatios(energies(arm), energies(mqtt!)), { alpha: 0.05, margin: 0.05 }),
      );
      const [cheapest] = compared.toSorted((a, b) => a.mean - b.mean);
      // "first": the setting is significantly cheaper than MQTT.
      return cheapest!.outcome === "first";
    };
    expect(falsePositiveRate(hasWinner)).toBeGreaterThan(0.1);
  });
});
