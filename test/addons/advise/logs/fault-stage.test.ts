/** The last stage of `advise` reruns the protocols with injected faults, within a budget that is counted in simulation runs. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { planFaultRuns, runFaultStage } from "../../../../src/addons/advise/logs/fault-stage.ts";
import { noFaultsNote } from "../../../../src/addons/advise/logs/hints.ts";
import { commonFaults } from "../../../../src/features/variations/common-faults.ts";

/** The standard faults for a run of one day. The first two are a gateway outage ("gateway") and jamming ("jam"). */
const FAULTS = commonFaults(86_400, { gateways: 1, hasRelays: true });
/** A plan runs each of its (protocol, fault) pairs once per seed. */
const runCount = ({ seedCount, pairs }) => seedCount * pairs.length;

it("keeps the fault runs within the budget", async () => {
  await fc.assert(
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
  const protocols = Object.fromEntries(names.map((name) => [name, name === "resonance" ? { threshold: 0.35 } : {}]));
  const studySizes = [];
  const run = async (_stage, _text, { plan }) => {
    const ran = plan.cells().map(({ arms: [{ key, protocol }] }) => ({ id: key, protocol, worlds: [{ energyJ: 2 }] }));
    studySizes.push(ran.length);
    return { study: { arms: ran, diagnostics: [] }, isWhole: isComplete };
  };
  const recommendation = {
    ...{ best, selected: best[1], decision: { leaders: best }, study: { durationS: 86_400, seeds: ["1"], arms } },
    ...{
      question: { world: SCENARIO, protocols, relays: 0, nodes: 3 },
      plan: { protocols: names, fixed: {}, varied: [], seed: "1" },
    },
  };
  // The budget is a tenth of the 40 runs so far: 4 runs, or two protocols with two faults each.
  return { result: await runFaultStage(recommendation, 40, { run, scenarioPath: () => "faults.yaml" }), studySizes };
}

it("simulates all protocols in one study, whatever their settings", async () => {
  const alike = await runStage({ hasSameSettings: true });
  expect(alike.studySizes).toEqual([4]);
  expect((await runStage({ hasSameSettings: false })).studySizes).toEqual([4]);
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
