/** The receive current of a Heltec V3 board depends on the mesh firmware that runs on it. Expected arrays list nodes 1 to 3. */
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
  meshtastic: { kind: meshtastic, roles: { router: [node-2] } }
  saving: { kind: meshtastic, powerSaving: true }
  sensor: { kind: meshtastic, powerSaving: true, roles: { sensor: [node-3] } }
  meshcore: { repeaters: [node-2] }
  meshcore-saving: { kind: meshcore, repeaters: [node-2], powerSaving: true }
`;

/** Each node's receive current, and whether its processor sleeps between messages, for one protocol of the scenario. */
function receiveModes(name: string, ...overrides: string[]) {
  const { world, protocols } = build(scenarioOf(FIELD, overrides), () => "");
  const { protocol } = protocols.find((one) => one.name === name)!;
  return adaptWorldToProtocol(world, protocol)
    .nodes.filter(({ isGateway }) => !isGateway)
    .map(({ board, awake }) => ({
      receiveMa: Number((board.radios.lora!.receiveA * 1e3).toFixed(2)),
      sleeps: awake !== undefined,
    }));
}

describe("a board in receive mode", () => {
  const client = { receiveMa: 94, sleeps: false };

  it("stays awake, as under Meshtastic, if the protocol has no firmware profile", () => {
    expect(receiveModes("resonance")).toEqual([client, client, client]);
  });

  it("draws the same for all protocols on a RAK4631, unless power is saved", () => {
    const all = ["resonance", "meshtastic", "meshcore"].flatMap((name) => receiveModes(name, "nodes.board=rak4631"));
    expect(new Set(all.map(({ receiveMa }) => receiveMa))).toEqual(new Set([12]));
  });

  it("stays awake under Meshtastic, unless it is a router or saves power", () => {
    const router = { receiveMa: 10, sleeps: true };
    expect(receiveModes("meshtastic")).toEqual([client, router, client]);
    expect(receiveModes("saving")).toEqual([router, router, router]);
    // Its radio is off while its processor sleeps.
    expect(receiveModes("sensor")).toEqual([router, router, client]);
  });

  const awake = { receiveMa: 47, sleeps: false };
  const asleep = { receiveMa: 9.93, sleeps: true };

  it("stays awake under MeshCore, unless it is a repeater that saves power", () => {
    expect(receiveModes("meshcore")).toEqual([awake, awake, awake]);
    expect(receiveModes("meshcore-saving")).toEqual([awake, asleep, awake]);
  });

  it("has Bluetooth on under MeshCore if it handles text messages, unless it is a repeater", () => {
    const companion = { receiveMa: 112.82, sleeps: false };
    expect(receiveModes("meshcore", "protocols.meshcore.text=5 h")).toEqual([companion, awake, companion]);
    const messages = "protocols.meshcore.messages={ to: node-1, from: [node-2], every: 1 h }";
    expect(receiveModes("meshcore", messages)).toEqual([companion, awake, awake]);
  });

  it("draws the measured current if the scenario gives one", () => {
    const modes = receiveModes("meshtastic", "nodes.currents={ receive: 20 mA }");
    expect(modes.map(({ receiveMa }) => receiveMa)).toEqual([20, 20, 20]);
  });
});
