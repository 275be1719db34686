/**
 * Measures how often each kind of printed 95 % interval contains the true value, in seeded synthetic studies of five seeds.
 * An arm is one protocol at one setting, and its `worlds` are the metrics of its runs. The bounds below 95 % allow for sampling error.
 */
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { DERIVED_METRICS } from "../../src/run/metrics/derived-metrics.ts";
import { METRIC_ENTRIES } from "../../src/run/metrics/registry.ts";
import { wilsonInterval } from "../../src/run/statistics/wilson-interval.ts";
import { estimateMetric, estimateRatio, meanEstimate } from "../../src/study/estimate.ts";
import { compareAt } from "../../src/study/matched-comparison.ts";
import { mqttMetrics } from "../reports/sample.ts";
import { studyOf } from "./conclusion/made-study.ts";

const STUDIES = 1000;
const SEEDS = 5;

function randomSource(seed) {
  const uniform = seedrandom(seed);
  const normal = () => Math.sqrt(-2 * Math.log(1 - uniform())) * Math.cos(2 * Math.PI * uniform());
  const binomial = (trials, p) => {
    let hits = 0;
    for (let i = 0; i < trials; i++) if (uniform() < p) hits++;
    return hits;
  };
  return { uniform, normal, binomial };
}

/** The share of the studies whose interval contains the true value. */
function coverage(truth, drawInterval, { studies = STUDIES } = {}) {
  const random = randomSource(`coverage ${truth}`);
  const intervals = Array.from({ length: studies }, () => drawInterval(random));
  return intervals.filter(({ low, high }) => low <= truth && truth <= high).length / studies;
}

const armOf = (drawRun, seeds = SEEDS) => ({
  kind: "mqtt",
  worlds: Array.from({ length: seeds }, (_, seed) => ({ ...mqttMetrics, ...drawRun(seed) })),
});

/** The 95 % interval of a metric over five runs from `drawRun`. */
const intervalOf = (metric, drawRun) => estimateMetric(armOf(drawRun), metric, "student").interval;

/** A run of 60 messages and 60 nodes in which the metric has `hits` successes out of 60. */
const countedRun = (metric, hits) => ({
  transmissions: 60,
  expectedDeliveries: 60,
  nodes: 60,
  samples: 60,
  [metric]: hits / 60,
});

const COUNTED = [
  "deliveryRatio",
  "settledDeliveryRatio",
  "accuracy",
  "unknownShare",
  "alignedShare",
  "lockedShare",
  "withinGuardShare",
];

describe("the interval of a counted share", () => {
  // Around 0.9994 the plain Wilson interval covers only 84 %.
  const shares = [0.0005, 0.003, 0.5, 0.95, 0.9966, 0.9994];

  it.each(COUNTED.flatMap((metric) => shares.map((share) => [metric, share])))("covers %s of %f", (metric, share) => {
    const interval = ({ binomial }) => intervalOf(metric, () => countedRun(metric, binomial(60, share)));
    expect(coverage(share, interval, { studies: 300 })).toBeGreaterThanOrEqual(0.93);
  });

  it("would cover too rarely with Student's interval alone", () => {
    const interval = ({ binomial }) =>
      meanEstimate(
        Array.from({ length: SEEDS }, () => binomial(60, 0.9966) / 60),
        "student",
      ).interval;
    expect(coverage(0.9966, interval)).toBeLessThan(0.7);
  });

  it("covers a PDR whose losses differ between seeds", () => {
    const interval = ({ uniform, binomial }) => {
      // Each seed's loss rate is exponentially distributed, with a mean of 1 %.
      const run = () => countedRun("deliveryRatio", binomial(60, 1 + 0.01 * Math.log(1 - uniform())));
      return intervalOf("deliveryRatio", run);
    };
    expect(coverage(0.99, interval)).toBeGreaterThanOrEqual(0.9);
  });

  it("counts a message that all subscribers miss together as one trial", () => {
    const interval = ({ binomial }) => {
      const run = () => ({ ...countedRun("deliveryRatio", binomial(60, 0.997)), expectedDeliveries: 60 * 48 });
      return intervalOf("deliveryRatio", run);
    };
    expect(coverage(0.997, interval)).toBeGreaterThanOrEqual(0.93);
  });

  describe("with 499 subscribers", () => {
    const floodRun = (pdr) => ({ transmissions: 30, expectedDeliveries: 30 * 499, deliveryRatio: pdr });

    it("follows the seeds' spread", () => {
      const shares = [0.0159, 0.0171, 0.0178, 0.0184, 0.0196];
      const { low, high } = intervalOf("deliveryRatio", (seed) => floodRun(shares[seed]));
      expect(low).toBeGreaterThan(0.015);
      expect(high).toBeLessThan(0.021);
    });

    // The share of the messages that nobody gets, and of the subscribers that get any other.
    it.each([
      [0, 0.018],
      [0.005, 0.998],
      [0.3, 0.9],
      [0.9, 0.95],
    ])("covers floods of which %f die out, and the others reach %f", (dying, reach) => {
      const interval = ({ binomial }) =>
        intervalOf("deliveryRatio", () => floodRun(binomial(10 * 30 - 10 * binomial(30, dying), reach) / 300));
      expect(coverage((1 - dying) * reach, interval, { studies: 300 })).toBeGreaterThanOrEqual(0.92);
    });

    it("has no higher lower end with losses than without", () => {
      const lowAt = (pdr) => intervalOf("deliveryRatio", () => floodRun(pdr)).low;
      expect(lowAt(0.998)).toBeLessThan(lowAt(1));
    });
  });

  it("is the Wilson interval if all 300 messages are delivered", () => {
    const interval = intervalOf("deliveryRatio", () => countedRun("deliveryRatio", 60));
    expect(interval.low).toBeCloseTo(300 / (300 + 1.96 ** 2), 6);
    expect(interval.high).toBe(1);
  });

  it.each([0.002, 0.05, 0.4])("covers a miss rate of %f", (rate) => {
    const interval = ({ binomial }) => {
      const run = () => ({ events: 17, trueEvents: 17, missedEvents: binomial(17, rate) });
      return intervalOf("missedAlarms", run);
    };
    expect(coverage(rate, interval)).toBeGreaterThanOrEqual(0.93);
  });

  it("covers the ratio of two PDRs near 100 %", () => {
    const interval = ({ binomial }) => {
      const [a, b] = [0.997, 0.9999].map((pdr) => armOf(() => countedRun("deliveryRatio", binomial(60, pdr))));
      return estimateRatio(a, b, "deliveryRatio", "student").interval;
    };
    expect(coverage(0.997 / 0.9999, interval)).toBeGreaterThanOrEqual(0.93);
  });

  it("divides the trials by the design effect, with the sample variance of the seeds", () => {
    // Variance of the hits 300, binomial variance 100 × 0.3 × 0.7 = 21: 300 / (300 / 21) = 21 trials, and t = 4.3027.
    const { low, high } = wilsonInterval([20, 20, 50].map((hits) => ({ hits, of: 100 })));
    expect([low, high].map((limit) => limit.toFixed(3))).toEqual(["0.066", "0.721"]);
  });
});

describe("the interval of any share", () => {
  const shares = METRIC_ENTRIES.filter(
    ({ unit, path }) => unit === "share" && !path.includes(".") && !DERIVED_METRICS.has(path),
  );

  it.each(shares.map(({ path }) => path))("covers a continuous %s, and stays within 0 and 1", (metric) => {
    const interval = ({ normal }) => intervalOf(metric, () => countedRun(metric, 60 * (0.4 + 0.05 * normal())));
    expect(coverage(0.4, interval, { studies: 300 })).toBeGreaterThanOrEqual(0.92);
    const allThenNothing = armOf((seed) => countedRun(metric, seed === 0 ? 60 : 0), 2);
    expect(estimateMetric(allThenNothing, metric, "student").interval).toEqual({ low: 0, high: 1 });
  });
});

describe("the other intervals", () => {
  const expectNominal = (share) => expect(Math.abs(share - 0.95)).toBeLessThan(0.025);

  it("cover a mean", () => {
    const interval = ({ normal }) => intervalOf("energyJ", () => ({ energyJ: 10 + normal() }));
    expectNominal(coverage(10, interval));
  });

  it("cover a ratio paired by seed", () => {
    const interval = ({ normal }) => {
      const shared = Array.from({ length: SEEDS }, normal);
      const [a, b] = [2, 1].map((scale) =>
        armOf((seed) => ({ energyJ: scale * Math.exp(shared[seed] + 0.1 * normal()) })),
      );
      return estimateRatio(a, b, "energyJ", "student").interval;
    };
    expectNominal(coverage(2, interval));
  });

  it("cover the median at every look of a sequential study", () => {
    const interval = ({ normal }) => {
      const values = Array.from({ length: 20 }, () => Math.exp(normal()));
      const looks = values.flatMap((_, i) => meanEstimate(values.slice(0, i + 1), "anytime-valid").interval ?? []);
      return { low: Math.max(...looks.map(({ low }) => low)), high: Math.min(...looks.map(({ high }) => high)) };
    };
    expect(coverage(1, interval, { studies: 300 })).toBeGreaterThanOrEqual(0.95);
  });

  it("cover a ratio at equal error", () => {
    // Energy is cost ÷ error, so at equal error the true ratio is that of the costs, 1/3.
    const axes = ["mqtt", "resonance"].map((name) => ({
      paths: [`protocols.${name}.delta`],
      steps: [[1], [2], [4]],
      isChoice: true,
    }));
    const interval = ({ normal }) => {
      const arms = [
        { protocol: "mqtt", cost: 3, error: 0.01 },
        { protocol: "resonance", cost: 1, error: 0.014 },
      ].flatMap(({ protocol, cost, error }) =>
        [1, 2, 4].map((delta) => ({
          protocol,
          choices: { [`protocols.${protocol}.delta`]: delta },
          energyJ: 1,
          world: () => {
            const nrmse = delta * error * Math.exp(0.05 * normal());
            return { nrmse, energyJ: (cost / nrmse) * Math.exp(0.05 * normal()) };
          },
        })),
      );
      const { matched } = compareAt({ ...studyOf(arms, SEEDS), axes }, { metric: "nrmse", value: 0.025 });
      return matched.comparison.groups[0].pairs[0].ratios.energyJ.interval;
    };
    expect(coverage(1 / 3, interval, { studies: 200 })).toBeGreaterThanOrEqual(0.91);
  });
});
