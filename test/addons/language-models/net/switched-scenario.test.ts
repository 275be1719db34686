import { describe, expect, it } from "vitest";
import type { LinkMediumSpec } from "../../../../sim/net/link-spec.ts";
import { SetupError } from "../../../../src/run/base/setup-error.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { violationsOf } from "../../../support/invariants.ts";
import { runText, scenarioOf } from "../../../support/scenarios.ts";

const sensors = `
title: Sensors on a switch
duration: 8 min
nodes: { count: 5 }
topology: { kind: complete, link: { kind: switched } }
sensor: { kind: vibration, every: 2 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { mqtt: , coap: , mqtt-sn: , send-all: , resonance: { threshold: 0.01 } }
`;

const mediumOf = (set: readonly string[]) => build(scenarioOf(sensors, set), () => "").world.medium as LinkMediumSpec;

describe("a switched network in a scenario", () => {
  it("has its preset's parameters unless they are overridden", () => {
    expect(mediumOf([])).toMatchObject({ latencyUs: [125, 125], bitRate: 1e9, transport: { timeoutUs: 200_000 } });
    expect(mediumOf(["topology.link.network=wifi"]).transport).toMatchObject({ sharesChannel: true });
    const own = ["roundTrip=[2 ms, 6 ms]", "bitRate=50 Mbit/s", "buffer=20 kB", "timeout=1 s"];
    expect(mediumOf(own.map((one) => `topology.link.${one}`))).toMatchObject({
      latencyUs: [1000, 3000],
      bitRate: 50e6,
      transport: { bufferBytes: 20_000, timeoutUs: 1e6 },
    });
  });

  it("rejects a broadcast medium", () => {
    const reachAll = () => mediumOf(["topology.medium=broadcast"]);
    expect(reachAll).toThrow(SetupError);
    expect(reachAll).toThrow(expect.objectContaining({ path: ["topology", "medium"] }));
  });

  it("carries sensor protocols under faults without violating an invariant", () => {
    const faults = [
      { kind: "partition", who: ["node-1", "node-2"], at: "2 min", for: "1 min" },
      { kind: "jammed", who: ["node-3"], at: "4 min", for: "1 min", share: "40 %" },
      { kind: "down", who: ["node-4"], at: "6 min", for: "1 min" },
    ];
    const text = `${sensors}faults: ${JSON.stringify(faults)}\n`;
    const { world, protocols } = build(scenarioOf(text, ["topology.link.buffer=2 kB"]), () => "");
    for (const { protocol } of protocols) expect(violationsOf(world, protocol)).toEqual([]);
    const alone = ["protocols={ send-all: }"];
    const { "send-all": faultless } = runText(sensors, alone).protocols;
    const { "send-all": faulty } = runText(text, alone).protocols;
    expect(faultless!.metrics.losses).toEqual({});
    expect(faulty!.metrics.losses).toMatchObject({ "link-loss": expect.any(Number) });
  });
});
