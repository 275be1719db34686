// The exact byte counts of an MQTT session between one client and the broker, on an in-memory pipe without TCP.
// `sentBytes` go from the client to the broker, and `receivedBytes` back.
import { describe, expect, it } from "vitest";
import { Network, protocol, samples } from "./support.ts";

/** Topic of 14 bytes, payload of 32, client identifier of 2. */
const GOLDEN = { topic: "sensors/{node}/val", payload: "compact", decimals: 5, keepAlive: 60_000_000 } as const;

/** Connects, publishes 100 messages, waits for outstanding acknowledgements, and disconnects. */
function exchange(qos: 0 | 1 | 2): Network {
  const network = new Network(protocol({ ...GOLDEN, qos }));
  const client = network.add("n1");
  network.connect(client);
  // 50.00001, 50.00003, …: all five decimals are needed, so every payload has the same length.
  const block = samples(Array.from({ length: 100 }, (_, i) => (5_000_001 + 2 * i) / 100_000));
  for (let i = 0; i < 100; i++) {
    client.host.nowUs += 1_000_000;
    client.node.onSample(block, i, client.host.nowUs);
    network.settle();
  }
  expect(client.node.session.outstanding).toBe(0);
  client.node.session.disconnect();
  network.settle();
  expect(network.gateway.broker.clientCount).toBe(0);
  expect(network.gatewayHost.deliveries.map((d) => d.value)).toEqual([...block.values]);
  expect(network.gatewayHost.deliveries.map((d) => d.timestampMs)).toEqual(
    client.host.publications.map((p) => p.timestampMs),
  );
  return network;
}

describe("one hundred messages", () => {
  // Up: CONNECT 16, 100 × PUBLISH 50, DISCONNECT 2. Down: CONNACK 4. Sizes of the standard, confirmed on a real socket (see the TCP test).
  it("at QoS 0 take 5,018 bytes upstream and 4 downstream", () => {
    const network = exchange(0);
    expect(network).toMatchObject({ sentBytes: 5018, receivedBytes: 4 });
  });

  // 16 + 100 · 52 + 2 bytes up, 4 + 100 · 4 down.
  it("at QoS 1 take 5,218 bytes upstream and 404 downstream", () => {
    const network = exchange(1);
    expect(network).toMatchObject({ sentBytes: 5218, receivedBytes: 404 });
  });

  // 16 + 100 · (52 + 4) + 2 bytes up, 4 + 100 · (4 + 4) down.
  it("at QoS 2 take 5,618 bytes upstream and 804 downstream", () => {
    const network = exchange(2);
    expect(network).toMatchObject({ sentBytes: 5618, receivedBytes: 804 });
  });
});
