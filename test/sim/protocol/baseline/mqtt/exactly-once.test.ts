/** QoS 2 from a publisher through the broker to a subscriber. The model: each receives the list of published messages. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { Broker } from "../../../../../sim/protocol/baseline/mqtt/broker.ts";
import { CLIENT_TIMERS, ClientSession } from "../../../../../sim/protocol/baseline/mqtt/client.ts";
import { encodePacket } from "../../../../../sim/protocol/baseline/mqtt/codec.ts";
import { assertProperty, checkProperty, reach } from "../../../../support/properties.ts";
import { runText } from "../../../../support/scenarios.ts";
import { Network, protocol } from "./support.ts";

const LIMITS = { queueMessages: 100, inflightMessages: 3 };
const TIMES = { keepAliveUs: 0, responseTimeoutUs: 1, reconnectMinUs: 1, reconnectMaxUs: 1, connectTimeoutUs: 1 };
const nothing = () => {};
const IDLE_PORT = { clockUs: () => 0, random: () => 0, startTimer: nothing, stopTimer: nothing, open: nothing };
const fail = () => expect.unreachable();

/** A publisher (link 0), a subscriber (link 1) and their broker. `up` moves one packet to the broker, and `down` one to the client. */
class Bench {
  published = [];
  atBroker = [];
  atSubscriber = [];
  lastStream = 0;

  constructor({ qos, cleanSession }) {
    this.qos = qos;
    this.links = [[], [{ filter: "a", qos }]].map((subscriptions, index) => {
      const link = { settings: { ...LIMITS, ...TIMES, cleanSession, subscriptions } };
      link.port = {
        ...IDLE_PORT,
        clientId: `client-${index}`,
        write: (bytes) => link.up.push(bytes) && bytes.length,
        message: (_, payload) => this.atSubscriber.push(payload[0]),
        onReconnected: nothing,
        close: fail,
        malformed: fail,
      };
      link.client = new ClientSession(link.settings, link.port);
      return link;
    });
    this.startBroker();
    for (const link of this.links) {
      link.client.start();
      this.open(link);
    }
    this.settle();
  }

  startBroker(state) {
    const write = (stream, bytes) => this.links.find((link) => link.stream === stream).down.push(bytes) && bytes.length;
    const message = (_, payload) => this.atBroker.push(payload[0]);
    const port = { ...IDLE_PORT, write, message, close: fail, malformed: fail, overflow: fail };
    this.broker = new Broker({ ...LIMITS, ...TIMES }, port, state);
  }

  open(link) {
    Object.assign(link, { stream: ++this.lastStream, up: [], down: [] });
    this.broker.onOpen(link.stream);
    link.client.onOpen();
  }

  publish() {
    const payload = Uint8Array.of(this.published.length);
    this.published.push(payload[0]);
    this.links[0].client.publish({ topic: "a", payload, qos: this.qos });
  }

  up(link) {
    if (link.up.length > 0) this.broker.onData(link.stream, link.up.shift());
  }

  down(link) {
    if (link.down.length > 0) link.client.onData(link.down.shift());
  }

  /** Loses the packets in transit, and reconnects. */
  cut(link) {
    reach(
      "a connection breaks before a message is acknowledged",
      link.client.isConnected && link.client.outstanding > 0,
    );
    this.broker.onClose(link.stream);
    link.client.onClose();
    link.client.onTimer(CLIENT_TIMERS.reconnect);
    this.open(link);
  }

  restore(link) {
    link.client = new ClientSession(link.settings, link.port, structuredClone(link.client.snapshot()));
    this.startBroker(structuredClone(this.broker.snapshot()));
  }

  settle() {
    while (this.links.some(({ up, down }) => up.length + down.length > 0))
      for (const link of this.links) {
        this.up(link);
        this.down(link);
      }
  }
}

const step = fc.tuple(
  fc.constantFrom("publish", "up", "up", "up", "down", "down", "down", "cut", "restore"),
  fc.nat(1),
);

/** Broker and subscriber receive exactly the published list, in any schedule of [action, client]. */
function exactlyOnce(settings) {
  return fc.property(fc.array(step, { minLength: 40, maxLength: 90 }), (steps) => {
    const bench = new Bench(settings);
    for (const [action, link] of steps) bench[action](bench.links[link]);
    bench.settle();
    expect(bench.atBroker).toEqual(bench.published);
    expect(bench.atSubscriber).toEqual(bench.published);
    expect(bench.links[0].client.outstanding).toBe(0);
  });
}

it("delivers each message once and in order, wherever connections break", async () => {
  const property = exactlyOnce({ qos: 2, cleanSession: false });
  await assertProperty(["a connection breaks before a message is acknowledged"], property, { numRuns: 200 });
});

it.each([
  { qos: 1, cleanSession: false },
  { qos: 2, cleanSession: true },
])("is not exactly-once with %o", async (settings) => {
  expect((await checkProperty(exactlyOnce(settings), { seed: 1, numRuns: 200, endOnFailure: true })).failed).toBe(true);
});

it("accepts a packet identifier again in a new session", () => {
  const bench = new Bench({ qos: 2, cleanSession: true });
  const [publisher, subscriber] = bench.links;
  // The subscriber receives the PUBLISH, but loses its session before PUBREL releases the identifier.
  bench.publish();
  bench.up(publisher);
  bench.down(subscriber);
  bench.cut(subscriber);
  bench.settle();
  bench.publish();
  bench.settle();
  expect(bench.atSubscriber).toEqual([0, 1]);
});

it("a client is online again after its connection broke during its birth message", () => {
  const network = new Network(protocol({ qos: 2, cleanSession: false, will: "status/{node}" }));
  const online = [];
  network.gatewayHost.connection = (_, isOnline) => online.push(isOnline);
  const member = network.add("a");
  network.connect(member);
  // The second birth message reaches the broker, but its PUBREC does not reach the client.
  network.cut(member);
  member.node.onTimer(CLIENT_TIMERS.reconnect);
  member.gatewayStream = 1;
  network.gateway.onStreamOpen(1, true);
  member.node.onStreamOpen(member.host.openedStreams.length);
  network.carryUp();
  member.node.session.onData(encodePacket({ cmd: "connack", sessionPresent: true, returnCode: 0 }));
  network.carryUp();
  network.cut(member);
  member.node.onTimer(CLIENT_TIMERS.reconnect);
  network.connect(member);
  expect(online).toEqual([true, false, true, false, true]);
});

it.each(["kept", "brief"])("runs in a scenario with %s connections, with more frames than QoS 1", (connection) => {
  const { qos1, qos2 } = runText(`
title: The cost of exactly once
duration: 10 min
nodes: { count: 2, bootSpread: 0 s }
topology: { kind: line }
sensor: { kind: vibration, every: 1 min }
audience: sink
protocols:
  qos1: { kind: mqtt, qos: 1, connection: ${connection} }
  qos2: { kind: mqtt, qos: 2, connection: ${connection} }
`).protocols;
  expect(qos2.metrics.deliveryRatio).toBe(1);
  expect(qos2.metrics.facts.malformed).toBeUndefined();
  expect(qos2.metrics.framesOnAir).toBeGreaterThan(qos1.metrics.framesOnAir);
});
