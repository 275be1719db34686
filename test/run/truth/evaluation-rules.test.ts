// `audience.perNode` gives single nodes their own alarm limit and tolerance (the error up to which an estimate counts as correct).
// The log has two nodes, freezer and boiler; a scenario with more nodes adds copies of them.
import { describe, expect, it } from "vitest";
import { parseScenario } from "../../../src/loader/load.ts";
import { build } from "../../../src/run/setup/build.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { hasKind } from "../../support/kinds.ts";
import { evaluateScene, type Scene } from "../evaluation/scene.ts";

const rows = Array.from({ length: 60 }, (_, i) => {
  const time = new Date(Date.UTC(2026, 2, 1) + 60_000 * i).toISOString();
  return `${time},freezer,${-18 + (i % 10)}\n${time},boiler,${60 + (i % 10)}\n`;
});

function built(audience: string, { count = 2 } = {}) {
  const text = `
title: limits
nodes: { count: ${count}, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { listening: lpl }
sensor: { kind: csv, file: log.csv, timestamp: time, node: node }
audience: ${audience}
protocols: { mqtt: }`;
  const log = `time,node,value\n${rows.join("")}`;
  const loaded = parseScenario(text, { file: "x.yaml", set: ["resolved=true"] });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  const { world, audience: made, assumptions } = build(loaded.scenario, () => log);
  return { names: world.nodes.map(({ name }) => name), rules: made.rules, assumptions: assumptions.join("\n") };
}

describe.runIf(hasKind("csv"))("per-node limits", () => {
  it("override the global limits, also for copies of the node", () => {
    const audience =
      "{ tolerance: 1 °C, alarm: { above: 65 °C }, perNode: [{ node: freezer, alarm: { above: -12 °C } }] }";
    const { names, rules, assumptions } = built(audience, { count: 4 });
    const own = { tolerance: 1, alarm: { above: -12 } };
    expect(names.map((name, node) => [name, rules.perNode?.[node]])).toEqual([
      ["freezer", own],
      ["boiler", undefined],
      ["freezer-2", own],
      ["boiler-2", undefined],
      ["gateway", undefined],
    ]);
    expect(assumptions).toMatch(/\(audience\.perNode\): freezer \(.*-12 °C.* 1 °C\); freezer-2 \(/);
  });

  it.each([
    ["{ perNode: [{ node: frezer, tolerance: 1 }] }", '"frezer"'],
    ["{ perNode: [{ node: boiler, tolerance: 1 }, { node: boiler }] }", '"boiler" twice'],
    ["{ perNode: [{ node: boiler, alarm: {} }] }", "audience.perNode[0].alarm:"],
    ["{ perNode: [{ tolerance: 1 }] }", "audience.perNode[0].node:"],
  ])("are rejected if invalid: %s", (audience, message) => {
    expect(() => built(audience)).toThrow(message);
  });

  it("determine the events and when an estimate is wrong", () => {
    // One sensor with a reading every 10 µs, of which the subscriber receives only the first.
    const scene: Scene = {
      durationUs: 100,
      periodUs: 10,
      samples: Array.from({ length: 10 }, (_, i) => [i * 10, i === 5 ? 8 : 1]),
      received: [[{ ordinal: 0, atUs: 1 }]],
    };
    const globalLimits = { alarm: { above: 100 } as never, tolerance: 50 };
    const own = { alarm: { above: 5 } as never, tolerance: 2 };
    const evaluated = (rules: Scene["rules"]) => {
      const { events, missedEvents, changes } = evaluateScene({ ...scene, ...(rules && { rules }) }).metrics;
      return { events, missedEvents, changes };
    };
    // The one reading of 8 exceeds only the `own` limits. `perNode` is [the sensor's node, the subscriber].
    expect(evaluated(globalLimits)).toEqual({ events: 0, missedEvents: 0, changes: 0 });
    expect(evaluated({ ...globalLimits, perNode: [own, undefined] })).toEqual({
      events: 1,
      missedEvents: 1,
      changes: 1,
    });
    expect(evaluated({ perNode: [own, undefined] })).toEqual({ events: 1, missedEvents: 1, changes: 1 });
    expect(evaluated({ ...globalLimits, perNode: [undefined, own] })).toEqual(evaluated(globalLimits));
  });
});
