/** If some nodes are mains-powered, only they and the gateway are relays; the others are leaves. MeshCore's repeaters must be relays. */
import { describe, expect, it } from "vitest";
import { build } from "../../../src/run/setup/build.ts";
import { valuesOf } from "../../support/diagnostics.ts";
import { scenarioOf } from "../../support/scenarios.ts";

/** The warnings for the line node-1, node-2, gateway, node-3, node-4. */
function warningsOf({ repeaters, mains }: { repeaters: string; mains: string }): string {
  const scenario = scenarioOf(`title: repeaters
duration: 10 min
nodes: { count: 4, mains: ${mains} }
topology: { kind: line, medium: broadcast }
battery: { kind: linear, capacity: 2000 mAh }
sensor: { kind: vibration, every: 1 min }
audience: sink
protocols: { meshcore: { repeaters: ${repeaters}, to: channel } }
`);
  return build(scenario, () => "").diagnostics;
}

describe("MeshCore's repeaters with mains-powered nodes", () => {
  const mains = "[node-2, node-3]";

  it("are drawn from the relays, in a number given by the share of all nodes", () => {
    const withoutMains = warningsOf({ repeaters: "20 %", mains: "none" });
    expect(valuesOf(withoutMains, "random-repeaters")).toMatchObject({ share: 0.2 });
    // 20 % of five nodes is one of the three relays, and 60 % is all of them.
    const withMains = warningsOf({ repeaters: "20 %", mains });
    expect(valuesOf(withMains, "random-repeaters")).toMatchObject({ share: expect.closeTo(1 / 3) });
    expect(warningsOf({ repeaters: "60 %", mains })).toEqual([]);
  });

  it("exclude leaves, even if they are listed by name", () => {
    expect(warningsOf({ repeaters: "[node-1, node-2]", mains })).toMatchObject([
      { code: "leaf-repeaters", values: { nodes: ["node-1"] } },
    ]);
    expect(warningsOf({ repeaters: "[node-2]", mains })).toEqual([]);
  });
});
