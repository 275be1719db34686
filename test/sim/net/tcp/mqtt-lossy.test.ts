/** An MQTT client and its broker, each on a TCP stack, joined by a `Channel` that loses, delays and duplicates datagrams. `S` is 1 s. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { MqttClientNode } from "../../../../sim/protocol/baseline/mqtt/build-protocol.ts";
import { protocol, S, samples } from "../../protocol/baseline/mqtt/support.ts";
import { GATEWAY, NODE, reactionsOf, StackHost } from "./stack-host.ts";
import { Channel, type CopyDelays, HOP_US } from "./support.ts";

const COUNT = 20;
const PERIOD_US = 10 * S;

/** Twenty samples, ten seconds apart, over a channel that impairs the first datagrams and is reliable afterwards. */
function runSamples(delays: readonly CopyDelays[], { qos }: { qos: 0 | 1 }) {
  const channel = new Channel(delays);
  const mqtt = protocol({ qos, keepAlive: 60 * S, queueMessages: 2 * COUNT });
  const gatewayHost = new StackHost(channel, GATEWAY, "gateway");
  const host = new StackHost(channel, NODE, "n1");
  const gateway = mqtt.create(gatewayHost);
  const node = mqtt.create(host) as MqttClientNode;
  gatewayHost.node = gateway;
  host.node = node;
  channel.add(() => reactionsOf(gateway)).listening.add(1883);
  channel.add(() => reactionsOf(node));
  gateway.start();
  node.start();
  for (let i = 0; i < COUNT; i++)
    channel.schedule(i * PERIOD_US, () => node.onSample(samples([i], i), 0, host.clockUs()));
  channel.run(3600 * S);
  return { delivered: gatewayHost.deliveries.map(({ value }) => value), node, gatewayHost, host };
}

// For one datagram, the delay of each copy that arrives, µs: lost, normal, or late and possibly duplicated.
const anyDelays: fc.Arbitrary<CopyDelays> = fc.oneof(
  { arbitrary: fc.constant([]), weight: 4 },
  { arbitrary: fc.constant([HOP_US]), weight: 3 },
  { arbitrary: fc.array(fc.integer({ min: 1_000, max: 4 * S }), { minLength: 1, maxLength: 3 }), weight: 2 },
);
const anyChannel = fc.array(anyDelays, { maxLength: 80 });
const allSamples = Array.from({ length: COUNT }, (_, i) => i);

describe("MQTT over small-device TCP over an arbitrary channel", () => {
  it("with QoS 1 delivers every sample once and in order, despite timeouts and reconnections", async () => {
    await fc.assert(
      fc.property(anyChannel, (delays) => {
        const { delivered, node } = runSamples(delays, { qos: 1 });
        expect(delivered).toEqual(allSamples);
        expect(node.session.isConnected).toBe(true);
        expect(node.session.outstanding).toBe(0);
      }),
      { numRuns: 60 },
    );
  });

  it("with QoS 0 delivers no sample twice or out of order", async () => {
    await fc.assert(
      fc.property(anyChannel, (delays) => {
        const { delivered, node } = runSamples(delays, { qos: 0 });
        expect(delivered).toEqual(allSamples.filter((i) => delivered.includes(i)));
        expect(node.session.isConnected).toBe(true);
        expect(node.session.outstanding).toBe(0);
      }),
      { numRuns: 60 },
    );
  });

  it("with QoS 0 loses the data of an aborted connection, unlike QoS 1", () => {
    // SYN, SYN-ACK, CONNECT, CONNACK and ACK pass; the next 21 datagrams are lost, so TCP aborts the connection.
    const delays: CopyDelays[] = Array.from({ length: 26 }, (_, i) => (i < 5 ? [HOP_US] : []));
    expect(runSamples(delays, { qos: 0 }).delivered.length).toBeLessThan(COUNT);
    expect(runSamples(delays, { qos: 1 }).delivered).toEqual(allSamples);
  });
});
