import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { findWorstNode } from "../../../src/run/metrics/worst-node.ts";
import { run } from "../../../src/run/run.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

describe("the upper bound of the worst PDR", () => {
  const draw = (pdrs, messages, seed) => {
    const random = seedrandom(String(seed));
    const count = (pdr) => Array.from({ length: messages }, random).filter((one) => one < pdr).length;
    return findWorstNode(pdrs.map((pdr, node) => ({ node, messages, expected: messages, delivered: count(pdr) })));
  };

  it.each([
    [100, 20, 0.99],
    [10, 200, 0.9],
    [300, 3, 0.8],
  ])("covers the truth for %d equal nodes with %d messages at %d, unlike the minimum", (nodes, messages, truth) => {
    const runs = Array.from({ length: 100 }, (_, seed) => draw(Array(nodes).fill(truth), messages, seed));
    expect(runs.filter(({ bound }) => bound < truth).length).toBeLessThanOrEqual(5);
    expect(runs.filter(({ pdr }) => pdr < truth).length).toBeGreaterThan(90);
  });

  it("exposes one bad node among many", () => {
    const { node, bound } = draw(Array(100).fill(0.99).with(7, 0.4), 60, 1);
    expect(node).toBe(7);
    expect(bound).toBeLessThan(0.8);
  });
});

const SITE = `title: Thirty sensors
duration: 1 h
nodes: { count: 30 }
topology: { kind: complete, link: { kind: ideal } }
traffic: { kind: periodic, every: 1 min, size: 8 B }
protocols: [send-all]
`;
const jam = (node) => `faults=[{ kind: partition, who: [${node}], at: 10 min, for: 30 min }]`;
const groupOf = (result) => concludeStudy(runAsStudy(result)).groups[0];

function namedNode(result) {
  const { columns, groups } = runAnswer(result).tables.find(({ isSummary }) => isSummary);
  return groups[0].rows[0].cells[columns.findIndex(({ id }) => id === "worstNode")];
}

describe("the worst node", () => {
  it.each(["node-3", "node-17"])("misses its limit while the pooled PDR holds: %s", (node) => {
    const limits = "[pdr >= 95 %, worst pdr >= 95 %]";
    const result = runText(SITE, [jam(node), `verdict.require=${limits}`, `expect=${limits}`]);
    expect(result.protocols["send-all"].metrics.worstDeliveryRatio).toBeCloseTo(0.5, 1);
    expect(groupOf(result).entries[0].limits.map(({ status }) => status)).toEqual(["met", "missed"]);
    expect(result.expectations.map(({ isMet }) => isMet)).toEqual([true, false]);
    expect(namedNode(result)).toBe(node);
  });

  it("is in the summary without a question, unless a lower limit accepts it", () => {
    expect(namedNode(runText(SITE, [jam("node-3")]))).toBe("node-3");
    expect(namedNode(runText(SITE, [jam("node-3"), "verdict.require=[pdr >= 40 %]"]))).toBeUndefined();
  });

  it("is the destination of a gateway's messages, also in the table of nodes", () => {
    const downlink = ["nodes.count=3", "traffic.from=gateways", "traffic.to=random", jam("node-2")];
    const { result, tables } = run(scenarioOf(SITE, downlink), () => "", { tables: true });
    const pdrOf = (node) => tables.nodes.settledDeliveryRatio[tables.nodes.node.indexOf(node)];
    expect(pdrOf("node-1")).toBe(1);
    expect(pdrOf("node-2")).toBeLessThan(0.8);
    expect(result.protocols["send-all"].metrics.worstDeliveryRatio).toBe(pdrOf("node-2"));
  });

  it("leaves a limit undecided that only sampling misses, until the run has the suggested length", () => {
    const lossy = ["topology.link={ kind: lossy, loss: 4 %, retries: 0 }", "verdict.require=[worst pdr >= 90 %]"];
    const short = groupOf(runText(SITE, [...lossy, "duration=10 min"]));
    const [{ status, lackingMultiple }] = short.entries[0].limits;
    expect([short.outcome, status]).toEqual(["undecided", "borderline"]);
    const long = groupOf(runText(SITE, [...lossy, `duration=${10 * lackingMultiple} min`]));
    expect(long.entries[0].limits[0].status).toBe("met");
    expect(namedNode(runText(SITE, [lossy[0], "duration=10 min"]))).toBeUndefined();
  });
});
