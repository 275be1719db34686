/** Laws of the conclusion, on made-up results with a known truth. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { verdictErrors } from "../../../src/run/expect/parse-verdict.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { toConclusion } from "../../../src/study/conclusion/conclusion-data.ts";
import { mqttMetrics } from "../../reports/sample.ts";
import { madeStudy } from "../../support/studies.ts";
import { studyOf } from "./made-study.ts";

import {
  anyGrid,
  anyOptions,
  armOf,
  bracket,
  LIMIT,
  NAMES,
  noise,
  pathOf,
  protocol,
  REQUIRE,
  resultOf,
  rivals,
  sweepOf,
} from "./made-sweep.ts";

const AT = { metric: "nrmse", value: LIMIT };
const groupOf = (study, at) => toConclusion(concludeStudy(study, { at })).groups[0];
const figuresOf = (study, names) =>
  names.map((name) => {
    const { settings, value, ratio, limits } = groupOf(study, AT).protocols.find(({ protocol }) => protocol === name);
    return { settings, value, ratio, limits };
  });

const holds = (law) => fc.assert(fc.property(rivals(anyGrid), anyOptions, law), { numRuns: 50 });

/** The concluded groups of many independent studies. */
const manyGroups = async (protocols, options, numRuns = 200) =>
  Promise.all(
    (await fc.sample(protocols, { numRuns, seed: 1 })).map(async (drawn, i) => ({
      drawn,
      ...groupOf(await sweepOf(drawn, { seed: `many ${i}`, ...options })),
    })),
  );
const shareOf = (list, test) => list.filter(test).length / list.length;
const deltaOf = ({ protocol, settings }) => settings[pathOf(protocol)];

describe("the conclusion", () => {
  it("does not depend on the order of protocols and values", () =>
    holds(async (protocols, options) => {
      const reversed = protocols.toReversed().map((one) => ({ ...one, deltas: one.deltas.toReversed() }));
      expect(groupOf(await sweepOf(reversed, options))).toEqual(groupOf(await sweepOf(protocols, options)));
    }));

  it("keeps the others' figures if a protocol is copied", () =>
    holds(async (protocols, options) => {
      const copied = await sweepOf([{ ...protocols[0], name: "copy" }, ...protocols], options);
      expect(figuresOf(copied, NAMES)).toEqual(figuresOf(await sweepOf(protocols, options), NAMES));
    }));

  it("keeps all figures, without bisection, if a setting is added that is worse in every respect", () =>
    holds(async ([mqtt, resonance], drawn) => {
      const options = { ...drawn, refines: false };
      const change = (delta) => (delta === 3.55 ? { nrmse: 0.5, energyJ: 100 } : {});
      const worse = await sweepOf([{ ...mqtt, deltas: [...mqtt.deltas, 3.55], change }, resonance], options);
      expect(figuresOf(worse, NAMES)).toEqual(figuresOf(await sweepOf([mqtt, resonance], options), NAMES));
    }));

  it("lets a protocol beat itself on another grid in at most 5 % of studies, but in most without bisection", async () => {
    const twins = fc
      .tuple(bracket, bracket)
      .map((grids) => grids.map((deltas, i) => ({ name: `grid-${i}`, kind: "deadband", cost: 10, deltas })));
    const hasWinner = ({ winner }) => winner !== null;
    expect(shareOf(await manyGroups(twins), hasWinner)).toBeLessThanOrEqual(0.05);
    expect(shareOf(await manyGroups(twins, { refines: false }), hasWinner)).toBeGreaterThan(0.5);
  });

  it("does not reward a grid that has no value safely within the limit", async () => {
    const change = (delta, seed) => ({ nrmse: (delta / 100) * noise(seed, 0.4) });
    const twins = [
      [2, 8],
      [3.6, 8],
    ].map((deltas, i) => ({ name: `grid-${i}`, kind: "deadband", cost: 10, deltas, change }));
    // Where 3.6 fails even by its mean, that grid rightly has no eligible setting. Further seeds leave it unproven in one study of five.
    const groups = (await manyGroups(fc.constant(twins), {}, 400)).filter(
      ({ protocols }) => protocols[0].isChosenByMeans,
    );
    expect(groups.length).toBeGreaterThan(50);
    expect(shareOf(groups, ({ winner }) => winner !== null)).toBeLessThanOrEqual(0.05);
  });

  it("reports a violated limit as met in at most 5 % of studies, but in more on the seeds that chose", async () => {
    // The hardest case: many settings, all just beyond the limit.
    const change = (delta, seed) => ({ nrmse: 1.001 * LIMIT * noise(`${delta} ${seed}`, 0.1) });
    const deltas = Array.from({ length: 12 }, (_, i) => i + 1);
    const violating = protocol("deadband", fc.constant(deltas)).map((one) => [{ ...one, change }]);
    const isMet = ({ protocols }) => protocols[0].limits[0].status === "met";
    expect(shareOf(await manyGroups(violating), isMet)).toBeLessThanOrEqual(0.05);
    expect(shareOf(await manyGroups(violating, { confirmsOn: (seeds) => seeds }), isMet)).toBeGreaterThan(0.15);
  });

  it("covers the true ratio of the chosen settings in at least 90 % of studies", async () => {
    const covers = ({ drawn, protocols }) => {
      const [first, second] = protocols.map(
        (one) => drawn.find(({ name }) => name === one.protocol).cost / deltaOf(one),
      );
      const { low, high } = protocols[1].ratio.interval;
      return low <= second / first && second / first <= high;
    };
    expect(shareOf(await manyGroups(rivals(bracket)), covers)).toBeGreaterThanOrEqual(0.9);
  });
});

describe("stated limits", () => {
  const mqtt = { name: "mqtt", kind: "mqtt-deadband", cost: 20, deltas: [2, 3] };
  const resonance = { name: "resonance", kind: "resonance", cost: 10, deltas: [2, 3] };
  const onFresh = (nrmse) => (_, seed) => (seed.includes("fresh") ? { nrmse: nrmse(Number(seed.at(-1))) } : {});

  it("bisect for at most six steps, and not at all if the neighbours differ by under 2 %", async () => {
    expect((await sweepOf([{ ...mqtt, deltas: [0.01, 1000] }])).added.refined).toHaveLength(6);
    const flat = { ...mqtt, deltas: [2, 8], change: (delta) => ({ energyJ: 100 - delta / 4 }) };
    expect((await sweepOf([flat])).added.refined).toEqual([]);
  });

  it("are not said to lie beyond a range whose setting has no effect on them", async () => {
    const { protocols } = groupOf(await sweepOf([mqtt, { ...resonance, change: () => ({ nrmse: 0.5 }) }]));
    expect(protocols[1]).toMatchObject({ limits: [{ status: "missed" }], extend: [] });
  });

  it("list a protocol that cannot meet them, at its nearest setting", async () => {
    const { winner, protocols } = groupOf(await sweepOf([mqtt, { ...resonance, deltas: [8, 6] }]));
    expect(winner).toBe("mqtt");
    expect(deltaOf(protocols[1])).toBe(6);
    expect(protocols[1]).toMatchObject({ limits: [{ status: "missed" }], extend: [{ direction: "below" }] });
    expect(groupOf(await sweepOf([mqtt, resonance], { require: ["nrmse < 0.001"] })).outcome).toBe("none");
  });

  it("leave the result undecided if the would-be winner misses one on the fresh seeds", async () => {
    const change = onFresh(() => 0.05);
    expect(groupOf(await sweepOf([mqtt, { ...resonance, change }])).outcome).toBe("undecided");
    expect(groupOf(await sweepOf([{ ...mqtt, change }, resonance])).winner).toBe("resonance");
  });

  it("leave it undecided too if only its mean is beyond the limit there", async () => {
    const study = await sweepOf([mqtt, { ...resonance, change: onFresh((i) => 0.035 + i / 500) }]);
    expect(groupOf(study)).toMatchObject({
      outcome: "undecided",
      protocols: [{}, { isEligible: false, limits: [{ status: "borderline" }] }],
    });
  });

  it("let a borderline protocol win, without a warning", async () => {
    const { conclusion, report } = resultOf(
      await sweepOf([mqtt, { ...resonance, change: onFresh((i) => 0.033 + i / 500) }]),
    );
    expect(conclusion.groups[0]).toMatchObject({
      winner: "resonance",
      protocols: [{ limits: [{ status: "borderline" }] }, {}],
    });
    expect(report.warnings).toEqual([]);
  });

  it("choose by the means only if no interval lies within them", async () => {
    const change = (delta, seed) => (delta === 3 ? { nrmse: 0.0355 + (Number(seed.at(-1)) % 5) / 500 } : {});
    const chosenFrom = async (deltas) =>
      groupOf(await sweepOf([{ ...mqtt, deltas, change }], { refines: false })).protocols[0];
    expect(await chosenFrom([2, 3])).toMatchObject({ settings: { [pathOf("mqtt")]: 2 }, isChosenByMeans: false });
    expect(await chosenFrom([3, 8])).toMatchObject({ settings: { [pathOf("mqtt")]: 3 }, isChosenByMeans: true });
  });

  it.each([
    ["pdr >= 40 %", { deliveries: mqttMetrics.expectedDeliveries / 2, deliveryRatio: 0.5 }],
    ["missed alarms <= 50 %", { events: 100, trueEvents: 100, missedEvents: 30 }],
  ])("replace the default reliability target with %s", async (limit, metrics) => {
    const protocols = [mqtt, { ...resonance, change: () => metrics }];
    expect(groupOf(await sweepOf(protocols)).winner).toBe("mqtt");
    expect(groupOf(await sweepOf(protocols, { require: [limit] })).winner).toBe("resonance");
  });
});

describe("an objective", () => {
  const concluded = (by, a, b) => {
    const arms = Object.entries({ a, b }).map(([protocol, world]) => ({ protocol, energyJ: 1, world }));
    return groupOf({ ...studyOf(arms, 5), verdict: by && { by } });
  };

  it("is tested by differences where it is not positive", () => {
    const recording = (mean) => (seed) => ({ recorded: { offset: { mean: mean + seed } } });
    const group = concluded("min recorded.offset.mean", recording(1), recording(-2));
    expect(group).toMatchObject({ winner: "b", protocols: [{ ratio: null }, { ratio: null }] });
    expect(concluded("max recorded.offset.mean", recording(1), recording(-2)).winner).toBe("a");
    expect(concluded("max recorded.offset.mean", recording(-2), recording(-2)).outcome).toBe("tie");
  });

  it("counts the seeds in which nodes never recover", () => {
    const rarely = (seed) => (seed === 0 ? { recoveryS: 1 } : { recoveryS: null, unheardAfterFaults: 2 });
    expect(concluded("recovery time", rarely, () => ({ recoveryS: 60 })).protocols[0].protocol).toBe("b");
  });

  it("is throughput with generated traffic, and absent without a workload", () => {
    const carrying = (throughputBps) => () => ({ offeredLoadBps: 100, throughputBps });
    expect(concluded(undefined, carrying(50), carrying(90)).winner).toBe("b");
    const idle = (bytesOnAir) => () => ({ samples: 0, expectedDeliveries: 0, airtimeS: 0, bytesOnAir });
    expect(concluded(undefined, idle(10), idle(20)).winner).toBeNull();
    expect(concluded("bytes", idle(10), idle(20)).winner).toBe("a");
  });
});

describe("the sequential test", () => {
  it("goes on while the cheaper protocol seems to miss a limit", () => {
    const arms = [
      { protocol: "safe", energyJ: 2, world: () => ({ nrmse: 0.02 }) },
      { protocol: "cheap", energyJ: 1, world: (seed) => ({ nrmse: seed === 0 ? 0.039 : 0.045 }) },
    ];
    const afterSeeds = (seeds) =>
      groupOf({ ...studyOf(arms, seeds), isUntilCertain: true, verdict: { by: "energy", require: REQUIRE } });
    expect([afterSeeds(7).outcome, afterSeeds(20).winner]).toEqual(["undecided", "safe"]);
  });

  it("names a winner among five equal protocols in at most 5 % of studies, unlike repeated t intervals of two", () => {
    const falseWinners = (names, isSequential) =>
      shareOf([...Array(60).keys()], (study) => {
        const arms = names.map((protocol) => ({
          protocol,
          energyJ: (seed) => noise(`${study} ${protocol} ${seed}`, 0.5),
        }));
        const all = studyOf(arms, 24);
        const afterSeeds = (seeds) => ({
          ...all,
          arms: all.arms.map((arm) => ({ ...arm, worlds: arm.worlds.slice(0, seeds) })),
        });
        return all.seeds.some(
          (_, i) => concludeStudy(afterSeeds(i + 1), { isSequential }).groups[0].outcome === "winner",
        );
      });
    expect(falseWinners([..."abcde"], true)).toBeLessThanOrEqual(0.05);
    expect(falseWinners([..."ab"], true)).toBeLessThanOrEqual(0.05);
    expect(falseWinners([..."ab"], false)).toBeGreaterThan(0.1);
  });
});

describe("a limit relative to the best accuracy", () => {
  const require = ["accuracy >= best - 2 %"];
  const method = (kind, cost, top, onFresh = 0) => ({
    ...{ name: kind, kind, cost, deltas: [1, 2, 8] },
    change: (delta, seed) => ({ accuracy: top - (delta - 1) / 100 + (seed.includes("fresh") ? onFresh : 0) }),
  });

  it("lies that many points below the best setting, whatever the fresh seeds give", async () => {
    const study = await sweepOf([method("mqtt-deadband", 10, 0.6, 0.1), method("resonance", 1, 0.55)], { require });
    const { limits, groups } = toConclusion(concludeStudy(study));
    expect(limits[0].value).toBeCloseTo(0.58, 9);
    expect(groups[0].winner).toBe("mqtt-deadband");
    expect(deltaOf(groups[0].protocols[0])).toBeCloseTo(3, 0);
  });

  it.each([
    ["another limit", { bytesOnAir: 1e12 }, ["bytesOnAir <= 1000000000"]],
    ["the reliability target", { transmissions: 0 }, []],
  ])("ignores a setting that %s rules out", async (_, flaw, others) => {
    const barred = { ...method("mqtt-deadband", 10, 0.9), change: () => ({ accuracy: 0.9, ...flaw }) };
    const study = await sweepOf([barred, method("resonance", 1, 0.55)], { require: [...require, ...others] });
    const { limits, groups } = toConclusion(concludeStudy(study));
    expect(limits[0].value).toBeCloseTo(0.53, 9);
    expect(groups[0].winner).toBe("resonance");
  });

  it("follows each combination of factors", () => {
    const seeds = ["a", "b"];
    const arms = [0.9, 0.5].map((top) => ({
      ...armOf(method("resonance", 1, top), 1, seeds),
      ...{ id: `${top}`, circumstances: { "nodes.count": 10 * top } },
    }));
    const { groups } = toConclusion(concludeStudy(madeStudy({ seeds, arms, verdict: { by: "energy", require } })));
    expect(groups.map(({ protocols }) => protocols[0].limits[0])).toMatchObject([
      { limit: 0.88, status: "met" },
      { limit: 0.48, status: "met" },
    ]);
  });

  it.each([
    ["accuracy ≥ best − 2%", 0],
    ["accuracy at least best-0.02", 0],
    ["pdr >= best - 2 %", 0],
    ["latency <= 1.5 * best", 0],
    ["latency <= 0.5 * best", 1],
    ["accuracy <= best - 2 %", 1],
    ["accuracy >= best + 2 %", 1],
    ["accuracy >= best - 2", 1],
    ["accuracy >= best - 200 %", 1],
    ["resonance: accuracy >= best - 2 %", 0],
  ])("written as %s has %i errors", (text, errors) => {
    expect(verdictErrors({ require: [text] }, [])).toHaveLength(errors);
  });
});
