import { expect, it } from "vitest";
import { explainRun } from "../../../src/features/explain/explain-run.ts";
import { runToEnd } from "../../../src/run/base/slices.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SCENARIO = `
title: A node leaves
duration: 3 min
nodes: { count: 1, placement: { kind: line, spacing: 10 m }, mobility: { kind: file, path: track.csv } }
radio: { kind: ieee802154, listening: always-on }
routing: rpl
traffic: { kind: periodic, every: 20 s, size: 20 B }
protocols: { send-all: }
`;

/** Explains the loss of the message at 143 s. The gateway stands at x = −10 m, and the node moves between 125 and 135 s. */
function causeOf(route: string, fromM: number, toM: number, ...set: string[]): string {
  const track = `time,node,x,y\n0,node-1,${fromM},0\n125,node-1,${fromM},0\n135,node-1,${toM},0\n180,node-1,${toM},0\n`;
  const built = build(scenarioOf(SCENARIO, [`protocols.send-all={ route: ${route} }`, ...set]), () => track);
  expect(built.positions!.at(-1)).toMatchObject({ x: -10, y: 0 });
  const { stories } = runToEnd(explainRun(built, built.protocols[0], { message: "node-1:1767225743654" }));
  const [outcome, cause] = stories[0].sentences;
  expect(outcome).toContain("not delivered");
  return cause;
}

it.each([
  ["tree", 130],
  ["tree", 200],
  ["flood", 200],
])("names the movement that broke a link (%s, %i m)", (route, toM) => {
  expect(causeOf(route, 10, toM)).toMatch(new RegExp(`movement .*node-1 ${toM + 10} m from gateway`));
});

it.each([
  ["tree", 10],
  ["flood", 1500],
])("blames neither movement nor the range of time 0 for another loss (%s, from %i m)", (route, fromM) => {
  const cause = causeOf(route, fromM, 20, "faults=[{ who: gateways, at: 140 s }]");
  expect(cause).toContain("gateway was down");
  expect(cause).not.toMatch(/movement|range/);
});
