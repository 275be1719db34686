import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { runAnswerOf, verdictOf } from "../../../reports/verdict/run.ts";
import type { Metrics } from "../../../src/experiment/result.ts";
import { mqttMetrics } from "../sample.ts";
import { all, lives, type Made, resultOf } from "./made.ts";

const alarms = { events: 400, trueEvents: 400, missedEvents: 0 };
const answer = (protocols: { readonly [name: string]: Made }) =>
  runAnswerOf(
    resultOf(Object.fromEntries(Object.entries(protocols).map(([name, one]) => [name, { ...alarms, ...one }]))),
  );
const headline = (protocols: { readonly [name: string]: Made }) => answer(protocols).headline;
const m = { kind: "mqtt", ...lives(5) };
const r = { kind: "resonance", ...lives(7) };

describe("what is said of one world", () => {
  it("describes it, and recommends nobody", () => {
    expect(headline({ m, r })).toBe(
      "In this one world, the first battery lasts 7 years with Resonance (r), and 5 years with MQTT (m). None of 400 alarms is missed.",
    );
    expect(headline({ m, r: { ...r, missedEvents: 4 } })).toContain("1 % of 400 alarms are missed.");
    expect(all(resultOf({ m, r }))).not.toMatch(/\bUse\b/);
  });

  it("uses the same words whoever lasts longer", () => {
    const years = fc.double({ min: 0.1, max: 9, noNaN: true });
    fc.assert(
      fc.property(years, years, (x, y) => {
        fc.pre(x !== y);
        const here = headline({ x: { kind: "mqtt", ...lives(x) }, y: { kind: "resonance", ...lives(y) } });
        const there = headline({ x: { kind: "resonance", ...lives(x) }, y: { kind: "mqtt", ...lives(y) } });
        expect(there.replace(/MQTT|Resonance/g, (name) => (name === "MQTT" ? "Resonance" : "MQTT"))).toBe(here);
      }),
    );
  });

  it("names those together that last alike, and the next best", () => {
    const said = headline({
      m,
      quiet: { kind: "mqtt-deadband", ...lives(6.9) },
      r,
      d: { kind: "deadband", ...lives(2) },
    });
    expect(said).toContain(
      "lasts 7 years with Resonance (r) and MQTT with deadband (quiet), and 5 years with MQTT (m).",
    );
  });

  it("tells of each that lasts alike how long its alarms are believed in after their end", () => {
    const staleAlarmS = { count: 9, mean: 1, p50: 1, p90: 1, p99: 1, max: 17 * 3600 };
    const late = " But after an alarm the gateway goes on believing in it for up to 17 h with Resonance (r).";
    expect(headline({ m: { ...m, ...lives(7) }, r: { ...r, staleAlarmS } })).toContain(late);
    expect(headline({ m: { ...m, staleAlarmS }, r })).not.toContain("believing");
  });

  it("says that nothing does the work where even the best misses more than one alarm in ten", () => {
    const deaf = { missedEvents: 160 };
    expect(headline({ m: { ...m, ...deaf }, r: { ...r, ...deaf } })).toBe(
      "Nothing that was tried does the work here. Resonance (r) comes closest: 40 % of 400 alarms are missed.",
    );
  });

  it("does not know what is missed where nothing says what an alarm is", () => {
    const unknown = {
      events: null,
      trueEvents: null,
      missedEvents: null,
      anomalousWindows: 9,
      missedAnomalousWindows: 0,
    };
    expect(headline({ m: { ...m, ...unknown }, r: { ...r, ...unknown } })).toContain("What is missed is not known.");
  });

  it("counts labelled events of which nothing was heard", () => {
    const unheard = { missedEvents: null, unheardEvents: 300, missedAnomalousWindows: 0 };
    expect(headline({ m: { ...m, ...unheard }, r: { ...r, ...unheard } })).toContain("75 % of 400 alarms are missed");
  });

  it("says that the channel is congested, from half of its time on", () => {
    const load = (max: number) =>
      headline({ m: { ...m, channelLoad: { mean: 0, max } }, r: { kind: "resonance", ...lives(1) } });
    expect(load(0.51)).toMatch(/congested: around its busiest node it is taken 51 % of the time with MQTT \(m\)\.$/);
    expect(load(1.4)).toMatch(/taken all the time with MQTT \(m\)\.$/);
    expect(load(0.5)).not.toContain("congested");
  });

  it("says that most messages are lost, and that alarms are believed in for too long", () => {
    expect(headline({ m: { ...m, deliveryRatio: 0.4 } })).toContain("only 40 % with MQTT (m) arrive");
    const stale = (max: number) =>
      headline({ m: { ...m, staleAlarmS: { count: 1, mean: max, p50: max, p90: max, p99: max, max } } });
    expect(stale(17 * 3600)).toContain("goes on believing in it for up to 17 h with MQTT (m)");
    expect(stale(60)).not.toContain("believing");
  });

  it("compares bytes where no radio draws energy, and copes with one protocol", () => {
    const bytes = (bytesOnAir: number) => ({ bytesOnAir, airtimeS: 0 });
    expect(headline({ m: { kind: "mqtt", ...bytes(1000) }, r: { kind: "resonance", ...bytes(250) } })).toContain(
      "250 B are sent with Resonance (r), and 1 kB with MQTT (m).",
    );
    expect(headline({ m })).toBe(
      "Only MQTT (m) was run: the first battery lasts 5 years, and none of 400 alarms is missed.",
    );
  });

  it("lists the best first, last who is out", () => {
    const { rows, unable } = answer({
      out: { kind: "deadband", transmissions: 0, ...lives(9) },
      loud: { kind: "mqtt", ...lives(2) },
      quiet: { kind: "mqtt-deadband", ...lives(5) },
      tree: r,
    });
    expect(rows.map(({ arm }) => arm.protocol)).toEqual(["tree", "quiet", "loud", "out"]);
    expect([...unable.values()]).toEqual(["silent"]);
  });
});

describe("the outcome for programs", () => {
  const against = (metrics: Partial<Made>) => verdictOf(resultOf({ m, r: { ...r, ...alarms, ...metrics } }));

  it("says who did better, or that it is close", () => {
    const apart = (years: number) => against(lives(years)).outcome;
    expect([apart(5.5), apart(5.2), apart(4.8), apart(4.5)]).toEqual(["Resonance", "close", "close", "MQTT"]);
    expect(against({})).toMatchObject({ best: "r" });
  });

  it.each<[string, Partial<Made>]>([
    ["does not deliver", { deliveryRatio: 0.9 }],
    ["is silent", { transmissions: 0 }],
    ["misses events", { missedEvents: 40 }],
    ["looks at the truth", { readsTruth: true }],
  ])("counts nobody who %s", (_, metrics) => {
    const verdict = against(metrics);
    expect([verdict.outcome, verdict.best]).toEqual(["none", "m"]);
    expect(verdict.caveats[0]).toMatch(/^Not counted: Resonance \(r\)\. Counted is who delivers at least 95 %/);
  });

  it("counts an event once, with the sink or all as audience, and never who misses half", () => {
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

  it("never names who delivers too little, whatever it saves", () => {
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

  it("tells when the radio's own listening decides, lives, and what the audience knew", () => {
    const idle = { energyByStateJ: { ...mqttMetrics.energyByStateJ, idleListening: 90 } };
    const said = all(
      resultOf({
        m: { ...m, energyJ: 100, energyWithoutIdleListeningJ: 10, falseAlarms: 3, ...idle },
        r: { ...r, energyJ: 95, energyWithoutIdleListeningJ: 5, falseAlarms: 0, ...idle },
      }),
    );
    expect(said).toContain("idle listening is 95 % of the energy of Resonance (r) and 90 % of that of MQTT (m)");
    expect(said).toContain("Were it free, Resonance (r) would need 50 % less energy than MQTT (m).");
    expect(said).toContain(
      "the first is empty after 2557 d with Resonance (r) and 1826 d with MQTT (m)"
        .replace("2557", "2,557")
        .replace("1826", "1,826"),
    );
    expect(said).toContain("false alarms: 0 with Resonance (r), 3 with MQTT (m)");
  });
});

describe("every answer", () => {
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
  /** What results of version 0.1.0 may lack. */
  const NEWER = ["events", "trueEvents", "missedEvents", "channelLoad", "detectionDelayS"] as const;

  it("is made of sentences, whatever is undefined, endless, zero or unknown to an older version", () => {
    fc.assert(
      fc.property(fc.array(protocol, { minLength: 1, maxLength: 6 }), fc.boolean(), (protocols, isOld) => {
        const old = isOld ? (Object.fromEntries(NEWER.map((name) => [name, undefined])) as Partial<Metrics>) : {};
        const made = protocols.map((one, i) => [`p${i}`, { ...mqttMetrics, ...one, ...old }]);
        for (const sentence of all(resultOf(Object.fromEntries(made))).split("\n")) {
          expect(sentence).not.toMatch(/NaN|undefined|null|Infinity|∞|n\/a|\[object/);
          expect(sentence).toMatch(/^\S.*\.$/);
        }
      }),
    );
  });
});
