import { describe, expect, it } from "vitest";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { run } from "../../../src/run/run.ts";
import { upgradeRun } from "../../../src/run/store/upgrade-run.ts";
import { concludeStudy, poseQuestion } from "../../../src/study/conclusion/index.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { valueText } from "../../../src/views/protocols/metric-column.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const TEXT = `title: Beacons
duration: 11 min
warmup: 1 min
nodes: { count: 3, placement: { kind: line, spacing: 2 m } }
radio: ble
battery: 2-aa-alkaline
traffic: { kind: periodic, every: 1 min, size: 8 B }
protocols: [send-all]
`;
const BUSY = "{ who: [node-2], traffic: { kind: periodic, every: 20 s, size: 8 B } }";

function simulate(...set: string[]) {
  const { result, tables } = run(scenarioOf(TEXT, set), () => "", { tables: true });
  const currentOf = (node: string): number => tables.nodes.meanCurrentA[tables.nodes.node.indexOf(node)];
  return { ...result.protocols["send-all"].metrics, result, tables, currentOf };
}

describe("the mean current", () => {
  it("is a node's energy over the supply voltage and the measured time", () => {
    const { meanCurrentA, energyJ } = simulate("nodes.count=1");
    expect(meanCurrentA / (energyJ / 3 / 600)).toBeCloseTo(1, 9);
  });

  it("is the highest among the nodes that reach the shelf life", () => {
    const { meanCurrentA, lifeDays, currentOf } = simulate(`nodes.groups=[${BUSY}]`);
    expect(lifeDays).toMatchObject({ atShelfLife: true, firstDead: lifeDays.median });
    expect(meanCurrentA).toBe(currentOf("node-2"));
  });

  it("is that of the first node to die, even if another draws more", () => {
    const { meanCurrentA, currentOf } = simulate(
      `nodes.groups=[${BUSY}, { who: [node-3], battery: { kind: linear, capacity: 5 mAh } }]`,
    );
    expect(meanCurrentA).toBe(currentOf("node-3"));
    expect(meanCurrentA).toBeLessThan(currentOf("node-2"));
  });

  it("meets a limit only if every node does, not only the first to die", () => {
    const groups = `nodes.groups=[${BUSY}, { who: [node-3], battery: { kind: linear, capacity: 5 mAh } }]`;
    const { meanCurrentA, highestCurrentA, currentOf } = simulate(groups);
    expect(highestCurrentA).toBe(currentOf("node-2"));
    const judge = (limitA) => {
      const limit = `[current <= ${(limitA * 1e6).toFixed(3)} uA]`;
      const { result } = simulate(groups, `verdict.require=${limit}`, `expect=${limit}`);
      return [concludeStudy(runAsStudy(result)).groups[0].entries[0].limits[0].status, result.expectations[0].isMet];
    };
    expect(judge((meanCurrentA + highestCurrentA) / 2)).toEqual(["missed", false]);
    expect(judge(1.01 * highestCurrentA)).toEqual(["met", true]);
  });

  it("has no value on mains power", () => {
    const { meanCurrentA, currentOf } = simulate("nodes.count=1", "nodes.mains=[node-1]");
    expect([meanCurrentA, currentOf("node-1")]).toEqual([null, Number.NaN]);
  });

  it.each(["20 uA", "20 µA", "0.02 mA"])("is an objective, and a limit of %s", (amount) => {
    const { result } = simulate(`verdict={ by: current, require: [mean current <= ${amount}] }`);
    expect(poseQuestion(runAsStudy(result))).toMatchObject({
      objective: { metric: "meanCurrentA", isMoreBetter: false },
      limits: [{ metric: "meanCurrentA", value: 2e-5 }],
    });
  });

  it.each([
    "{ by: lifetime }",
    "{ by: pdr, require: [lifetime >= 1 year] }",
    "{ by: lifetime, require: [current <= 20 uA] }",
    "{ by: pdr }",
  ])("has one column in the summary: %s", (verdict) => {
    const { columns } = runAnswer(simulate(`verdict=${verdict}`).result).tables.find(({ isSummary }) => isSummary);
    expect(columns.filter(({ unit, isDetail }) => unit === "µA" && !isDetail)).toHaveLength(1);
  });

  it("is not known in an older table of nodes", () => {
    const { result, tables } = simulate();
    const { meanCurrentA, ...older } = tables.nodes;
    expect(upgradeRun({ result, tables: { ...tables, nodes: older } }).tables.nodes).toEqual({
      ...older,
      meanCurrentA: meanCurrentA.map(() => Number.NaN),
    });
  });

  it("gets a fitting unit", () => {
    expect([1.85e-5, 0.0123].map((currentA) => valueText("meanCurrentA", currentA))).toEqual(["18.5 µA", "12.3 mA"]);
  });
});
