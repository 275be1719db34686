/**
 * A sweep stops simulating an arm (one protocol at one setting) that costs at least 1.5 times as much as another on every seed, once
 * two seeds have run. The studies are synthetic: an arm misses no alarm unless its `world` overrides the metrics of its runs.
 */

import { describe, expect, it } from "vitest";
import { ELIMINATION_MIN_SEEDS } from "../../../src/run/statistics/paired-comparison.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { toConclusion } from "../../../src/study/conclusion/conclusion-data.ts";
import { findBeatenArms } from "../../../src/study/conclusion/elimination.ts";
import type { Study } from "../../../src/study/study.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { type MadeArm, studyOf as syntheticStudy } from "./made-study.ts";

const studyOf = (arms: readonly MadeArm[], { seeds }: { seeds: number }) => syntheticStudy(arms, seeds);

const periodic: MadeArm = { protocol: "mqtt", energyJ: 30 };
const deadband: MadeArm = { protocol: "mqtt-deadband", energyJ: 10 };
const resonance: MadeArm = { protocol: "resonance", energyJ: 10.1 };
const missesAlarms = () => ({ missedEvents: 100, events: 1000, trueEvents: 1000 });

function eliminated(study: Study, { minSeeds = ELIMINATION_MIN_SEEDS } = {}): readonly string[] {
  const beaten = findBeatenArms(study, minSeeds);
  return study.arms.filter(({ id }) => beaten.has(id)).map(({ protocol }) => protocol);
}

/** The study as a sweep leaves it: eliminated arms have no results for later seeds. */
function withDrops(study: Study): Study {
  const beaten = findBeatenArms(study, ELIMINATION_MIN_SEEDS);
  const arms = study.arms.map((arm) => {
    if (!beaten.has(arm.id)) return arm;
    const worlds = arm.worlds.map((world, place) => (place < ELIMINATION_MIN_SEEDS ? world : undefined));
    return { ...arm, worlds, droppedAfter: ELIMINATION_MIN_SEEDS };
  });
  return { ...study, arms };
}

describe("early elimination", () => {
  it("drops a protocol that costs far more than two others on every seed, after the minimum number of seeds", () => {
    const arms = [periodic, deadband, resonance];
    expect(eliminated(studyOf(arms, { seeds: 1 }))).toEqual([]);
    expect(eliminated(studyOf(arms, { seeds: 1 }), { minSeeds: 1 })).toEqual(["mqtt"]);
    expect(eliminated(studyOf(arms, { seeds: 2 }))).toEqual(["mqtt"]);
    const cheapOnOneSeed = { ...periodic, energyJ: (position: number) => (position === 2 ? 11 : 30) };
    expect(eliminated(studyOf([cheapOnOneSeed, deadband, resonance], { seeds: 3 }))).toEqual([]);
  });

  it.each([
    [12, ["mqtt"]],
    [90, []],
  ])("keeps the runner-up, even in the winner's family (Resonance at %d J)", (energyJ, expected) => {
    expect(eliminated(studyOf([periodic, deadband, { ...resonance, energyJ }], { seeds: 4 }))).toEqual(expected);
  });

  it("never drops the only MQTT or the only Resonance variant", () => {
    expect(eliminated(studyOf([periodic, resonance], { seeds: 4 }))).toEqual([]);
    expect(eliminated(studyOf([periodic, resonance, { protocol: "deadband", energyJ: 10 }], { seeds: 4 }))).toEqual([]);
    const other: MadeArm = { protocol: "send-all", energyJ: 30 };
    expect(eliminated(studyOf([other, deadband, resonance], { seeds: 4 }))).toEqual(["send-all"]);
  });

  it("keeps a protocol as the detection baseline if the cheaper ones miss alarms", () => {
    expect(eliminated(studyOf([periodic, { ...deadband, world: missesAlarms }, resonance], { seeds: 4 }))).toEqual([]);
  });

  it("keeps a protocol whose results show that another misses the reliability target", () => {
    // Resonance would meet the target relative to MQTT (deadband), but not relative to plain MQTT, which misses nothing.
    // The target allows 2 percentage points more misses than the best: 3.3 % is within that of 1.5 %, but not of 0.
    const missing = (share: number) => () => ({ missedEvents: 1000 * share, events: 1000, trueEvents: 1000 });
    const arms = [
      periodic,
      { ...deadband, world: missing(0.015) },
      { protocol: "mqtt-sn", energyJ: 11, world: missing(0.015) },
      { ...resonance, energyJ: 8, world: missing(0.033) },
    ];
    expect(eliminated(studyOf(arms, { seeds: 4 }))).toEqual([]);
    const reliable = [
      periodic,
      deadband,
      { protocol: "mqtt-sn", energyJ: 11 },
      { ...resonance, energyJ: 8, world: missing(0.033) },
    ];
    expect(eliminated(studyOf(reliable, { seeds: 4 }))).toEqual(["mqtt"]);
  });

  it("keeps a protocol that an expectation refers to", () => {
    expect(
      eliminated({ ...studyOf([periodic, deadband, resonance], { seeds: 4 }), expect: ["mqtt energy < 40 J"] }),
    ).toEqual([]);
  });

  it("changes neither the conclusion nor the headline", () => {
    const complete = {
      ...studyOf([periodic, deadband, resonance, { protocol: "deadband", energyJ: 12 }], { seeds: 12 }),
      isUntilCertain: true,
    };
    const truncated = withDrops(complete);
    expect(truncated).not.toEqual(complete);
    // An eliminated protocol has fewer seeds, and so other figures.
    const eliminatedOnes = eliminated(complete);
    const withoutEliminated = (study) =>
      toConclusion(concludeStudy(study)).groups.map(({ protocols, ...group }) => ({
        ...group,
        protocols: protocols.filter(({ protocol }) => !eliminatedOnes.includes(protocol)),
      }));
    expect(withoutEliminated(complete)[0].protocols.length).toBeGreaterThan(1);
    expect(withoutEliminated(truncated)).toEqual(withoutEliminated(complete));
    const [completeView, truncatedView] = [complete, truncated].map((study) =>
      buildStudyView(study, concludeStudy(study)),
    );
    expect(truncatedView.answer.headline).toBe(completeView.answer.headline);
    const savingsIn = (view) => view.savings.map(({ part, from, to }) => ({ part, from, to }));
    expect(savingsIn(truncatedView)).toEqual(savingsIn(completeView));
    // A comparison with the eliminated arm has only its two seeds (`worlds`), and the report gains one note.
    expect(truncatedView.savings.map(({ comparison }) => comparison.worlds)).toContain(2);
    expect(truncatedView.confidence).toHaveLength(completeView.confidence.length + 1);
  });
});
