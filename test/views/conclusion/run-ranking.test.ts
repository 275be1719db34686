/**
 * The conclusion of one run, on synthetic results in which protocols deliver everything unless a test overrides that.
 * By default, MQTT (named "m" in the scenario) has a network lifetime of 5 years, and Resonance ("r") one of 7 years.
 * `trueEvents` counts alarms, and `events` counts them once per subscriber.
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { runAnswer } from "../../../src/features/compare/answer.ts";
import { verdictOf } from "../../../src/features/compare/index.ts";
import type { Metrics } from "../../../src/run/result.ts";
import { rankRun } from "../../../src/views/conclusion/run-ranking.ts";
import { mqttMetrics } from "../../reports/sample.ts";
import { all as conclusionText, lives as lifetimeYears, type Made, resultOf } from "./made.ts";

const alarms = { events: 400, trueEvents: 400, missedEvents: 0 };
const rankingOf = (protocols: { readonly [name: string]: Made }) =>
  rankRun(resultOf(Object.fromEntries(Object.entries(protocols).map(([name, one]) => [name, { ...alarms, ...one }]))));
const mqtt = { kind: "mqtt", ...lifetimeYears(5) };
const resonance = { kind: "resonance", ...lifetimeYears(7) };

describe("the ranking of a run", () => {
  it("lists the best protocol first and ineligible ones last", () => {
    const { rows, ineligible } = rankingOf({
      out: { kind: "deadband", transmissions: 0, ...lifetimeYears(9) },
      loud: { kind: "mqtt", ...lifetimeYears(2) },
      quiet: { kind: "mqtt-deadband", ...lifetimeYears(5) },
      tree: resonance,
    });
    expect(rows.map(({ arm }) => arm.protocol)).toEqual(["tree", "quiet", "loud", "out"]);
    expect([...ineligible].map(({ arm }) => arm.protocol)).toEqual(["out"]);
  });
});

describe("the machine-readable outcome", () => {
  const conclusionWithResonance = (metrics: Partial<Made>) =>
    verdictOf(resultOf({ m: mqtt, r: { ...resonance, ...alarms, ...metrics } }));

  it("names the better protocol, or is close if lifetimes are within 5 %", () => {
    const outcomeAtYears = (years: number) => conclusionWithResonance(lifetimeYears(years)).outcome;
    expect(outcomeAtYears(5.5)).toBe("Resonance");
    expect(outcomeAtYears(5.2)).toBe("close");
    expect(outcomeAtYears(4.8)).toBe("close");
    expect(outcomeAtYears(4.5)).toBe("MQTT");
    expect(conclusionWithResonance({})).toMatchObject({ best: "r" });
  });

  it.each<[string, Partial<Made>]>([
    ["has a low PDR", { deliveryRatio: 0.9 }],
    ["never transmits", { transmissions: 0 }],
    ["misses events", { missedEvents: 40 }],
    ["reads the ground truth", { readsTruth: true }],
  ])("excludes a protocol that %s", (_, metrics) => {
    const verdict = conclusionWithResonance(metrics);
    expect(verdict).toMatchObject({ outcome: "none", best: "m" });
    expect(verdict.caveats[0]).toMatch(/^r /);
  });

  it("does not depend on the number of subscribers, and never favours a protocol that misses half of the events", () => {
    const events = fc.integer({ min: 1, max: 300 });
    fc.assert(
      fc.property(events, fc.nat(300), fc.integer({ min: 1, max: 60 }), (trueEvents, missed, subscribers) => {
        fc.pre(missed <= trueEvents);
        const withSubscribers = (each: number) => {
          const truth = { events: trueEvents * each, trueEvents };
          return verdictOf(
            resultOf({ m: { ...mqtt, ...truth }, r: { ...resonance, ...truth, missedEvents: missed * each } }),
          );
        };
        expect(withSubscribers(subscribers).outcome).toBe(withSubscribers(1).outcome);
        if (missed * 2 >= trueEvents) expect(withSubscribers(1).best).toBe("m");
      }),
    );
  });

  it("never favours a protocol whose PDR is below 95 % of the other's", () => {
    const ratio = fc.double({ min: 0, max: 1, noNaN: true });
    fc.assert(
      fc.property(ratio, ratio, fc.double({ min: 0.01, max: 9, noNaN: true }), (mqttPdr, resonancePdr, years) => {
        const { best } = verdictOf(
          resultOf({
            m: { ...mqtt, deliveryRatio: mqttPdr },
            r: { ...resonance, deliveryRatio: resonancePdr, ...lifetimeYears(years) },
          }),
        );
        if (best === "r") expect(resonancePdr).toBeGreaterThanOrEqual(0.95 * mqttPdr);
        if (best === "m") expect(mqttPdr).toBeGreaterThanOrEqual(0.95 * resonancePdr);
      }),
    );
  });

  it("has the answer to the default question as its headline, although the run asks none", () => {
    const result = resultOf({ m: mqtt, r: resonance });
    expect(runAnswer(result).headline).toEqual([]);
    expect(verdictOf(result).headline).toMatch(/7 years/);
    expect(verdictOf(result).headline).toBe(runAnswer({ ...result, verdict: { by: "lifetime" } }).headline.join(" "));
  });

  it("has a reason if one radio state dominates the energy, and a caveat if nodes died or no alarms are defined", () => {
    const usual = conclusionWithResonance({});
    const idle = { energyJ: 100, energyByStateJ: { sleep: 10, cpu: 0, transmit: 0, receive: 0, idleListening: 90 } };
    expect(conclusionWithResonance(idle).reasons.join()).toMatch(/90 %.* r\./);
    expect(conclusionWithResonance({ deaths: 3 }).caveats).toHaveLength(usual.caveats.length + 1);
    const unknown = {
      events: null,
      trueEvents: null,
      missedEvents: null,
      anomalousWindows: null,
      missedAnomalousWindows: null,
    };
    expect(verdictOf(resultOf({ m: { ...mqtt, ...unknown } })).caveats).toHaveLength(usual.caveats.length + 1);
  });
});

describe("the conclusion of any run", () => {
  const amount = fc.oneof(fc.constant(0), fc.double({ min: 1e-9, max: 1e12, noNaN: true }));
  const counted = fc.option(fc.nat(1000));
  const days = fc.constantFrom(0, 10, 4000, Number.POSITIVE_INFINITY, null as unknown as number);
  const protocol: fc.Arbitrary<Made> = fc.record({
    kind: fc.constantFrom("mqtt", "mqtt-deadband", "send-all", "deadband", "resonance", "por", "unknown"),
    transmissions: fc.nat(10),
    energyJ: amount,
    bytesOnAir: fc.nat(),
    airtimeS: amount,
    deliveryRatio: fc.option(fc.double({ min: 0, max: 1, noNaN: true })),
    missedEvents: counted,
    events: counted,
    lifeDays: fc.option(fc.record({ firstDead: days, tenthDead: days, median: days, projected: fc.boolean() })),
    channelLoad: fc.option(fc.record({ mean: amount, max: amount })),
  }) as fc.Arbitrary<Made>;
  /** Metrics that results of version 0.1.0 may lack. */
  const NEWER = ["events", "trueEvents", "missedEvents", "channelLoad", "detectionDelayS"] as const;

  it("consists of well-formed sentences, even if metrics are missing, infinite or zero", () => {
    fc.assert(
      fc.property(fc.array(protocol, { minLength: 1, maxLength: 6 }), fc.boolean(), (protocols, isOld) => {
        const old = isOld ? (Object.fromEntries(NEWER.map((name) => [name, undefined])) as Partial<Metrics>) : {};
        const made = protocols.map((one, i) => [`p${i}`, { ...mqttMetrics, ...one, ...old }]);
        for (const sentence of conclusionText(resultOf(Object.fromEntries(made))).split("\n")) {
          expect(sentence).not.toMatch(/NaN|undefined|null|Infinity|n\/a|\[object/);
          expect(sentence).toMatch(/^\S.*\.$/);
        }
      }),
    );
  });
});
