// The conclusion of one run, on made-up results. `lives(n)` is a network lifetime of n years; m is MQTT and r is Resonance.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { runAnswer } from "../../../src/features/compare/answer.ts";
import { verdictOf } from "../../../src/features/compare/index.ts";
import type { Metrics } from "../../../src/run/result.ts";
import { rankRun } from "../../../src/views/conclusion/run-ranking.ts";
import { mqttMetrics } from "../../reports/sample.ts";
import { all, lives, type Made, resultOf } from "./made.ts";

const alarms = { events: 400, trueEvents: 400, missedEvents: 0 };
const answer = (protocols: { readonly [name: string]: Made }) =>
  rankRun(resultOf(Object.fromEntries(Object.entries(protocols).map(([name, one]) => [name, { ...alarms, ...one }]))));
const m = { kind: "mqtt", ...lives(5) };
const r = { kind: "resonance", ...lives(7) };

describe("the ranking of a run", () => {
  it("lists the best protocol first and ineligible ones last", () => {
    const { rows, ineligible } = answer({
      out: { kind: "deadband", transmissions: 0, ...lives(9) },
      loud: { kind: "mqtt", ...lives(2) },
      quiet: { kind: "mqtt-deadband", ...lives(5) },
      tree: r,
    });
    expect(rows.map(({ arm }) => arm.protocol)).toEqual(["tree", "quiet", "loud", "out"]);
    expect([...ineligible.values()]).toEqual(["silent"]);
  });
});

describe("the machine-readable outcome", () => {
  const against = (metrics: Partial<Made>) => verdictOf(resultOf({ m, r: { ...r, ...alarms, ...metrics } }));

  it("names the better protocol, or is close if lifetimes are within 5 %", () => {
    const apart = (years: number) => against(lives(years)).outcome;
    expect([apart(5.5), apart(5.2), apart(4.8), apart(4.5)]).toEqual(["Resonance", "close", "close", "MQTT"]);
    expect(against({})).toMatchObject({ best: "r" });
  });

  it.each<[string, Partial<Made>]>([
    ["has a low PDR", { deliveryRatio: 0.9 }],
    ["never transmits", { transmissions: 0 }],
    ["misses events", { missedEvents: 40 }],
    ["reads the ground truth", { readsTruth: true }],
  ])("excludes a protocol that %s", (_, metrics) => {
    const verdict = against(metrics);
    expect([verdict.outcome, verdict.best]).toEqual(["none", "m"]);
    expect(verdict.caveats[0]).toMatch(/^Resonance \(r\) /);
  });

  it("does not depend on the number of subscribers, and never favours a protocol that misses half of the events", () => {
    const events = fc.integer({ min: 1, max: 300 });
    fc.assert(
      fc.property(events, fc.nat(300), fc.integer({ min: 1, max: 60 }), (trueEvents, missed, members) => {
        fc.pre(missed <= trueEvents);
        const of = (each: number) => {
          const truth = { events: trueEvents * each, trueEvents };
          return verdictOf(resultOf({ m: { ...m, ...truth }, r: { ...r, ...truth, missedEvents: missed * each } }));
        };
        expect(of(members).outcome).toBe(of(1).outcome);
        if (missed * 2 >= trueEvents) expect(of(1).best).toBe("m");
      }),
    );
  });

  it("never favours a protocol whose PDR is below 95 % of the other's", () => {
    const ratio = fc.double({ min: 0, max: 1, noNaN: true });
    fc.assert(
      fc.property(ratio, ratio, fc.double({ min: 0.01, max: 9, noNaN: true }), (x, y, years) => {
        const { best } = verdictOf(
          resultOf({ m: { ...m, deliveryRatio: x }, r: { ...r, deliveryRatio: y, ...lives(years) } }),
        );
        if (best === "r") expect(y).toBeGreaterThanOrEqual(0.95 * x);
        if (best === "m") expect(x).toBeGreaterThanOrEqual(0.95 * y);
      }),
    );
  });

  it("has the conclusion of the run's answer as its headline", () => {
    const result = resultOf({ m, r });
    expect(verdictOf(result).headline).toBe(runAnswer(result).headline.join(" "));
  });

  it("has a reason if one radio state dominates the energy, and a caveat if nodes died or no alarms are defined", () => {
    const usual = against({});
    const idle = { energyJ: 100, energyByStateJ: { sleep: 10, cpu: 0, transmit: 0, receive: 0, idleListening: 90 } };
    expect(against(idle).reasons.join()).toMatch(/90 %.* r\b/);
    expect(against({ deaths: 3 }).caveats).toHaveLength(usual.caveats.length + 1);
    const unknown = {
      events: null,
      trueEvents: null,
      missedEvents: null,
      anomalousWindows: null,
      missedAnomalousWindows: null,
    };
    expect(verdictOf(resultOf({ m: { ...m, ...unknown } })).caveats).toHaveLength(usual.caveats.length + 1);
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
        for (const sentence of all(resultOf(Object.fromEntries(made))).split("\n")) {
          expect(sentence).not.toMatch(/NaN|undefined|null|Infinity|n\/a|\[object/);
          expect(sentence).toMatch(/^\S.*\.$/);
        }
      }),
    );
  });
});
