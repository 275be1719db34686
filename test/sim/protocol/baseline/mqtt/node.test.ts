// MQTT client nodes and their gateway (the broker) on an in-memory pipe; by default QoS 0, JSON payloads and no subscriber but the gateway.
// A client's connections are streams 1, 2, and so on. `report` takes a reading one second (S, in µs) later, `cut` breaks the connection,
// and `settle` transfers all pending bytes. Each `host` records what its node wrote, published, delivered and counted (`notes`).
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { mqtt, mqttDeadband } from "../../../../../sim/protocol/baseline/mqtt/catalogue.ts";
import { encodePacket, PacketDecoder } from "../../../../../sim/protocol/baseline/mqtt/codec.ts";
import { ProtocolSettingError } from "../../../../../sim/protocol/framework/protocol-model.ts";
import { TIMER } from "../../../../../sim/protocol/framework/timers.ts";
import { EPOCH_US, FakeHost } from "../../../../support/fake-host.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";
import { context, DEFAULTS, type Member, Network, protocol, S, samples } from "./support.ts";

const report = (network: Network, client: Member, value: number): void => {
  client.host.nowUs += S;
  client.node.onSample(samples([value]), 0, client.host.nowUs);
  network.settle();
};
const commands = (bytes: Uint8Array) => new PacketDecoder().push(bytes).packets.map(({ cmd }) => cmd);
const sentOn = (client: Member, stream: number) => new PacketDecoder().push(client.host.writtenTo(stream)).packets;

describe("a sample's message", () => {
  it("is telemetry JSON, and the application receives the published value", () => {
    const network = new Network(protocol());
    const client = network.add("vib_01");
    network.connect(client);
    report(network, client, 50.2345);
    const [, packet] = sentOn(client, 1);
    const text = packet.cmd === "publish" ? new TextDecoder().decode(packet.payload) : "";
    expect(text).toBe(`{"sensor_id":"vib_01","timestamp":${EPOCH_US / 1000 + 1000},"value":50.23,"unit":"Hz"}`);
    expect(network.gatewayHost.deliveries).toEqual([
      { origin: "vib_01", timestampMs: EPOCH_US / 1000 + 1000, value: 50.23, hops: 0 },
    ]);
  });

  it("gets a unique timestamp even within one millisecond", () => {
    const network = new Network(protocol());
    const client = network.add("a");
    network.connect(client);
    for (let i = 0; i < 3; i++) client.node.onSample(samples([i], i), 0, EPOCH_US + i);
    network.settle();
    expect(client.host.publications.map((p) => p.timestampMs - EPOCH_US / 1000)).toEqual([0, 1, 2]);
    expect(network.gatewayHost.deliveries.map((d) => d.value)).toEqual([0, 1, 2]);
  });

  it.each(["json", "compact", "binary"] as const)("is decoded from a %s payload", (payload) => {
    const network = new Network(protocol({ payload }));
    const client = network.add("a");
    network.connect(client);
    report(network, client, -12.5);
    expect(network.gatewayHost.deliveries.map((d) => [d.origin, d.value])).toEqual([["a", -12.5]]);
  });
});

describe("report by exception", () => {
  const value = fc.oneof(
    { arbitrary: fc.integer({ min: -100, max: 100 }), weight: 20 },
    { arbitrary: fc.constant(Number.NaN), weight: 1 },
  );

  it("publishes the same samples as a reference deadband", async () => {
    await assertProperty(
      ["a reading is published after one that was suppressed"],
      fc.property(fc.array(value, { maxLength: 60 }), fc.integer({ min: 0, max: 40 }), (values, delta) => {
        const host = new FakeHost();
        const node = protocol({ delta, queueMessages: 100 }).create(host);
        // The samples are numbered from 7. `scanSamples` returns the index of the next one to publish.
        const block = samples(values, 7);
        for (let i = node.scanSamples(block, 0, values.length); i < values.length;) {
          node.onSample(block, i, EPOCH_US + i * S);
          i = node.scanSamples(block, i + 1, values.length);
        }
        const expected: number[] = [];
        let last: number | undefined;
        values.forEach((reading, i) => {
          if (Number.isNaN(reading) || (last !== undefined && Math.abs(reading - last) <= delta)) return;
          last = reading;
          expected.push(i + 7);
        });
        const numbersToLast = values.slice(0, (expected.at(-1) ?? 6) - 6).filter(Number.isFinite);
        reach("a reading is published after one that was suppressed", numbersToLast.length > expected.length);
        expect(host.publications.map((p) => p.ordinal)).toEqual(expected);
      }),
    );
  });

  it("scans samples without side effects", () => {
    const host = new FakeHost();
    const node = protocol({ delta: 5 }).create(host);
    const before = JSON.stringify([node.snapshot(), host]);
    expect(node.scanSamples(samples([1, 2]), 0, 2)).toBe(0);
    expect(JSON.stringify([node.snapshot(), host])).toBe(before);
  });
});

describe("a lost connection", () => {
  it("is reopened with capped exponential back-off and equal jitter", () => {
    const host = new FakeHost({ name: "a", draws: [0.25] });
    const node = protocol().create(host);
    node.start();
    const delaysS: number[] = [];
    for (let i = 1; i <= 10; i++) {
      node.onStreamClosed(i, "refused");
      const due = host.earliestTimer();
      delaysS.push(((due?.dueUs ?? Number.NaN) - host.nowUs) / S);
      host.advance((due?.dueUs ?? 0) - host.nowUs, node);
      expect(host.openedStreams).toHaveLength(i + 1);
    }
    // (0.5 + 0.5 · 0.25) of 1, 2, 4 … 120 s.
    expect(delaysS).toEqual([1, 2, 4, 8, 16, 32, 64, 120, 120, 120].map((d) => d * 0.625));
  });

  it("causes a QoS 1 retransmission with DUP and the same identifier, which the gateway counts as a duplicate", () => {
    const network = new Network(protocol({ qos: 1 }));
    const client = network.add("a");
    network.connect(client);
    report(network, client, 1);
    client.host.nowUs += S;
    client.node.onSample(samples([2]), 0, client.host.nowUs);
    // The PUBLISH arrives, but its PUBACK is lost.
    network.carryUp();
    network.cut(client);
    expect(client.node.session.outstanding).toBe(1);
    client.host.advance(2 * S, client.node);
    network.connect(client);
    const again = sentOn(client, 2);
    expect(again.map(({ cmd }) => cmd)).toEqual(["connect", "publish"]);
    expect(again[1]).toMatchObject({ dup: true, messageId: 2 });
    expect(client.node.session.outstanding).toBe(0);
    expect(network.gatewayHost.deliveries.map((d) => d.value)).toEqual([1, 2]);
    expect(network.gatewayHost.count("duplicate")).toBe(1);
  });

  it("silently loses QoS 0 messages already written to the socket", () => {
    const network = new Network(protocol());
    const client = network.add("a");
    network.connect(client);
    client.node.onSample(samples([2]), 0, client.host.nowUs);
    network.cut(client);
    client.host.advance(2 * S, client.node);
    network.connect(client);
    expect(sentOn(client, 2).map(({ cmd }) => cmd)).toEqual(["connect"]);
    expect(network.gatewayHost.deliveries).toEqual([]);
  });

  it("fills the queue to its limit; further readings count as overflow and are not published", () => {
    const network = new Network(protocol({ queueMessages: 3 }));
    const client = network.add("a");
    for (let i = 0; i < 5; i++) report(network, client, i);
    expect(client.host.publications).toHaveLength(3);
    expect(client.host.count("overflow")).toBe(2);
    network.connect(client);
    expect(network.gatewayHost.deliveries.map((d) => d.value)).toEqual([0, 1, 2]);
  });
});

describe("keep-alive", () => {
  const idleClient = (keepAlive = 60 * S) => {
    const network = new Network(protocol({ keepAlive }));
    const client = network.add("a");
    network.connect(client);
    return { network, client };
  };

  it("sends PINGREQ only after an idle keep-alive interval", () => {
    const { network, client } = idleClient();
    client.host.advance(59 * S, client.node);
    report(network, client, 1);
    client.host.advance(59 * S, client.node);
    expect(commands(client.host.writtenTo(1))).toEqual(["connect", "publish"]);
    client.host.advance(1 * S, client.node);
    expect(commands(client.host.writtenTo(1))).toEqual(["connect", "publish", "pingreq"]);
    network.settle();
    client.host.advance(40 * S, client.node);
    expect(client.node.session.isConnected).toBe(true);
  });

  it.each([
    ["the next keep-alive", 60, 60],
    ["the response timeout of 30 s, where that is later", 10, 30],
  ])("closes the connection if no PINGRESP arrives by %s", (_, keepAliveS, waitsS) => {
    const { client } = idleClient(keepAliveS * S);
    client.host.advance(keepAliveS * S, client.node);
    client.host.advance((waitsS - 1) * S, client.node);
    expect(client.host.closedStreams).toEqual([]);
    client.host.advance(1 * S, client.node);
    expect(client.host.closedStreams).toEqual([1]);
    client.host.advance(1 * S, client.node);
    expect(client.host.openedStreams).toHaveLength(2);
  });

  it("makes the broker disconnect a client after 1.5 idle intervals", () => {
    const { network } = idleClient();
    // 1.5 × 60 s = 90 s.
    network.gatewayHost.advance(89 * S, network.gateway);
    expect(network.gateway.broker.clientCount).toBe(1);
    network.gatewayHost.advance(2 * S, network.gateway);
    expect(network.gateway.broker.clientCount).toBe(0);
    expect(network.gatewayHost.timers.size).toBe(0);
  });
});

describe("subscribers", () => {
  it("with `audience: all` receive every message except their own", () => {
    const network = new Network(protocol({ qos: 1 }, "all"));
    const [a, b, c] = ["a", "b", "c"].map((name) => network.add(name));
    for (const client of [a, b, c]) network.connect(client);
    report(network, a, 7);
    expect([a, b, c].map(({ host }) => host.deliveries.map((d) => d.origin))).toEqual([[], ["a"], ["a"]]);
    expect(network.gatewayHost.deliveries).toHaveLength(1);
  });

  it("in a subset are the only nodes to send SUBSCRIBE, and must be specified", () => {
    // `context(1)` has one subscriber.
    const some = mqtt.build(DEFAULTS, { ...context(1), isAudienceMember: (name) => name === "b" });
    const network = new Network(some);
    const [a, b] = ["a", "b"].map((name) => network.add(name));
    for (const client of [a, b]) network.connect(client);
    expect(commands(a.host.writtenTo(1))).toEqual(["connect"]);
    expect(commands(b.host.writtenTo(1))).toEqual(["connect", "subscribe"]);
    expect(() => mqtt.build(DEFAULTS, context(1))).toThrow(ProtocolSettingError);
  });
});

describe("a last will", () => {
  const will = "sensors/{node}/status";
  const withWills = (settings = {}) => {
    const network = new Network(protocol({ will, ...settings }, "all"));
    const [a, b] = ["a", "b"].map((name) => network.add(name));
    for (const client of [b, a]) network.connect(client);
    return { network, a, b };
  };

  it("notifies the gateway and subscribers of a lost node, and a reconnection is also published", () => {
    const { network, a, b } = withWills();
    network.cut(a);
    network.settle();
    expect(b.host.connections).toEqual(["a connected", "a lost"]);
    a.host.advance(2 * S, a.node);
    network.connect(a);
    report(network, a, 7);
    expect(b.host.connections.slice(2)).toEqual(["a connected"]);
    expect(network.gatewayHost.connections.slice(-2)).toEqual(["a lost", "a connected"]);
    expect(b.host.notes).toEqual([]);
    expect(b.host.deliveries).toHaveLength(1);
  });

  it("is not published after DISCONNECT, and no node receives its own status", () => {
    const { network, a, b } = withWills();
    a.node.session.disconnect();
    network.settle();
    expect(a.host.connections).toEqual([]);
    expect(b.host.connections).toEqual(["a connected"]);
  });

  it("reaches later subscribers if retained, as does the last reading", () => {
    const seenByLateSubscriber = ({ retain }: { retain: boolean }) => {
      const { network, a } = withWills({ retain });
      report(network, a, 7);
      network.cut(a);
      const c = network.add("c");
      network.connect(c);
      return { statuses: c.host.connections, values: c.host.deliveries.map(({ value }) => value) };
    };
    expect(seenByLateSubscriber({ retain: true })).toEqual({ statuses: ["b connected", "a lost"], values: [7] });
    expect(seenByLateSubscriber({ retain: false })).toEqual({ statuses: [], values: [] });
  });

  it("may have a topic above that of the readings", () => {
    const { network, a, b } = withWills({ will: "sensors/{node}", topic: "sensors/{node}/value" });
    report(network, a, 7);
    expect(network.gatewayHost.connections).toEqual(["b connected", "a connected"]);
    for (const host of [network.gatewayHost, b.host])
      expect(host.deliveries).toMatchObject([{ origin: "a", value: 7 }]);
  });

  it("needs a topic of its own with the node's name in it", () => {
    for (const topic of ["sensors/{node}", "status"])
      expect(() => protocol({ will: topic })).toThrow(ProtocolSettingError);
  });
});

describe("a persistent session", () => {
  // The values that b receives after it was offline while a published 7.
  const receivedAfterAbsence = ({ cleanSession }: { cleanSession: boolean }) => {
    const network = new Network(protocol({ qos: 1, cleanSession }, "all"));
    const [a, b] = ["a", "b"].map((name) => network.add(name));
    for (const client of [a, b]) network.connect(client);
    network.cut(b);
    report(network, a, 7);
    b.host.advance(2 * S, b.node);
    network.connect(b);
    return b.host.deliveries.map((d) => d.value);
  };

  it("queues messages for an offline subscriber, unlike a clean session", () => {
    expect(receivedAfterAbsence({ cleanSession: false })).toEqual([7]);
    expect(receivedAfterAbsence({ cleanSession: true })).toEqual([]);
  });

  it("is taken over by a client's new connection, and the old one is closed", () => {
    const network = new Network(protocol({ qos: 1 }, "all"));
    const [a, b] = ["a", "b"].map((name) => network.add(name));
    for (const client of [a, b]) network.connect(client);
    const older = b.gatewayStream;
    b.node.start();
    network.connect(b);
    expect(network.gatewayHost.closedStreams).toEqual([older]);
    report(network, a, 7);
    expect(network.gateway.broker.clientCount).toBe(2);
    expect(b.host.deliveries).toHaveLength(1);
  });
});

describe("a client node", () => {
  const CONNACK = encodePacket({ cmd: "connack", sessionPresent: false, returnCode: 0 });

  it("ignores the events of any stream but its current one", () => {
    const { host, node } = new Network(protocol({ port: 1884 })).add("a");
    node.onStreamOpen(9);
    expect(host.written).toEqual([]);
    host.streamRoom = 0;
    node.onStreamOpen(1);
    host.streamRoom = 100;
    node.onStreamWritable(9);
    node.onStreamData(9, CONNACK);
    node.onStreamClosed(9, "reset");
    expect(host).toMatchObject({ written: [], notes: [], openedStreams: [{ stream: 1, port: 1884 }] });
    expect(node.snapshot()).toMatchObject({ stream: 1, session: { phase: "connecting" } });
    node.onStreamClosed(1, "reset");
    expect(node.snapshot()).toMatchObject({ stream: null });
    expect(host.notes).toEqual(["session-lost"]);
  });

  it("forgets its stream when it closes it, and at boot", () => {
    const network = new Network(protocol({ connection: "brief" }));
    const client = network.add("a");
    report(network, client, 1);
    network.connect(client);
    expect(client.node.snapshot()).toMatchObject({ stream: null });
    const idle = network.protocol.restore(client.host, { ...(client.node.snapshot() as object), stream: 1 });
    idle.start();
    expect(idle.snapshot()).toMatchObject({ stream: null });
  });

  it("uses its host's login and spread of heartbeats, and reports CONNACK and PINGREQ to it", () => {
    const events: unknown[] = [];
    const host = Object.assign(new FakeHost(), {
      mqtt: { login: { username: "user" }, onConnack: (returnCode: number) => events.push(returnCode) },
      sessionEvent: (event: string) => events.push(event),
      heartbeatDelayUs: (intervalUs: number) => intervalUs / 2,
    });
    const node = protocol({ keepAlive: 100 * S }).create(host);
    node.start();
    node.onStreamOpen(1, false);
    expect(new TextDecoder().decode(host.writtenTo(1).subarray(-4))).toBe("user");
    node.onStreamData(1, CONNACK);
    host.advance(50 * S, node);
    expect(events).toEqual([0, "ping"]);
  });

  it("with a deadband compares with its last reading, and republishes it after reconnecting", () => {
    const network = new Network(protocol({ delta: 5 }));
    const client = network.add("a");
    network.connect(client);
    report(network, client, 7);
    expect(client.node.compare(9)).toEqual({ found: 2, limit: 5 });
    network.cut(client);
    client.host.advance(S, client.node);
    network.connect(client);
    expect(network.gatewayHost.deliveries.map((d) => d.value)).toEqual([7, 7]);
  });

  it("never backs off for less than reconnectMin allows, even if reconnectMax is shorter", () => {
    const { host, node } = new Network(protocol({ reconnectMin: 8 * S, reconnectMax: S })).add("a");
    node.onStreamClosed(1, "refused");
    // The draw of 0.5 gives three quarters of the back-off.
    expect(host.earliestTimer()?.dueUs).toBe(EPOCH_US + 6 * S);
  });

  it("with brief connections tries again at a sample that overflows its queue, and when a held change is due", () => {
    const settings = { ...DEFAULTS, connection: "brief", queueMessages: 1, delta: 0 } as const;
    const reportTimes = { apartUs: 10 * S, silenceUs: undefined };
    const network = new Network(mqttDeadband.build(settings, { ...context(), reportTimes }));
    const client = network.add("a");
    report(network, client, 1);
    report(network, client, 2);
    network.cut(client);
    expect(client.host.timers.has(TIMER.hold)).toBe(true);
    client.host.advance(10 * S, client.node);
    expect(client.host.openedStreams).toHaveLength(2);
    network.cut(client);
    report(network, client, 3);
    expect(client.host.openedStreams).toHaveLength(3);
  });

  it("stays connected as a subscriber, even if connections are brief", () => {
    const network = new Network(protocol({ connection: "brief" }, "all"));
    const client = network.add("a");
    network.connect(client);
    expect(client.node.session.isConnected).toBe(true);
  });
});

it.each(["a client", "the gateway"])("%s restarts its batch delay at boot, and then publishes the batch", (who) => {
  const network = new Network(protocol({ batch: 10 * S }, "all"));
  const [a, b] = ["a", "b"].map((name) => network.add(name));
  const { host, node } = who === "a client" ? a : { host: network.gatewayHost, node: network.gateway };
  node.onSample(samples([7]), 0, host.nowUs);
  host.timers.clear();
  node.start();
  for (const client of [a, b]) network.connect(client);
  host.advance(10 * S, node);
  network.settle();
  expect(b.host.deliveries).toMatchObject([{ origin: host.name, value: 7 }]);
});

describe("a gateway node", () => {
  it("serves only incoming streams, and forgets them at boot", () => {
    const { gateway } = new Network(protocol());
    gateway.onStreamOpen(1, false);
    gateway.onStreamOpen(2, true);
    expect(gateway.snapshot()).toMatchObject({ broker: { connections: [{ stream: 2 }] } });
    gateway.start();
    expect(gateway.snapshot()).toMatchObject({ broker: { connections: [] } });
  });

  it("resumes writing when a socket has room again", () => {
    const network = new Network(protocol());
    const client = network.add("a");
    network.gatewayHost.streamRoom = 1;
    network.connect(client);
    expect(client.node.session.isConnected).toBe(false);
    network.gatewayHost.streamRoom = 3;
    network.gateway.onStreamWritable(client.gatewayStream);
    network.settle();
    expect(client.node.session.isConnected).toBe(true);
  });

  it("holds 1,000 messages for a subscriber, and counts those that overflow or end with the session", () => {
    const network = new Network(protocol({ qos: 1 }, "all"));
    const client = network.add("a");
    network.connect(client);
    for (let i = 0; i < 1002; i++) network.gateway.onSample(samples([i], i), 0, EPOCH_US);
    network.cut(client);
    expect(["overflow", "session-lost"].map((fact) => network.gatewayHost.count(fact))).toEqual([2, 1000]);
  });
});

it("the protocol needs routes and streams to the broker's port", () => {
  expect(protocol({ port: 1884 })).toMatchObject({ needs: { routes: true, streams: true }, streamPort: 1884 });
});
