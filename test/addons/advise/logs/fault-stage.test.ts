/** The last stage of `advise` reruns the protocols with injected faults, within a budget that is counted in simulation runs. */
import fc from "fast-check";
import { expect, it } from "vitest";
import { planFaultRuns, runFaultStage } from "../../../../src/addons/advise/logs/fault-stage.ts";
import { noFaultsNote } from "../../../../src/addons/advise/logs/hints.ts";
import { planStudyFromText } from "../../../../src/features/sweep/study-plan.ts";
import { commonFaults } from "../../../../src/run/common-faults/common-faults.ts";
import { messages } from "../wording.ts";

const FAULTS = commonFaults(86_400, { gateways: 1, hasRelays: true });
const costOf = ({ seedCount, pairs }) => seedCount * pairs.length;

it("keeps the fault runs within the budget, and plans those of the first protocol first", () => {
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 9 }), fc.integer({ min: 0, max: 200 }), (protocols, most) => {
      const names = Array.from({ length: protocols }, (_, i) => i);
      expect(costOf(planFaultRuns(names, FAULTS, most))).toBeLessThanOrEqual(most);
    }),
  );
  const { pairs } = planFaultRuns(["mqtt", "resonance"], FAULTS, 2);
  expect(pairs.map(({ protocol, fault }) => [protocol, fault.name])).toEqual([
    ["mqtt", "gateway"],
    ["mqtt", "jam"],
  ]);
  // Control: one more seed would exceed the budget.
  const many = planFaultRuns(["mqtt"], FAULTS, 6);
  expect(costOf({ ...many, seedCount: many.seedCount + 1 })).toBeGreaterThan(6);
});

const SCENARIO = {
  ...{ title: "synthetic", sensor: { kind: "vibration", every: "1 min" }, duration: "1 d", nodes: { count: 3 } },
  ...{ topology: { kind: "line", gateway: "first" }, encoder: { kind: "level-hdc", range: ["20 Hz", "80 Hz"] } },
};

/** Runs the fault stage with a stub runner; `plans` has the number of configurations in each study. Radio settings differ unless `isAlike`. */
async function runStage(names, isAlike, isWhole = true) {
  const arms = names.map((protocol, i) => ({
    ...{ id: protocol, protocol, kind: protocol, circumstances: {} },
    choices: { "reporting.silence": isAlike ? "1 h" : `${i + 1} h` },
    worlds: [{ energyJ: 1 }],
  }));
  const best = arms.map((arm) => ({ arm, label: arm.protocol }));
  const protocols = Object.fromEntries(names.map((name) => [name, {}]));
  const plans = [];
  const run = async (_stage, text) => {
    const { varied, opened, cellCount, seeds } = planStudyFromText(text, { file: "faults.yaml", set: [] });
    const ran = Object.keys(opened.scenario.settings.protocols);
    plans.push(ran.length * cellCount);
    const faultArms = ran.flatMap((protocol) =>
      varied.axes[0].steps.map(([faults]) => ({ protocol, circumstances: { faults }, worlds: [{ energyJ: 2 }] })),
    );
    return { study: { axes: varied.axes, arms: faultArms, seeds }, isWhole };
  };
  const judged = {
    ...{ best, selected: best[1], answer: { recommended: names }, study: { durationS: 86_400, seeds: ["1"], arms } },
    ...{ question: { world: SCENARIO, protocols, relays: 0, nodes: 3 }, plan: { fixed: {}, varied: [], seed: "1" } },
  };
  // The budget is a tenth of the 40 runs so far: 4 runs, or two protocols with two faults each.
  return { result: await runFaultStage(judged, 40, { run, isExpired: false }), plans };
}

it("simulates protocols with the same radio settings together", async () => {
  const alike = await runStage(["mqtt", "resonance"], true);
  expect(alike.plans).toEqual([4]);
  expect((await runStage(["mqtt", "resonance"], false)).plans).toEqual([2, 2]);
  expect(alike.result.protocols.map(({ id }) => id)).toEqual(["resonance", "mqtt"]);
  for (const { harms } of alike.result.protocols) expect(Object.keys(harms)).toEqual(["gateway", "jam"]);
});

it("discards partial results, with a note", async () => {
  // The last argument makes the runner report an incomplete study.
  const part = await runStage(["mqtt", "resonance"], true, false);
  expect(part.result).toBeUndefined();
  const final = { missing: undefined, study: { durationS: 86_400 } };
  expect(messages.codes(noFaultsNote({ ...final, broken: part.result }))).toEqual(["noTimeForFaults"]);
  const { result } = await runStage(["mqtt", "resonance"], true);
  expect(noFaultsNote({ ...final, broken: result })).toEqual([]);
});
