// The expected time of a sweep, with runs whose cost is made up.

import { setImmediate } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { estimateGridTime } from "../../src/features/sweep/expected-time.ts";
import { createExecutor } from "../../src/features/sweep/run-sweep.ts";
import { planStudyFromText, toJobBase } from "../../src/features/sweep/study-plan.ts";
import { estimateSearchTime } from "../../src/features/sweep/tune/expected-search-time.ts";
import { planSites } from "../../src/features/sweep/tune/search-jobs.ts";
import { PROBED_TIMES_US, RunTimer } from "../../src/platform/node/run-timer.ts";
import { simulateJob } from "../../src/platform/node/simulate-job.ts";

const SITE = `
title: Four sensors
duration: 6 h
warmup: 2 h
nodes: { count: 4, placement: { kind: grid, spacing: 22 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
battery: cr2032
sensor: { kind: episodes, every: 1 min, episode: { every: 1 h, lasts: 2 min } }
protocols: { mqtt-sn: { delta: 6 }, send-all: {} }
verdict: { by: lifetime, require: [pdr >= 95 %] }
repeat: { seeds: 10 }
`;

function estimate(timingOf, ...set) {
  const plan = planStudyFromText(SITE, { file: "site.yaml", set });
  const executor = { run: async ({ scenarioJson }) => timingOf(JSON.parse(scenarioJson)) };
  const options = { code: "", executor, budgetS: Infinity };
  return plan.varied.tune ? estimateSearchTime(plan, planSites(plan), options) : estimateGridTime(plan, options);
}
const taking =
  (spentS, steadyS = spentS) =>
  () => ({ done: 1, spentS, steadyS });

describe("the expected time", () => {
  it("of a grid counts each protocol's distinct runs", async () => {
    expect((await estimate(taking(20))).totalS).toBe(400);
    expect((await estimate(taking(20), "protocols.mqtt-sn.delta=2,4,6")).totalS).toBe(800);
    expect((await estimate(taking(20), "nodes.count=2,4,6")).totalS).toBe(1200);
  });

  it.each([[[]], [["tune=auto"]]])("with %j is stated only for a long study, however few its nodes", async (set) => {
    expect(await estimate(taking(0.01), ...set)).toBeUndefined();
    const [projected, followed] = [
      await estimate(taking(20), ...set),
      await estimate(taking(20), ...set, "lifetime=followed"),
    ];
    expect([projected.followedLivesS, followed.searchS]).toEqual([0, projected.searchS]);
    expect(followed.totalS).toBeGreaterThan(2 * projected.totalS);
  });

  it("charges a followed life for the start-up only once", async () => {
    const livesS = async (steadyS) => (await estimate(taking(10, steadyS), "lifetime=followed")).followedLivesS;
    expect(await livesS(2)).toBeLessThan(0.3 * (await livesS(9)));
  });

  it("times a part of a large site, and scales it by the nodes", async () => {
    const timed = [];
    const timingOf = ({ nodes }) => {
      timed.push(nodes.count);
      return taking(nodes.count)();
    };
    expect((await estimate(timingOf, "nodes.count=400", "nodes.gateways=16")).totalS).toBe(20 * 400);
    expect(Math.max(...timed)).toBeLessThan(200);
  });

  it("does not depend on the order of a factor's values", async () => {
    const timingOf = ({ nodes }) => taking(nodes.clockDrift === "5 ppm" ? 1 : 4)();
    const totalS = async (values) => (await estimate(timingOf, "tune=auto", `nodes.clockDrift=${values}`)).totalS;
    expect(await totalS("5 ppm,9 ppm")).toBe(await totalS("9 ppm,5 ppm"));
    expect(await totalS("5 ppm,9 ppm")).toBeLessThan(await totalS("8 ppm,9 ppm"));
  });
});

it("keeps all probes within the budget, and says if they saw only a start-up", async () => {
  const plan = planStudyFromText(SITE, { file: "site.yaml", set: ["nodes.count=2,4,6"] });
  const spent = [];
  const run = async ({ limits: { cutOffS } }) => {
    spent.push(cutOffS);
    return { done: 0.01, spentS: cutOffS, steadyS: 100 * cutOffS, isOfStartup: true };
  };
  const time = await estimateGridTime(plan, { code: "", executor: { run }, budgetS: 4 });
  expect(spent).toEqual([2, 2]);
  expect(time).toMatchObject({ isUpperBound: true, totalS: 60 * 200 });
});

it("does not call a sweep short if its probes ended in the set-up", async () => {
  const timingOf = (isOfStartup) => () => ({ done: 1e-7, spentS: 1, steadyS: 0, isOfStartup });
  expect([await estimate(timingOf(true)), await estimate(timingOf(undefined))]).toEqual([null, undefined]);
});

it("a probe waits for a free worker", async () => {
  let [running, most] = [0, 0];
  const run = async () => {
    most = Math.max(most, ++running);
    await setImmediate();
    running--;
  };
  const executor = createExecutor(undefined, { run }, { workers: 2 });
  await Promise.all(["run", "run", "probe"].map((kind) => executor.run({ kind }, new AbortController().signal)));
  expect(most).toBe(2);
});

describe("the timing of a run", () => {
  const [DAY_US, STARTUP_US] = [86_400e6, 900e6];

  /** A day takes 24 s, and its first quarter of an hour `startupS` more. */
  function timeWith(limits, startupS, days = 1) {
    let nowS = 0;
    const timer = new RunTimer({ enoughS: 0, maxS: 3, cutOffS: 60, ...limits }, () => nowS);
    const isCut = PROBED_TIMES_US.filter((atUs) => atUs <= days * DAY_US).some((atUs) => {
      nowS = startupS * Math.min(1, atUs / STARTUP_US) + (24 * atUs) / DAY_US;
      return timer.reach(atUs, days * DAY_US);
    });
    return timer.timing(!isCut);
  }

  it.each([
    [1, 1],
    [40, 1],
    [40, 3650],
  ])("gives the pace after a start-up of %d s, early in a run of %d days", (startupS, days) => {
    const { done, spentS, steadyS } = timeWith({}, startupS, days);
    expect(spentS + steadyS * (1 - done)).toBeCloseTo(startupS + 24 * days);
    expect(spentS).toBeLessThan(startupS + 3);
  });

  it("ends within a start-up that is far too long, and then overestimates", () => {
    const { spentS, steadyS, isOfStartup } = timeWith({}, 1000);
    expect(isOfStartup).toBe(true);
    expect(spentS).toBeLessThan(65);
    expect(steadyS).toBeGreaterThan(1024);
  });

  it("ends once the run is known to be short enough, or else with the run", () => {
    expect(timeWith({ enoughS: 50, maxS: 99 }, 1).done).toBeLessThan(0.05);
    expect(timeWith({ maxS: 99 }, 1).done).toBe(1);
  });

  it("stops a real simulation within its first slice", () => {
    const plan = planStudyFromText(SITE, { file: "site.yaml", set: [] });
    const job = toJobBase(plan, plan.addedCell({ protocol: "mqtt-sn", parameters: {} }), "1", "");
    const doneWith = (maxS) => simulateJob({ ...job, kind: "probe", limits: { enoughS: 0, maxS, cutOffS: maxS } }).done;
    expect(doneWith(-1)).toBeLessThan(1e-6);
    expect(doneWith(Infinity)).toBe(1);
  });
});
