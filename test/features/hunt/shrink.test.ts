/**
 * Shrinking reduces a failing trial (a scenario with faults) to a smaller one that fails in the same way.
 * `shrink(kind, fails)` fakes a failure at 450 s in each candidate for which `fails` holds. The failure is one of liveness ("recovery"),
 * of safety ("twice": a duplicate delivery) or of an expectation ("expect").
 */
import { describe, expect, it } from "vitest";
import { judgeTrial } from "../../../src/features/hunt/judge.ts";
import { SearchSpace } from "../../../src/features/hunt/search-space.ts";
import { shrinkTrial } from "../../../src/features/hunt/shrink.ts";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import { parseTimeUs } from "../../../src/scenario/quantity.ts";

const TRIAL = {
  title: "base",
  seed: "s1",
  duration: "20 min",
  nodes: { count: 8 },
  topology: { kind: "line" },
  routing: "known",
  sensor: { kind: "vibration", every: "30 s" },
  reporting: { silence: "1 min" },
  protocols: { mqtt: { qos: 2 } },
  check: { recovery: "10 min" },
  faults: [
    { kind: "duplicated", who: ["node-1"], at: "20 s", for: "10 s", share: "100 %" },
    { kind: "jammed", who: ["node-2", "node-6", "gateway"], at: "400 s", for: "150 s", share: "100 %" },
    { kind: "down", who: ["node-6"], at: "410 s", for: "90 s", memory: "lost" },
    { kind: "sensor-stuck", who: ["node-8"], at: "500 s" },
  ],
};

const seconds = (text = "1 d") => parseTimeUs(text) / 1e6;

/** Shrinks against a condition in place of a simulation. */
function shrink(kind, fails, { trial = TRIAL, sweep = {}, shouldStop = () => false } = {}) {
  const failure = { kind, protocol: "mqtt", property: "p", detail: "", atUs: 450e6 };
  const other = { ...failure, property: "another" };
  const space = new SearchSpace(loadScenario({ ...TRIAL, sweep }));
  return shrinkTrial(space, trial, failure, (candidate) => (fails(candidate) ? [other, failure] : [other]), shouldStop);
}

/** A node reboots while most frames to it are lost. */
function rebootsWhileJammed({ faults = [], nodes }) {
  const [jammed, down] = ["jammed", "down"].map((kind) => faults.find((one) => one.kind === kind));
  if (!jammed || !down || nodes.count < 3 || !jammed.who.includes(down.who[0])) return false;
  const sinceS = seconds(down.at) - seconds(jammed.at);
  return (
    Number.parseInt(jammed.share, 10) > 50 && down.memory === "lost" && sinceS >= 0 && sinceS < seconds(jammed.for)
  );
}

describe("shrinking", () => {
  it("reduces nodes, faults, their strength and the duration, and keeps the recovery phase and its timers", () => {
    // `rebootsWhileJammed` needs 3 nodes and a share above 50 %, and the duration must hold the 10 min of recovery.
    const { trial, failure, runs } = shrink("recovery", rebootsWhileJammed);
    expect(trial).toEqual({
      ...TRIAL,
      duration: "11 min",
      nodes: { count: 3 },
      faults: [
        { kind: "jammed", who: ["node-3"], at: "0 s", for: "1 s", share: "70 %" },
        { kind: "down", who: ["node-3"], at: "0 s", for: "1 s", memory: "lost" },
      ],
    });
    expect(failure.property).toBe("p");
    expect(runs).toBeLessThan(150);
  });

  it("ends the run soon after a safety failure, and removes settings that are not needed", () => {
    const { trial } = shrink(
      "twice",
      ({ topology, sensor, protocols }) => topology && sensor && protocols.mqtt.qos === 2,
    );
    const { faults, reporting, routing, ...rest } = TRIAL;
    expect(trial).toEqual({
      ...rest,
      duration: "8 min",
      nodes: { count: 1 },
      check: {},
    });
  });

  it("keeps the sensor's period, whose default would add traffic", () => {
    const trial = { ...TRIAL, sensor: { kind: "episodes", every: "30 s", episode: { every: "10 min" } } };
    expect(shrink("twice", () => true, { trial }).trial.sensor).toEqual({ kind: "episodes", every: "30 s" });
  });

  it("keeps the duration for which an expectation is stated", () => {
    const trial = { ...TRIAL, expect: ["transmissions > 0", "deliveryRatio > 99 %"] };
    const small = shrink("expect", (one) => one.expect?.includes(trial.expect[1]), { trial }).trial;
    expect(small).toMatchObject({ duration: TRIAL.duration, expect: [trial.expect[1]] });
  });

  it("returns swept settings to earlier values that the sweep allows", () => {
    const sweep = { "protocols.mqtt.qos": [0, 1, 2], "nodes.count": [8, 1], security: ["none", "link"] };
    const trial = { ...TRIAL, security: "none" };
    const shrunkQos = (sweep) => shrink("recovery", () => true, { trial, sweep }).trial.protocols.mqtt.qos;
    expect(shrunkQos(sweep)).toBe(0);
    expect(shrunkQos({ ...sweep, except: "protocols.mqtt.qos = 0 and security = none" })).toBe(1);
  });

  it("recognises a swept value in its long form", () => {
    const trial = {
      ...TRIAL,
      topology: { kind: "line", link: { kind: "lossy", loss: { kind: "bernoulli", rate: "9 %" } } },
    };
    const sweep = { "topology.link.loss": ["1 %", "9 %"] };
    expect(shrink("recovery", () => true, { trial, sweep }).trial.topology.link.loss).toBe("1 %");
  });

  it("replaces random faults by explicit ones", () => {
    const trial = { ...TRIAL, faults: [{ who: "all", pick: 1, every: "1 min", for: "5 s" }] };
    const { faults } = shrink("recovery", (one) => one.faults, { trial }).trial;
    expect(faults).toEqual([{ kind: "down", who: ["node-1"], at: "0 s", for: "1 s", memory: "kept" }]);
  });

  it("keeps a fault strong enough to fail with other seeds too, if any does", () => {
    const jammedPercent = (trial) => Number.parseInt(trial.faults?.find(({ kind }) => kind === "jammed")?.share, 10);
    const othersFailFrom70 = (trial) => jammedPercent(trial) >= (trial.seed === TRIAL.seed ? 10 : 70);
    const onlyOwnSeedFails = (trial) => jammedPercent(trial) >= 10 && trial.seed === TRIAL.seed;
    expect(jammedPercent(shrink("recovery", othersFailFrom70).trial)).toBe(70);
    expect(jammedPercent(shrink("recovery", onlyOwnSeedFails).trial)).toBe(10);
  });

  it("returns the trial itself if nothing smaller fails, or if it is stopped", () => {
    expect(shrink("twice", () => false).trial).toBe(TRIAL);
    expect(shrink("twice", () => true, { shouldStop: () => true })).toMatchObject({ trial: TRIAL, runs: 0 });
  });

  it("gives a scenario that still fails when simulated", () => {
    const trial = { ...TRIAL, duration: "12 min", check: { recovery: "3 min" }, expect: ["deliveryRatio > 90 %"] };
    Object.assign(trial, { nodes: { count: 6 }, protocols: { "send-all": null }, faults: TRIAL.faults.slice(0, 3) });
    const failures = (one) => judgeTrial(one).failures;
    const small = shrinkTrial(new SearchSpace(loadScenario(trial)), trial, failures(trial)[0], failures);
    expect(failures(small.trial)).toEqual([small.failure]);
    expect(small.trial).toMatchObject({ nodes: { count: 1 }, faults: [{ who: [expect.any(String)] }] });
  });
});
