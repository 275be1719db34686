/**
 * The MQTT broker, driven packet by packet. A step's first argument is the stream (the client's connection); the keep-alive is 10 s.
 * `application` lists what the broker delivers locally. A received PUBLISH reads "topic payload qN", with "again" for DUP.
 */
import { describe, expect, it } from "vitest";
import type { Bridge } from "../../../../../sim/protocol/baseline/mqtt/bridge.ts";
import { Broker } from "../../../../../sim/protocol/baseline/mqtt/broker.ts";
import { encodePacket, PacketDecoder } from "../../../../../sim/protocol/baseline/mqtt/codec.ts";
import type { Message, MqttPacket } from "../../../../../sim/protocol/baseline/mqtt/packet.ts";
import { S } from "./support.ts";

const SETTINGS = { queueMessages: 10, inflightMessages: 5, connectTimeoutUs: 30 * S };
const text = (payload: Uint8Array) => new TextDecoder().decode(payload);
const message = (topic: string, payload: string, more: Partial<Message> = {}): Message => ({
  topic,
  payload: new TextEncoder().encode(payload),
  qos: 0,
  ...more,
});

/** A broker and its output per stream. The broker is restored from its snapshot after every step. */
class Bench {
  nowUs = 0;
  readonly written = new Map<number, MqttPacket[]>();
  readonly application: string[] = [];
  readonly closed: number[] = [];
  malformed = 0;
  /** Whether what the broker writes is decoded and kept. */
  isRecording = true;
  broker: Broker;
  readonly bridge: Bridge | undefined;

  constructor(bridge?: Bridge) {
    this.bridge = bridge;
    this.broker = this.#from();
  }

  #from(state?: ReturnType<Broker["snapshot"]>): Broker {
    return new Broker(
      SETTINGS,
      {
        clockUs: () => this.nowUs,
        write: (stream, bytes) => {
          if (!this.isRecording) return bytes.length;
          const { packets } = new PacketDecoder().push(bytes);
          this.written.set(stream, [...(this.written.get(stream) ?? []), ...packets]);
          return bytes.length;
        },
        close: (stream) => this.closed.push(stream),
        startTimer: () => {},
        message: (topic, payload) => this.application.push(`${topic} ${text(payload)}`),
        malformed: () => this.malformed++,
        overflow: () => {},
        bridge: this.bridge,
      },
      state,
    );
  }

  step(act: (broker: Broker) => void): this {
    act(this.broker);
    this.broker = this.#from(structuredClone(this.broker.snapshot()));
    return this;
  }

  connect(stream: number, more: { will?: Message; clientId?: string; cleanSession?: boolean } = {}): this {
    this.step((broker) => broker.onOpen(stream));
    const usual = { clientId: `c${stream}`, keepAliveS: 10, cleanSession: true, protocolLevel: 4 };
    return this.send(stream, { cmd: "connect", ...usual, ...more }).clear(stream);
  }

  send(stream: number, packet: MqttPacket): this {
    return this.step((broker) => broker.onData(stream, encodePacket(packet)));
  }

  subscribe(stream: number, filter: string, { qos = 0 } = {}): this {
    return this.send(stream, { cmd: "subscribe", messageId: 1, subscriptions: [{ filter, qos }] });
  }

  publish(stream: number, one: Message, { messageId = 0 } = {}): this {
    return this.send(stream, { cmd: "publish", ...one, dup: false, messageId });
  }

  /** Summaries of the packets written to a stream. */
  received(stream: number): string[] {
    return (this.written.get(stream) ?? []).map((packet) => {
      if (packet.cmd !== "publish") return "messageId" in packet ? `${packet.cmd} ${packet.messageId}` : packet.cmd;
      const flags = `${packet.retain ? " retained" : ""}${packet.dup ? " again" : ""}`;
      return `${packet.topic} ${text(packet.payload)} q${packet.qos}${flags}`;
    });
  }

  clear(stream: number): this {
    this.written.delete(stream);
    return this;
  }
}

describe("a will", () => {
  const will = message("status/a", "gone", { qos: 1 });
  // Client 1 has the will, and client 2 subscribes to it with QoS 1.
  const withWillSubscriber = () =>
    new Bench().connect(1, { will }).connect(2).subscribe(2, "status/+", { qos: 1 }).clear(2);

  it("is published when the connection breaks", () => {
    const bench = withWillSubscriber().step((broker) => broker.onClose(1));
    expect(bench.received(2)).toEqual(["status/a gone q1"]);
    expect(bench.application).toEqual(["status/a gone"]);
  });

  it("is published after 1.5 keep-alive intervals without a packet, and not before", () => {
    const bench = withWillSubscriber();
    bench.nowUs = 14 * S;
    // Keeps the subscriber's own connection alive.
    bench.send(2, { cmd: "pingreq" }).clear(2);
    expect(bench.step((broker) => broker.onTimer()).received(2)).toEqual([]);
    bench.nowUs = 15 * S;
    expect(bench.step((broker) => broker.onTimer()).received(2)).toEqual(["status/a gone q1"]);
  });

  it("is published on a protocol violation, or when another client takes over the client ID", () => {
    const broken = withWillSubscriber().send(1, { cmd: "connack", sessionPresent: false, returnCode: 0 });
    expect(broken.received(2)).toEqual(["status/a gone q1"]);
    expect(broken.malformed).toBe(1);
    expect(withWillSubscriber().connect(3, { clientId: "c1" }).received(2)).toEqual(["status/a gone q1"]);
  });

  it("is not published after DISCONNECT or a broker restart", () => {
    const left = withWillSubscriber().send(1, { cmd: "disconnect" });
    expect(left.received(2)).toEqual([]);
    expect(left).toMatchObject({ application: [], closed: [1] });
    expect(withWillSubscriber().step((broker) => broker.start()).application).toEqual([]);
  });
});

describe("a retained message", () => {
  const retained = (topic: string, payload: string) => message(topic, payload, { qos: 1, retain: true });

  it("is sent to new subscribers with RETAIN (the latest per topic), and to existing ones without", () => {
    const bench = new Bench().connect(1).connect(2).subscribe(2, "#").clear(2);
    bench
      .publish(1, retained("a", "1"), { messageId: 1 })
      .publish(1, retained("b", "2"), { messageId: 2 })
      .publish(1, retained("a", "3"), { messageId: 3 });
    expect(bench.received(2)).toEqual(["a 1 q0", "b 2 q0", "a 3 q0"]);
    bench.connect(3).subscribe(3, "+", { qos: 1 });
    expect(bench.received(3)).toEqual(["suback 1", "b 2 q1 retained", "a 3 q1 retained"]);
  });

  it("is deleted by an empty retained message, and not replaced by a non-retained one", () => {
    const bench = new Bench().connect(1).publish(1, retained("a", "1"), { messageId: 1 }).publish(1, message("a", "2"));
    expect(bench.connect(2).subscribe(2, "a").received(2)).toEqual(["suback 1", "a 1 q0 retained"]);
    bench.publish(1, retained("a", ""), { messageId: 2 });
    expect(bench.connect(3).subscribe(3, "a").received(3)).toEqual(["suback 1"]);
  });
});

it("a retransmitted QoS 2 message is delivered once until PUBREL releases its identifier", () => {
  const bench = new Bench().connect(1);
  const one = message("a", "1", { qos: 2 });
  bench.publish(1, one, { messageId: 7 }).publish(1, one, { messageId: 7 }).send(1, { cmd: "pubrel", messageId: 7 });
  expect(bench.received(1)).toEqual(["pubrec 7", "pubrec 7", "pubcomp 7"]);
  expect(bench.application).toEqual(["a 1"]);
  expect(bench.publish(1, one, { messageId: 7 }).application).toHaveLength(2);
});

it("a reconnecting QoS 2 subscriber gets the unacknowledged packets again, and no message twice", () => {
  const bench = new Bench().connect(1).connect(2, { cleanSession: false }).subscribe(2, "a", { qos: 2 }).clear(2);
  bench
    .publish(1, message("a", "1", { qos: 2 }), { messageId: 1 })
    .publish(1, message("a", "2", { qos: 2 }), { messageId: 2 });
  expect(bench.received(2)).toEqual(["a 1 q2", "a 2 q2"]);
  expect(bench.send(2, { cmd: "pubrec", messageId: 1 }).received(2).at(-1)).toBe("pubrel 1");
  bench.step((broker) => broker.onClose(2)).step((broker) => broker.onOpen(3));
  bench.send(3, { cmd: "connect", clientId: "c2", keepAliveS: 0, cleanSession: false, protocolLevel: 4 });
  expect(bench.received(3)).toEqual(["connack", "pubrel 1", "a 2 q2 again"]);
});

it("UNSUBSCRIBE removes only the named filters", () => {
  const bench = new Bench().connect(1).connect(2).subscribe(2, "a").subscribe(2, "b").clear(2);
  bench.send(2, { cmd: "unsubscribe", messageId: 9, filters: ["a", "never/asked"] });
  bench.publish(1, message("a", "1")).publish(1, message("b", "2"));
  expect(bench.received(2)).toEqual(["unsuback 9", "b 2 q0"]);
});

it("the broker keeps a limited number of offline sessions, and evicts the oldest", () => {
  const bench = new Bench();
  bench.isRecording = false;
  bench.step((broker) => {
    // One more than the limit of 65,536 sessions.
    for (let client = 0; client <= 65_536; client++) {
      const settings = { clientId: `c${client}`, keepAliveS: 10, cleanSession: false, protocolLevel: 4 };
      broker.onOpen(1);
      broker.onData(1, encodePacket({ cmd: "connect", ...settings }));
      broker.onClose(1);
    }
  });
  bench.isRecording = true;
  // Bypasses `step`, because a snapshot of so many sessions is slow.
  const hasSession = (clientId: string, stream: number) => {
    const settings = { clientId, keepAliveS: 10, cleanSession: false, protocolLevel: 4 };
    bench.broker.onOpen(stream);
    bench.broker.onData(stream, encodePacket({ cmd: "connect", ...settings }));
    return (bench.written.get(stream)![0] as { readonly sessionPresent: boolean }).sessionPresent;
  };
  expect(hasSession("c1", 2)).toBe(true);
  expect(hasSession("c0", 3)).toBe(false);
});

describe("bridged brokers", () => {
  /** Three brokers. `settle` carries their events to the others, except to one that is down. */
  function cluster() {
    const events = [];
    const [a, b, c] = ["a", "b", "c"].map(
      (gateway) => new Bench({ gateway, send: (event) => events.push({ gateway, event }), isSubscribed: () => true }),
    );
    const settle = (down?: Bench) => {
      for (const { gateway, event } of events)
        for (const one of [a, b, c]) if (one !== down && one.bridge.gateway !== gateway) one.broker.onBridge(event);
      events.length = 0;
    };
    return { a, b, c, settle };
  }
  const client = { clientId: "x", cleanSession: false, will: message("status", "offline") };

  it("each publish a lost client's will once", () => {
    const { a, b, c, settle } = cluster();
    a.connect(1, client).broker.onClose(1);
    settle();
    for (const one of [a, b, c]) expect(one.application).toEqual(["status offline"]);
  });

  it("end the old session of a client that moves, without its will", () => {
    const { a, b, settle } = cluster();
    a.connect(1, client);
    settle();
    b.connect(1, client);
    settle();
    expect([a.closed, b.closed, a.application]).toEqual([[1], [], []]);
    expect(a.broker.snapshot()).toMatchObject({ sessions: [], connections: [] });
  });

  it("update one that returns, but keep what it has published since", () => {
    const { a, b, settle } = cluster();
    const retain = (at: Bench, topic: string, value: string) =>
      at.broker.publish(message(topic, value, { retain: true }));
    retain(a, "t", "old");
    a.connect(1, client);
    settle();
    b.connect(1, client);
    for (const topic of ["t", "u"]) retain(b, topic, "missed");
    settle(a);
    a.broker.start();
    retain(a, "u", "new");
    settle();
    expect(a.application).toEqual(["t missed"]);
    expect(a.broker.snapshot()).toMatchObject({
      sessions: [],
      retained: [message("u", "new"), message("t", "missed")],
    });
  });
});
