/** Meshtastic's next-hop routing of text messages to one node. `carries` decides which frames a link of the fake network delivers. */
import { describe, expect, it } from "vitest";
import { meshtastic } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/meshtastic.ts";
import { decodePacket } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/packet.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { FakeNetwork } from "../../../../support/fake-network.ts";

const context = { encoder: undefined, epochMs: 0, audience: "all" } as const;
const HOUR_US = 3_600_000_000;
/** Each node's neighbours. Node 0 sends to node 4, via node 1 or via nodes 2 and 3. */
const NEIGHBOURS = [
  [1, 2],
  [0, 4],
  [0, 3],
  [2, 4],
  [1, 3],
];

function networkOf(settings: object = {}) {
  const given = defaultsOf(meshtastic.parameters, {
    background: { nodeInfo: "off", position: "off", deviceMetrics: "off", text: "off" },
    report: { kind: "change", delta: 1, heartbeat: "off" },
    messages: { to: "node-4", from: ["node-0"], every: HOUR_US },
    ...settings,
  });
  return new FakeNetwork(meshtastic.build(given, context), NEIGHBOURS, (i) => ({ draws: [0.1 + i / 10] }));
}

/** Runs until one more message is sent and the exchange has ended. Returns the sender of each of its frames. */
function sendersOfNextMessage(network: FakeNetwork): readonly number[] {
  const sender = network.hosts[0];
  const written = sender.count("message-sent") + 1;
  const before = network.hosts.map((_, i) => network.transmissionsOf(i));
  while (sender.count("message-sent") < written) network.pass(1_000_000);
  network.pass(HOUR_US / 60);
  return network.hosts.flatMap((host, i) => {
    // Port 1 carries text messages, so acknowledgements are left out.
    const own = host.sent.slice(before[i]).filter(({ frame }) => decodePacket(frame)!.port === 1);
    return own.map(() => i);
  });
}

describe("a direct message", () => {
  it("is flooded first, then follows the route of its acknowledgement", () => {
    const network = networkOf();
    expect(sendersOfNextMessage(network)).toEqual([0, 1, 2]);
    expect(sendersOfNextMessage(network)).toEqual([0, 1]);
    expect(network.hosts[4].count("message-arrived")).toBe(2);
    expect(network.hosts[0].count("message-acknowledged")).toBe(2);
  });

  it("is retransmitted and then flooded if its route breaks, after which a new route is used", () => {
    const network = networkOf();
    sendersOfNextMessage(network);
    sendersOfNextMessage(network);
    network.carries = (from, to) => from !== 1 && to !== 1;
    expect(sendersOfNextMessage(network)).toEqual([0, 0, 0, 2, 3]);
    expect(sendersOfNextMessage(network)).toEqual([0, 2, 3]);
    expect(network.hosts[4].count("message-arrived")).toBe(4);
    expect(network.hosts[0].count("message-acknowledged")).toBe(4);
    expect(network.hosts[0].count("message-repeated")).toBe(2);
  });

  it("needs a destination and an interval", () => {
    expect(() => networkOf({ messages: { every: HOUR_US } })).toThrow("no destination");
    expect(() => networkOf({ messages: { to: "node-4", every: "off" } })).toThrow("never written");
  });
});
