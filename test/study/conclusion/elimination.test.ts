/**
 * A sweep stops simulating an arm (one protocol at one setting) that costs at least 1.5 times as much as another on every seed, once
 * two seeds have run. The second argument of `studyOf` is the number of seeds.
 */
import { describe, expect, it } from "vitest";
import { ELIMINATION_MIN_SEEDS } from "../../../src/run/statistics/paired-comparison.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { findBeatenArms } from "../../../src/study/conclusion/elimination.ts";
import type { Study } from "../../../src/study/study.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { type MadeArm, studyOf } from "./made-study.ts";

const periodic: MadeArm = { protocol: "mqtt", energyJ: 30 };
const deadband: MadeArm = { protocol: "mqtt-deadband", energyJ: 10 };
const resonance: MadeArm = { protocol: "resonance", energyJ: 10.1 };
const missesAlarms = () => ({ missedEvents: 100, events: 1000, trueEvents: 1000 });

function eliminated(study: Study, seeds = ELIMINATION_MIN_SEEDS): readonly string[] {
  const beaten = findBeatenArms(study, seeds);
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
  it("drops a protocol that costs far more than another of its family on every seed, after the minimum number of seeds", () => {
    const arms = [periodic, deadband, resonance];
    expect(eliminated(studyOf(arms, 1))).toEqual([]);
    expect(eliminated(studyOf(arms, 1), 1)).toEqual(["mqtt"]);
    expect(eliminated(studyOf(arms, 2))).toEqual(["mqtt"]);
    const once = { ...periodic, energyJ: (position: number) => (position === 2 ? 11 : 30) };
    expect(eliminated(studyOf([once, deadband, resonance], 3))).toEqual([]);
  });

  it("never drops the only MQTT or the only Resonance variant", () => {
    expect(eliminated(studyOf([periodic, resonance], 4))).toEqual([]);
    expect(eliminated(studyOf([periodic, resonance, { protocol: "deadband", energyJ: 10 }], 4))).toEqual([]);
    const other: MadeArm = { protocol: "send-all", energyJ: 30 };
    expect(eliminated(studyOf([other, deadband, resonance], 4))).toEqual(["send-all"]);
  });

  it("keeps a protocol as the detection baseline if the cheaper ones miss alarms", () => {
    expect(eliminated(studyOf([periodic, { ...deadband, world: missesAlarms }, resonance], 4))).toEqual([]);
  });

  it("keeps a protocol whose results show that another misses the reliability target", () => {
    // Resonance would meet the target relative to MQTT with deadband, but not relative to plain MQTT, which misses nothing.
    // The target allows 2 percentage points more misses than the best: 3.3 % is within that of 1.5 %, but not of 0.
    const missing = (share: number) => () => ({ missedEvents: 1000 * share, events: 1000, trueEvents: 1000 });
    const arms = [
      periodic,
      { ...deadband, world: missing(0.015) },
      { ...resonance, energyJ: 8, world: missing(0.033) },
    ];
    expect(eliminated(studyOf(arms, 4))).toEqual([]);
    const reliable = [periodic, deadband, { ...resonance, energyJ: 8, world: missing(0.033) }];
    expect(eliminated(studyOf(reliable, 4))).toEqual(["mqtt"]);
  });

  it("keeps a protocol that an expectation refers to", () => {
    expect(eliminated({ ...studyOf([periodic, deadband, resonance], 4), expect: ["mqtt energy < 40 J"] })).toEqual([]);
  });

  it("changes neither the conclusion nor the headline", () => {
    const complete = studyOf([periodic, deadband, resonance, { protocol: "deadband", energyJ: 12 }], 12);
    const truncated = withDrops(complete);
    expect(truncated).not.toEqual(complete);
    const [all, few] = [complete, truncated].map((study) => concludeStudy(study));
    expect(few!.circumstances).toEqual(all!.circumstances);
    const [before, now] = [complete, truncated].map((study) => buildStudyView(study, concludeStudy(study)));
    expect(now!.answer.headline).toBe(before!.answer.headline);
    expect(now!.savings.map(({ part, from, to }) => [part, from, to])).toEqual(
      before!.savings.map(({ part, from, to }) => [part, from, to]),
    );
    // A comparison with the eliminated arm has only its two seeds.
    expect(now!.savings.map(({ comparison }) => comparison.worlds)).toContain(2);
    expect(now!.confidence).toHaveLength(before!.confidence.length + 1);
  });
});
