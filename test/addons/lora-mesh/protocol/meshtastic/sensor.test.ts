/** Meshtastic's sensor role, which with power saving sleeps between its reports. */
import { describe, expect, it } from "vitest";
import { World } from "../../../../../sim/world.ts";
import { meshtastic } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/meshtastic.ts";
import { encodePacket, PORT } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/packet.ts";
import { build } from "../../../../../src/run/setup/build.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { FakeHost } from "../../../../support/fake-host.ts";
import { scenarioOf } from "../../../../support/scenarios.ts";

const HOUR_US = 3_600_000_000;
const QUIET = { nodeInfo: "off", deviceMetrics: "off", text: "off" };
const HOURS = 6;
/** Node 1 is in range of the gateway and of node 2. */
const FIELD = `title: field
duration: ${HOURS} h
nodes: { count: 2, board: BOARD, placement: { kind: line, spacing: 2 km } }
battery: { kind: linear, capacity: 3000 mAh }
radio: { kind: lora, txPower: 14 dBm }
channel: { pathLoss: { kind: log-distance, exponent: 3.3 } }
sensor: { kind: vibration, every: 1 min }
protocols:
  awake: { kind: meshtastic, report: { interval: 30 min }, roles: { sensor: [node-1] } }
  asleep: { kind: meshtastic, report: { interval: 30 min }, roles: { sensor: [node-1] }, powerSaving: true }
`;

/** For node 1: its mean current in mA, its readings delivered to the gateway, and the packets that it relayed. */
function runOf(name: string, board = "rak4631") {
  const { world: spec, protocols } = build(scenarioOf(FIELD.replace("BOARD", board)), () => "");
  const { protocol } = protocols.find((one) => one.name === name)!;
  const sensor = spec.nodes.findIndex((node) => node.name === "node-1");
  const count = { delivered: 0, relayed: 0 };
  const observer = {
    delivered: (node, origin) => {
      if (spec.nodes[node].isGateway && origin === "node-1") count.delivered++;
    },
    noted: (node, counter) => {
      if (node === sensor && counter === "forwarded") count.relayed++;
    },
  };
  const world = new World(spec, protocol, [observer]);
  world.run();
  return { ...count, meanMa: (world.chargeC(sensor, world.kernel.nowUs) / (HOURS * 3600)) * 1000 };
}

describe("a sensor with power saving", () => {
  it("still delivers every report, and relays less than half as many packets", () => {
    const [awake, asleep] = ["awake", "asleep"].map((name) => runOf(name));
    for (const { delivered } of [awake, asleep]) expect(delivered).toBeGreaterThanOrEqual(2 * HOURS);
    expect(awake.relayed).toBeGreaterThanOrEqual(10);
    expect(asleep.relayed).toBeLessThan(awake.relayed / 2);
  });

  it("draws its awake current for 80 s per half hour, plus a little for its transmissions", () => {
    const awakeShare = 80 / 1800;
    expect(runOf("awake").meanMa).toBeGreaterThan(9);
    for (const [board, awakeMa] of [["rak4631", 12] as const, ["heltec-v3", 94] as const]) {
      const remainderMa = runOf("asleep", board).meanMa - awakeMa * awakeShare;
      expect(remainderMa).toBeGreaterThan(0.05);
      expect(remainderMa).toBeLessThan(0.8);
    }
  });

  it("does not stretch its intervals in a large mesh, unlike a client", () => {
    const packetsIn90Minutes = (role: string) => {
      const roles = { [role]: ["node-1"] };
      const given = defaultsOf(meshtastic.parameters, { roles, background: { ...QUIET, position: HOUR_US } });
      const host = new FakeHost();
      const node = meshtastic.build(given, { encoder: undefined, epochMs: 0, audience: "all" }).create(host);
      node.start();
      const rest = { id: 1, hopLimit: 0, hopStart: 3, port: PORT.position, payload: new Uint8Array(0) };
      for (let from = 1; from <= 79; from++) node.onFrame(encodePacket({ ...rest, from }), 1);
      // These nodes send nothing more, and count as online for two hours.
      for (let minute = 0; minute < 90; minute++) {
        host.advance(60_000_000, node);
        for (const { token } of host.sent.slice(-1)) node.onSendOutcome(token, "sent");
      }
      return host.sent.length;
    };
    // With 80 nodes online, a client's hourly position is not yet due after 90 min.
    expect(packetsIn90Minutes("clientMute")).toBe(0);
    expect(packetsIn90Minutes("sensor")).toBe(1);
  });
});
