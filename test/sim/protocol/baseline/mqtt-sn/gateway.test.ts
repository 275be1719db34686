/** The MQTT-SN gateway by itself. The tests play the clients' part, and fire the timer. */
import { describe, expect, it } from "vitest";
import { SnGateway } from "../../../../../sim/protocol/baseline/mqtt-sn/gateway.ts";
import { RETURN_CODE } from "../../../../../sim/protocol/baseline/mqtt-sn/packet.ts";
import { CONNACK, DISCONNECT, OTHER_PAYLOAD, PAYLOAD, PINGRESP, publishPacket, S } from "./support.ts";

const { accepted, congestion, unknownTopic } = RETURN_CODE;
const CLIENT = 1;
const OTHER_CLIENT = 2;
const CONNECT = { cmd: "connect", clientId: "a", durationS: 60, cleanSession: true };
const RESUME = { ...CONNECT, cleanSession: false };
const PINGREQ = { cmd: "pingreq", clientId: "a" };
const SLEEP = { cmd: "disconnect", durationS: 300 };

/** A gateway with two retries, 10 s apart, and queues of two messages. It records what the gateway does. */
class Bench {
  nowUs = 1000 * S;
  /** The delay of each start of the timer. */
  timerDelaysUs = [];
  messages = [];
  bridged = [];
  unsubscribedTopics = [];
  overflows = 0;
  losses = 0;
  /** The address of each packet sent. */
  addressees = [];
  #sent = [];

  /** With a bridge, the gateway's own application subscribes to the topic "own". */
  constructor({ state = undefined, hasBridge = false } = {}) {
    const bridge = {
      gateway: "g",
      send: (event) => this.bridged.push(event),
      isSubscribed: (topic) => topic === "own",
    };
    const port = {
      clockUs: () => this.nowUs,
      send: (to, packet) => {
        this.addressees.push(to);
        this.#sent.push(packet);
      },
      startTimer: (delayUs) => this.timerDelaysUs.push(delayUs),
      message: (topic, payload) => this.messages.push({ topic, payload }),
      predefinedTopic: (topicId) => ({ 40: "predefined" })[topicId],
      overflow: () => this.overflows++,
      sessionLost: () => this.losses++,
      unsubscribed: (topic) => this.unsubscribedTopics.push(topic),
      bridge: hasBridge ? bridge : undefined,
    };
    this.gateway = new SnGateway({ retryAfterUs: 10 * S, retries: 2, queueMessages: 2 }, port, state);
  }

  // Each action returns the packets that the gateway sends in response.
  start() {
    this.gateway.start();
    return this.#sent.splice(0);
  }
  receive(packet, from = CLIENT) {
    this.gateway.onPacket(packet, from);
    return this.#sent.splice(0);
  }
  publish(topic = "x", payload = PAYLOAD) {
    this.gateway.publish(topic, payload);
    return this.#sent.splice(0);
  }
  receiveBridged(topic) {
    this.gateway.onBridge({ kind: "published", message: { topic, payload: PAYLOAD, qos: 0 } });
    return this.#sent.splice(0);
  }
  fireTimerAfter(delayUs) {
    this.nowUs += delayUs;
    this.gateway.onTimer();
    return this.#sent.splice(0);
  }
}

const register = (topic, fields = {}) => ({ cmd: "register", topicId: 0, messageId: 1, topic, ...fields });
const regack = (fields = {}) => ({ cmd: "regack", topicId: 1, messageId: 1, returnCode: accepted, ...fields });
const puback = (fields = {}) => ({ ...regack(fields), cmd: "puback" });
const subscribe = (topic, qos = 0) => ({ cmd: "subscribe", messageId: 5, qos, topic });
/** The gateway's first message of QoS 1 to a client. */
const FIRST = publishPacket({ qos: 1, messageId: 1 });

function connected(options = {}) {
  const bench = new Bench(options);
  bench.receive(CONNECT);
  return bench;
}

/** A gateway whose client has subscribed. Without a wildcard, the topic has the ID 1. */
function subscribed({ filter = "x", qos = 0, hasBridge = false } = {}) {
  const bench = connected({ hasBridge });
  bench.receive(subscribe(filter, qos));
  return bench;
}

describe("a session at an MQTT-SN gateway", () => {
  it("begins with CONNACK, and answers each PINGREQ", () => {
    const bench = new Bench();
    expect(bench.receive(CONNECT)).toEqual([CONNACK]);
    expect(bench.receive(PINGREQ)).toEqual([PINGRESP]);
  });

  it.each([RESUME, PINGREQ, register("x")])("must exist, or a $cmd gets no answer", (packet) => {
    const bench = new Bench();
    expect(bench.receive(packet)).toEqual([]);
    expect(bench.losses).toBe(0);
  });

  it.each([
    { packet: CONNECT, answer: CONNACK },
    { packet: DISCONNECT, answer: DISCONNECT },
  ])(
    "loses its queue and subscriptions at a clean CONNECT or a final DISCONNECT ($packet.cmd)",
    ({ packet, answer }) => {
      const bench = subscribed({ qos: 1 });
      bench.publish();
      bench.publish();
      expect(bench.receive(packet)).toEqual([answer]);
      expect(bench.losses).toBe(2);
      bench.publish();
      expect(bench.unsubscribedTopics).toEqual(["x"]);
    },
  );

  it.each([
    { renewal: { ...RESUME, durationS: 20 }, limitS: 30 },
    { renewal: { ...RESUME, durationS: 1 }, limitS: 1.5 },
    { renewal: PINGREQ, limitS: 90 },
    { renewal: SLEEP, limitS: 450 },
  ])("outlives a $renewal.cmd by $limitS s, which is 1.5 times its duration", ({ renewal, limitS }) => {
    const bench = subscribed();
    bench.nowUs += 10 * S;
    bench.receive(renewal);
    bench.nowUs += limitS * S;
    bench.publish();
    expect(bench.unsubscribedTopics).toEqual([]);
    bench.nowUs += 1;
    expect(bench.publish()).toEqual([]);
    expect(bench.unsubscribedTopics).toEqual(["x"]);
    expect(bench.receive(PINGREQ)).toEqual([]);
  });

  it("never expires with a keep-alive of 0", () => {
    const bench = subscribed();
    bench.receive({ ...RESUME, durationS: 0 });
    bench.nowUs += 100_000 * S;
    expect(bench.publish()).toEqual([publishPacket()]);
  });
});

describe("an MQTT-SN gateway that receives messages", () => {
  it("numbers topics from 1, and gives each the same ID for all clients", () => {
    const bench = connected();
    bench.receive(CONNECT, OTHER_CLIENT);
    expect(bench.receive(register("x"))).toEqual([regack()]);
    expect(bench.receive(register("y", { messageId: 9 }))).toEqual([regack({ topicId: 2, messageId: 9 })]);
    expect(bench.receive(register("y"), OTHER_CLIENT)).toEqual([regack({ topicId: 2 })]);
    bench.receive(register("x"));
    expect(bench.gateway.snapshot().sessions.map(([, { publishIds }]) => publishIds)).toEqual([[1, 2], [2]]);
  });

  it("reports congestion when all 65,534 topic IDs are taken", () => {
    const bench = connected({ state: { topics: new Array(65_533).fill("taken"), sessions: [] } });
    expect(bench.receive(register("x"))).toEqual([regack({ topicId: 65_534 })]);
    expect(bench.receive(register("y"))).toEqual([regack({ topicId: 0, returnCode: congestion })]);
  });

  // The client has registered the topic 1, and subscribed to 2. Only another client has registered 3.
  it.each([
    { qos: 0, topicKind: "registered", topicId: 1, topics: ["registered"], returnCodes: [], losses: 0 },
    { qos: 1, topicKind: "registered", topicId: 1, topics: ["registered"], returnCodes: [accepted], losses: 0 },
    { qos: 1, topicKind: "registered", topicId: 2, topics: ["subscribed"], returnCodes: [accepted], losses: 0 },
    { qos: 0, topicKind: "registered", topicId: 3, topics: [], returnCodes: [unknownTopic], losses: 1 },
    { qos: 1, topicKind: "registered", topicId: 3, topics: [], returnCodes: [unknownTopic], losses: 0 },
    { qos: 0, topicKind: "predefined", topicId: 40, topics: ["predefined"], returnCodes: [], losses: 0 },
    { qos: 0, topicKind: "predefined", topicId: 1, topics: [], returnCodes: [unknownTopic], losses: 1 },
    { qos: -1, topicKind: "predefined", topicId: 1, topics: [], returnCodes: [], losses: 1 },
    { qos: -1, topicKind: "registered", topicId: 40, topics: [], returnCodes: [], losses: 1 },
  ])(
    "delivers a message only if its sender may use the topic ID (QoS $qos, $topicKind ID $topicId)",
    ({ topics, returnCodes, losses, ...fields }) => {
      const bench = connected();
      bench.receive(register("registered"));
      bench.receive(subscribe("subscribed"));
      bench.receive(CONNECT, OTHER_CLIENT);
      bench.receive(register("foreign"), OTHER_CLIENT);
      const answers = bench.receive(publishPacket({ ...fields, messageId: 9 }));
      expect(answers.filter(({ cmd }) => cmd === "puback")).toEqual(
        returnCodes.map((returnCode) => puback({ topicId: fields.topicId, messageId: 9, returnCode })),
      );
      expect(bench.messages).toEqual(topics.map((topic) => ({ topic, payload: PAYLOAD })));
      expect(bench.losses).toBe(losses);
    },
  );

  it.each([
    { qos: 0, losses: 1 },
    { qos: 1, losses: 0 },
  ])("counts an unknown client's message as lost unless the client will repeat it: %j", ({ qos, losses }) => {
    const bench = new Bench();
    expect(bench.receive(publishPacket({ qos }))).toEqual([]);
    expect(bench.losses).toBe(losses);
  });

  it("passes a message of QoS −1 from a client without a session to the application and the subscribers", () => {
    const bench = subscribed({ filter: "predefined" });
    const message = publishPacket({ qos: -1, topicKind: "predefined", topicId: 40 });
    expect(bench.receive(message, OTHER_CLIENT)).toEqual([publishPacket()]);
    expect(bench.addressees.at(-1)).toBe(CLIENT);
    expect(bench.messages).toEqual([{ topic: "predefined", payload: PAYLOAD }]);
  });
});

describe("an MQTT-SN gateway that serves subscribers", () => {
  it("puts a topic's ID into SUBACK, but 0 for a filter with a wildcard", () => {
    const bench = connected();
    const suback = { cmd: "suback", messageId: 5, returnCode: accepted };
    expect(bench.receive(subscribe("y/+"))).toMatchObject([{ ...suback, qos: 0, topicId: 0 }]);
    expect(bench.receive(subscribe("x", 1))).toMatchObject([{ ...suback, qos: 1, topicId: 1 }]);
    expect(bench.gateway.snapshot().sessions[0][1].registeredIds).toEqual([1]);
  });

  it("sends a message only to the clients whose filters match, and reports one that matches none", () => {
    const bench = subscribed();
    bench.receive(CONNECT, OTHER_CLIENT);
    expect(bench.publish("x")).toEqual([publishPacket()]);
    expect(bench.publish("y")).toEqual([]);
    expect(bench.unsubscribedTopics).toEqual(["y"]);
    expect(bench.timerDelaysUs).toEqual([]);
  });

  it("registers a topic that matches a wildcard before its first message", () => {
    const bench = subscribed({ filter: "y/+" });
    expect(bench.publish("y/a")).toEqual([register("y/a", { topicId: 1 })]);
    expect(bench.receive(regack({ messageId: 2 }))).toEqual([]);
    expect(bench.gateway.snapshot().sessions[0][1].registeredIds).toEqual([]);
    expect(bench.fireTimerAfter(10 * S)).toEqual([register("y/a", { topicId: 1 })]);
    expect(bench.receive(regack())).toEqual([publishPacket()]);
    expect(bench.publish("y/a")).toEqual([publishPacket()]);
  });

  it("sends a message of QoS 1 only when the one before is acknowledged", () => {
    const bench = subscribed({ qos: 1 });
    expect(bench.publish()).toEqual([FIRST]);
    expect(bench.publish("x", OTHER_PAYLOAD)).toEqual([]);
    expect(bench.receive(puback({ messageId: 2 }))).toEqual([]);
    expect(bench.receive(puback())).toEqual([{ ...FIRST, messageId: 2, payload: OTHER_PAYLOAD }]);
    expect(bench.receive(puback({ messageId: 2 }))).toEqual([]);
  });

  it("registers again and repeats a message of QoS 1 whose topic ID is rejected", () => {
    const bench = subscribed({ qos: 1 });
    bench.publish();
    expect(bench.receive(puback({ returnCode: unknownTopic }))).toEqual([register("x", { topicId: 1, messageId: 2 })]);
    expect(bench.receive(regack({ messageId: 2 }))).toEqual([{ ...FIRST, messageId: 3 }]);
  });

  it("drops a message when the client's queue is full", () => {
    const bench = subscribed({ qos: 1 });
    const overflows = [1, 2, 3].map(() => {
      bench.publish();
      return bench.overflows;
    });
    expect(overflows).toEqual([0, 0, 1]);
    expect(bench.unsubscribedTopics).toEqual([]);
    expect(bench.gateway.snapshot().sessions[0][1]).toMatchObject({ queue: { length: 2 }, queueLimits: { queue: 2 } });
  });

  it("repeats a message with DUP as often as it may, and again once it hears the client", () => {
    const bench = subscribed({ qos: 1 });
    bench.publish();
    const repeat = { ...FIRST, dup: true };
    expect([1, 2, 3].map(() => bench.fireTimerAfter(10 * S))).toEqual([[repeat], [repeat], []]);
    expect(bench.timerDelaysUs).toEqual([10 * S, 10 * S, 10 * S]);
    expect(bench.publish()).toEqual([]);
    expect(bench.receive(PINGREQ)).toEqual([PINGRESP, repeat]);
    expect(bench.losses).toBe(0);
  });

  it("runs its one timer until the earliest request of any client is due", () => {
    const bench = subscribed({ qos: 1 });
    bench.receive(CONNECT, OTHER_CLIENT);
    bench.receive(subscribe("y", 1), OTHER_CLIENT);
    bench.publish("x");
    bench.nowUs += 3 * S;
    bench.publish("y");
    expect(bench.fireTimerAfter(7 * S - 1)).toEqual([]);
    expect(bench.fireTimerAfter(1)).toEqual([{ ...FIRST, dup: true }]);
    expect(bench.fireTimerAfter(3 * S)).toEqual([{ ...FIRST, topicId: 2, dup: true }]);
    expect(bench.timerDelaysUs).toEqual([10 * S, 1, 3 * S, 7 * S]);
  });

  it("lets its timer stop when all requests are answered, and starts it for the next", () => {
    const bench = subscribed({ qos: 1 });
    bench.publish();
    bench.receive(puback());
    expect(bench.fireTimerAfter(10 * S)).toEqual([]);
    expect(bench.timerDelaysUs).toEqual([10 * S]);
    bench.publish();
    expect(bench.timerDelaysUs).toEqual([10 * S, 10 * S]);
  });
});

describe("an MQTT-SN gateway with a sleeping client", () => {
  it("buffers messages until a poll, ends that with PINGRESP, and then buffers again", () => {
    const bench = subscribed();
    expect(bench.receive(SLEEP)).toEqual([DISCONNECT]);
    expect([...bench.publish(), ...bench.publish("x", OTHER_PAYLOAD)]).toEqual([]);
    expect(bench.receive(PINGREQ)).toEqual([publishPacket(), publishPacket({ payload: OTHER_PAYLOAD }), PINGRESP]);
    expect(bench.publish()).toEqual([]);
  });

  it("withholds PINGRESP until a message of QoS 1 is acknowledged, and repeats the message meanwhile", () => {
    const bench = subscribed({ qos: 1 });
    bench.receive(SLEEP);
    bench.publish();
    expect(bench.receive(PINGREQ)).toEqual([FIRST]);
    expect(bench.receive(PINGREQ)).toEqual([]);
    expect(bench.fireTimerAfter(10 * S)).toEqual([{ ...FIRST, dup: true }]);
    expect(bench.receive(puback())).toEqual([PINGRESP]);
  });

  it("repeats a request that timed out during the sleep only at the next poll", () => {
    const bench = subscribed({ qos: 1 });
    bench.publish();
    bench.receive(SLEEP);
    expect(bench.fireTimerAfter(10 * S)).toEqual([]);
    expect(bench.timerDelaysUs).toEqual([10 * S]);
    expect(bench.receive(PINGREQ)).toEqual([{ ...FIRST, dup: true }]);
  });

  it("keeps its timer running for a sleeper's request that is not yet due", () => {
    const bench = subscribed({ qos: 1 });
    bench.publish();
    bench.receive(SLEEP);
    bench.fireTimerAfter(4 * S);
    expect(bench.timerDelaysUs).toEqual([10 * S, 6 * S]);
  });

  it("sends the buffered messages when the client resumes its session, and later ones at once", () => {
    const bench = subscribed();
    bench.receive(SLEEP);
    bench.publish();
    expect(bench.receive(RESUME)).toEqual([CONNACK, publishPacket()]);
    expect(bench.publish()).toEqual([publishPacket()]);
    expect(bench.losses).toBe(0);
  });
});

describe("an MQTT-SN gateway with a bridge to others", () => {
  it("sends each message over the bridge, and does not report it as unwanted", () => {
    const bench = new Bench({ hasBridge: true });
    bench.publish();
    expect(bench.bridged).toEqual([{ kind: "published", message: { topic: "x", payload: PAYLOAD, qos: 0 } }]);
    expect(bench.unsubscribedTopics).toEqual([]);
  });

  it("passes bridged messages to the clients that have subscribed by then, and never back over the bridge", () => {
    const bench = subscribed({ hasBridge: true });
    bench.gateway.onBridge({ kind: "started", gateway: "h" });
    expect(bench.receiveBridged("x")).toEqual([publishPacket()]);
    expect([...bench.receiveBridged("own"), ...bench.receiveBridged("y")]).toEqual([]);
    bench.receive(subscribe("y"));
    expect(bench.receiveBridged("y")).toEqual([publishPacket({ topicId: 2 })]);
    expect(bench.messages).toEqual([{ topic: "own", payload: PAYLOAD }]);
    expect(bench.bridged).toEqual([]);
  });
});

describe("an MQTT-SN gateway that is restored from a snapshot", () => {
  /** The state of a gateway that has just sent {@link FIRST}. */
  function waitingState() {
    const original = subscribed({ qos: 1 });
    original.publish();
    return original.gateway.snapshot();
  }

  it("continues with its topics, sessions and running timer, and leaves the snapshot unchanged", () => {
    const state = waitingState();
    const bench = new Bench({ state });
    expect(bench.receive(puback())).toEqual([]);
    expect(bench.publish()).toEqual([{ ...FIRST, messageId: 2 }]);
    expect(bench.receive(register("y"))).toEqual([regack({ topicId: 2 })]);
    expect(bench.timerDelaysUs).toEqual([]);
    expect(state).toEqual(waitingState());
  });

  it("follows the message ID 65,535 with 1", () => {
    const state = subscribed({ qos: 1 }).gateway.snapshot();
    state.sessions[0][1].messageId = 65_534;
    const bench = new Bench({ state });
    expect(bench.publish()).toEqual([{ ...FIRST, messageId: 65_535 }]);
    bench.publish();
    expect(bench.receive(puback({ messageId: 65_535 }))).toEqual([FIRST]);
  });

  it.each([
    { hasBridge: false, packets: [{ ...FIRST, dup: true }], losses: 0 },
    { hasBridge: true, packets: [], losses: 1 },
  ])("keeps its sessions at boot only if it is alone (bridge: $hasBridge)", ({ hasBridge, packets, losses }) => {
    const bench = new Bench({ state: waitingState(), hasBridge });
    bench.nowUs += 10 * S;
    expect(bench.start()).toEqual(packets);
    expect(bench.losses).toBe(losses);
  });
});
