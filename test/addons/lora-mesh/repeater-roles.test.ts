import { describe, expect, it } from "vitest";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { messages } from "../../wording/run.ts";

/** node-1, node-2, the gateway, node-3, node-4: the outer ones need the inner ones. */
const LINKS = "topology: { kind: line }";

interface Deployment {
  readonly nodes?: string;
  readonly network?: string;
  readonly audience?: string;
  readonly protocols?: string;
}

const scenario = ({ nodes = "", network = LINKS, audience = "sink", protocols = "{ send-all: }" }: Deployment) =>
  scenarioOf(`title: plant
duration: 10 min
nodes: { count: 4, ${nodes} }
${network}
battery: { kind: linear, capacity: 2000 mAh }
sensor: { kind: vibration, every: 1 min }
${protocols.includes("resonance") ? "encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }" : ""}
audience: ${audience}
protocols: ${protocols}
`);
const built = (deployment: Deployment) => build(scenario(deployment), () => "");

describe("MeshCore's repeaters with mains-powered nodes", () => {
  const MESH = "topology: { kind: line, medium: broadcast }";
  const warningsOf = (repeaters: string, mains: string) =>
    built({
      nodes: `mains: ${mains}`,
      network: MESH,
      protocols: `{ meshcore: { repeaters: ${repeaters}, to: channel } }`,
    }).warnings.join("\n");

  it("are drawn from the relays, in a number given by the share of all nodes", () => {
    expect(messages.find(warningsOf("20 %", "none"), "randomRepeaters")).toMatchObject({ percent: "20" });
    // One of five nodes is one of the three relays, including the gateway.
    expect(messages.find(warningsOf("20 %", "[node-2, node-3]"), "randomRepeaters")).toMatchObject({ percent: "33.3" });
    expect(warningsOf("60 %", "[node-2, node-3]")).toBe("");
  });

  it("exclude leaves, even if they are listed by name", () => {
    expect(warningsOf("[node-1, node-2]", "[node-2, node-3]")).toMatch(/node-1 .*leaf/);
    expect(warningsOf("[node-2]", "[node-2, node-3]")).toBe("");
  });
});
