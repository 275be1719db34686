import { describe, expect, it } from "vitest";
import { ELIMINATION_MIN_SEEDS } from "../../../src/run/statistics/paired-comparison.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { findBeatenArms } from "../../../src/study/conclusion/elimination.ts";
import type { Study } from "../../../src/study/study.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { type MadeArm, studyOf } from "./made-study.ts";

const loud: MadeArm = { protocol: "mqtt", energyJ: 30 };
const quiet: MadeArm = { protocol: "mqtt-deadband", energyJ: 10 };
const resonance: MadeArm = { protocol: "resonance", energyJ: 10.1 };
const deaf = () => ({ missedEvents: 100, events: 1000, trueEvents: 1000 });

function namesOf(study: Study, worlds = ELIMINATION_MIN_SEEDS): readonly string[] {
  const beaten = findBeatenArms(study, worlds);
  return study.arms.filter(({ id }) => beaten.has(id)).map(({ protocol }) => protocol);
}

/** The study as a sweep leaves it: beaten arms have no further worlds. */
function withDrops(study: Study): Study {
  const beaten = findBeatenArms(study, ELIMINATION_MIN_SEEDS);
  const arms = study.arms.map((arm) => {
    if (!beaten.has(arm.id)) return arm;
    const worlds = arm.worlds.map((world, place) => (place < ELIMINATION_MIN_SEEDS ? world : undefined));
    return { ...arm, worlds, droppedAfter: ELIMINATION_MIN_SEEDS };
  });
  return { ...study, arms };
}

describe("a protocol that is clearly beaten", () => {
  it("needs far more than another of its side, in every world and in more than one", () => {
    const arms = [loud, quiet, resonance];
    expect(namesOf(studyOf(arms, 1))).toEqual([]);
    expect(namesOf(studyOf(arms, 1), 1)).toEqual(["mqtt"]);
    expect(namesOf(studyOf(arms, 2))).toEqual(["mqtt"]);
    const once = { ...loud, energyJ: (position: number) => (position === 2 ? 11 : 30) };
    expect(namesOf(studyOf([once, quiet, resonance], 3))).toEqual([]);
  });

  it("is not the only one of MQTT or Resonance, between which people decide", () => {
    expect(namesOf(studyOf([loud, resonance], 4))).toEqual([]);
    expect(namesOf(studyOf([loud, resonance, { protocol: "deadband", energyJ: 10 }], 4))).toEqual([]);
    const other: MadeArm = { protocol: "send-all", energyJ: 30 };
    expect(namesOf(studyOf([other, quiet, resonance], 4))).toEqual(["send-all"]);
  });

  it("stays where those that need less miss alarms: it is the measure of what can be noticed", () => {
    expect(namesOf(studyOf([loud, { ...quiet, world: deaf }, resonance], 4))).toEqual([]);
  });

  it("stays where it shows that another one falls short", () => {
    // Beside MQTT with deadband alone, Resonance would do the work; beside MQTT, which misses nothing, it does not.
    const missing = (share: number) => () => ({ missedEvents: 1000 * share, events: 1000, trueEvents: 1000 });
    const arms = [loud, { ...quiet, world: missing(0.015) }, { ...resonance, energyJ: 8, world: missing(0.033) }];
    expect(namesOf(studyOf(arms, 4))).toEqual([]);
    const attentive = [loud, quiet, { ...resonance, energyJ: 8, world: missing(0.033) }];
    expect(namesOf(studyOf(attentive, 4))).toEqual(["mqtt"]);
  });

  it("stays where a scenario expects something of it", () => {
    expect(namesOf({ ...studyOf([loud, quiet, resonance], 4), expect: ["mqtt energy < 40 J"] })).toEqual([]);
  });

  it("changes neither the verdict nor what is said of it by having no further worlds", () => {
    const whole = studyOf([loud, quiet, resonance, { protocol: "deadband", energyJ: 12 }], 12);
    const short = withDrops(whole);
    expect(short).not.toEqual(whole);
    const [all, few] = [whole, short].map((study) => concludeStudy(study));
    expect(few!.circumstances).toEqual(all!.circumstances);
    const [before, now] = [whole, short].map((study) => buildStudyView(study, concludeStudy(study)));
    expect(now!.answer.headline).toBe(before!.answer.headline);
    expect(now!.savings.map(({ part, from, to }) => [part, from, to])).toEqual(
      before!.savings.map(({ part, from, to }) => [part, from, to]),
    );
    expect(now!.savings.map(({ comparison }) => comparison.worlds)).toContain(2);
    expect(now!.confidence).toHaveLength(before!.confidence.length + 1);
  });
});
