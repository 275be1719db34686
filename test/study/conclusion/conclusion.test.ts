/**
 * Decisions of the sequential test on synthetic studies. An arm is one protocol at one setting; its `world` overrides the metrics of a seed, and `worlds`
 * counts seeds. A decision has one group per factor combination, whose `entries` are the protocols, the best eligible one first.
 */
import { describe, expect, it } from "vitest";
import { type ConclusionOptions, concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { isCertain } from "../../../src/study/conclusion/index.ts";
import type { Study } from "../../../src/study/study.ts";
import { leaderText, leadSentences } from "../../../src/views/conclusion/result-text.ts";
import { armNames } from "../../../src/views/protocols/arm-names.ts";
import { type MadeArm, studyOf } from "./made-study.ts";

const conclusionOf = (study: Study, options?: ConclusionOptions) =>
  concludeStudy(study, { isSequential: true, ...options });
/** The winner's name, or else the outcome. */
const resultOf = ({ outcome, leaders }) => (outcome === "winner" ? leaders[0].arm.protocol : outcome);
const mqtt: MadeArm = { protocol: "mqtt", energyJ: 100 };
const resonance: MadeArm = { protocol: "resonance", energyJ: 80 };
/** The only group after `seeds` seeds, out of `planned` (by default, no more). `lead` tests its first entry against the second. */
function findingOf(arms: readonly MadeArm[], { seeds, planned = seeds }: { seeds: number; planned?: number }) {
  const study = studyOf(arms, seeds, planned);
  const [group] = conclusionOf(study).groups;
  return {
    ...group,
    result: resultOf(group),
    lead: group.leads.get(group.entries[1]),
    remarks: leadSentences(group, armNames(study), study).slice(1),
  };
}
const resonanceSettings = [
  { threshold: "0.1", energyJ: 90, missedEvents: 0 },
  { threshold: "0.2", energyJ: 80, missedEvents: 0 },
  { threshold: "0.4", energyJ: 50, missedEvents: 30 },
].map(
  ({ threshold, energyJ, missedEvents }): MadeArm => ({
    protocol: "resonance",
    choices: { "protocols.resonance.threshold": threshold },
    energyJ,
    world: () => ({ events: 100, trueEvents: 100, missedEvents }),
  }),
);

describe("the conclusion of a study", () => {
  it.each([
    [80, "resonance"],
    [120, "mqtt"],
    [100, "tie"],
  ])("with Resonance at %d J and MQTT at 100 J is: %s", (energyJ, outcome) => {
    const conclusion = conclusionOf(studyOf([mqtt, { ...resonance, energyJ }], 6));
    expect(resultOf(conclusion.groups[0])).toBe(outcome);
    expect(isCertain(conclusion)).toBe(true);
  });

  it("is a tie if both protocols use exactly the same energy", () => {
    const arms = [mqtt, resonance].map((arm) => ({ ...arm, world: () => ({ energyJ: 5 }) }));
    expect(findingOf(arms, { seeds: 6 })).toMatchObject({ outcome: "tie", lead: { mean: 0 } });
  });

  it("is undecided with too few seeds, and knows whether more will follow", () => {
    // A conclusion needs at least 6 seeds.
    const early = findingOf([mqtt, resonance], { seeds: 4, planned: 20 });
    expect(early).toMatchObject({ outcome: "undecided", isSpent: false });
    expect(early.lead.forecastSeeds()).toBe(2);
    expect(findingOf([mqtt, resonance], { seeds: 1 }).lead.forecastSeeds()).toBe(5);
    expect(findingOf([mqtt, resonance], { seeds: 4 })).toMatchObject({ outcome: "undecided", isSpent: true });
    const withBudgetLeft = conclusionOf(studyOf([mqtt, resonance], 4), { isSpent: false });
    expect(withBudgetLeft.groups[0]).toMatchObject({ outcome: "undecided", isSpent: false });
  });

  it("has no comparison with a single protocol, beside one that reads the truth, or before any seed has run", () => {
    expect(findingOf([mqtt], { seeds: 6 }).lead).toBeUndefined();
    const { entries } = findingOf([mqtt, { ...resonance, readsTruth: true }], { seeds: 6 });
    expect(entries.flatMap(({ arm, state }) => (state === "out" ? [] : arm.protocol))).toEqual(["mqtt"]);
    expect(findingOf([mqtt, resonance], { seeds: 0, planned: 6 })).toMatchObject({
      outcome: "undecided",
      lead: undefined,
    });
    expect(conclusionOf(studyOf([], 0)).groups).toEqual([]);
  });

  it("excludes failed runs", () => {
    const failing = { ...resonance, world: (seedIndex: number) => (seedIndex === 2 ? undefined : {}) };
    expect(findingOf([mqtt, failing], { seeds: 6 }).outcome).toBe("undecided");
    expect(findingOf([mqtt, failing], { seeds: 7 })).toMatchObject({ result: "resonance", lead: { worlds: 6 } });
  });

  it("reports outlier seeds in a remark", () => {
    const withOutliers = { ...mqtt, energyJ: (seedIndex: number) => (seedIndex % 10 === 3 ? 300 : 100) };
    const { remarks } = findingOf([withOutliers, resonance], { seeds: 20 });
    // Seeds 3 and 13 are the outliers; without them the ratio is 80/100.
    expect(remarks).toEqual([expect.stringMatching(/2 outliers.* 0\.(79|80)/)]);
  });

  it("reports the ratio without the busiest tenth of the time if that tenth causes most of the difference", () => {
    const busy = (busiestTenthJ: number) => (seedIndex: number) => ({ energyJ: 100 + seedIndex / 10, busiestTenthJ });
    const even = { ...resonance, world: (seedIndex: number) => ({ energyJ: 80 + seedIndex / 10, busiestTenthJ: 8 }) };
    const finding = findingOf([{ ...mqtt, world: busy(25) }, even], { seeds: 7 });
    // (80 − 8) ÷ (100 − 25) = 0.96.
    expect(finding.remarks.join()).toMatch(/busiest tenth.* 0\.96/);
    expect(findingOf([{ ...mqtt, world: busy(10) }, even], { seeds: 7 }).remarks).toEqual([]);
  });

  it("reports the number of seeds with a congested channel if they are a minority", () => {
    const loaded = (seeds: number) => ({
      ...resonance,
      world: (seedIndex: number) => ({ channelLoad: { mean: 0.1, max: seedIndex < seeds ? 0.9 : 0.1 } }),
    });
    const congestion = (seeds: number) =>
      findingOf([mqtt, loaded(seeds)], { seeds: 7 }).remarks.find((one) => one.includes("congested"));
    expect(congestion(2)).toContain("2 of 7");
    expect(congestion(6)).toBeUndefined();
  });

  it("names a third protocol that uses less energy than both MQTT and Resonance", () => {
    const finding = findingOf([mqtt, resonance, { protocol: "deadband", energyJ: 60 }], { seeds: 10 });
    expect(finding).toMatchObject({ result: "deadband", lead: { outcome: "first" } });
    // The outcome "first" is a significant saving: 60 J ÷ 80 J = 0.75.
    expect(finding.lead.ratio.mean).toBeCloseTo(0.75, 1);
  });

  it("stays undecided while a third protocol seems to use less energy, but not significantly", () => {
    const noisy = (low: number) => ({
      protocol: "deadband",
      energyJ: (i: number) => (i % 2 === 0 ? low : 110),
    });
    const finding = findingOf([mqtt, resonance, noisy(20)], { seeds: 10, planned: 20 });
    expect(finding.outcome).toBe("undecided");
    expect([finding.entries[0], finding.contender].map(({ arm }) => arm.protocol)).toEqual(["deadband", "resonance"]);
    const second = findingOf([mqtt, resonance, noisy(70)], { seeds: 10, planned: 20 });
    expect(second.outcome).toBe("undecided");
    expect([second.entries[0], second.contender].map(({ arm }) => arm.protocol)).toEqual(["resonance", "deadband"]);
  });
});

describe("the best setting of each protocol", () => {
  it("is selected on held-out seeds, among the settings that meet the reliability target", () => {
    const finding = findingOf([mqtt, ...resonanceSettings], { seeds: 8 });
    expect(finding.entries.map(({ arm }) => arm.choices)).toEqual([{ "protocols.resonance.threshold": "0.2" }, {}]);
    // Every fourth seed selects the setting (`choosingSeeds`); the other six evaluate it.
    expect(finding).toMatchObject({
      result: "resonance",
      tuning: { choosingSeeds: 2, judging: [1, 2, 3, 5, 6, 7] },
      lead: { worlds: 6 },
    });
  });

  it("has an estimate of the seeds still needed before any evaluation seed has run", () => {
    const { lead } = findingOf([mqtt, ...resonanceSettings], { seeds: 1 });
    expect([lead.worlds, lead.forecastSeeds()]).toEqual([0, 7]);
  });

  it("does not benefit from noise in the selection seeds", () => {
    // Each of 20 equivalent settings is best on one seed by chance.
    const lucky = Array.from(
      { length: 20 },
      (_, i): MadeArm => ({
        protocol: "resonance",
        choices: { "protocols.resonance.threshold": i },
        energyJ: (seedIndex) => (seedIndex === i ? 50 : 100),
      }),
    );
    expect(findingOf([mqtt, ...lucky], { seeds: 12 }).outcome).toBe("tie");
  });

  it("needs no selection seeds if each protocol has one setting", () => {
    expect(findingOf([mqtt, resonance], { seeds: 6 })).toMatchObject({
      tuning: { choosingSeeds: 0 },
      lead: { worlds: 6 },
    });
  });
});

describe("missed events", () => {
  const missing = (missedIn: (seedIndex: number) => number): MadeArm => ({
    ...resonance,
    world: (seedIndex) => ({ events: 10, trueEvents: 10, missedEvents: missedIn(seedIndex) }),
  });

  it("do not disqualify a protocol that misses one event in six seeds", () => {
    const finding = findingOf([mqtt, missing((seedIndex) => (seedIndex === 2 ? 1 : 0))], { seeds: 6 });
    expect(finding.result).toBe("resonance");
    // "counts": it meets the target, with one miss in 60 events.
    expect(finding.entries[0]).toMatchObject({ state: "counts", target: { failure: undefined } });
  });

  it("keep the conclusion open until they are significant, and then disqualify the protocol", () => {
    const unreliable = missing(() => 4);
    expect(findingOf([mqtt, unreliable], { seeds: 6, planned: 20 })).toMatchObject({
      outcome: "undecided",
      entries: [{ state: "counts" }, { state: "doubt" }],
    });
    const finding = findingOf([mqtt, unreliable], { seeds: 10 });
    expect(finding).toMatchObject({ result: "mqtt", entries: [{ state: "counts" }, { state: "out" }] });
    expect(finding.entries[1].target.failure).toMatchObject({ failing: "missed", share: 0.4, best: 0 });
  });

  it("do not affect the outcome if that protocol uses more energy anyway", () => {
    expect(findingOf([{ ...mqtt, energyJ: 50 }, missing(() => 4)], { seeds: 6 }).result).toBe("mqtt");
  });

  it("leave no recommendation if all protocols miss more than 10 %", () => {
    const unreliable = (arm: MadeArm, missedEvents: number) => ({
      ...arm,
      world: () => ({ events: 100, trueEvents: 100, missedEvents }),
    });
    const finding = findingOf([unreliable(mqtt, 40), unreliable(resonance, 40)], { seeds: 12 });
    expect(finding.outcome).toBe("none");
    const failure = { share: 0.4, allowed: 0.1 };
    expect(finding.entries).toMatchObject([{ target: { failure } }, { target: { failure } }]);
    expect(findingOf([unreliable(mqtt, 10), unreliable(resonance, 10)], { seeds: 12 }).result).toBe("resonance");
  });

  it("are tested at a stricter significance level each time the selected setting changes", () => {
    // Seed 0 selects the first setting. From seed 4 on the second is selected, which misses too many events on the evaluation seeds.
    const later = (seedIndex: number) => seedIndex >= 4;
    const [first, second] = [0.1, 0.2].map(
      (threshold): MadeArm => ({
        protocol: "resonance",
        choices: { "protocols.resonance.threshold": threshold },
        energyJ: (seedIndex) => (threshold === 0.1 ? 80 : later(seedIndex) ? 20 : 90),
        world: (seedIndex) => ({
          events: 10,
          trueEvents: 10,
          missedEvents: threshold === 0.2 && seedIndex % 4 !== 0 ? 4 : 0,
        }),
      }),
    );
    const outcomeAfterSeeds = (seeds: number, arms: readonly MadeArm[]) => findingOf([mqtt, ...arms], { seeds }).result;
    // A setting selected from the start is disqualified after eight evaluation seeds; a later selection takes more.
    const secondAlwaysCheapest = { ...second!, energyJ: 20 };
    expect(outcomeAfterSeeds(12, [first!, secondAlwaysCheapest])).toBe("mqtt");
    expect(outcomeAfterSeeds(12, [first!, second!])).toBe("undecided");
    expect(outcomeAfterSeeds(20, [first!, second!])).toBe("mqtt");
  });

  it("are not the only failure: a low PDR or no transmissions also disqualify", () => {
    const undelivered = { ...resonance, world: () => ({ deliveries: 6_000, deliveryRatio: 0.5 }) };
    const silent = { ...resonance, world: () => ({ transmissions: 0 }) };
    expect(findingOf([mqtt, undelivered], { seeds: 10 }).entries[1].target.failure).toMatchObject({
      failing: "undelivered",
      share: 0.5,
    });
    expect(findingOf([mqtt, silent], { seeds: 10 }).entries[1].target.failure).toMatchObject({ failing: "silent" });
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
    expect(isCertain(conclusionOf(studyOf(losses, 6)))).toBe(false);
    const conclusion = conclusionOf(studyOf(losses, 8));
    expect(isCertain(conclusion)).toBe(true);
    expect(conclusion.groups.map(resultOf)).toEqual(["resonance", "resonance", "mqtt"]);
  });

  it("have an interim leader while the study is running", () => {
    expect(leaderText(studyOf(losses, 1, 8))).toBe("Resonance leads in 2 of 3");
    expect(leaderText(studyOf([mqtt, resonance], 1, 8))).toMatch(/^Resonance .* 0\.(79|80).* MQTT$/);
    expect(leaderText(studyOf([mqtt, resonance], 0, 8))).toBeUndefined();
  });
});
