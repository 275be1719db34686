import { describe, expect, it } from "vitest";
import { parseScenario } from "../../../src/loader/load.ts";
import { SetupError } from "../../../src/run/base/setup-error.ts";
import { build } from "../../../src/run/setup/build.ts";
import { thrownBy } from "../../input/support.ts";
import { hasKind } from "../../support/kinds.ts";

// A log of three nodes. The name A-2 collides with the one that the first copy of A would get.
const rows = Array.from({ length: 240 }, (_, i) => {
  const time = new Date(Date.UTC(2026, 2, 1) + 60_000 * i).toISOString();
  return `${time},A,${i}\n${time},B,${1000 + i}\n${time},A-2,${2000 + i}\n`;
});
const LOG = `time,node,value\n${rows.join("")}`;

function nodesOf(count: string, seed = "1") {
  const text = `
title: copies
seed: "${seed}"
nodes: { ${count}, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { listening: lpl }
sensor: { kind: csv, file: log.csv, timestamp: time, node: node }
protocols: { mqtt: }`;
  const loaded = parseScenario(text, { file: "x.yaml", read: () => ({ text: LOG }) });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const { world, assumptions } = build(loaded.scenario, () => LOG);
  const sensing = world.nodes.filter(({ sensor }) => sensor !== undefined);
  return { nodes: sensing.map(({ name, sensor }) => ({ name, values: valuesOf(sensor!) })), assumptions };
}

function valuesOf(series: {
  readonly count: number;
  read(from: number, to: number, values: Float64Array, labels: Uint8Array): void;
}): number[] {
  const values = new Float64Array(series.count);
  series.read(0, series.count, values, new Uint8Array(series.count));
  return [...values];
}

describe.runIf(hasKind("csv"))("more nodes than a log has", () => {
  it("are copies with the same readings at another offset", () => {
    const { nodes, assumptions } = nodesOf("count: 8");
    expect(nodes.map(({ name }) => name)).toEqual(["A", "B", "A-2", "A-3", "B-2", "A-2-2", "A-4", "B-3"]);
    const [a, b, , a3, b2, , a4] = nodes.map(({ values }) => values);
    expect(a![0]).toBe(0);
    for (const [copy, original] of [
      [a3, a],
      [a4, a],
      [b2, b],
    ]) {
      expect([...copy!].sort((x, y) => x - y)).toEqual(original);
      expect(copy![0]).not.toBe(original![0]);
    }
    expect(a3![0]).not.toBe(a4![0]);
    expect(assumptions.join()).toMatch(/ 3 nodes\D* 8\D* 5 .*copies \(A-3 of A\)/);
  });

  it("do not change when more are added, and depend on the seed", () => {
    const eight = nodesOf("count: 8").nodes;
    expect(nodesOf("count: 9").nodes.slice(0, 8)).toEqual(eight);
    expect(nodesOf("gateways: 1").nodes).toEqual(eight.slice(0, 3));
    expect(nodesOf("count: 8", "2").nodes[3]).not.toEqual(eight[3]);
  });

  it("are accepted, but fewer are rejected", () => {
    expect(() => nodesOf("count: 2")).toThrow(SetupError);
    expect(thrownBy(() => nodesOf("count: 2"))).toMatchObject({
      path: ["nodes", "count"],
      found: "2",
      expected: expect.stringMatching(/^at least 3\b/),
    });
  });
});
