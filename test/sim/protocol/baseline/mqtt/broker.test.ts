/**
 * The MQTT broker, driven packet by packet. A step's first argument is the stream (the client's connection); the keep-alive is 10 s.
 * `application` lists what the broker delivers locally. A received PUBLISH reads "topic payload qN", with "again" for DUP.
 */
import { describe, expect, it } from "vitest";
import type { Bridge, BridgeEvent } from "../../../../../sim/protocol/baseline/mqtt/bridge.ts";
import { Broker } from "../../../../../sim/protocol/baseline/mqtt/broker.ts";
import { encodeAndCache, encodePacket, PacketDecoder } from "../../../../../sim/protocol/baseline/mqtt/codec.ts";
import type { ConnectPacket, Message, MqttPacket } from "../../../../../sim/protocol/baseline/mqtt/packet.ts";
import { S } from "./support.ts";

const SETTINGS = { queueMessages: 10, inflightMessages: 5, connectTimeoutUs: 30 * S };
const text = (payload: Uint8Array) => new TextDecoder().decode(payload);
const message = (topic: string, payload: string, more: Partial<Message> = {}): Message => ({
  topic,
  payload: new TextEncoder().encode(payload),
  qos: 0,
  ...more,
});

/** A broker and its output per stream. The broker is restored from its snapshot after every step, unless `isRestoring` is off. */
class Bench {
  nowUs = 0;
  readonly written = new Map<number, MqttPacket[]>();
  readonly application: string[] = [];
  readonly closed: number[] = [];
  malformed = 0;
  overflows = 0;
  lostWithSessions = 0;
  notRetained = 0;
  readonly unsubscribedTopics: string[] = [];
  readonly timerDelaysS: number[] = [];
  /** A full socket accepts no byte. */
  isSocketFull = false;
  isRestoring = true;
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
          if (this.isSocketFull) return 0;
          if (!this.isRecording) return bytes.length;
          const { packets } = new PacketDecoder().push(bytes);
          this.written.set(stream, [...(this.written.get(stream) ?? []), ...packets]);
          return bytes.length;
        },
        close: (stream) => this.closed.push(stream),
        startTimer: (delayUs) => this.timerDelaysS.push(delayUs / S),
        message: (topic, payload) => this.application.push(`${topic} ${text(payload)}`),
        malformed: () => this.malformed++,
        overflow: () => this.overflows++,
        sessionLost: () => this.lostWithSessions++,
        notRetained: () => this.notRetained++,
        unsubscribed: (topic) => this.unsubscribedTopics.push(topic),
        bridge: this.bridge,
      },
      state,
    );
  }

  step(act: (broker: Broker) => void): this {
    act(this.broker);
    if (this.isRestoring) this.broker = this.#from(structuredClone(this.broker.snapshot()));
    return this;
  }

  connect(stream: number, more: Partial<ConnectPacket> = {}): this {
    return this.greet(stream, more).clear(stream);
  }

  /** Like `connect`, but keeps the broker's answer. */
  greet(stream: number, more: Partial<ConnectPacket> = {}): this {
    this.step((broker) => broker.onOpen(stream));
    const usual = { clientId: `c${stream}`, keepAliveS: 10, cleanSession: true, protocolLevel: 4 };
    return this.send(stream, { cmd: "connect", ...usual, ...more });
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

  it("is not published after DISCONNECT", () => {
    const left = withWillSubscriber().send(1, { cmd: "disconnect" });
    expect(left.received(2)).toEqual([]);
    expect(left).toMatchObject({ application: [], closed: [1] });
  });

  it("is published when its broker restarts, and kept for a persistent subscriber", () => {
    const bench = new Bench().connect(1, { will }).connect(2, { cleanSession: false });
    bench.subscribe(2, "status/+", { qos: 1 }).step((broker) => broker.start());
    expect(bench.application).toEqual(["status/a gone"]);
    expect(bench.greet(3, { clientId: "c2", cleanSession: false }).received(3)).toEqual([
      "connack",
      "status/a gone q1",
    ]);
  });

  it("is discarded by a restarted broker whose client may have moved to another", () => {
    const bench = new Bench({ gateway: "g", send: () => {}, isSubscribed: () => true }).connect(1, { will });
    expect(bench.step((broker) => broker.start()).application).toEqual([]);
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

it("a client that reboots into its session may use a pending identifier for another QoS 2 message", () => {
  const bench = new Bench();
  for (const [stream, payload] of ["old", "new", "new"].entries())
    bench
      .connect(stream, { clientId: "a", cleanSession: false })
      .publish(stream, message("t", payload, { qos: 2 }), { messageId: 1 });
  expect(bench.application).toEqual(["t old", "t new"]);
});

it("a subscriber that answers QoS 2 with PUBACK is disconnected", () => {
  const bench = new Bench().connect(1).subscribe(1, "t", { qos: 2 });
  bench.step((broker) => broker.publish(message("t", "x", { qos: 2 }))).send(1, { cmd: "puback", messageId: 1 });
  expect(bench).toMatchObject({ malformed: 1, closed: [1] });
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
  bench.isRestoring = false;
  bench.step((broker) => {
    // One more than the limit of 65,536 sessions.
    for (let client = 0; client <= 65_536; client++) {
      const settings = { clientId: `c${client}`, keepAliveS: 10, cleanSession: false, protocolLevel: 4 };
      broker.onOpen(1);
      broker.onData(1, encodeAndCache({ cmd: "connect", ...settings }));
      broker.onClose(1);
    }
  });
  bench.isRecording = true;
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

describe("CONNECT", () => {
  const connack = (returnCode: number, sessionPresent = false) => [{ cmd: "connack", sessionPresent, returnCode }];

  it.each([
    { fault: "protocol level 3", level: 3, flags: 0x02, returnCode: 1 },
    { fault: "no client ID for a persistent session", level: 4, flags: 0, returnCode: 2 },
  ])("with $fault is refused with return code $returnCode", ({ level, flags, returnCode }) => {
    const bytes = Uint8Array.of(0x10, 12, 0, 4, ...new TextEncoder().encode("MQTT"), level, flags, 0, 10, 0, 0);
    const bench = new Bench().step((broker) => broker.onOpen(1)).step((broker) => broker.onData(1, bytes));
    expect(bench.written.get(1)).toEqual(connack(returnCode));
    expect(bench).toMatchObject({ closed: [1], malformed: 0 });
  });

  it("without a client ID gives each client its own session", () => {
    const bench = new Bench().greet(1, { clientId: "" }).greet(2, { clientId: "" });
    expect(bench.written.get(2)).toEqual(connack(0));
    expect(bench.closed).toEqual([]);
    expect(bench.broker.clientCount).toBe(2);
  });

  it.each([
    { wasClean: false, isClean: false, sessionPresent: true },
    { wasClean: false, isClean: true, sessionPresent: false },
    { wasClean: true, isClean: false, sessionPresent: false },
  ])("resumes a session only if both connections are persistent: %o", ({ wasClean, isClean, sessionPresent }) => {
    const bench = new Bench().connect(1, { cleanSession: wasClean }).step((broker) => broker.onClose(1));
    bench.greet(2, { clientId: "c1", cleanSession: isClean });
    expect(bench.written.get(2)).toEqual(connack(0, sessionPresent));
    expect(bench.closed).toEqual([]);
  });

  it("must arrive within 30 s, and until then the stream is not counted as a client", () => {
    const bench = new Bench().step((broker) => broker.onOpen(1));
    expect(bench.broker.clientCount).toBe(0);
    bench.nowUs = 30 * S - 1;
    expect(bench.step((broker) => broker.onTimer()).closed).toEqual([]);
    bench.nowUs = 30 * S;
    expect(bench.step((broker) => broker.onTimer()).closed).toEqual([1]);
  });
});

describe("the broker's timer", () => {
  it("is restarted only for an earlier deadline, and after it fires for the earliest that remains", () => {
    const bench = new Bench();
    bench.nowUs = 100 * S;
    bench.connect(1).connect(2).connect(3, { keepAliveS: 40 }).connect(4, { keepAliveS: 20 });
    expect(bench.timerDelaysS).toEqual([30, 15]);
    bench.nowUs = 115 * S;
    expect(bench.step((broker) => broker.onTimer())).toMatchObject({ closed: [1, 2], timerDelaysS: [30, 15, 15] });
  });

  it("never ends a connection whose keep-alive is 0", () => {
    const bench = new Bench().connect(1, { keepAliveS: 0 });
    bench.nowUs = 1e6 * S;
    expect(bench.step((broker) => broker.onTimer())).toMatchObject({ closed: [], timerDelaysS: [30] });
    expect(bench.broker.snapshot()).toMatchObject({ timerAtUs: -1, connections: [{ connection: { timeoutUs: -1 } }] });
  });

  it("is postponed by a whole packet, but not by part of one", () => {
    const bench = new Bench().connect(1).connect(2);
    bench.nowUs = 10 * S;
    bench.send(1, { cmd: "pingreq" }).step((broker) => broker.onData(2, Uint8Array.of(0xc0)));
    bench.nowUs = 15 * S;
    expect(bench.step((broker) => broker.onTimer()).closed).toEqual([2]);
    expect(bench.received(1)).toEqual(["pingresp"]);
  });

  it("starts afresh after a restart, which ends connections and keeps persistent sessions", () => {
    const bench = new Bench().connect(1).connect(2, { cleanSession: false });
    bench.step((broker) => broker.start());
    expect(bench.broker.snapshot()).toMatchObject({ connections: [], sessions: [{ clientId: "c2", stream: -1 }] });
    expect(bench.step((broker) => broker.onOpen(3)).timerDelaysS).toEqual([30, 15, 30]);
  });
});

describe("incoming bytes", () => {
  const [PINGREQ, PINGRESP, DISCONNECT, RESERVED] = [0xc0, 0xd0, 0xe0, 0].map((type) => [type, 0]);

  it.each([
    { what: "a reserved packet type", bytes: [PINGREQ, RESERVED], malformed: 1, answers: ["pingresp"] },
    { what: "two violations", bytes: [PINGRESP, PINGRESP, RESERVED], malformed: 1, answers: [] },
    { what: "DISCONNECT before other bytes", bytes: [DISCONNECT, PINGREQ, RESERVED], malformed: 0, answers: [] },
  ])("with $what close the stream once", ({ bytes, malformed, answers }) => {
    const bench = new Bench().connect(1).step((broker) => broker.onData(1, Uint8Array.from(bytes.flat())));
    expect(bench).toMatchObject({ closed: [1], malformed });
    expect(bench.received(1)).toEqual(answers);
  });

  it("are ignored on an unknown stream, as are its other events", () => {
    const bench = new Bench().send(9, { cmd: "pingreq" });
    bench.step((broker) => broker.onWritable(9)).step((broker) => broker.onClose(9));
    expect(bench).toMatchObject({ closed: [], malformed: 0, written: new Map() });
  });

  it("that are valid in a session leave the connection open", () => {
    const bench = new Bench().connect(1).subscribe(1, "a").send(1, { cmd: "pingreq" });
    for (const cmd of ["puback", "pubrec", "pubrel", "pubcomp"] as const) bench.send(1, { cmd, messageId: 3 });
    bench.send(1, { cmd: "unsubscribe", messageId: 4, filters: ["a"] });
    bench.publish(1, message("a", "0")).publish(1, message("a", "1", { qos: 1 }), { messageId: 5 });
    expect(bench.received(1)).toEqual(["suback 1", "pingresp", "pubrel 3", "pubcomp 3", "unsuback 4", "puback 5"]);
    expect(bench).toMatchObject({ closed: [], malformed: 0 });
  });
});

describe("a subscriber", () => {
  const subscribed = ({ cleanSession = true, isRestoring = true } = {}) =>
    Object.assign(new Bench(), { isRestoring }).connect(1, { cleanSession }).subscribe(1, "a", { qos: 1 }).clear(1);
  const offer = (bench: Bench, count: number, qos: Message["qos"]) => {
    for (let i = 0; i < count; i++) bench.step((broker) => broker.publish(message("a", `${i}`, { qos })));
    return bench;
  };

  it("is granted each valid filter, and refused an invalid one with 128", () => {
    const subscriptions = [
      { filter: "#/b", qos: 1 },
      { filter: "b", qos: 2 },
    ];
    const bench = new Bench().connect(1).send(1, { cmd: "subscribe", messageId: 4, subscriptions });
    expect(offer(bench, 1, 0).written.get(1)).toEqual([{ cmd: "suback", messageId: 4, granted: [128, 2] }]);
  });

  it("has 5 messages in flight and 10 held, and an acknowledgement releases the next", () => {
    const bench = offer(subscribed(), 12, 1);
    expect(bench.received(1)).toHaveLength(5);
    expect(bench).toMatchObject({ overflows: 2, unsubscribedTopics: [] });
    expect(bench.clear(1).send(1, { cmd: "puback", messageId: 1 }).received(1)).toEqual(["a 5 q1"]);
  });

  it("that is offline is kept messages of QoS 1, while those of QoS 0 count as unwanted", () => {
    const bench = subscribed({ cleanSession: false }).step((broker) => broker.onClose(1));
    expect(offer(bench, 1, 1).unsubscribedTopics).toEqual([]);
    expect(offer(bench, 1, 0).unsubscribedTopics).toEqual(["a"]);
    expect(bench.greet(2, { clientId: "c1", cleanSession: false }).received(2)).toEqual(["connack", "a 0 q1"]);
  });

  it("loses its held messages with a clean session, and each is counted", () => {
    const bench = offer(subscribed({ isRestoring: false }), 3, 1).step((broker) => broker.onClose(1));
    expect(bench.lostWithSessions).toBe(3);
    expect(offer(bench, 1, 1).unsubscribedTopics).toEqual(["a"]);
  });

  it("that joins after a message receives the next one", () => {
    const bench = offer(subscribed({ isRestoring: false }), 1, 0)
      .connect(2)
      .subscribe(2, "a")
      .clear(2);
    expect(offer(bench, 1, 0).received(2)).toEqual(["a 0 q0"]);
  });

  it("with a full socket has one message in the backlog, and gets all in order once it is writable", () => {
    const bench = offer(Object.assign(subscribed(), { isSocketFull: true }), 12, 0);
    expect(bench.overflows).toBe(1);
    bench.isSocketFull = false;
    bench.step((broker) => broker.onWritable(1));
    expect(bench.received(1)).toEqual(Array.from({ length: 11 }, (_, i) => `a ${i} q0`));
  });

  it("is dropped once its backlog exceeds 65,536 bytes, which counts as one loss", () => {
    const bench = Object.assign(subscribed(), { isSocketFull: true });
    // The header and topic take 7 bytes, and a PINGRESP 2.
    bench.step((broker) => broker.publish(message("a", "x".repeat(65_527))));
    expect(bench.send(1, { cmd: "pingreq" }).closed).toEqual([]);
    expect(bench.send(1, { cmd: "pingreq" })).toMatchObject({ closed: [1], lostWithSessions: 1 });
  });
});

it("the retained messages fill at most 64 MiB, and replacing or deleting one frees its bytes", () => {
  const bench = new Bench();
  const refusalsAfter = (topic: string, payloadBytes: number) => {
    bench.broker.publish({ topic, payload: new Uint8Array(payloadBytes), qos: 0, retain: true });
    return bench.notRetained;
  };
  // Each topic takes one byte, so 10 bytes remain.
  expect(refusalsAfter("a", 64 * 2 ** 20 - 11)).toBe(0);
  expect(refusalsAfter("b", 9)).toBe(0);
  expect(refusalsAfter("b", 9)).toBe(0);
  expect(refusalsAfter("b", 0)).toBe(0);
  expect(refusalsAfter("c", 10)).toBe(1);
  expect(refusalsAfter("c", 9)).toBe(1);
});

describe("a broker with a bridge", () => {
  function bridged() {
    const events: BridgeEvent[] = [];
    const bench = new Bench({ gateway: "g", send: (event) => events.push(event), isSubscribed: (t) => t === "own" });
    bench.isRestoring = false;
    const receive = (one: Message) => bench.broker.onBridge({ kind: "published", message: one });
    return { bench, events, receive };
  }

  it("announces its start, named clients and messages, and counts no message as unwanted", () => {
    const { bench, events } = bridged();
    bench.broker.start();
    bench.connect(1).connect(2, { clientId: "" }).publish(1, message("a", "1"));
    expect(events).toEqual([
      { kind: "started", gateway: "g" },
      { kind: "connected", clientId: "c1" },
      { kind: "published", message: message("a", "1") },
    ]);
    expect(bench.unsubscribedTopics).toEqual([]);
  });

  it("passes another broker's message to those who subscribe, and does not send it back", () => {
    const { bench, events, receive } = bridged();
    receive(message("own", "1"));
    receive(message("a", "2", { retain: true }));
    bench.connect(1).subscribe(1, "a");
    receive(message("a", "3"));
    expect(bench.application).toEqual(["own 1"]);
    expect(bench.received(1)).toEqual(["suback 1", "a 2 q0 retained", "a 3 q0"]);
    expect(events).toEqual([{ kind: "connected", clientId: "c1" }]);
  });

  it("ignores a summary for another gateway, and the move of a client that it does not know", () => {
    const { bench } = bridged();
    bench.connect(1).broker.onBridge({ kind: "summary", to: "other", clientIds: ["c1"], retained: [] });
    bench.broker.onBridge({ kind: "connected", clientId: "unknown" });
    expect(bench.closed).toEqual([]);
  });

  it("replaces a restored retained message from a summary only once", () => {
    const { bench } = bridged();
    bench.isRestoring = true;
    bench.step((broker) => broker.publish(message("own", "old", { retain: true })));
    for (const value of ["first", "second"]) {
      const retained = [message("own", value, { retain: true })];
      bench.broker.onBridge({ kind: "summary", to: "g", clientIds: [], retained });
    }
    expect(bench.application).toEqual(["own first"]);
  });
});
