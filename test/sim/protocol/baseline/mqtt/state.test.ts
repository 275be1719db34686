// One MQTT client node and its gateway (the broker) on an in-memory pipe. `cut` breaks the connection, and `settle` transfers all pending
// bytes. Each `host` records what its node wrote, delivered and counted. S is one second in µs.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { ProtocolNode } from "../../../../../sim/host.ts";
import type { MqttClientNode, MqttGatewayNode } from "../../../../../sim/protocol/baseline/mqtt/build-protocol.ts";
import type { FakeHost } from "../../../../support/fake-host.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";
import { type Member, Network, protocol, S, samples } from "./support.ts";

const report = (network: Network, client: Member, value: number): void => {
  client.host.nowUs += S;
  client.node.onSample(samples([value]), 0, client.host.nowUs);
  network.settle();
};

const settings = { will: "status/{node}", retain: true };

describe("an MQTT node", () => {
  it("behaves identically when restored from a snapshot at any step", async () => {
    const step = fc.oneof(fc.constant("sample"), fc.constant("settle"), fc.constant("cut"), fc.constant("wait"));
    const run = (steps: readonly string[], { restoring = false, isForgetful = false } = {}) => {
      const network = new Network(protocol({ ...settings, qos: 1, keepAlive: 3 * S, queueMessages: 4 }, "all"));
      const client = network.add("a");
      steps.forEach((action, i) => {
        if (restoring) {
          const { session } = client.node;
          reach("a node is restored with an unacknowledged message", session.isConnected && session.outstanding > 0);
          const recreate = (host: FakeHost, node: ProtocolNode): ProtocolNode =>
            isForgetful
              ? network.protocol.create(host)
              : network.protocol.restore(host, structuredClone(node.snapshot()));
          client.node = recreate(client.host, client.node) as MqttClientNode;
          network.gateway = recreate(network.gatewayHost, network.gateway) as MqttGatewayNode;
        }
        if (action === "sample") client.node.onSample(samples([i], i), 0, client.host.nowUs);
        if (action === "settle" && client.gatewayStream === undefined) network.connect(client);
        else if (action === "settle") network.settle();
        if (action === "cut" && client.gatewayStream !== undefined) network.cut(client);
        if (action === "wait") {
          client.host.advance(S, client.node);
          network.gatewayHost.advance(S, network.gateway);
        }
      });
      const timers = [...client.host.timers, ...network.gatewayHost.timers];
      return JSON.stringify([
        client.host,
        network.gatewayHost,
        timers,
        client.node.snapshot(),
        network.gateway.snapshot(),
      ]);
    };
    await assertProperty(
      ["a node is restored with an unacknowledged message"],
      fc.property(fc.array(step, { maxLength: 25 }), (steps) => {
        expect(run(steps, { restoring: true })).toBe(run(steps));
      }),
    );
    const steps = ["settle", "sample", "settle"];
    // Control: the comparison fails if the nodes are recreated without their state.
    expect(run(steps, { restoring: true, isForgetful: true })).not.toBe(run(steps));
  });

  it("counts a malformed packet and closes the connection", () => {
    const network = new Network(protocol());
    const client = network.add("a");
    network.connect(client);
    // Packet type 0 is reserved.
    client.node.onStreamData(1, Uint8Array.of(0x00, 0x00));
    expect(client.host.count("malformed")).toBe(1);
    expect(client.host.closedStreams).toEqual([1]);
    // A new connection, stream 7, begins with PINGREQ instead of CONNECT.
    network.gateway.onStreamOpen(7, true);
    network.gateway.onStreamData(7, Uint8Array.of(0xc0, 0x00));
    expect(network.gatewayHost.count("malformed")).toBe(1);
    expect(network.gatewayHost.closedStreams).toEqual([7]);
  });

  it("buffers a partly written packet until the socket is writable", () => {
    const network = new Network(protocol());
    const client = network.add("a");
    network.connect(client);
    // The socket accepts only 10 more bytes.
    client.host.streamRoom = 10;
    report(network, client, 1);
    report(network, client, 2);
    expect(network.gatewayHost.deliveries).toEqual([]);
    client.host.streamRoom = 1000;
    client.node.onStreamWritable(1);
    network.settle();
    expect(network.gatewayHost.deliveries.map((d) => d.value)).toEqual([1, 2]);
  });
});
