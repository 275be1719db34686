// The expected time of a sweep, with runs whose cost is made up.
import { describe, expect, it } from "vitest";
import { estimateGridTime } from "../../src/features/sweep/expected-time.ts";
import { planStudyFromText } from "../../src/features/sweep/study-plan.ts";
import { estimateSearchTime } from "../../src/features/sweep/tune/expected-search-time.ts";
import { planSites } from "../../src/features/sweep/tune/search-jobs.ts";
import { timeSteps } from "../../src/platform/node/time-steps.ts";

const SITE = `
title: Four sensors
duration: 6 h
warmup: 2 h
nodes: { count: 4, placement: { kind: grid, spacing: 22 m } }
radio: ieee802154
battery: cr2032
sensor: { kind: episodes, every: 1 min, episode: { every: 1 h, lasts: 2 min } }
protocols: { mqtt-sn: { delta: 6 }, send-all: {} }
verdict: { by: lifetime, require: [pdr >= 95 %] }
repeat: { seeds: 10 }
`;

function estimate(timingOf, ...set) {
  const plan = planStudyFromText(SITE, { file: "site.yaml", set, simulatesOutOfRange: true });
  const executor = { run: async ({ world }) => [{ outcomes: [], timing: timingOf(JSON.parse(world)) }] };
  const options = { code: "", executor };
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

  it("does not depend on the order of a factor's values", async () => {
    const timingOf = ({ nodes }) => taking(nodes.clockDrift === "5 ppm" ? 1 : 4)();
    const totalS = async (values) => (await estimate(timingOf, "tune=auto", `nodes.clockDrift=${values}`)).totalS;
    expect(await totalS("5 ppm,9 ppm")).toBe(await totalS("9 ppm,5 ppm"));
    expect(await totalS("5 ppm,9 ppm")).toBeLessThan(await totalS("8 ppm,9 ppm"));
  });
});

describe("the timing of a run", () => {
  /** The set-up takes 1 s, and each hundredth of the run 0.25 s. */
  function timeWith(limits) {
    let nowS = 0;
    function* steps() {
      nowS = 1;
      for (let step = 1; step <= 100; step++) {
        nowS += 0.25;
        yield { done: step / 100 };
      }
    }
    return timeSteps(steps(), limits, () => nowS);
  }

  it.each([
    ["at the run's end", { enoughS: 0, maxS: 99 }, 1],
    ["when its time is up", { enoughS: 0, maxS: 3 }, 0.09],
    ["once the run is known to be short enough", { enoughS: 50, maxS: 99 }, 0.05],
  ])("ends %s, and gives the pace without the set-up", (_, limits, done) => {
    expect(timeWith(limits)).toEqual({ done, spentS: 1 + 25 * done, steadyS: expect.closeTo(25) });
  });
});
