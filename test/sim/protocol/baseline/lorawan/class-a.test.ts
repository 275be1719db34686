/**
 * LoRaWAN class A on fake hosts. `sample(i, value)` takes a reading at node i, `carries` decides whether a frame arrives,
 * and `notes` lists the counters that a node incremented. The setting `transmissions` is NbTrans.
 */
import { describe, expect, it } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/baseline/lorawan/frame.ts";
import { lorawan } from "../../../../../sim/protocol/baseline/lorawan/lorawan.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { FakeNetwork } from "../../../../support/fake-network.ts";

const S = 1_000_000;
const context = { encoder: undefined, epochMs: 0, audience: "sink" } as const;

/** Two devices in reach of one gateway, node 0. */
function networkOf(settings: object = {}, { draws } = { draws: [0.5] }) {
  const protocol = lorawan.build(defaultsOf(lorawan.parameters, settings), context);
  const neighbours = [[1, 2], [0], [0]];
  return new FakeNetwork(protocol, neighbours, (i) => ({ isGateway: i === 0, draws }));
}

/** Each value that the gateway delivered, with its device. */
const delivered = (network: FakeNetwork) =>
  network.hosts[0].deliveries.map(({ origin, value }) => `${origin} ${value}`);

describe("a class A device", () => {
  it("sends a reading once, in 17 bytes, and gets no downlink", () => {
    const network = networkOf();
    network.sample(1, 20.5);
    network.settle();
    expect(delivered(network)).toEqual(["node-1 20.5"]);
    // 13 bytes of overhead and a float32.
    expect(network.hosts.map(({ sent }) => sent.map(({ frame }) => frame.length))).toEqual([[], [17], []]);
  });

  it("sends the next uplink only after its receive windows have closed", () => {
    const network = networkOf({ queueMessages: 2 });
    // The first is sent at once, two are queued, and the fourth overflows.
    for (const value of [1, 2, 3, 4]) network.sample(1, value);
    network.settle();
    expect(delivered(network)).toEqual(["node-1 1", "node-1 2", "node-1 3"]);
    expect(network.hosts[1].notes).toEqual(["overflow"]);
    const [first, second] = network.sentUs[1];
    // RX2 opens 6 s after the uplink.
    expect(second - first).toBeGreaterThan(6 * S);
    expect(second - first).toBeLessThan(6.5 * S);
  });

  it("transmits NbTrans times, and the server discards the duplicates", () => {
    const network = networkOf({ transmissions: 3 });
    network.sample(1, 7);
    network.settle();
    expect(delivered(network)).toEqual(["node-1 7"]);
    expect(network.hosts[0].notes).toEqual(["duplicate", "duplicate"]);
    expect(network.hosts[1].notes).toEqual(["repeated", "repeated"]);
  });
});

describe("a confirmed uplink", () => {
  it("is acknowledged, and not sent again", () => {
    const network = networkOf({ confirmed: true });
    network.sample(1, 7);
    network.sample(2, 8);
    network.settle();
    expect(delivered(network)).toEqual(["node-1 7", "node-2 8"]);
    expect(network.hosts.map(({ sent }) => sent.length)).toEqual([2, 1, 1]);
    const downlinks = network.hosts[0].sent.map(({ to, frame }) => ({
      to,
      bytes: frame.length,
      acknowledges: decodeFrame(frame)?.acknowledges,
    }));
    expect(downlinks).toEqual([
      { to: 1, bytes: 12, acknowledges: true },
      { to: 2, bytes: 12, acknowledges: true },
    ]);
  });

  it("is retransmitted after 3 to 5 s under ChirpStack until it is acknowledged, and delivered once", () => {
    // The two draws give the shortest and the longest pause; the first two uplinks are lost.
    const network = networkOf(
      { confirmed: true, transmissions: 8, networkServer: "chirpstack" },
      { draws: [0, 0.999] },
    );
    let lost = 0;
    network.carries = (from) => from === 0 || ++lost > 2;
    network.sample(1, 7);
    network.settle();
    expect(delivered(network)).toEqual(["node-1 7"]);
    const uplinksUs = network.sentUs[1];
    const pausesS = uplinksUs.slice(1).map((atUs, i) => Number(((atUs - uplinksUs[i]) / S).toFixed(1)));
    expect(pausesS).toEqual([3, 5]);
  });

  it.each([
    ["the-things-stack", 2, 0],
    ["chirpstack", 8, 1],
  ])("whose first ACK is lost takes %s %i transmissions", (networkServer, transmissions, givenUp) => {
    const network = networkOf({ confirmed: true, transmissions: 8, networkServer });
    let lost = 0;
    network.carries = (from) => from !== 0 || ++lost > 1;
    network.sample(1, 7);
    network.settle();
    expect(delivered(network)).toEqual(["node-1 7"]);
    expect(network.transmissionsOf(1)).toBe(transmissions);
    expect(network.hosts[0].count("duplicate")).toBe(transmissions - 1);
    expect(network.hosts[1].count("given-up")).toBe(givenUp);
  });

  it("is not retransmitted by default, and does not block the next uplink", () => {
    const network = networkOf({ confirmed: true });
    network.carries = (from) => from !== 0;
    network.sample(1, 7);
    network.sample(1, 8);
    network.settle();
    expect(network.transmissionsOf(1)).toBe(2);
    expect(network.hosts[1].count("given-up")).toBe(2);
    expect(delivered(network)).toEqual(["node-1 7", "node-1 8"]);
  });

  it("is abandoned after the maximum number of transmissions", () => {
    const network = networkOf({ confirmed: true, transmissions: 8 });
    // Only the second uplink (FCnt 1) arrives, and no acknowledgement, so both are sent 8 times.
    network.carries = (from, _to, frame) => from !== 0 && decodeFrame(frame)!.counter === 1;
    network.sample(1, 7);
    network.sample(1, 8);
    network.settle();
    expect(network.transmissionsOf(1)).toBe(16);
    expect(network.hosts[1].count("given-up")).toBe(2);
    expect(delivered(network)).toEqual(["node-1 8"]);
  });
});

describe("batched readings", () => {
  it("need a payload with timestamps, and share one uplink", () => {
    expect(() => networkOf({ batch: 60 * S })).toThrow(expect.objectContaining({ path: ["batch"] }));
    const network = networkOf({ batch: 60 * S, payload: "binary" });
    for (const value of [1, 2, 3]) network.sample(1, value);
    network.settle();
    expect(delivered(network)).toEqual(["node-1 1", "node-1 2", "node-1 3"]);
    expect(network.transmissionsOf(1)).toBe(1);
  });
});

describe("LoRaWAN", () => {
  it("rejects subscribers other than the sink, and a network without a gateway", () => {
    const settings = defaultsOf(lorawan.parameters);
    const errorWithRemedy = (setting: string) =>
      expect.objectContaining({ name: "ProtocolSettingError", hint: expect.stringContaining(setting) });
    expect(() => lorawan.build(settings, { ...context, audience: "all" })).toThrow(errorWithRemedy("audience: sink"));
    expect(() => lorawan.build(settings, { ...context, gateways: 0 })).toThrow(errorWithRemedy("gateways: 1"));
  });
});
