/** The MQTT client's state machine, driven event by event. Its keep-alive is 10 s, its response timeout 4 s and its first back-off 1 s. */
import { describe, expect, it } from "vitest";
import {
  CLIENT_TIMERS,
  type ClientPort,
  ClientSession,
  type ClientSettings,
} from "../../../../../sim/protocol/baseline/mqtt/client.ts";
import { encodePacket, PacketDecoder } from "../../../../../sim/protocol/baseline/mqtt/codec.ts";
import type { MqttPacket, Qos } from "../../../../../sim/protocol/baseline/mqtt/packet.ts";
import { S } from "./support.ts";

const SETTINGS: ClientSettings = {
  queueMessages: 3,
  inflightMessages: 2,
  keepAliveUs: 10 * S,
  cleanSession: true,
  responseTimeoutUs: 4 * S,
  reconnectMinUs: 2 * S,
  reconnectMaxUs: 100 * S,
  subscriptions: [],
};
const CONNACK = { cmd: "connack", sessionPresent: false, returnCode: 0 } as const;
const RESERVED_TYPE = [0, 0];
const TIMER_KEYS = Object.keys(CLIENT_TIMERS);
const incoming = (qos: Qos, messageId: number): MqttPacket => ({
  cmd: "publish",
  topic: "t",
  payload: Uint8Array.of(1),
  qos,
  dup: false,
  messageId,
});

/** A started client, which is restored from its snapshot after every step. */
class Bench {
  nowUs = 1000 * S;
  isSocketFull = false;
  /** The calls of the port in the last step; a write appears as the type of its packet. */
  events: string[] = [];
  readonly sent: MqttPacket[] = [];
  /** The delay with which each running timer was started. */
  readonly timersS: Record<string, number> = {};
  client: ClientSession;
  readonly #settings: ClientSettings;
  readonly #port: ClientPort = {
    clientId: "a",
    clockUs: () => this.nowUs,
    random: () => 0,
    open: () => this.events.push("open"),
    close: () => this.events.push("close"),
    write: (bytes) => {
      if (this.isSocketFull) return 0;
      const { packets } = new PacketDecoder().push(bytes);
      this.sent.push(...packets);
      this.events.push(...packets.map(({ cmd }) => cmd));
      return bytes.length;
    },
    startTimer: (timer, delayUs) => {
      this.timersS[TIMER_KEYS[timer]] = delayUs / S;
    },
    stopTimer: (timer) => delete this.timersS[TIMER_KEYS[timer]],
    message: () => this.events.push("message"),
    onReconnected: () => this.events.push("republish"),
    malformed: () => this.events.push("malformed"),
    sessionLost: () => this.events.push("lost"),
  };

  constructor(settings: Partial<ClientSettings> = {}) {
    this.#settings = { ...SETTINGS, ...settings };
    this.client = new ClientSession(this.#settings, this.#port);
    this.call("start");
  }

  step(act: (client: ClientSession) => void): this {
    this.events = [];
    act(this.client);
    this.client = new ClientSession(this.#settings, this.#port, structuredClone(this.client.snapshot()));
    return this;
  }

  call(method: "start" | "retry" | "disconnect" | "onOpen" | "onWritable" | "onClose"): this {
    return this.step((client) => client[method]());
  }

  /** Delivers packets or raw bytes in one chunk. */
  receive(...parts: (MqttPacket | number[])[]): this {
    const bytes = parts.flatMap((part) => (Array.isArray(part) ? part : [...encodePacket(part)]));
    return this.step((client) => client.onData(Uint8Array.from(bytes)));
  }

  connect({ sessionPresent = false } = {}): this {
    return this.call("onOpen").receive({ ...CONNACK, sessionPresent });
  }

  publish(qos: Qos = 0): this {
    return this.step((client) => client.publish({ topic: "t", payload: Uint8Array.of(1), qos }));
  }

  fire(timer: keyof typeof CLIENT_TIMERS, { afterS = 0 } = {}): this {
    this.nowUs += afterS * S;
    delete this.timersS[timer];
    return this.step((client) => client.onTimer(CLIENT_TIMERS[timer]));
  }

  get outcome() {
    return { events: this.events, timersS: this.timersS };
  }
}

describe("a client that connects", () => {
  it("rounds its keep-alive up to seconds, and times only the wait for CONNACK", () => {
    const bench = new Bench({ keepAliveUs: 2.5 * S });
    expect(bench.outcome).toEqual({ events: ["open"], timersS: {} });
    expect(bench.call("onOpen").timersS).toEqual({ response: 4 });
    expect(bench.sent).toEqual([
      { cmd: "connect", clientId: "a", keepAliveS: 3, cleanSession: true, protocolLevel: 4 },
    ]);
    expect(bench.receive(CONNACK).outcome).toEqual({ events: [], timersS: { keepAlive: 2.5 } });
  });

  it("starts no timer if its keep-alive is 0", () => {
    expect(new Bench({ keepAliveUs: 0 }).connect().timersS).toEqual({});
  });

  it.each([
    { what: "no CONNACK in time", act: (bench) => bench.fire("response"), events: ["close"] },
    {
      what: "a refusal, whatever follows it",
      act: (bench) => bench.receive({ ...CONNACK, returnCode: 5 }, incoming(0, 0)),
      events: ["close"],
    },
    {
      what: "a refusal and invalid bytes",
      act: (bench) => bench.receive({ ...CONNACK, returnCode: 5 }, RESERVED_TYPE),
      events: ["close"],
    },
    {
      what: "a packet before CONNACK",
      act: (bench) => bench.receive({ cmd: "pingresp" }),
      events: ["malformed", "close"],
    },
    { what: "a second CONNACK", act: (bench) => bench.receive(CONNACK, CONNACK), events: ["malformed", "close"] },
    { what: "invalid bytes", act: (bench) => bench.receive(RESERVED_TYPE), events: ["malformed", "close"] },
  ])("backs off after $what", ({ act, events }) => {
    expect(act(new Bench().call("onOpen")).outcome).toEqual({ events, timersS: { reconnect: 1 } });
  });

  it.each([
    { filters: 32, packetSizes: [32] },
    { filters: 65, packetSizes: [32, 32, 1] },
  ])("subscribes to $filters filters in packets of $packetSizes", ({ filters, packetSizes }) => {
    const subscriptions = Array.from({ length: filters }, (_, i) => ({ filter: `t${i}`, qos: 0 }));
    const lists = new Bench({ subscriptions })
      .connect()
      .sent.slice(1)
      .map((packet) => packet.subscriptions);
    expect(lists.map(({ length }) => length)).toEqual(packetSizes);
    expect(lists.flat()).toEqual(subscriptions);
  });
});

describe("a client that connects again", () => {
  it("republishes its state only if nothing is queued", () => {
    const waiting = () => new Bench().connect().call("onClose");
    expect(waiting().fire("reconnect").connect().events).toEqual(["republish"]);
    expect(waiting().publish().fire("reconnect").connect().events).toEqual(["publish"]);
  });

  it("returns to the first back-off after a success", () => {
    const bench = new Bench().call("onClose").fire("reconnect").call("onClose");
    expect(bench.timersS).toEqual({ reconnect: 2 });
    expect(bench.fire("reconnect").connect().call("onClose").timersS).toEqual({ reconnect: 1 });
  });

  it("counts a reboot as one failed attempt, and stops its timers", () => {
    const rebooted = () => new Bench().connect().call("start");
    expect(rebooted().outcome).toEqual({ events: ["open"], timersS: {} });
    expect(rebooted().connect().events).toEqual(["republish"]);
    expect(rebooted().call("onClose").timersS).toEqual({ reconnect: 2 });
  });

  it("forgets a partly received packet and an unanswered PINGREQ", () => {
    const bench = new Bench().connect().fire("keepAlive", { afterS: 10 }).receive([0x30]);
    bench.call("onClose").fire("reconnect").connect();
    expect(bench.fire("keepAlive", { afterS: 10 }).events).toEqual(["pingreq"]);
  });

  it("ignores late events of the old connection while it backs off", () => {
    const bench = new Bench().connect().call("onClose");
    const unchanged = { events: [], timersS: { reconnect: 1 } };
    for (const method of ["onOpen", "onClose", "retry"] as const) expect(bench.call(method).outcome).toEqual(unchanged);
    for (const timer of ["response", "keepAlive"] as const) expect(bench.fire(timer).outcome).toEqual(unchanged);
  });
});

describe("a connected client", () => {
  it("acknowledges a message as its QoS requires, and delivers one of QoS 2 once until PUBREL", () => {
    const bench = new Bench().connect();
    expect(bench.receive(incoming(0, 0)).events).toEqual(["message"]);
    expect(bench.receive(incoming(1, 7), incoming(1, 7)).events).toEqual(["puback", "message", "puback", "message"]);
    expect(bench.receive(incoming(2, 7)).events).toEqual(["pubrec", "message"]);
    expect(bench.receive(incoming(2, 7)).events).toEqual(["pubrec"]);
    expect(bench.receive({ cmd: "pubrel", messageId: 7 }, incoming(2, 7)).events).toEqual([
      "pubcomp",
      "pubrec",
      "message",
    ]);
  });

  it("holds 3 messages with 2 in flight, and sends the third when one is acknowledged", () => {
    const bench = new Bench().connect();
    const message = { topic: "t", payload: Uint8Array.of(1), qos: 1 } as const;
    expect([1, 2, 3, 4].map(() => bench.client.publish(message))).toEqual([true, true, true, false]);
    expect(bench.events).toEqual(["publish", "publish"]);
    expect(bench.receive({ cmd: "puback", messageId: 9 }).events).toEqual([]);
    expect(bench.receive({ cmd: "puback", messageId: 1 }).events).toEqual(["publish"]);
  });

  it("keeps further messages in its queue while the socket is full, and loses only the one in the backlog", () => {
    const bench = Object.assign(new Bench().connect(), { isSocketFull: true }).publish().publish();
    expect(bench.call("onClose").events).toEqual(["lost"]);
    bench.isSocketFull = false;
    expect(bench.fire("reconnect").connect().events).toEqual(["publish"]);
  });

  it("sends PINGREQ 10 s after its last packet, and again after PINGRESP", () => {
    const bench = new Bench().connect();
    bench.nowUs += 3 * S;
    expect(bench.publish().fire("keepAlive", { afterS: 7 }).outcome).toEqual({ events: [], timersS: { keepAlive: 3 } });
    expect(bench.fire("keepAlive", { afterS: 3 }).outcome).toEqual({ events: ["pingreq"], timersS: { keepAlive: 10 } });
    expect(bench.receive({ cmd: "pingresp" }).fire("keepAlive", { afterS: 10 }).events).toEqual(["pingreq"]);
    expect(bench.fire("keepAlive", { afterS: 10 }).events).toEqual(["close"]);
  });

  it("counts its first keep-alive from CONNECT, however late CONNACK is", () => {
    const bench = new Bench().call("onOpen");
    bench.nowUs += 3 * S;
    expect(bench.receive(CONNACK).timersS).toEqual({ keepAlive: 7 });
    expect(bench.fire("keepAlive", { afterS: 7 }).events).toEqual(["pingreq"]);
  });

  it("goes on pinging while a response timeout above its keep-alive runs", () => {
    const bench = new Bench({ responseTimeoutUs: 30 * S }).connect();
    const events = [1, 2, 3, 4].flatMap(() => bench.fire("keepAlive", { afterS: 10 }).events);
    expect(events).toEqual(["pingreq", "pingreq", "pingreq", "close"]);
  });

  it("gives up an unanswered PINGREQ even if it has published since", () => {
    const bench = new Bench().connect().fire("keepAlive", { afterS: 10 });
    bench.nowUs += 5 * S;
    expect(bench.publish().fire("keepAlive", { afterS: 5 }).events).toEqual(["close"]);
  });

  it("closes the connection at an acknowledgement of the wrong type", () => {
    const bench = new Bench().connect().publish(2);
    expect(bench.receive({ cmd: "puback", messageId: 1 }).events).toEqual(["malformed", "close"]);
  });

  it.each([
    { qos: 1, silentS: 19, events: [] },
    { qos: 1, silentS: 20, events: ["close"] },
    { qos: 0, silentS: 20, events: [] },
  ] as const)(
    "gives up after 20 s without a whole packet if it awaits an acknowledgement: %o",
    ({ qos, silentS, events }) => {
      const bench = new Bench().connect();
      bench.nowUs += silentS * S;
      expect(bench.publish(qos).receive([0x40]).fire("keepAlive").events).toEqual(events);
    },
  );
});

it.each([
  { phase: "connected", prepare: (bench) => bench.connect(), events: ["disconnect", "close"] },
  { phase: "awaiting CONNACK", prepare: (bench) => bench.call("onOpen"), events: ["close"] },
  { phase: "backing off", prepare: (bench) => bench.call("onClose"), events: [] },
])("a client that disconnects while $phase stays offline", ({ prepare, events }) => {
  const bench = prepare(new Bench()).call("disconnect");
  expect(bench.outcome).toEqual({ events, timersS: {} });
  for (const timer of ["response", "reconnect"]) expect(bench.fire(timer).events).toEqual([]);
  expect(bench.publish().call("retry").events).toEqual([]);
  expect(bench.receive(RESERVED_TYPE).events).toEqual([]);
  expect(bench.call("onClose").timersS).toEqual({});
});

describe("a brief client", () => {
  const brief = () => new Bench({ isBrief: true });

  it("opens one connection, with a timeout, and only when it has a message", () => {
    const bench = brief();
    expect(bench.events).toEqual([]);
    expect(bench.call("retry").events).toEqual([]);
    expect(bench.publish().outcome).toEqual({ events: ["open"], timersS: { response: 4 } });
    expect(bench.publish().events).toEqual([]);
  });

  it("disconnects once its message is written, or with QoS 1 acknowledged", () => {
    expect(brief().publish(0).connect().events).toEqual(["publish", "disconnect", "close"]);
    const bench = brief().publish(1).connect();
    expect(bench.events).toEqual(["publish"]);
    expect(bench.receive({ cmd: "puback", messageId: 1 }).events).toEqual(["disconnect", "close"]);
  });

  it("stays connected until a full socket has taken its message", () => {
    const bench = Object.assign(brief().publish().call("onOpen"), { isSocketFull: true });
    expect(bench.receive(CONNACK).events).toEqual([]);
    bench.isSocketFull = false;
    expect(bench.call("onWritable").events).toEqual(["publish", "disconnect", "close"]);
  });

  it.each(["retry", "start"] as const)("does not back off after a failure, but connects at the next %s", (method) => {
    const bench = brief().publish().fire("response");
    expect(bench.outcome).toEqual({ events: ["close"], timersS: {} });
    expect(bench.call(method).events).toEqual(["open"]);
  });
});
