// An expectation is a pass/fail condition on a metric, written as text under a scenario's `expect` key. `mqttMetrics` is a complete
// sample of one protocol's metrics; tests override the values that they check. In the syntax, "worlds" is a synonym of "seeds".
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { evaluateExpectation } from "../../../src/run/expect/check.ts";
import { type Expectation, readExpectation } from "../../../src/run/expect/parse-expectation.ts";
import { METRIC_ENTRIES } from "../../../src/run/metrics/registry.ts";
import { mqttMetrics } from "../../reports/sample.ts";

const PROTOCOLS = ["mqtt", "coap", "resonance"];

function parse(text: string): Expectation {
  const read = readExpectation(text, PROTOCOLS);
  if ("expected" in read) throw new Error(`${text}: found ${read.found}, expected ${read.expected}. ${read.hint}`);
  return read;
}

const errorOf = (text: string) => {
  const read = readExpectation(text, PROTOCOLS);
  return "expected" in read ? `found ${read.found}, expected ${read.expected}. ${read.hint ?? ""}` : "no error";
};
const isMet = (text: string, metrics: object = mqttMetrics) => evaluateExpectation(parse(text), metrics).isMet;

describe("an expectation", () => {
  const metrics = {
    ...mqttMetrics,
    deliveryRatio: 0.95,
    energyJ: 40,
    missedEvents: 2,
    events: 200,
    lifeDays: { ...mqttMetrics.lifeDays, firstDead: 730 },
    latencyS: { ...mqttMetrics.latencyS, p50: 0.3, p99: 2 },
    recoveryS: 300,
    bytesOnAir: 20_000,
  };

  it.each([
    ["deliveryRatio >= 0.95", "deliveryRatio > 0.95"],
    ["delivered ≥ 95 %", "delivery ratio > 95 %"],
    ["delivery ratio at least 95 %", "delivery ratio at least 95.0001 %"],
    ["energyJ <= 40", "energyJ < 40"],
    ["energy ≤ 40 J", "energy below 40 J"],
    ["energy at most 40000 mJ", "energy less than 40000 mJ"],
    ["missedAlarms = 2", "missedAlarms = 3"],
    ["missed alarms <= 1 %", "missed alarms < 1 %"],
    ["alarms missed under 1.01 %", "alarms missed under 1 %"],
    ["missed events == 1 %", "missed events == 1.1 %"],
    ["battery life >= 2 years", "battery life more than 2 years"],
    ["lifetime above 729 d", "lifetime over 730 d"],
    ["latency median <= 300 ms", "latency median < 0.3 s"],
    ["latencyS.p99 <= 2", "latencyS.p99 < 2"],
    ["recovers within 5 min", "recovers within 299 s"],
    ["mqtt, resonance: recovers within 5 min in 80 % of worlds", "all: recovers within 4.99 min"],
    ["bytes sent <= 20 kB", "bytes on air < 20000"],
  ])("%s is met, and %s is not", (met, narrowlyMissed) => {
    expect(isMet(met, metrics)).toBe(true);
    expect(isMet(narrowlyMissed, metrics)).toBe(false);
  });

  it("parses the protocols that it applies to, and the required share of seeds", () => {
    // `worlds` is the share of seeds, 90 % by default.
    expect(parse("recovers within 5 min")).toMatchObject({ about: undefined, worlds: 0.9 });
    const text = "mqtt and resonance: missedAlarms < 1 % in at least 75 % of all worlds";
    expect(parse(text)).toMatchObject({ about: ["mqtt", "resonance"], worlds: 0.75, limit: 1 });
  });

  it("is not met if its metric is undefined, and gives the reason", () => {
    const expectUnknown = (text: string, some: object, reason: RegExp) =>
      expect(evaluateExpectation(parse(text), { ...metrics, ...some })).toEqual({
        isMet: false,
        value: null,
        why: expect.stringMatching(reason),
      });
    const none = { missedEvents: null, unheardEvents: null, events: null };
    expectUnknown("missedAlarms = 0", { missedEvents: 0, events: 0 }, /no alarm/);
    expectUnknown("missedAlarms < 1 %", none, /undefined/);
    expect(
      evaluateExpectation(parse("missedAlarms < 1 %"), { ...metrics, ...none, unheardEvents: 0, events: 4 }),
    ).toEqual({ isMet: true, value: 0 });
    expectUnknown("latency median < 1 s", { latencyS: null }, /undefined/);
    expectUnknown("harvestedJ < 9", {}, /not include/);
    expectUnknown("recovers within 1 d", { recoveryS: null, unheardAfterFaults: 2 }, /^2 nodes/);
    expectUnknown("recovers within 1 d", { recoveryS: null, unheardAfterFaults: null }, /no fault/);
  });

  it("compares a lower limit on lifetime with the worst case, and flags that", () => {
    const lives = { ...metrics, lifeAtWorstDays: { ...metrics.lifeDays, firstDead: 365 } };
    expect(evaluateExpectation(parse("battery life > 1.5 years"), lives)).toMatchObject({
      isMet: false,
      isAtWorst: true,
    });
    expect(evaluateExpectation(parse("battery life > 0.9 years"), lives)).toMatchObject({
      isMet: true,
      isAtWorst: true,
    });
    expect(evaluateExpectation(parse("battery life < 1.5 years"), lives)).toEqual({ isMet: false, value: 2 });
  });

  it("handles an infinite lifetime", () => {
    const lifeDays = { ...mqttMetrics.lifeDays, firstDead: Number.POSITIVE_INFINITY };
    expect(isMet("battery life > 100 years", { ...metrics, lifeDays })).toBe(true);
    expect(isMet("battery life < 100 years", { ...metrics, lifeDays })).toBe(false);
  });
});

describe("an invalid expectation", () => {
  it.each([
    ["missdAlarms < 1 %", "did you mean missedAlarms?"],
    ["resonnance: recovers within 5 min", "did you mean resonance?"],
    ["deliveryRatio: > 0.95", "a metric is followed by a comparison, not a colon"],
    ["deliveryRatio > 95", "did you mean 95 %?"],
    ["missedAlarms < 0.01", "did you mean 1 %?"],
    ["channel load < 1 %", "channelLoad.max"],
    ["battery life > 2", "add the unit"],
    ["battery life > 2 yeers", "did you mean years?"],
    ["recovers within 5 m", "minutes are written min"],
    ["energy < 1,5 J", "write decimals with a point"],
    ["energy != 3 J", "expected a metric"],
    ["energy << 3 J", "expected an energy"],
    ["energy", "comparisons are"],
    ["lifeDays.projected = 1", "expected a metric"],
    ["energy < 3 J in 100 % of worlds", "no number of seeds"],
    ["", "expected a metric, a comparison and a value"],
  ])("%s", (text, hint) => {
    expect(errorOf(text)).toContain(hint);
  });

  it("gets a readable error for any input", async () => {
    const word = fc.constantFrom(
      ...METRIC_ENTRIES.flatMap(({ path, label }) => [path, label]),
      ...PROTOCOLS,
      "<",
      ">=",
      "=",
      ":",
      ",",
      "recovers within",
      "%",
      "5",
      "-1e99",
      "min",
      "in",
      "of worlds",
      "constructor",
      "__proto__",
    );
    const garbage = fc.oneof(
      fc.string({ unit: "binary", maxLength: 400 }),
      fc.array(word, { maxLength: 12 }).map((words) => words.join(" ")),
    );
    let errors = 0;
    await fc.assert(
      fc.property(garbage, (text) => {
        const read = readExpectation(text, PROTOCOLS);
        if (!("expected" in read)) return expect(evaluateExpectation(read, mqttMetrics).isMet).toBeTypeOf("boolean");
        errors++;
        expect(read.found).not.toBe("");
        expect(`${read.found} ${read.expected} ${read.hint ?? ""}`).not.toMatch(/undefined|\[object|NaN|\n/);
      }),
      { numRuns: 2000 },
    );
    expect(errors).toBeGreaterThan(100);
  });
});

describe("the names of metrics", () => {
  it("include every label of the tables", () => {
    const values = {
      share: "1 %",
      "": "1",
      B: "1 B",
      A: "1 uA",
      W: "1 uW",
      J: "1 J",
      s: "1 s",
      d: "1 d",
      µs: "1 s",
      "bit/s": "1 kbit/s",
    };
    for (const { path, label, unit } of METRIC_ENTRIES.filter(({ path }) => path !== "missedAlarms"))
      expect(parse(`${label} < ${values[unit]}`).metric.paths).toEqual([path]);
  });

  it("exclude named counters, where a misspelling would pass as zero", () => {
    expect(readExpectation("losses.colision < 1")).toHaveProperty("expected");
  });
});

it("reads a share of seeds", () => {
  expect(parse("PDR > 0.95 in 75 % of seeds").worlds).toBe(0.75);
});
