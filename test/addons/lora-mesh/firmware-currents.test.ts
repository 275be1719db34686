/** A board's current draw depends on the mesh firmware that runs on it. */
import { describe, expect, it } from "vitest";
import { adaptWorldToProtocol } from "../../../sim/protocol-world-spec.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const FIELD = `title: field
duration: 10 min
nodes: { count: 3, board: heltec-v3, awake: 10 s, gateways: 1, placement: { kind: line, spacing: 200 m } }
radio: lora
channel: { pathLoss: { kind: log-distance, exponent: 3 } }
sensor: { kind: vibration, every: 5 min }
encoder: { kind: level-hdc, dimensions: 384, range: [0 Hz, 100 Hz] }
protocols:
  resonance:
  shipped: { kind: meshtastic, roles: { router: [node-2] } }
  saving: { kind: meshtastic, powerSaving: true }
  sensor: { kind: meshtastic, powerSaving: true, roles: { sensor: [node-3] } }
  meshcore: { repeaters: [node-2] }
  meshcore-saving: { kind: meshcore, repeaters: [node-2], powerSaving: true }
`;

/** Each node's receive current, mA, and whether its processor wakes separately for messages. */
function listeningMa(name: string, ...set: string[]): readonly (readonly [number, boolean])[] {
  const { world, protocols } = build(scenarioOf(FIELD, set), () => "");
  const { protocol } = protocols.find((one) => one.name === name)!;
  return adaptWorldToProtocol(world, protocol)
    .nodes.filter(({ isGateway }) => !isGateway)
    .map(({ board, awake }) => [Number((board.radios.lora!.receiveA * 1e3).toFixed(2)), awake !== undefined]);
}

describe("a board in receive mode", () => {
  const asleep = [9.93, true];
  const awake = [47, false];

  it("stays awake, as under Meshtastic, if the protocol has no firmware profile", () => {
    const client = [94, false];
    expect(listeningMa("resonance")).toEqual([client, client, client]);
  });

  it("draws the same for all protocols on a RAK4631, unless power is saved", () => {
    const all = ["resonance", "shipped", "meshcore"].flatMap((name) => listeningMa(name, "nodes.board=rak4631"));
    expect(new Set(all.map(([receiveMa]) => receiveMa))).toEqual(new Set([12]));
  });

  it("stays awake under Meshtastic, unless it is a router or saves power", () => {
    const [client, router] = [
      [94, false],
      [10, true],
    ];
    expect(listeningMa("shipped")).toEqual([client, router, client]);
    expect(listeningMa("saving")).toEqual([router, router, router]);
    // Its radio is off while its processor sleeps.
    expect(listeningMa("sensor")).toEqual([router, router, client]);
  });

  it("stays awake under MeshCore, unless it is a repeater that saves power", () => {
    expect(listeningMa("meshcore")).toEqual([awake, awake, awake]);
    expect(listeningMa("meshcore-saving")).toEqual([awake, asleep, awake]);
  });

  it("has Bluetooth on under MeshCore if it handles text messages, unless it is a repeater", () => {
    const companion = [112.82, false];
    expect(listeningMa("meshcore", "protocols.meshcore.text=5 h")).toEqual([companion, awake, companion]);
    const messages = "protocols.meshcore.messages={ to: node-1, from: [node-2], every: 1 h }";
    expect(listeningMa("meshcore", messages)).toEqual([companion, awake, awake]);
  });

  it("draws the measured current if the scenario gives one", () => {
    expect(listeningMa("shipped", "nodes.currents={ receive: 20 mA }").map(([receive]) => receive)).toEqual([
      20, 20, 20,
    ]);
  });
});
