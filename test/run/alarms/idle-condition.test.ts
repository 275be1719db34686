// The written site and its conditions have the same test alarms, so a condition that changes nothing changes no verdict.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { sweep } from "../../../src/index.ts";
import { assertProperty, reach } from "../../support/properties.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const IDLE = { "nodes.clockDrift": "20 ppm" };

const arbitrarySite = fc
  .record({
    seed: fc.nat(),
    // A test alarm moves a reading by 2 °C, which the wider deadband withholds. Episodes pass both.
    delta: fc.constantFrom(1, 3),
    every: fc.constantFrom("20 min", "1000 d"),
    faults: fc.constantFrom([], [{ who: "gateways", at: "45 min", for: "5 s" }]),
    limit: fc.constantFrom("alarm delay <= 2 min", "missedAlarms <= 10 %"),
  })
  .map(({ seed, delta, every, faults, limit }) => ({
    ...{ seed: String(seed), duration: "1 h", warmup: "5 min", faults, channel: { environment: "ideal" } },
    nodes: { count: 2, clockDrift: "20 ppm", placement: { kind: "grid", spacing: "10 m" } },
    radio: { kind: "ieee802154", listening: "sleepy-leaf" },
    sensor: {
      ...{ kind: "episodes", every: "30 s", baseline: 20, noise: 0.05 },
      episode: { every, lasts: "5 min", magnitude: [8, 12] },
    },
    audience: { alarm: { above: 21 } },
    protocols: { "mqtt-sn": { delta } },
    verdict: { require: [limit] },
  }));

async function judge(site, changes?) {
  const verdict = { ...site.verdict, ...(changes && { also: { idle: changes } }) };
  const { conclusion } = await sweep({ ...site, verdict }, { seeds: 2, workers: 1 });
  const [{ isEligible, limits }] = conclusion.groups[0].protocols;
  const [written, conditioned] = [undefined, "idle"].map((name) =>
    limits.flatMap(({ condition, text, status, value }) => (condition === name ? { text, status, value } : [])),
  );
  return { isEligible, written, conditioned };
}

it("a condition that changes nothing changes no verdict", () =>
  assertProperty(
    ["the limits hold", "the limits do not hold"],
    fc.property(arbitrarySite, async (site) => {
      const [alone, beside] = [await judge(site), await judge(site, IDLE)];
      reach(alone.isEligible ? "the limits hold" : "the limits do not hold");
      expect({ ...beside, conditioned: [] }).toEqual(alone);
      // A protocol that is out already is not run under conditions.
      if (alone.isEligible) expect(beside.conditioned).toEqual(alone.written);
    }),
    { numRuns: 12, plugins: [fc.unbiased()] },
  ));

it("the law catches a test alarm that only the condition has", async () => {
  const [site] = await fc.sample(arbitrarySite, { seed: 1, numRuns: 1 });
  const untested = {
    ...{ ...site, faults: [], protocols: { "mqtt-sn": { delta: 3 } }, verdict: { require: ["alarm delay <= 2 min"] } },
    sensor: { ...site.sensor, episode: { ...site.sensor.episode, every: "20 min" } },
    audience: { ...site.audience, testAlarms: "off" },
  };
  const tested = { ...IDLE, "audience.testAlarms": { at: "15 min" } };
  expect([(await judge(untested)).isEligible, (await judge(untested, tested)).isEligible]).toEqual([true, false]);
});

const OUTAGE = [{ who: "gateways", at: "30 min", for: "20 min" }];

/** The lines of an answer whose only limit is on the PDR. */
async function answerWith(changes, also?) {
  const [site] = await fc.sample(arbitrarySite, { seed: 1, numRuns: 1 });
  const verdict = { require: ["pdr >= 1 %"], mayMiss: "100 %", ...(also && { also }) };
  const scenario = { ...site, faults: [], protocols: { "mqtt-sn": { delta: 1 } }, verdict, ...changes };
  const { report } = await sweep(scenario, { seeds: 2, workers: 1 });
  return { isLost: JSON.stringify(report).includes("never arrives") };
}

it("an alarm that a required condition loses is named, although no limit concerns its delay", async () => {
  expect(await answerWith({}, { outage: { faults: OUTAGE } })).toEqual({ isLost: true });
  expect(await answerWith({}, { idle: IDLE })).toEqual({ isLost: false });
});

it("so is one that a fault of the written site loses", async () => {
  expect(await answerWith({ faults: OUTAGE })).toEqual({ isLost: true });
});
