import { describe, expect, it } from "vitest";
import { build } from "../../../src/run/setup/build.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const TEXT = `
duration: 1 min
nodes: { count: 4, gateways: 2, placement: { kind: grid, spacing: 5 m } }
radio: ieee802154
traffic: { kind: periodic, every: 2 s, size: 12 B }
protocols: [send-all]
`;

function bootingFirst(...set: string[]) {
  const { nodes } = build(scenarioOf(TEXT, set), () => "").world;
  return nodes.filter(({ bootUs }) => bootUs === 0).map(({ name }) => name);
}

describe("gateways", () => {
  it("boot first, together with the relays if there are leaves", () => {
    expect(bootingFirst()).toEqual(["gateway-1", "gateway-2"]);
    expect(bootingFirst("nodes.relays=[node-2]")).toEqual(["node-2", "gateway-1", "gateway-2"]);
  });

  it.each(["a", "b", "c"])("receive a beacon's first messages, unless they are added later (seed %s)", (seed) => {
    const pdr = (...set: string[]) =>
      runText(TEXT, [`seed=${seed}`, "radio=ble", "nodes.count=1", "nodes.gateways=1", ...set]).protocols["send-all"]
        .metrics.deliveryRatio;
    expect(pdr()).toBe(1);
    expect(pdr("faults=[{ kind: added, who: gateways, at: 20 s }]")).toBeLessThan(0.9);
  });
});
