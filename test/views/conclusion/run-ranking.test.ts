/**
 * The conclusion of one run, on synthetic results in which protocols deliver everything unless a test overrides that.
 * By default, MQTT (named "m" in the scenario) has a network lifetime of 5 years, and Resonance ("r") one of 7 years.
 * `trueEvents` counts alarms, and `events` counts them once per subscriber.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { runAnswer } from "../../../src/features/answer/answer.ts";
import type { Metrics } from "../../../src/run/result/result.ts";
import { concludeRun } from "../../../src/study/conclusion/index.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { lifeNotes } from "../../../src/views/conclusion/life-notes.ts";
import { rankRun } from "../../../src/views/conclusion/run-ranking.ts";
import { mqttMetrics } from "../../reports/sample.ts";
import { all as conclusionText, lives as lifetimeYears, type Made, resultOf } from "./made.ts";

const alarms = { events: 400, trueEvents: 400, missedEvents: 0 };
const rankingOf = (protocols: { readonly [name: string]: Made }, question = {}) =>
  rankRun({
    ...resultOf(Object.fromEntries(Object.entries(protocols).map(([name, one]) => [name, { ...alarms, ...one }]))),
    ...question,
  });
const mqtt = { kind: "mqtt", ...lifetimeYears(5) };
const resonance = { kind: "resonance", ...lifetimeYears(7) };

describe("the ranking of a run", () => {
  it("lists the best protocol first and ineligible ones last, which only a question marks", () => {
    const protocols = {
      out: { kind: "deadband", transmissions: 0, ...lifetimeYears(9) },
      loud: { kind: "mqtt", ...lifetimeYears(2) },
      quiet: { kind: "mqtt-deadband", ...lifetimeYears(5) },
      tree: resonance,
    };
    const { rows, ineligible } = rankingOf(protocols, { verdict: { by: "lifetime" } });
    expect(rankingOf(protocols).ineligible.size).toBe(0);
    expect(rows.map(({ arm }) => arm.protocol)).toEqual(["tree", "quiet", "loud", "out"]);
    expect([...ineligible].map(({ arm }) => arm.protocol)).toEqual(["out"]);
  });
});

describe("the conclusion of a run", () => {
  const withResonance = (metrics: Partial<Made>) => resultOf({ m: mqtt, r: { ...resonance, ...alarms, ...metrics } });
  /** The eligible protocols, the best first. */
  const eligibleIn = (result) =>
    concludeRun(result).groups[0].protocols.flatMap(({ protocol, isEligible }) => (isEligible ? protocol : []));

  it("lists the protocol with the longer life first, and names no winner on one seed", () => {
    const atYears = (years: number) => concludeRun(withResonance(lifetimeYears(years))).groups[0];
    expect(atYears(5.5)).toMatchObject({ outcome: "undecided", protocols: [{ protocol: "r" }, { protocol: "m" }] });
    expect(atYears(4.5)).toMatchObject({ outcome: "undecided", protocols: [{ protocol: "m" }, { protocol: "r" }] });
  });

  it.each<[string, Partial<Made>]>([
    ["has a low PDR", { deliveryRatio: 0.9 }],
    ["never transmits", { transmissions: 0 }],
    ["misses events", { missedEvents: 40 }],
    ["reads the ground truth", { readsTruth: true }],
  ])("excludes a protocol that %s", (_, metrics) => {
    expect(eligibleIn(withResonance({}))).toEqual(["r", "m"]);
    expect(eligibleIn(withResonance(metrics))).toEqual(["m"]);
  });

  it("does not depend on the number of subscribers, and never favours a protocol that misses half of the events", async () => {
    const events = fc.integer({ min: 1, max: 300 });
    await fc.assert(
      fc.property(events, fc.nat(300), fc.integer({ min: 1, max: 60 }), (trueEvents, missed, subscribers) => {
        fc.pre(missed <= trueEvents);
        const withSubscribers = (each: number) => {
          const truth = { events: trueEvents * each, trueEvents };
          return eligibleIn(
            resultOf({ m: { ...mqtt, ...truth }, r: { ...resonance, ...truth, missedEvents: missed * each } }),
          );
        };
        expect(withSubscribers(subscribers)).toEqual(withSubscribers(1));
        if (missed * 2 >= trueEvents) expect(withSubscribers(1)[0]).toBe("m");
      }),
    );
  });

  it("never favours a protocol whose PDR is below 95 % of the other's", async () => {
    const ratio = fc.double({ min: 0, max: 1, noNaN: true });
    await fc.assert(
      fc.property(ratio, ratio, fc.double({ min: 0.01, max: 9, noNaN: true }), (mqttPdr, resonancePdr, years) => {
        const [best] = eligibleIn(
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

  it("has a reason if one radio state dominates the energy, and a caveat if nodes died or no alarms are defined", () => {
    const caveatsOf = (result) => {
      const { sections, warnings } = runAnswer(result);
      const isCaveat = (id: string) => ["caveats", "notes", "other-warnings"].includes(id);
      const study = runAsStudy(result);
      return [
        ...lifeNotes(study, study.arms),
        ...sections.flatMap(({ id, lines }) => (isCaveat(id) ? lines : [])),
        ...warnings,
      ];
    };
    const usual = caveatsOf(withResonance({}));
    const idle = { energyJ: 100, energyByStateJ: { sleep: 10, cpu: 0, transmit: 0, receive: 0, idleListening: 90 } };
    expect(conclusionText(withResonance(idle))).toMatch(/90 %.* r\./);
    expect(caveatsOf(withResonance({ deaths: 3 }))).toHaveLength(usual.length + 1);
    const unknown = {
      events: null,
      trueEvents: null,
      missedEvents: null,
      anomalousWindows: null,
      missedAnomalousWindows: null,
    };
    expect(caveatsOf(resultOf({ m: { ...mqtt, ...unknown } }))).toHaveLength(usual.length + 1);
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

  it("consists of well-formed sentences, even if metrics are missing, infinite or zero", async () => {
    await fc.assert(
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
