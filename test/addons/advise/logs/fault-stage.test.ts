/** The last stage of `advise` reruns the protocols with injected faults, within a budget that is counted in simulation runs. */
import fc from "fast-check";
import { expect, it } from "vitest";
import { planFaultRuns, runFaultStage } from "../../../../src/addons/advise/logs/fault-stage.ts";
import { noFaultsNote } from "../../../../src/addons/advise/logs/hints.ts";
import { planStudyFromText } from "../../../../src/features/sweep/study-plan.ts";
import { commonFaults } from "../../../../src/features/variations/common-faults.ts";

/** The standard faults for a run of one day. The first two are a gateway outage ("gateway") and jamming ("jam"). */
const FAULTS = commonFaults(86_400, { gateways: 1, hasRelays: true });
/** A plan runs each of its (protocol, fault) pairs once per seed. */
const runCount = ({ seedCount, pairs }) => seedCount * pairs.length;

it("keeps the fault runs within the budget", () => {
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 9 }), fc.integer({ min: 0, max: 200 }), (protocolCount, budget) => {
      const protocols = Array.from({ length: protocolCount }, (_, i) => i);
      expect(runCount(planFaultRuns(protocols, FAULTS, budget))).toBeLessThanOrEqual(budget);
    }),
  );
});

it("plans the faults of the first protocol first", () => {
  const budget = 2;
  expect(planFaultRuns(["mqtt", "resonance"], FAULTS, budget).pairs).toMatchObject([
    { protocol: "mqtt", fault: { name: "gateway" } },
    { protocol: "mqtt", fault: { name: "jam" } },
  ]);
});

it("plans as many seeds as the budget allows", () => {
  const budget = 6;
  const plan = planFaultRuns(["mqtt"], FAULTS, budget);
  expect(runCount({ ...plan, seedCount: plan.seedCount + 1 })).toBeGreaterThan(budget);
});

const SCENARIO = {
  ...{ title: "synthetic", sensor: { kind: "vibration", every: "1 min" }, duration: "1 d", nodes: { count: 3 } },
  ...{ topology: { kind: "line", gateway: "first" }, encoder: { kind: "level-hdc", range: ["20 Hz", "80 Hz"] } },
};

/**
 * Runs the fault stage for MQTT and Resonance (the selected one), with a stub in place of the simulator. An arm is one configuration,
 * and `worlds` has its results per seed. Returns the result, and the number of configurations in each study that the stage started.
 */
async function runStage({ hasSameSettings, isComplete = true }) {
  const names = ["mqtt", "resonance"];
  const arms = names.map((protocol, i) => ({
    ...{ id: protocol, protocol, kind: protocol, circumstances: {} },
    choices: { "reporting.silence": hasSameSettings ? "1 h" : `${i + 1} h` },
    worlds: [{ energyJ: 1 }],
  }));
  const best = arms.map((arm) => ({ arm, label: arm.protocol }));
  const protocols = Object.fromEntries(names.map((name) => [name, {}]));
  const studySizes = [];
  const run = async (_stage, text) => {
    const { varied, opened, cellCount, seeds } = planStudyFromText(text, { file: "faults.yaml", set: [] });
    const ran = Object.keys(opened.scenario.settings.protocols);
    studySizes.push(ran.length * cellCount);
    const faultArms = ran.flatMap((protocol) =>
      varied.axes[0].steps.map(([faults]) => ({ protocol, circumstances: { faults }, worlds: [{ energyJ: 2 }] })),
    );
    return { study: { axes: varied.axes, arms: faultArms, seeds }, isWhole: isComplete };
  };
  const recommendation = {
    ...{ best, selected: best[1], answer: { recommended: names }, study: { durationS: 86_400, seeds: ["1"], arms } },
    ...{ question: { world: SCENARIO, protocols, relays: 0, nodes: 3 }, plan: { fixed: {}, varied: [], seed: "1" } },
  };
  // The budget is a tenth of the 40 runs so far: 4 runs, or two protocols with two faults each.
  return { result: await runFaultStage(recommendation, 40, { run, isExpired: false }), studySizes };
}

it("simulates protocols with the same radio settings together", async () => {
  const alike = await runStage({ hasSameSettings: true });
  expect(alike.studySizes).toEqual([4]);
  expect((await runStage({ hasSameSettings: false })).studySizes).toEqual([2, 2]);
  expect(alike.result.protocols.map(({ id }) => id)).toEqual(["resonance", "mqtt"]);
  for (const { harms } of alike.result.protocols) expect(Object.keys(harms)).toEqual(["gateway", "jam"]);
});

it("discards partial results, with a note", async () => {
  const partial = await runStage({ hasSameSettings: true, isComplete: false });
  expect(partial.result).toBeUndefined();
  const final = { missing: undefined, study: { durationS: 86_400 } };
  expect(noFaultsNote({ ...final, broken: partial.result })).toEqual([expect.stringContaining("no time")]);
  const { result } = await runStage({ hasSameSettings: true });
  expect(noFaultsNote({ ...final, broken: result })).toEqual([]);
});
