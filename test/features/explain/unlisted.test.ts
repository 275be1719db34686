/** `explain` counts what its lists leave out. */
import { expect, it } from "vitest";
import { explainAnswer } from "../../../src/features/explain/explain-answer.ts";
import { explainRun } from "../../../src/features/explain/explain-run.ts";
import { runToEnd } from "../../../src/run/base/slices.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SITE = `duration: 5 s
nodes: { gateways: 1, bootSpread: 0 s }
topology: line
sensor: { kind: csv, file: log.csv, node: node }
audience: { who: sink, alarm: { above: 60 °C }, grace: 1 s }
protocols: { deadband: { delta: 50 °C, route: tree } }`;

/** Each node has an alarm in second 2, which the filter misses. */
function linesOf(nodes: number, target = {}): readonly string[] {
  const names = Array.from({ length: nodes }, (_, node) => `node-${node + 1}`);
  const rows = [50, 50, 70, 50, 50, 50].flatMap((value, second) =>
    names.map((name) => `2026-01-01T00:00:0${second}Z,${value},${name}`),
  );
  const built = build(scenarioOf(SITE, []), () => ["timestamp,value,node", ...rows].join("\n"));
  const explained = runToEnd(explainRun(built, built.protocols[0], target));
  return explainAnswer([explained], [...names, "gateway"]).sections[0].lines;
}

it.each([
  [3, {}, []],
  [25, {}, [22]],
  [5, { atUs: 2e6 }, []],
  [7, { atUs: 2e6 }, [2]],
])("counts the rest of %i missed alarms, for the target %o", (nodes, target, rest) => {
  const counts = linesOf(nodes, target).flatMap((line) => line.match(/(\d+) more (missed )?alarm/)?.[1] ?? []);
  expect(counts.map(Number)).toEqual(rest);
});
