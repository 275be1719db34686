/**
 * MeshCore routing: the first message is flooded, the receiver returns the path that it took, and later messages are sent along that path
 * ("direct"). Readings travel in packets of type "text". `sample(node, value)` takes a reading, `settle()` runs until the network is idle,
 * and `carries` decides which frames a link delivers.
 */
import { describe, expect, it } from "vitest";
import { meshcore } from "../../../../../src/addons/lora-mesh/protocol/meshcore/meshcore.ts";
import { decodePacket, TYPE } from "../../../../../src/addons/lora-mesh/protocol/meshcore/packet.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { FakeNetwork, lineOf } from "../../../../support/fake-network.ts";

const GATEWAY = 4;
const context = { encoder: undefined, epochMs: 0, audience: "sink", gateways: 1 } as const;
const names = (...nodes: number[]) => nodes.map((node) => `node-${node}`);

/** The line 5 – 0 – 1 – 2 – 3 – 4, with repeaters 1 to 3 and the gateway at its end. */
function networkOf(settings: object = {}): FakeNetwork {
  const given = defaultsOf(meshcore.parameters, {
    advert: "off",
    report: { kind: "change", delta: 1, heartbeat: "off" },
    repeaters: names(1, 2, 3),
    ...settings,
  });
  const neighbours = [[1, 5], ...lineOf(5).slice(1), [0]];
  return new FakeNetwork(meshcore.build(given, context), neighbours, (i) => ({
    isGateway: i === GATEWAY,
    draws: [(i + 1) / 10],
  }));
}

/** The frames sent since the last call, as "node: route type". */
function takeSentFrames(network: FakeNetwork): readonly string[] {
  const frames = network.hosts.flatMap((host, node) =>
    host.sent.splice(0).map(({ frame }) => {
      const { route, type } = decodePacket(frame)!;
      return `${node}: ${route} ${Object.entries(TYPE).find(([, number]) => number === type)![0]}`;
    }),
  );
  network.forget();
  return frames.toSorted();
}

describe("a reading for the gateway", () => {
  it("is flooded once, then follows the returned path", () => {
    const network = networkOf();
    network.sample(0, 20);
    network.settle();
    expect(takeSentFrames(network)).toEqual([
      "0: direct path",
      "0: flood text",
      ...[1, 2, 3].flatMap((node) => [`${node}: direct path`, `${node}: flood path`, `${node}: flood text`]),
      "4: flood path",
    ]);
    network.sample(0, 30);
    network.settle();
    expect(takeSentFrames(network)).toEqual([
      "0: direct text",
      ...[1, 2, 3].flatMap((node) => [`${node}: direct ack`, `${node}: direct text`]),
      "4: direct ack",
    ]);
    const deliveries = network.hosts.flatMap((host, node) =>
      host.deliveries.map(({ value, hops }) => ({ node, value, hops })),
    );
    // A direct packet arrives with its path used up, so it reports 0 hops.
    expect(deliveries).toEqual([
      { node: GATEWAY, value: 20, hops: 4 },
      { node: GATEWAY, value: 30, hops: 0 },
    ]);
  });

  it("is forwarded only by repeaters", () => {
    const network = networkOf({ repeaters: names(1, 3) });
    network.sample(0, 20);
    network.settle();
    expect(network.hosts[GATEWAY].deliveries).toEqual([]);
    // Four failed attempts, each a flood because no path is known.
    expect(takeSentFrames(network).filter((one) => one !== "0: flood text")).toEqual(Array(4).fill("1: flood text"));
    expect(network.hosts[0].count("repeated")).toBe(3);
    expect(network.hosts[0].count("given-up")).toBe(1);
  });

  it("is flooded again if its path breaks, and is delivered once", () => {
    const network = networkOf();
    network.sample(0, 20);
    network.settle();
    takeSentFrames(network);
    let direct = 0;
    network.carries = (_from, _to, frame) => {
      const isBroken = decodePacket(frame)!.route === "direct" && decodePacket(frame)!.type === TYPE.text;
      if (isBroken) direct++;
      return !isBroken;
    };
    network.sample(0, 30);
    network.settle();
    // Three attempts, each towards both neighbours of node 0.
    expect(direct).toBe(3 * 2);
    expect(takeSentFrames(network).filter((one) => one.endsWith("text"))).toEqual([
      ...Array(3).fill("0: direct text"),
      ...[0, 1, 2, 3].map((node) => `${node}: flood text`),
    ]);
    expect(network.hosts[GATEWAY].deliveries.map(({ value }) => value)).toEqual([20, 30]);
  });
});

it("delivers a reading sent to a channel to every node", () => {
  const network = networkOf({ to: "channel" });
  network.sample(0, 20);
  network.settle();
  const hopsByNode = network.hosts.map((host) => host.deliveries.map(({ hops }) => hops));
  expect(hopsByNode).toEqual([[], [1], [2], [3], [4], [1]]);
});

describe("a direct message", () => {
  const HOUR_US = 3_600_000_000;
  /** Runs until node 0 has sent one more message and the exchange has ended. */
  const sendMessage = (network: FakeNetwork) => {
    const written = network.hosts[0].count("message-sent") + 1;
    while (network.hosts[0].count("message-sent") < written) network.pass(1_000_000);
    network.pass(HOUR_US / 60);
    return takeSentFrames(network);
  };

  it("is flooded once, then follows the returned path", () => {
    const network = networkOf({ messages: { to: "node-3", from: ["node-0"], every: HOUR_US } });
    expect(sendMessage(network)).toContain("1: flood text");
    const later = sendMessage(network);
    expect(later).toEqual([
      "0: direct text",
      ...[1, 2].flatMap((node) => [`${node}: direct ack`, `${node}: direct text`]),
      "3: direct ack",
    ]);
    expect(network.hosts[3].count("message-arrived")).toBe(2);
    expect(network.hosts[0].count("message-acknowledged")).toBe(2);
    expect(network.hosts.flatMap(({ deliveries }) => deliveries)).toEqual([]);
  });

  it("is retransmitted three times without an acknowledgement", () => {
    const network = networkOf({ messages: { to: "node-3", from: ["node-0"], every: HOUR_US } });
    network.carries = (from) => from !== 3;
    sendMessage(network);
    expect(network.hosts[0].count("message-repeated")).toBe(3);
    expect(network.hosts[3].count("message-arrived")).toBe(1);
    expect(network.hosts[0].count("message-acknowledged")).toBe(0);
  });
});
