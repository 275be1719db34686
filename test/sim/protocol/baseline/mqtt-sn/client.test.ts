/** The MQTT-SN client by itself. The tests play the gateway's part, and fire the timers. */
import { describe, expect, it } from "vitest";
import { SN_TIMERS, SnClient } from "../../../../../sim/protocol/baseline/mqtt-sn/client.ts";
import { RETURN_CODE } from "../../../../../sim/protocol/baseline/mqtt-sn/packet.ts";
import { CONNACK, DISCONNECT, OTHER_PAYLOAD, PAYLOAD, PINGRESP, publishPacket, S } from "./support.ts";

const { accepted, congestion, unknownTopic } = RETURN_CODE;
const SETTINGS = {
  qos: 0,
  keepAliveUs: 60 * S,
  sleepUs: undefined,
  queueMessages: 2,
  retryAfterUs: 10 * S,
  retries: 2,
  reconnectMinUs: 4 * S,
  reconnectMaxUs: 20 * S,
  filters: [],
};
const START_US = 1000 * S;
const TIMER_KEYS = Object.keys(SN_TIMERS);
const CONNECT = { cmd: "connect", clientId: "a", durationS: 60, cleanSession: true };

/** The client "a", whose own topic is "sensors/a" with the predefined ID 40. It records what the client does. */
class Bench {
  nowUs = START_US;
  /** The delay with which each running timer was last started, by its key in `SN_TIMERS`. */
  timersUs = {};
  events = [];
  rests = [];
  messages = [];
  republications = 0;
  #sent = [];
  #dueUs = {};

  constructor(settings = {}, { state = undefined, heartbeatDelayUs = undefined } = {}) {
    const port = {
      clientId: "a",
      clockUs: () => this.nowUs,
      // Makes each back-off three quarters of its nominal length.
      random: () => 0.5,
      heartbeatDelayUs,
      send: (packet) => this.#sent.push(packet),
      startTimer: (timer, delayUs) => {
        this.timersUs[TIMER_KEYS[timer]] = delayUs;
        this.#dueUs[TIMER_KEYS[timer]] = this.nowUs + delayUs;
      },
      stopTimer: (timer) => delete this.timersUs[TIMER_KEYS[timer]],
      predefinedId: (topic) => ({ "to/b": 41 })[topic],
      onReconnected: () => this.republications++,
      sessionEvent: (event) => this.events.push(event),
      restRadio: (isResting) => this.rests.push(isResting),
      message: (topic, payload) => this.messages.push({ topic, payload }),
    };
    this.client = new SnClient({ ...SETTINGS, ...settings }, port, "sensors/a", 40, state);
  }

  // Each action returns the packets that the client sends in response.
  start() {
    this.client.start();
    return this.#sent.splice(0);
  }
  publish(payload = PAYLOAD, topic = undefined) {
    this.client.publish(payload, topic);
    return this.#sent.splice(0);
  }
  receive(packet) {
    this.client.onPacket(packet);
    return this.#sent.splice(0);
  }
  /** Advances the clock to the end of a running timer, and fires it. */
  expire(key) {
    expect(this.timersUs).toHaveProperty(key);
    this.nowUs = this.#dueUs[key];
    delete this.timersUs[key];
    this.client.onTimer(SN_TIMERS[key]);
    return this.#sent.splice(0);
  }
}

const register = (messageId, topic = "sensors/a") => ({ cmd: "register", topicId: 0, messageId, topic });
const regack = (messageId, fields = {}) => ({ cmd: "regack", topicId: 1, messageId, returnCode: accepted, ...fields });
const puback = (messageId, fields = {}) => ({ ...regack(messageId, fields), cmd: "puback" });
const subscribe = (messageId, topic, qos = 0) => ({ cmd: "subscribe", messageId, qos, topic });
const suback = (messageId, fields = {}) => ({ ...regack(messageId, fields), cmd: "suback", qos: 0 });

function connected(settings = {}, options = {}) {
  const bench = new Bench(settings, options);
  bench.start();
  bench.receive(CONNACK);
  return bench;
}

/** A client that has registered its topic as ID 1, and sent its first message. With QoS 1, that has the message ID 2. */
function registered(settings = {}) {
  const bench = connected(settings);
  bench.publish();
  bench.receive(regack(1));
  return bench;
}

/** A client that has just fallen asleep for 300 s. */
function asleep(settings = {}, options = {}) {
  const bench = connected({ sleepUs: 300 * S, ...settings }, options);
  if (settings.filters) bench.receive(suback(1));
  bench.receive(DISCONNECT);
  return bench;
}

describe("an MQTT-SN client that connects", () => {
  it("asks for a clean session, with its keep-alive rounded up to seconds", () => {
    const bench = new Bench({ keepAliveUs: 60 * S + 1 });
    expect(bench.start()).toEqual([{ ...CONNECT, durationS: 61 }]);
    expect(bench.timersUs).toEqual({ response: 10 * S });
  });

  it.each([
    { keepAliveUs: 60 * S, timersUs: { keepAlive: 60 * S } },
    { keepAliveUs: 1, timersUs: { keepAlive: 1 } },
    { keepAliveUs: 0, timersUs: {} },
  ])("starts the keep-alive timer at CONNACK unless its period is 0 ($keepAliveUs µs)", ({ keepAliveUs, timersUs }) => {
    expect(connected({ keepAliveUs }).timersUs).toEqual(timersUs);
  });

  it("holds its messages until CONNACK, and has room for as many as its queue holds", () => {
    const bench = new Bench();
    bench.start();
    expect(bench.publish()).toEqual([]);
    expect(bench.client.hasRoom).toBe(true);
    bench.publish();
    expect(bench.client.hasRoom).toBe(false);
    expect(bench.receive(CONNACK)).toEqual([register(1)]);
  });

  it("repeats CONNECT as often as it may, and then backs off", () => {
    const bench = new Bench();
    bench.start();
    expect([1, 2, 3].map(() => bench.expire("response"))).toEqual([[CONNECT], [CONNECT], []]);
    expect(bench.nowUs).toBe(START_US + 30 * S);
    expect(bench.timersUs).toEqual({ reconnect: 3 * S });
  });

  it("doubles its back-off at each refusal up to the maximum, and resets it at a success", () => {
    const bench = new Bench();
    bench.start();
    for (const backoffS of [3, 6, 12, 15]) {
      bench.receive({ cmd: "connack", returnCode: congestion });
      expect(bench.timersUs).toEqual({ reconnect: backoffS * S });
      expect(bench.expire("reconnect")).toEqual([CONNECT]);
    }
    bench.receive(CONNACK);
    bench.receive(DISCONNECT);
    expect(bench.timersUs).toEqual({ reconnect: 3 * S });
  });

  it("is not moved from its back-off by a new message or a further DISCONNECT", () => {
    const bench = connected();
    bench.receive(DISCONNECT);
    expect([...bench.publish(), ...bench.receive(DISCONNECT)]).toEqual([]);
    expect(bench.timersUs).toEqual({ reconnect: 3 * S });
  });

  it.each([
    { hasQueuedMessage: false, republications: 1 },
    { hasQueuedMessage: true, republications: 0 },
  ])("republishes its state after a loss only if its queue is empty: %j", ({ hasQueuedMessage, republications }) => {
    const bench = connected();
    expect(bench.republications).toBe(0);
    bench.receive(DISCONNECT);
    if (hasQueuedMessage) bench.publish();
    bench.expire("reconnect");
    bench.receive(CONNACK);
    expect(bench.republications).toBe(republications);
  });
});

describe("an MQTT-SN client that publishes", () => {
  it("registers its topic once, and then sends messages of QoS 0 without waiting", () => {
    const bench = connected();
    expect(bench.publish()).toEqual([register(1)]);
    expect(bench.publish(OTHER_PAYLOAD)).toEqual([]);
    expect(bench.receive(regack(1, { topicId: 7 }))).toEqual([
      publishPacket({ topicId: 7 }),
      publishPacket({ topicId: 7, payload: OTHER_PAYLOAD }),
    ]);
    expect(bench.publish()).toEqual([publishPacket({ topicId: 7 })]);
    expect(bench.timersUs).toEqual({ keepAlive: 60 * S });
  });

  it("registers each further topic in the order of its queue, and reports the session only at the first", () => {
    const bench = registered();
    expect(bench.events).toEqual(["connected"]);
    // Every object inherits a property of this name.
    expect(bench.publish(OTHER_PAYLOAD, "constructor")).toEqual([register(2, "constructor")]);
    bench.publish();
    expect(bench.receive(regack(2, { topicId: 9 }))).toEqual([
      publishPacket({ topicId: 9, payload: OTHER_PAYLOAD }),
      publishPacket(),
    ]);
    expect(bench.events).toEqual(["connected"]);
  });

  it.each([regack(2), puback(1), suback(1), PINGRESP])("does not take %j for the answer to REGISTER 1", (packet) => {
    const bench = connected();
    bench.publish();
    expect(bench.receive(packet)).toEqual([]);
    expect(bench.expire("response")).toEqual([register(1)]);
  });

  it("backs off if the gateway refuses its topic", () => {
    const bench = connected();
    bench.publish();
    expect(bench.receive(regack(1, { returnCode: congestion }))).toEqual([]);
    expect(bench.timersUs).toEqual({ reconnect: 3 * S });
  });

  it("sends a message of QoS 1 only when the one before is acknowledged", () => {
    const bench = registered({ qos: 1 });
    expect(bench.publish(OTHER_PAYLOAD)).toEqual([]);
    expect(bench.receive(puback(2))).toEqual([publishPacket({ qos: 1, messageId: 3, payload: OTHER_PAYLOAD })]);
    expect(bench.receive(puback(3))).toEqual([]);
    expect(bench.timersUs).toEqual({ keepAlive: 60 * S });
  });

  it.each([
    { answer: "a PUBACK for another message", packet: puback(1) },
    { answer: "a report of congestion", packet: puback(2, { returnCode: congestion }) },
  ])("repeats a message of QoS 1 with DUP despite $answer", ({ packet }) => {
    const bench = registered({ qos: 1 });
    expect(bench.receive(packet)).toEqual([]);
    expect(bench.expire("response")).toEqual([publishPacket({ qos: 1, messageId: 2, dup: true })]);
  });

  it("registers again and repeats a message of QoS 1 whose topic ID is rejected", () => {
    const bench = registered({ qos: 1 });
    expect(bench.receive(puback(2, { returnCode: unknownTopic }))).toEqual([register(3)]);
    expect(bench.receive(regack(3, { topicId: 5 }))).toEqual([publishPacket({ qos: 1, topicId: 5, messageId: 4 })]);
  });

  it("keeps an unacknowledged message when its session is lost, and registers again in the next", () => {
    const bench = registered({ qos: 1 });
    bench.receive(DISCONNECT);
    expect(bench.timersUs).toEqual({ reconnect: 3 * S });
    bench.expire("reconnect");
    expect(bench.receive(CONNACK)).toEqual([register(3)]);
  });

  it("follows the message ID 65,535 with 1", () => {
    const state = { ...connected().client.snapshot(), messageId: 65_534 };
    const bench = new Bench({ qos: 1 }, { state });
    expect(bench.publish()).toEqual([register(65_535)]);
    expect(bench.receive(regack(65_535))).toEqual([publishPacket({ qos: 1, messageId: 1 })]);
  });

  it("uses predefined topic IDs with QoS −1, and never connects", () => {
    const bench = new Bench({ qos: -1 });
    expect(bench.start()).toEqual([]);
    expect(bench.publish()).toEqual([publishPacket({ qos: -1, topicKind: "predefined", topicId: 40 })]);
    expect(bench.publish(PAYLOAD, "to/b")).toEqual([publishPacket({ qos: -1, topicKind: "predefined", topicId: 41 })]);
    expect(bench.receive(DISCONNECT)).toEqual([]);
    expect(bench.timersUs).toEqual({});
  });
});

describe("an MQTT-SN client that subscribes", () => {
  it.each([
    { qos: -1, subscriptionQos: 0 },
    { qos: 0, subscriptionQos: 0 },
    { qos: 1, subscriptionQos: 1 },
  ])("requests one filter at a time with QoS $subscriptionQos, if its QoS is $qos", ({ qos, subscriptionQos }) => {
    const bench = new Bench({ qos, filters: ["x", "y/+"] });
    expect(bench.start()).toEqual([CONNECT]);
    expect(bench.receive(CONNACK)).toEqual([subscribe(1, "x", subscriptionQos)]);
    expect(bench.receive(suback(2))).toEqual([]);
    expect(bench.receive(suback(1))).toEqual([subscribe(2, "y/+", subscriptionQos)]);
    expect(bench.receive(suback(2))).toEqual([]);
  });

  it("backs off if the gateway refuses a filter", () => {
    const bench = connected({ filters: ["x"] });
    expect(bench.receive(suback(1, { returnCode: congestion }))).toEqual([]);
    expect(bench.timersUs).toEqual({ reconnect: 3 * S });
  });

  it.each([
    { filter: "x", topicId: 1, topics: ["x"] },
    { filter: "x", topicId: 0, topics: [] },
    { filter: "x/+", topicId: 1, topics: [] },
  ])("learns an ID from SUBACK unless it is 0 or for a wildcard ($filter, $topicId)", ({ filter, topicId, topics }) => {
    const bench = connected({ filters: [filter] });
    bench.receive(suback(1, { topicId }));
    bench.receive(publishPacket({ topicId }));
    expect(bench.messages.map(({ topic }) => topic)).toEqual(topics);
  });

  it("delivers messages on a topic that the gateway has registered, and acknowledges those of QoS 1", () => {
    const bench = connected();
    const answers = bench.receive({ cmd: "register", topicId: 3, messageId: 8, topic: "x" });
    expect(answers).toMatchObject([regack(8, { topicId: 3 })]);
    expect(bench.receive(publishPacket({ topicId: 3 }))).toEqual([]);
    const acknowledged = publishPacket({ topicId: 3, qos: 1, messageId: 9, payload: OTHER_PAYLOAD });
    expect(bench.receive(acknowledged)).toEqual([puback(9, { topicId: 3 })]);
    expect(bench.messages).toEqual([
      { topic: "x", payload: PAYLOAD },
      { topic: "x", payload: OTHER_PAYLOAD },
    ]);
  });

  it("forgets the gateway's topic IDs and its subscriptions with a lost session", () => {
    const bench = connected({ filters: ["x"] });
    bench.receive(suback(1));
    bench.receive(DISCONNECT);
    expect(bench.receive(publishPacket())).toEqual([puback(0, { returnCode: unknownTopic })]);
    expect(bench.messages).toEqual([]);
    bench.expire("reconnect");
    expect(bench.receive(CONNACK)).toEqual([subscribe(2, "x")]);
  });

  it("starts again from its first filter at a surplus CONNACK", () => {
    const bench = connected({ filters: ["x", "y"] });
    bench.receive(suback(1));
    expect(bench.receive(CONNACK)).toEqual([subscribe(3, "x")]);
  });

  it("keeps waiting for REGACK at a surplus CONNACK", () => {
    const bench = connected();
    bench.publish();
    expect(bench.receive(CONNACK)).toEqual([]);
    expect(bench.receive(regack(1))).toEqual([publishPacket()]);
  });
});

describe("an MQTT-SN client's keep-alive", () => {
  const PINGREQ = { cmd: "pingreq", clientId: "" };

  it("is a PINGREQ without a client ID after each idle period, and leaves the receiver on", () => {
    const bench = connected();
    expect(bench.expire("keepAlive")).toEqual([PINGREQ]);
    expect(bench.events).toEqual(["ping"]);
    bench.receive(PINGRESP);
    expect(bench.timersUs).toEqual({ keepAlive: 60 * S });
    expect(bench.rests).toEqual([]);
  });

  it("is not postponed by a message of QoS 0, which would not reveal a lost session", () => {
    const bench = registered();
    bench.nowUs += 25 * S;
    bench.publish();
    expect(bench.expire("keepAlive")).toEqual([PINGREQ]);
  });

  it("is not postponed by a message of QoS −1, which would not reveal a lost session", () => {
    const bench = connected({ qos: -1, filters: ["x"] });
    bench.receive(suback(1));
    bench.nowUs += 25 * S;
    bench.publish();
    expect(bench.expire("keepAlive")).toEqual([PINGREQ]);
  });

  it("is skipped while another request is outstanding", () => {
    const bench = registered({ qos: 1, retryAfterUs: 100 * S });
    expect(bench.expire("keepAlive")).toEqual([]);
    expect(bench.timersUs).toEqual({ keepAlive: 60 * S, response: 100 * S });
  });

  it("comes early if the host spreads heartbeats", () => {
    const bench = connected({}, { heartbeatDelayUs: (intervalUs) => intervalUs - 15 * S });
    expect(bench.timersUs).toEqual({ keepAlive: 45 * S });
    expect(bench.expire("keepAlive")).toEqual([PINGREQ]);
    expect(bench.timersUs.keepAlive).toBe(60 * S);
  });
});

describe("a sleeping MQTT-SN client", () => {
  const POLL = { cmd: "pingreq", clientId: "a" };

  it("announces its sleep in whole seconds when idle, and turns its receiver off at the answer", () => {
    const bench = new Bench({ sleepUs: 300 * S + 1 });
    bench.start();
    expect(bench.receive(CONNACK)).toEqual([{ cmd: "disconnect", durationS: 301 }]);
    expect(bench.rests).toEqual([]);
    bench.nowUs += 5 * S;
    expect(bench.receive(DISCONNECT)).toEqual([]);
    expect(bench.rests).toEqual([true]);
    expect(bench.timersUs).toEqual({ keepAlive: 300 * S + 1 });
  });

  it("polls with its client ID, and listens until PINGRESP", () => {
    const bench = asleep();
    expect(bench.expire("keepAlive")).toEqual([POLL]);
    expect(bench.rests).toEqual([true, false]);
    bench.receive(PINGRESP);
    expect(bench.rests).toEqual([true, false, true]);
    expect(bench.timersUs).toEqual({ keepAlive: 300 * S });
  });

  it("polls on time even if it has just sent a packet", () => {
    const bench = asleep();
    bench.nowUs += 299 * S;
    bench.receive(publishPacket());
    expect(bench.expire("keepAlive")).toEqual([POLL]);
  });

  it("resumes its session to publish, with the topic IDs that it had", () => {
    const bench = asleep();
    expect(bench.publish()).toEqual([{ ...CONNECT, cleanSession: false }]);
    expect(bench.timersUs).toEqual({ response: 10 * S });
    expect(bench.rests).toEqual([true, false]);
    for (const packet of [CONNACK, regack(1), DISCONNECT]) bench.receive(packet);
    bench.publish();
    expect(bench.receive(CONNACK)).toEqual([publishPacket(), { cmd: "disconnect", durationS: 300 }]);
  });

  it.each([
    { filters: undefined, polls: 0, elapsedS: 100, delayUs: 300 * S },
    { filters: ["x"], polls: 0, elapsedS: 100, delayUs: 200 * S },
    { filters: ["x"], polls: 1, elapsedS: 100, delayUs: 200 * S },
    { filters: ["x"], polls: 0, elapsedS: 301, delayUs: 1 },
  ])("counts the time since its last poll only if it subscribes: %j", ({ filters, polls, elapsedS, delayUs }) => {
    const bench = asleep(filters && { filters });
    for (let i = 0; i < polls; i++) {
      bench.expire("keepAlive");
      bench.receive(PINGRESP);
    }
    bench.publish();
    bench.nowUs += elapsedS * S;
    for (const packet of [CONNACK, regack(filters ? 2 : 1), DISCONNECT]) bench.receive(packet);
    expect(bench.timersUs).toEqual({ keepAlive: delayUs });
  });

  it.each([
    { packet: publishPacket(), givesUpAfterS: 45 },
    { packet: register(1), givesUpAfterS: 45 },
    { packet: regack(1), givesUpAfterS: 30 },
  ])("gives up a poll after $givesUpAfterS s if a $packet.cmd arrives at 15 s", ({ packet, givesUpAfterS }) => {
    const bench = asleep();
    bench.expire("keepAlive");
    const polledUs = bench.nowUs;
    bench.expire("response");
    bench.nowUs += 5 * S;
    bench.receive(packet);
    for (let i = 0; i < 10 && "response" in bench.timersUs; i++) bench.expire("response");
    expect(bench.nowUs - polledUs).toBe(givesUpAfterS * S);
  });

  it("does not extend the timeout of any other request when a message arrives", () => {
    const bench = registered({ qos: 1 });
    bench.nowUs += 5 * S;
    bench.receive(publishPacket());
    bench.expire("response");
    expect(bench.nowUs).toBe(START_US + 10 * S);
  });
});

describe("an MQTT-SN client that is restored from a snapshot", () => {
  it("continues with its request, its queue and the gateway's topic IDs", () => {
    const original = registered({ qos: 1 });
    original.receive({ cmd: "register", topicId: 3, messageId: 8, topic: "x" });
    original.publish(OTHER_PAYLOAD);
    const state = original.client.snapshot();
    const bench = new Bench({ qos: 1 }, { state });
    expect(bench.receive(puback(2))).toEqual([publishPacket({ qos: 1, messageId: 3, payload: OTHER_PAYLOAD })]);
    bench.receive(publishPacket({ topicId: 3 }));
    expect(bench.messages).toEqual([{ topic: "x", payload: PAYLOAD }]);
    original.receive(puback(2));
    expect(state).toMatchObject({ queue: { length: 2 }, queueLimits: { queue: 2 } });
  });

  it("starts a clean session after a crash in its sleep, and republishes its state", () => {
    const bench = new Bench({}, { state: asleep().client.snapshot() });
    expect(bench.start()).toEqual([CONNECT]);
    bench.receive(CONNACK);
    expect(bench.republications).toBe(1);
  });

  it("counts a crash as one failed attempt to connect", () => {
    const bench = new Bench({}, { state: connected().client.snapshot() });
    bench.start();
    bench.receive(DISCONNECT);
    expect(bench.timersUs).toEqual({ reconnect: 6 * S });
  });

  it("connects at its next message if its QoS is no longer −1", () => {
    const bench = new Bench({ qos: 0 }, { state: new Bench({ qos: -1 }).client.snapshot() });
    expect(bench.publish()).toEqual([CONNECT]);
  });

  it("resumes its session in place of a poll if sleep is now off", () => {
    const bench = new Bench({}, { state: asleep().client.snapshot() });
    bench.client.onTimer(SN_TIMERS.keepAlive);
    expect(bench.client.snapshot().request.packet).toEqual({ ...CONNECT, cleanSession: false });
  });
});
