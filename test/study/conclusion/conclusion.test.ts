import { describe, expect, it } from "vitest";
import { type ConclusionOptions, concludeStudy as judgedStudy } from "../../../src/study/conclusion/conclusion.ts";
import type { Study } from "../../../src/study/study.ts";
import { describeTestResult, leaderText } from "../../../src/views/conclusion/result-text.ts";
import { type MadeArm, studyOf } from "./made-study.ts";

const verdictOfStudy = (study: Study, options?: ConclusionOptions) =>
  describeTestResult(study, judgedStudy(study, options));
const mqtt: MadeArm = { protocol: "mqtt", energyJ: 100 };
const resonance: MadeArm = { protocol: "resonance", energyJ: 80 };
const only = (arms: readonly MadeArm[], worlds: number, seeds?: number) =>
  verdictOfStudy(studyOf(arms, worlds, seeds)).circumstances[0]!;
const thresholds = [
  ["0.1", 90, 0],
  ["0.2", 80, 0],
  ["0.4", 50, 0.3],
].map(
  ([threshold, energyJ, missed]): MadeArm => ({
    protocol: "resonance",
    choices: { "protocols.resonance.threshold": threshold! },
    energyJ: energyJ as number,
    world: () => ({ events: 100, trueEvents: 100, missedEvents: 100 * (missed as number) }),
  }),
);

describe("the verdict of a study", () => {
  it.each([
    [80, "Resonance"],
    [120, "MQTT"],
    [100, "equal"],
  ])("with Resonance at %d J against 100 J", (energyJ, outcome) => {
    const verdict = verdictOfStudy(studyOf([mqtt, { ...resonance, energyJ }], 6));
    expect(verdict.circumstances[0]!.outcome).toBe(outcome);
    expect(verdict.isSettled).toBe(true);
  });

  it("calls two equal that need exactly the same", () => {
    const arms = [mqtt, resonance].map((arm) => ({ ...arm, world: () => ({ energyJ: 5 }) }));
    expect(only(arms, 6)).toMatchObject({ outcome: "equal", comparison: { mean: 0 } });
  });

  it("is open while worlds are few, and undecided once the budget is spent", () => {
    const early = only([mqtt, resonance], 4, 20);
    expect([early.outcome, early.isSettled, early.moreWorlds]).toEqual(["open", false, 2]);
    expect(only([mqtt, resonance], 1).moreWorlds).toBe(5);
    expect(only([mqtt, resonance], 4).outcome).toBe("undecided");
    expect(verdictOfStudy(studyOf([mqtt, resonance], 4), { isSpent: false }).circumstances[0]!.outcome).toBe("open");
  });

  it("has nothing to compare with one side, and says nothing of worlds not yet run", () => {
    expect(only([mqtt], 6).outcome).toBe("none");
    expect(only([mqtt, { ...resonance, readsTruth: true }], 6).outcome).toBe("none");
    expect(only([mqtt, resonance], 0, 6).comparison).toBeUndefined();
    expect(verdictOfStudy(studyOf([], 0)).circumstances).toEqual([]);
  });

  it("leaves out worlds that failed", () => {
    const failing = { ...resonance, world: (position: number) => (position === 2 ? undefined : {}) };
    expect(only([mqtt, failing], 6).outcome).toBe("undecided");
    expect(only([mqtt, failing], 7)).toMatchObject({ outcome: "Resonance", comparison: { worlds: 6 } });
  });

  it("says what a few worlds add", () => {
    const stormy = { ...mqtt, energyJ: (position: number) => (position % 10 === 3 ? 300 : 100) };
    const { remarks } = only([stormy, resonance], 20);
    expect(remarks).toEqual([expect.stringMatching(/2 outliers.* 0\.(79|80)/)]);
  });

  it("says that a few hours decide where they make most of the difference", () => {
    const busy = (busiestTenthJ: number) => (position: number) => ({ energyJ: 100 + position / 10, busiestTenthJ });
    const even = { ...resonance, world: (position: number) => ({ energyJ: 80 + position / 10, busiestTenthJ: 8 }) };
    const found = only([{ ...mqtt, world: busy(25) }, even], 7);
    expect(found.remarks.join()).toMatch(/busiest tenth.* 0\.96/);
    expect(only([{ ...mqtt, world: busy(10) }, even], 7).remarks).toEqual([]);
  });

  it("says in how many worlds the channel is congested, where that is a minority", () => {
    const loaded = (worlds: number) => ({
      ...resonance,
      world: (position: number) => ({ channelLoad: { mean: 0.1, max: position < worlds ? 0.9 : 0.1 } }),
    });
    expect(only([mqtt, loaded(2)], 7).remarks.join()).toContain("2 of 7");
    expect(only([mqtt, loaded(6)], 7).remarks.join()).not.toContain("congested");
  });

  it("names who is neither where it needs still less", () => {
    const deadband = { protocol: "deadband", energyJ: 60 };
    const found = only([mqtt, resonance, deadband], 10);
    expect(found.outcome).toBe("Resonance");
    expect(found.third).toMatchObject({ arm: { protocol: "deadband" }, comparison: { outcome: "first" } });
    expect(found.remarks).toEqual([expect.stringMatching(/^Raw UDP.* 0\.7[45]/)]);
  });

  it("recommends nobody while who is neither seems to need less, and that is not certain", () => {
    const unsteady = (low: number) => ({
      protocol: "deadband",
      energyJ: (i: number) => (i % 2 === 0 ? low : 110),
    });
    const found = only([mqtt, resonance, unsteady(20)], 10, 20);
    expect([found.outcome, found.rivals.map(({ arm }) => arm.protocol)]).toEqual(["open", ["deadband", "resonance"]]);
    expect(only([mqtt, resonance, unsteady(70)], 10, 20).outcome).toBe("Resonance");
  });
});

describe("each protocol at its best setting", () => {
  it("is chosen in other worlds than those that judge it, among settings that do the work", () => {
    const found = only([mqtt, ...thresholds], 8);
    expect(found.rivals.map(({ arm }) => arm.choices)).toEqual([{ "protocols.resonance.threshold": "0.2" }, {}]);
    expect(found).toMatchObject({ outcome: "Resonance", choosingWorlds: 2, comparison: { worlds: 6 } });
  });

  it("says how many worlds are missing while none has judged", () => {
    expect(only([mqtt, ...thresholds], 1)).toMatchObject({ comparison: { worlds: 0 }, moreWorlds: 7 });
  });

  it("gains nothing from luck in the worlds that choose", () => {
    // Each of twenty equal settings is lucky in one of the worlds.
    const lucky = Array.from(
      { length: 20 },
      (_, i): MadeArm => ({
        protocol: "resonance",
        choices: { "protocols.resonance.threshold": i },
        energyJ: (position) => (position === i ? 50 : 100),
      }),
    );
    expect(only([mqtt, ...lucky], 12).outcome).toBe("equal");
  });

  it("does not waste worlds where there is nothing to choose", () => {
    expect(only([mqtt, resonance], 6)).toMatchObject({ choosingWorlds: 0, comparison: { worlds: 6 } });
  });
});

describe("missed events", () => {
  const missing = (missedIn: (position: number) => number): MadeArm => ({
    ...resonance,
    world: (position) => ({ events: 10, trueEvents: 10, missedEvents: missedIn(position) }),
  });

  it("disqualify nobody by one event on one seed in five", () => {
    const found = only([mqtt, missing((position) => (position === 2 ? 1 : 0))], 6);
    expect(found.outcome).toBe("Resonance");
    expect(found.rivals[0]).toMatchObject({ state: "counts", missedShare: 1 / 60 });
  });

  it("keep a verdict open while they may be chance, and then disqualify", () => {
    const deaf = missing(() => 4);
    expect(only([mqtt, deaf], 6, 20)).toMatchObject({ outcome: "open", isSettled: false });
    const found = only([mqtt, deaf], 10);
    expect(found).toMatchObject({ outcome: "alone", isSettled: true });
    expect(found.rivals[0].failure).toMatchObject({ failing: "missed", share: 0.4, best: 0 });
  });

  it("of the one that needs more anyway change nothing", () => {
    expect(only([{ ...mqtt, energyJ: 50 }, missing(() => 4)], 6).outcome).toBe("MQTT");
  });

  it("leave nobody to recommend where all miss more than one in ten", () => {
    const deaf = (arm: MadeArm, missedEvents: number) => ({
      ...arm,
      world: () => ({ events: 100, trueEvents: 100, missedEvents }),
    });
    const found = only([deaf(mqtt, 40), deaf(resonance, 40)], 12);
    expect(found.outcome).toBe("none");
    expect(found.rivals.map(({ failure }) => [failure.share, failure.allowed])).toEqual([
      [0.4, 0.1],
      [0.4, 0.1],
    ]);
    expect(only([deaf(mqtt, 10), deaf(resonance, 10)], 12).outcome).toBe("Resonance");
  });

  it("are held against each new choice of a side with a smaller probability of an error", () => {
    // World 0 chooses the first setting, world 4 and all after it the second, which misses too much in the others.
    const later = (position: number) => position >= 4;
    const [first, second] = [0.1, 0.2].map(
      (threshold): MadeArm => ({
        protocol: "resonance",
        choices: { "protocols.resonance.threshold": threshold },
        energyJ: (position) => (threshold === 0.1 ? 80 : later(position) ? 20 : 90),
        world: (position) => ({
          events: 10,
          trueEvents: 10,
          missedEvents: threshold === 0.2 && position % 4 !== 0 ? 4 : 0,
        }),
      }),
    );
    const outcomeIn = (worlds: number, arms: readonly MadeArm[]) => only([mqtt, ...arms], worlds).outcome;
    // The only choice is called out after eight judging worlds, the second one later.
    const always = { ...second!, energyJ: 20 };
    expect([outcomeIn(12, [first!, always]), outcomeIn(12, [first!, second!])]).toEqual(["alone", "undecided"]);
    expect(outcomeIn(20, [first!, second!])).toBe("alone");
  });

  it("count as much as deliveries and silence", () => {
    const unheard = { ...resonance, world: () => ({ deliveries: 6_000, deliveryRatio: 0.5 }) };
    const silent = { ...resonance, world: () => ({ transmissions: 0 }) };
    expect(only([mqtt, unheard], 10).rivals[0].failure).toMatchObject({ failing: "undelivered", share: 0.5 });
    expect(only([mqtt, silent], 10).rivals[0].failure).toMatchObject({ failing: "silent" });
  });
});

describe("several sets of circumstances", () => {
  const losses = [0, 0.1, 0.2].flatMap((loss) => {
    const circumstances = { "channel.loss": loss };
    return [
      { ...mqtt, circumstances },
      { ...resonance, circumstances, energyJ: loss === 0.2 ? 130 : 80 },
    ];
  });

  it("have a verdict each, and share the probability of an error", () => {
    expect(verdictOfStudy(studyOf(losses, 6)).isSettled).toBe(false);
    const verdict = verdictOfStudy(studyOf(losses, 8));
    expect(verdict.isSettled).toBe(true);
    expect(verdict.circumstances.map(({ outcome }) => outcome)).toEqual(["Resonance", "Resonance", "MQTT"]);
  });

  it("have a leader while they are under way", () => {
    expect(leaderText(studyOf(losses, 1, 8))).toBe("Resonance leads in 2 of 3");
    expect(leaderText(studyOf([mqtt, resonance], 1, 8))).toMatch(/^Resonance .* 0\.(79|80).* MQTT$/);
    expect(leaderText(studyOf([mqtt, resonance], 0, 8))).toBeUndefined();
  });
});
