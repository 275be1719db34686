/**
 * Conclusions of synthetic studies. An arm is one protocol at one setting, `position` a seed's index, and `world` overrides that seed's
 * metrics. `circumstances` has one finding per factor combination. Outcomes besides a winner or "equal": "open" (needs more seeds),
 * "undecided" (no seeds left), "alone" (only one side meets the reliability target), and "none" (nothing to compare or recommend).
 */
import { describe, expect, it } from "vitest";
import { type ConclusionOptions, concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import type { Study } from "../../../src/study/study.ts";
import { describeTestResult, leaderText } from "../../../src/views/conclusion/result-text.ts";
import { messages } from "../../wording/reports.ts";
import { type MadeArm, studyOf } from "./made-study.ts";

const conclusionOf = (study: Study, options?: ConclusionOptions) =>
  describeTestResult(study, concludeStudy(study, options));
const mqtt: MadeArm = { protocol: "mqtt", energyJ: 100 };
const resonance: MadeArm = { protocol: "resonance", energyJ: 80 };
const findingOf = (arms: readonly MadeArm[], seedsRun: number, seedsPlanned?: number) =>
  conclusionOf(studyOf(arms, seedsRun, seedsPlanned)).circumstances[0]!;
/** Settings of Resonance, from [threshold, energy in J, share of events missed]. */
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

describe("the conclusion of a study", () => {
  it.each([
    [80, "Resonance"],
    [120, "MQTT"],
    [100, "equal"],
  ])("with Resonance at %d J and MQTT at 100 J is: %s", (energyJ, outcome) => {
    const conclusion = conclusionOf(studyOf([mqtt, { ...resonance, energyJ }], 6));
    expect(conclusion.circumstances[0]!.outcome).toBe(outcome);
    expect(conclusion.isSettled).toBe(true);
  });

  it("is equal if both protocols use exactly the same energy", () => {
    const arms = [mqtt, resonance].map((arm) => ({ ...arm, world: () => ({ energyJ: 5 }) }));
    expect(findingOf(arms, 6)).toMatchObject({ outcome: "equal", comparison: { mean: 0 } });
  });

  it("is open with too few seeds, and undecided once the seed budget is spent", () => {
    // 4 of 20 planned seeds have run. A conclusion needs at least 6; `moreWorlds` is the number still needed.
    const early = findingOf([mqtt, resonance], 4, 20);
    expect([early.outcome, early.isSettled, early.moreWorlds]).toEqual(["open", false, 2]);
    expect(findingOf([mqtt, resonance], 1).moreWorlds).toBe(5);
    expect(findingOf([mqtt, resonance], 4).outcome).toBe("undecided");
    expect(conclusionOf(studyOf([mqtt, resonance], 4), { isSpent: false }).circumstances[0]!.outcome).toBe("open");
  });

  it("has no comparison with only one eligible side, or before any seed has run", () => {
    expect(findingOf([mqtt], 6).outcome).toBe("none");
    expect(findingOf([mqtt, { ...resonance, readsTruth: true }], 6).outcome).toBe("none");
    expect(findingOf([mqtt, resonance], 0, 6).comparison).toBeUndefined();
    expect(conclusionOf(studyOf([], 0)).circumstances).toEqual([]);
  });

  it("excludes failed runs", () => {
    const failing = { ...resonance, world: (position: number) => (position === 2 ? undefined : {}) };
    expect(findingOf([mqtt, failing], 6).outcome).toBe("undecided");
    expect(findingOf([mqtt, failing], 7)).toMatchObject({ outcome: "Resonance", comparison: { worlds: 6 } });
  });

  it("reports outlier seeds in a remark", () => {
    const withOutliers = { ...mqtt, energyJ: (position: number) => (position % 10 === 3 ? 300 : 100) };
    const { remarks } = findingOf([withOutliers, resonance], 20);
    // Seeds 3 and 13 are the outliers; without them the ratio is 80/100.
    expect(remarks).toEqual([expect.stringMatching(/2 outliers.* 0\.(79|80)/)]);
  });

  it("reports the ratio without the busiest tenth of the time if that tenth causes most of the difference", () => {
    const busy = (busiestTenthJ: number) => (position: number) => ({ energyJ: 100 + position / 10, busiestTenthJ });
    const even = { ...resonance, world: (position: number) => ({ energyJ: 80 + position / 10, busiestTenthJ: 8 }) };
    const found = findingOf([{ ...mqtt, world: busy(25) }, even], 7);
    // (80 − 8) ÷ (100 − 25) = 0.96.
    expect(found.remarks.join()).toMatch(/busiest tenth.* 0\.96/);
    expect(findingOf([{ ...mqtt, world: busy(10) }, even], 7).remarks).toEqual([]);
  });

  it("reports the number of seeds with a congested channel if they are a minority", () => {
    const loaded = (seeds: number) => ({
      ...resonance,
      world: (position: number) => ({ channelLoad: { mean: 0.1, max: position < seeds ? 0.9 : 0.1 } }),
    });
    const congestion = (seeds: number) => messages.find(findingOf([mqtt, loaded(seeds)], 7).remarks, "congestedSeeds");
    expect(congestion(2)).toMatchObject({ congested: "2", seeds: "7" });
    expect(congestion(6)).toBeUndefined();
  });

  it("reports a third protocol that uses less energy than both MQTT and Resonance", () => {
    const deadband = { protocol: "deadband", energyJ: 60 };
    const found = findingOf([mqtt, resonance, deadband], 10);
    expect(found.outcome).toBe("Resonance");
    expect(found.third).toMatchObject({ arm: { protocol: "deadband" }, comparison: { outcome: "first" } });
    // 60 J ÷ 80 J = 0.75.
    expect(found.remarks).toEqual([expect.stringMatching(/^Raw UDP.* 0\.7[45]/)]);
  });

  it("stays open while a third protocol seems to use less energy, but not significantly", () => {
    const noisy = (low: number) => ({
      protocol: "deadband",
      energyJ: (i: number) => (i % 2 === 0 ? low : 110),
    });
    const found = findingOf([mqtt, resonance, noisy(20)], 10, 20);
    expect([found.outcome, found.rivals.map(({ arm }) => arm.protocol)]).toEqual(["open", ["deadband", "resonance"]]);
    expect(findingOf([mqtt, resonance, noisy(70)], 10, 20).outcome).toBe("Resonance");
  });
});

describe("the best setting of each protocol", () => {
  it("is selected on held-out seeds, among the settings that meet the reliability target", () => {
    const found = findingOf([mqtt, ...thresholds], 8);
    expect(found.rivals.map(({ arm }) => arm.choices)).toEqual([{ "protocols.resonance.threshold": "0.2" }, {}]);
    // Every fourth seed selects the setting (`choosingWorlds`); the other six evaluate it.
    expect(found).toMatchObject({ outcome: "Resonance", choosingWorlds: 2, comparison: { worlds: 6 } });
  });

  it("has an estimate of the seeds still needed before any evaluation seed has run", () => {
    expect(findingOf([mqtt, ...thresholds], 1)).toMatchObject({ comparison: { worlds: 0 }, moreWorlds: 7 });
  });

  it("does not benefit from noise in the selection seeds", () => {
    // Each of 20 equivalent settings is best on one seed by chance.
    const lucky = Array.from(
      { length: 20 },
      (_, i): MadeArm => ({
        protocol: "resonance",
        choices: { "protocols.resonance.threshold": i },
        energyJ: (position) => (position === i ? 50 : 100),
      }),
    );
    expect(findingOf([mqtt, ...lucky], 12).outcome).toBe("equal");
  });

  it("needs no selection seeds if each protocol has one setting", () => {
    expect(findingOf([mqtt, resonance], 6)).toMatchObject({ choosingWorlds: 0, comparison: { worlds: 6 } });
  });
});

describe("missed events", () => {
  const missing = (missedIn: (position: number) => number): MadeArm => ({
    ...resonance,
    world: (position) => ({ events: 10, trueEvents: 10, missedEvents: missedIn(position) }),
  });

  it("do not disqualify a protocol that misses one event in six seeds", () => {
    const found = findingOf([mqtt, missing((position) => (position === 2 ? 1 : 0))], 6);
    expect(found.outcome).toBe("Resonance");
    // "counts": it meets the target. Six seeds have 60 events.
    expect(found.rivals[0]).toMatchObject({ state: "counts", missedShare: 1 / 60 });
  });

  it("keep the conclusion open until they are significant, and then disqualify the protocol", () => {
    const unreliable = missing(() => 4);
    expect(findingOf([mqtt, unreliable], 6, 20)).toMatchObject({ outcome: "open", isSettled: false });
    const found = findingOf([mqtt, unreliable], 10);
    expect(found).toMatchObject({ outcome: "alone", isSettled: true });
    expect(found.rivals[0].failure).toMatchObject({ failing: "missed", share: 0.4, best: 0 });
  });

  it("do not affect the outcome if that protocol uses more energy anyway", () => {
    expect(findingOf([{ ...mqtt, energyJ: 50 }, missing(() => 4)], 6).outcome).toBe("MQTT");
  });

  it("leave no recommendation if all protocols miss more than 10 %", () => {
    const unreliable = (arm: MadeArm, missedEvents: number) => ({
      ...arm,
      world: () => ({ events: 100, trueEvents: 100, missedEvents }),
    });
    const found = findingOf([unreliable(mqtt, 40), unreliable(resonance, 40)], 12);
    expect(found.outcome).toBe("none");
    expect(found.rivals.map(({ failure }) => [failure.share, failure.allowed])).toEqual([
      [0.4, 0.1],
      [0.4, 0.1],
    ]);
    expect(findingOf([unreliable(mqtt, 10), unreliable(resonance, 10)], 12).outcome).toBe("Resonance");
  });

  it("are tested at a stricter significance level each time the selected setting changes", () => {
    // Seed 0 selects the first setting. From seed 4 on the second is selected, which misses too many events on the evaluation seeds.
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
    const outcomeIn = (seeds: number, arms: readonly MadeArm[]) => findingOf([mqtt, ...arms], seeds).outcome;
    // A setting selected from the start is disqualified after eight evaluation seeds; a later selection takes more.
    const always = { ...second!, energyJ: 20 };
    expect([outcomeIn(12, [first!, always]), outcomeIn(12, [first!, second!])]).toEqual(["alone", "undecided"]);
    expect(outcomeIn(20, [first!, second!])).toBe("alone");
  });

  it("are not the only failure: a low PDR or no transmissions also disqualify", () => {
    const undelivered = { ...resonance, world: () => ({ deliveries: 6_000, deliveryRatio: 0.5 }) };
    const silent = { ...resonance, world: () => ({ transmissions: 0 }) };
    expect(findingOf([mqtt, undelivered], 10).rivals[0].failure).toMatchObject({ failing: "undelivered", share: 0.5 });
    expect(findingOf([mqtt, silent], 10).rivals[0].failure).toMatchObject({ failing: "silent" });
  });
});

describe("several factor combinations", () => {
  const losses = [0, 0.1, 0.2].flatMap((loss) => {
    const circumstances = { "channel.loss": loss };
    return [
      { ...mqtt, circumstances },
      { ...resonance, circumstances, energyJ: loss === 0.2 ? 130 : 80 },
    ];
  });

  it("have one conclusion each, and share the error probability", () => {
    // Six seeds settle one combination, but not three.
    expect(conclusionOf(studyOf(losses, 6)).isSettled).toBe(false);
    const conclusion = conclusionOf(studyOf(losses, 8));
    expect(conclusion.isSettled).toBe(true);
    expect(conclusion.circumstances.map(({ outcome }) => outcome)).toEqual(["Resonance", "Resonance", "MQTT"]);
  });

  it("have an interim leader while the study is running", () => {
    expect(leaderText(studyOf(losses, 1, 8))).toBe("Resonance leads in 2 of 3");
    expect(leaderText(studyOf([mqtt, resonance], 1, 8))).toMatch(/^Resonance .* 0\.(79|80).* MQTT$/);
    expect(leaderText(studyOf([mqtt, resonance], 0, 8))).toBeUndefined();
  });
});
