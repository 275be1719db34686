import { describe, expect, it } from "vitest";
import { overridesOf } from "../../../src/features/variations/index.ts";
import { loadScenario, run, sweep } from "../../../src/index.ts";
import { ALARM_DELAY, findMetric } from "../../../src/run/metrics/registry.ts";
import { surveyRoutes } from "../../../src/run/plan/surveyed-routes.ts";
import { build, partOf } from "../../../src/run/setup/build.ts";
import { concludeStudy, findObstacle } from "../../../src/study/conclusion/index.ts";
import { estimateMetric } from "../../../src/study/estimate.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { logFolder, ONE_NODE, QUIET, resultOf, slowestOf } from "./site.ts";

const { logs, logOf } = logFolder();

const limitsOf = (result: ReturnType<typeof resultOf>) => result.conclusion.groups[0].protocols[0].limits;

describe("the alarm delay", () => {
  const site = {
    ...ONE_NODE,
    sensor: logOf("two-alarms", [20, 20, 20, 35, 35, 20, 20, 20, 20, 35, 35, 20, 20, 20]),
    audience: { alarm: { above: 30 } },
    protocols: { deadband: { delta: 1 } },
  };
  // With static routes, the node delivers again as soon as its gateway is back.
  const outage = { routing: "known", faults: [{ who: "gateways", at: "150 s", for: "3 min", recovery: "ignored" }] };

  it("has the wait for a sample and the way to the subscriber", () => {
    const result = resultOf(site);
    expect(result.protocols.deadband.metrics.alarmDelayS).toBeCloseTo(60.005, 2);
    expect(slowestOf(result, "deadband")).toMatchObject({ node: "node-1", samplingS: 60, isWithheld: false });
  });

  it("is infinite for a lost alarm, although a later one arrives", () => {
    const { metrics } = resultOf({ ...site, ...outage }).protocols.deadband;
    expect(metrics).toMatchObject({ alarmDelayS: null, slowestAlarmAtS: 180 });
    expect(metrics.detectionDelayS!.max).toBeLessThan(1);
  });

  it.each(["alarm delay", "alarm latency", "alarmDelayS", "max detection delay", "detectionDelayS.max"])(
    "decides a limit on %s, which then has test alarms",
    (name) => {
      const verdict = { require: [`${name} <= 2 min`] };
      expect(limitsOf(resultOf({ ...site, verdict }))).toMatchObject([{ status: "met" }]);
      expect(limitsOf(resultOf({ ...site, ...outage, verdict }))).toMatchObject([{ status: "missed" }]);
      expect(loadScenario({ ...site, verdict } as never).scenario.settings.audience.testAlarms).toBeDefined();
    },
  );

  it("is the longest of all seeds", () => {
    const worlds = [2, 3, 40].map((alarmDelayS) => ({ alarmDelayS, slowestAlarmAtS: 1 }));
    expect(estimateMetric({ worlds } as never, ALARM_DELAY, "student")).toMatchObject({
      mean: 40,
      interval: { low: 40 },
    });
  });

  it("is not tested without an alarm, and its limit is then not met", () => {
    const quiet = { ...ONE_NODE, ...QUIET, protocols: site.protocols, verdict: { require: ["alarm delay <= 1 min"] } };
    const untested = { ...quiet, audience: { ...QUIET.audience, testAlarms: "off" } };
    const obstacleOf = (scenario: object) => findObstacle(concludeStudy(runAsStudy(resultOf(scenario))));
    expect(obstacleOf(untested)).toBe("alarmsUntested");
    expect(limitsOf(resultOf(untested))).toMatchObject([{ status: "missed" }]);
    expect(obstacleOf(quiet)).toBeUndefined();
  });

  it("is not tested if a fault cannot meet a test alarm", () => {
    const ofRate = { ...site, audience: { alarm: { rate: { change: 5, within: "2 min" } } } };
    const verdict = { require: ["alarm delay <= 10 min"] };
    const faults = [{ who: "gateways", at: "30 s", for: "5 s" }];
    expect(resultOf({ ...ofRate, verdict }).protocols.deadband.metrics.alarmDelayS).toBeLessThan(61);
    expect(resultOf({ ...ofRate, verdict, faults }).protocols.deadband.metrics.slowestAlarmAtS).toBeNull();
  });

  it.each([
    ["time to lock", "lockTimeS"],
    ["time to align", "alignTimeS"],
  ])("stands beside the name %s", (name, path) => {
    expect(findMetric(name)?.path).toBe(path);
  });
});

describe("test alarms", () => {
  const star = {
    ...QUIET,
    nodes: { count: 4, gateways: 2, placement: { kind: "grid", spacing: "10 m" } },
    channel: { environment: "ideal" },
    radio: { kind: "ieee802154", listening: "sleepy-leaf" },
    routing: "rpl",
    protocols: { "mqtt-sn": { delta: 1, qos: 1 } },
    verdict: { require: ["alarm delay <= 7 s"] },
  };
  const faults = [{ who: ["gateway-1"], at: "30 min" }];
  const builtOf = (scenario: object) => {
    const { scenario: loaded, text } = loadScenario(scenario as never);
    return build(loaded, text);
  };
  const testedIn = (scenario: object) =>
    partOf(builtOf(scenario), "mqtt-sn").testedNodes?.[0].flatMap(({ name, sensor }) => (sensor?.tests ? name : [])) ??
    [];

  it.each([star.verdict, undefined])("meet a fault at every node, under the verdict %o", (verdict) => {
    expect(testedIn({ ...star, faults, verdict })).toEqual(["node-1", "node-2", "node-3", "node-4"]);
    expect(slowestOf(resultOf({ ...star, faults, verdict }), "mqtt-sn")).toMatchObject({ fault: "gateway-1 down" });
  });

  const unlimited = { ...star, faults, verdict: undefined };

  it.each([
    ["are off", { audience: { ...QUIET.audience, testAlarms: "off" } }],
    ["have no named alarm", { audience: undefined }],
    ["have no fault", { faults: undefined }],
    ["have a fault whose recovery is ignored", { faults: [{ ...faults[0], recovery: "ignored" }] }],
    ["are not in a stored scenario", { resolved: true }],
  ])("are absent without a limit if they %s", (_, changes) => {
    expect(testedIn({ ...unlimited, ...changes })).toEqual([]);
  });

  it("meet the fault of a condition, although no limit concerns their delay", async () => {
    const outage = { faults: [{ who: "gateways", at: "30 min", for: "10 min" }] };
    const verdict = { require: ["lifetime >= 1 d"], also: { outage } };
    const { study } = await sweep({ ...star, verdict } as never, { seeds: 2, workers: 1 });
    const [{ alarm }] = study.conditions![0].outcomes[0].limits!;
    expect(alarm).toMatchObject({ isTest: true });
    expect(alarm!.delayS).toBeGreaterThan(600);
  });

  describe.each([
    ["is over at once", "2 s"],
    ["outlasts the first ten minutes", "15 min"],
  ])("at an outage that %s", (_, length) => {
    const outcomeWith = (testAlarms: unknown) => {
      const result = resultOf({
        ...{ ...star, verdict: undefined, duration: "90 min", audience: { ...QUIET.audience, testAlarms } },
        faults: [{ who: "gateways", at: "30 min", for: length }],
      });
      const { digest, metrics } = result.protocols["mqtt-sn"];
      const { alarmDelayS, slowestAlarmAtS, ...others } = metrics;
      return { delay: slowestOf(result, "mqtt-sn"), figures: { digest, ...others } };
    };
    const lasts = "20 min";

    it("change no figure but the alarm delay, unless they share the run", () => {
      expect(outcomeWith({ lasts }).figures).toEqual(outcomeWith("off").figures);
      expect(outcomeWith({ lasts, run: "same" }).figures).not.toEqual(outcomeWith("off").figures);
    });

    it("have the same delay in a run of their own", () => {
      expect(outcomeWith({ lasts }).delay).toMatchObject({ isTest: true, delayS: expect.any(Number) });
      expect(outcomeWith({ lasts }).delay).toEqual(outcomeWith({ lasts, run: "same" }).delay);
    });
  });

  it("do not count as a cost of the faults that --faults adds", () => {
    const { scenario } = loadScenario({ ...unlimited, faults: undefined } as never);
    expect(overridesOf({ name: "outage", changes: {}, faults }, scenario)["audience.testAlarms"]).toBe("off");
  });

  it("of a fault replace one without a fault that would hide them", () => {
    const audience = { ...QUIET.audience, testAlarms: { at: "25 min" } };
    const nodes = partOf(builtOf({ ...star, faults, audience }), "mqtt-sn").testedNodes![0];
    expect(nodes.find(({ sensor }) => sensor?.tests)!.sensor!.tests).toMatchObject([{ fault: "gateway-1 down" }]);
  });

  it("spare the node that the fault stops", () => {
    expect(testedIn({ ...star, faults: [{ who: ["node-2"], at: "30 min", for: "1 min" }] })).not.toContain("node-2");
  });

  it("cross the limit at the pace of a drifting signal", () => {
    const episode = { ...QUIET.sensor.episode, rise: "2 h" };
    const tested = {
      ...star,
      sensor: { ...QUIET.sensor, episode },
      audience: { ...QUIET.audience, testAlarms: { at: "40 min" } },
      reporting: { crossings: "filtered" },
    };
    const protocols = { "mqtt-sn": { delta: 4, qos: 1 } };
    expect(slowestOf(resultOf({ ...tested, protocols }), "mqtt-sn")).toMatchObject({ isWithheld: true });
    expect(slowestOf(resultOf({ ...tested, protocols, sensor: QUIET.sensor }), "mqtt-sn")).toMatchObject({
      isWithheld: false,
    });
  });

  it("follow the routes that RPL really has", () => {
    const grid = {
      ...star,
      nodes: { count: 12, placement: { kind: "grid", spacing: "40 m", columns: 6 } },
      radio: { kind: "ieee802154", listening: { kind: "lpl", interval: "125 ms" } },
      channel: { environment: "factory" },
      outOfRange: "simulate",
      audience: { ...QUIET.audience, testAlarms: { who: "farthest" } },
      faults: [{ who: "main-relay", at: "25 min" }],
    };
    const outcomes = ["a", "b", "c", "d"].map((seed) => {
      const built = builtOf({ ...grid, seed });
      const part = partOf(built, "mqtt-sn");
      const { world, testedNodes, faults: drawn } = part;
      const parents = surveyRoutes(part, built.protocols[0].protocol)!;
      const relay = world.nodes.findIndex(({ name }) => name === drawn![0].who[0]);
      let hop = testedNodes![0].findIndex(({ sensor }) => sensor?.tests);
      while (hop >= 0 && hop !== relay) hop = parents[hop];
      return { isBehind: hop === relay, differs: drawn![0].who[0] !== built.faults![0].who[0] };
    });
    expect(outcomes.every(({ isBehind }) => isBehind)).toBe(true);
    expect(outcomes.some(({ differs }) => differs)).toBe(true);
  });

  it("let the usual conditions fail each gateway, so that a limit does not hold by luck", async () => {
    const lively = { ...QUIET.sensor, episode: { ...QUIET.sensor.episode, every: "30 min" } };
    const asked = { ...star, sensor: lively, verdict: { ...star.verdict, also: "usual" } };
    const { study, conclusion } = await sweep(asked as never, { seeds: 2, workers: 1 });
    const limitUnder = (name: string) =>
      study.conditions!.find((tested) => tested.name === name)!.outcomes[0].limits![0];
    expect(limitUnder("wandering clocks")).toMatchObject({ isMetByMean: true });
    for (const name of ["gateway-1", "gateway-2"]) {
      const { isMetByMean, alarm } = limitUnder(`${name} lost`);
      // A client leaves its gateway after four tries of 10 s.
      expect([isMetByMean, alarm.delayS > 40]).toEqual([false, true]);
    }
    expect(conclusion.groups[0].protocols[0].isEligible).toBe(false);
  });

  it("decide the limit where the written site has no alarm of its own", async () => {
    const asked = { ...star, nodes: { ...star.nodes, gateways: 1 }, verdict: { ...star.verdict, also: "usual" } };
    const { conclusion } = await sweep(asked as never, { seeds: 2, workers: 1 });
    expect(conclusion.groups[0].protocols[0].isEligible).toBe(true);
  });

  it("are repeated by a stored run", () => {
    const { result, resolvedText } = run(loadScenario({ ...star, faults } as never));
    const again = run(loadScenario(logs.write("stored.yaml", resolvedText))).result;
    expect(again.protocols["mqtt-sn"].digest).toBe(result.protocols["mqtt-sn"].digest);
  });
});
