/** The MQTT-SN protocol's nodes on fake hosts, and what it says about its settings. */
import { describe, expect, it } from "vitest";
import { SN_TIMERS } from "../../../../../sim/protocol/baseline/mqtt-sn/client.ts";
import { mqttSn } from "../../../../../sim/protocol/baseline/mqtt-sn/mqtt-sn.ts";
import { decodeSn, encodeSn } from "../../../../../sim/protocol/baseline/mqtt-sn/packet.ts";
import { ProtocolSettingError } from "../../../../../sim/protocol/framework/protocol-model.ts";
import { defaultHeartbeatUs } from "../../../../../sim/protocol/semantic-filter/report-rate-limit.ts";
import { EPOCH_US, FakeHost } from "../../../../support/fake-host.ts";
import { CONNACK, DEFAULTS, DISCONNECT, publishPacket, S } from "./support.ts";

const CONTEXT = { encoder: undefined, epochMs: EPOCH_US / 1000, audience: "sink" };
const NAMES = ["gateway", "a", "b"];
/** Traffic with destinations, of which the node "b" is the only one. */
const ADDRESSED = { names: NAMES, sink: 0, receivers: new Set(["b"]), sizeBytes: 8, isOnlyTraffic: false };
const NO_RECEIVERS = { ...ADDRESSED, receivers: new Set() };

/** Calls a method of the protocol's definition with changes to the default settings and context. */
const ask = (method, settings = {}, context = {}) =>
  mqttSn[method]({ ...DEFAULTS, ...settings }, { ...CONTEXT, ...context });

class DatagramHost extends FakeHost {
  datagrams = [];
  backhaul = [];
  /** Each change to whether the node awaits an answer, or rests its receiver. */
  expectations = [];
  rests = [];
  events = [];

  constructor(name, fields = {}) {
    super({ name, isGateway: name === "gateway" });
    Object.assign(this, { address: NAMES.indexOf(name) }, fields);
  }
  sendDatagram(bytes, to = 0) {
    this.datagrams.push({ bytes, to });
  }
  sendBackhaul(event) {
    this.backhaul.push(event);
  }
  expectAnswer(isExpected) {
    if (isExpected !== (this.expectations.at(-1) ?? false)) this.expectations.push(isExpected);
  }
  restRadio(isResting) {
    this.rests.push(isResting);
  }
  sessionEvent(event) {
    this.events.push(event);
  }
}

/** A node on its host. */
class Station {
  #ordinal = 0;

  constructor(protocol, name, { state = undefined, ...hostFields } = {}) {
    this.host = new DatagramHost(name, hostFields);
    this.node = state === undefined ? protocol.create(this.host) : protocol.restore(this.host, state);
  }
  start() {
    this.node.start();
    return this;
  }
  sample(value) {
    const block = { firstOrdinal: this.#ordinal++, values: Float64Array.of(value), labels: new Uint8Array(1) };
    this.node.onSample(block, 0, this.host.nowUs);
  }
  receive(packet, from = 0) {
    this.node.onDatagram(encodeSn(packet), from);
  }
  advance(byUs) {
    this.host.advance(byUs, this.node);
  }
  /** Removes and decodes the datagrams sent so far. */
  takePackets() {
    return this.host.datagrams.splice(0).map(({ bytes }) => decodeSn(bytes));
  }
  get readings() {
    return this.host.deliveries.map(({ origin, value }) => ({ origin, value }));
  }
}

/** A gateway and the clients "a" and "b", after boot. `settle` carries datagrams until there are no more. */
function network(settings = {}, context = {}, hostFields = {}) {
  const protocol = ask("build", settings, context);
  const stations = NAMES.map((name) => new Station(protocol, name, hostFields).start());
  const settle = () => {
    for (let round = 0; round < 20; round++)
      for (const { host } of stations)
        for (const { bytes, to } of host.datagrams.splice(0)) stations[to].node.onDatagram(bytes, host.address);
  };
  settle();
  const [gateway, a, b] = stations;
  return { protocol, gateway, a, b, settle };
}

describe("MQTT-SN nodes", () => {
  it("need routes and datagrams", () => {
    expect(ask("build")).toMatchObject({ needs: { routes: true }, usesDatagrams: true });
  });

  it.each([-1, 0, 1])("carry a reading with QoS %i to the gateway alone, if that is the audience", (qos) => {
    const { gateway, a, b, settle } = network({ qos });
    a.sample(21);
    settle();
    expect(gateway.readings).toEqual([{ origin: "a", value: 21 }]);
    expect(b.readings).toEqual([]);
  });

  it("carry the readings of a client and of the gateway to a subscriber", () => {
    const { gateway, a, b, settle } = network({}, { audience: "all" });
    a.sample(21);
    settle();
    gateway.sample(22);
    settle();
    expect(b.readings).toEqual([
      { origin: "a", value: 21 },
      { origin: "gateway", value: 22 },
    ]);
  });

  it.each([-1, 0])("carry a message with QoS %i to its destination, and count one that nobody awaits", (qos) => {
    const { gateway, a, b, settle } = network({ qos }, { addressed: ADDRESSED }, { destinationsOf: () => [2] });
    a.sample(8);
    settle();
    expect(b.readings).toEqual([{ origin: "a", value: 8 }]);
    expect(gateway.host.notes).toEqual([]);
    gateway.receive(DISCONNECT, 2);
    gateway.takePackets();
    a.sample(8);
    settle();
    expect(gateway.host.notes).toEqual(["no-subscriber"]);
  });

  it.each(["gateway", "a"])("count a raw frame and an undecodable datagram as malformed (%s)", (name) => {
    const { node, host } = new Station(ask("build"), name);
    node.onFrame(Uint8Array.of(2, 0x17), 2);
    node.onDatagram(Uint8Array.of(9), 2);
    expect(host.notes).toEqual(["malformed", "malformed"]);
  });

  it.each(["gateway", "a"])("send a batch that was pending at a crash one batch delay after boot (%s)", (name) => {
    const protocol = ask("build", { qos: -1, batch: 30 * S });
    const original = new Station(protocol, name).start();
    original.sample(21);
    const restored = new Station(protocol, name, { state: original.node.snapshot() }).start();
    restored.advance(30 * S - 1);
    expect(restored.host.publications).toHaveLength(0);
    restored.advance(1);
    expect(restored.host.publications).toHaveLength(1);
  });
});

describe("an MQTT-SN client node", () => {
  it("tells its host while it awaits an answer, and when it has registered", () => {
    const a = new Station(ask("build"), "a").start();
    expect(a.host.expectations).toEqual([true]);
    a.receive(CONNACK);
    expect(a.host.expectations).toEqual([true, false]);
    a.sample(21);
    a.receive({ cmd: "regack", topicId: 1, messageId: 1, returnCode: 0 });
    expect(a.host.events).toEqual(["connected"]);
  });

  it("takes its keep-alive and its retries from the settings", () => {
    const a = new Station(ask("build", { keepAlive: 90 * S, retryAfter: 2 * S, retries: 1 }), "a").start();
    a.advance(4 * S);
    const connect = { cmd: "connect", clientId: "a", durationS: 90, cleanSession: true };
    expect(a.takePackets()).toEqual([connect, connect]);
    expect([...a.host.timers.keys()]).toEqual([SN_TIMERS.reconnect]);
  });

  it.each([
    { reconnectMin: 4 * S, reconnectMax: S, delaysUs: [3 * S, 3 * S] },
    { reconnectMin: 4 * S, reconnectMax: 100 * S, delaysUs: [3 * S, 6 * S] },
  ])("backs off up to the larger of reconnectMin and reconnectMax: %j", ({ delaysUs, ...settings }) => {
    const a = new Station(ask("build", settings), "a").start();
    for (const delayUs of delaysUs) {
      a.receive(DISCONNECT);
      expect(a.host.timers.get(SN_TIMERS.reconnect) - a.host.nowUs).toBe(delayUs);
      a.advance(delayUs);
    }
  });

  it("counts a sample as overflow when its queue is full", () => {
    const a = new Station(ask("build", { queueMessages: 1 }), "a").start();
    for (const value of [21, 22]) a.sample(value);
    expect(a.host.notes).toEqual(["overflow"]);
  });

  it("republishes its last change after it has reconnected", () => {
    const { gateway, a, settle } = network({ delta: 1 });
    a.sample(21);
    settle();
    a.receive(DISCONNECT);
    a.advance(S);
    settle();
    expect(gateway.readings.map(({ value }) => value)).toEqual([21, 21]);
  });

  it.each([
    { delta: undefined, publications: 2 },
    { delta: 1, publications: 1 },
  ])("limits the rate of changes, but not of samples: %j", ({ delta, publications }) => {
    const { a } = network({ delta }, { reportTimes: { apartUs: 30 * S, silenceUs: undefined } });
    a.sample(21);
    a.advance(S);
    a.sample(25);
    expect(a.host.publications).toHaveLength(publications);
  });

  it.each([
    { isLeaf: true, hearsAfterSending: false, rests: [true] },
    { isLeaf: false, hearsAfterSending: false, rests: [] },
    { isLeaf: true, hearsAfterSending: true, rests: [] },
  ])("rests its receiver only if it is a leaf, and not of class A: %j", ({ isLeaf, hearsAfterSending, rests }) => {
    const { a } = network({ sleep: 300 * S }, { hearsAfterSending }, { isLeaf });
    expect(a.host.rests).toEqual(rests);
  });
});

describe("an MQTT-SN gateway node", () => {
  it("repeats an unanswered request after retryAfter", () => {
    const { gateway } = network({ retryAfter: 2 * S }, { audience: 1, isAudienceMember: (name) => name === "b" });
    gateway.sample(21);
    gateway.advance(2 * S);
    expect(gateway.host.datagrams.map(({ to }) => to)).toEqual([2, 2]);
  });

  it("repeats an overdue request at boot", () => {
    const { protocol, gateway } = network({}, { audience: "all" });
    gateway.sample(21);
    const restored = new Station(protocol, "gateway", { state: gateway.node.snapshot(), nowUs: EPOCH_US + 10 * S });
    expect(restored.start().takePackets()).toEqual(gateway.takePackets());
    expect(restored.host.timers.size).toBe(1);
  });

  it("buffers 1,000 messages for a sleeping client, and counts the next as overflow", () => {
    const { gateway } = network({ sleep: 300 * S }, { audience: 1, isAudienceMember: (name) => name === "b" });
    for (let i = 0; i < 1001; i++) gateway.sample(21);
    expect(gateway.host.notes).toEqual(["overflow"]);
  });

  it("counts a message with an unknown predefined ID as lost", () => {
    const { gateway } = network();
    gateway.receive(publishPacket({ qos: -1, topicKind: "predefined", topicId: 0 }), 1);
    expect(gateway.host.notes).toEqual(["session-lost"]);
  });

  it("delivers a reading that another gateway sends over the backhaul", () => {
    const { protocol, gateway, a, settle } = network({}, { audience: "all", gateways: 2 });
    a.sample(21);
    settle();
    const other = new Station(protocol, "gateway").start();
    for (const event of gateway.host.backhaul) other.node.onBackhaul(event);
    expect(other.readings).toEqual([{ origin: "a", value: 21 }]);
  });
});

describe("the settings of MQTT-SN", () => {
  it("are refused with a topic that does not name the node", () => {
    expect(() => ask("build", { topic: "sensors" })).toThrow(ProtocolSettingError);
  });

  const reportTimes = { apartUs: 0, silenceUs: 600 * S };
  const everySample = { everyUs: "sample", carriedBy: "messages" };
  const ping = (everyS) => ({ everyUs: everyS * S, carriedBy: "connection" });
  const repeatedReading = { everyUs: defaultHeartbeatUs({ reportTimes }), carriedBy: "messages" };

  it.each([
    { settings: {}, heartbeats: [everySample, ping(60)] },
    { settings: { delta: 1 }, heartbeats: [repeatedReading, ping(60)] },
    { settings: { delta: 1, sleep: 300 * S }, heartbeats: [repeatedReading, ping(300)] },
    { settings: { delta: 1, qos: -1 }, heartbeats: [repeatedReading] },
  ])("guarantee the heartbeats that follow from $settings", ({ settings, heartbeats }) => {
    expect(ask("heartbeats", settings, { reportTimes })).toEqual(heartbeats);
  });

  const SUBJECTS = { size: /PUBLISH/, destinations: /to\/\{node\}/, puback: /PUBACK/, sleep: /sleep/, cpu: /CPU/ };

  it.each([
    { settings: {}, context: {}, subjects: ["size", "cpu"] },
    { settings: { qos: 1 }, context: {}, subjects: ["size", "puback", "cpu"] },
    { settings: { sleep: 300 * S }, context: {}, subjects: ["size", "sleep", "cpu"] },
    { settings: { sleep: 300 * S, qos: -1 }, context: {}, subjects: ["size", "cpu"] },
    { settings: {}, context: { addressed: { ...ADDRESSED, isOnlyTraffic: true } }, subjects: ["destinations", "cpu"] },
  ])("are explained by only the notes that apply: $subjects", ({ settings, context, subjects }) => {
    const subjectOf = (note) => Object.keys(SUBJECTS).find((subject) => SUBJECTS[subject].test(note));
    expect(ask("notes", settings, context).map(subjectOf)).toEqual(subjects);
  });

  it("have a note on the size of a report: 7 bytes of header, and 4 for a float", () => {
    expect(ask("notes", { payload: "float" })[0]).toMatch(/\b11 bytes/);
  });

  const SITE = { nodes: 6, gateways: 1 };
  const relays = new Set(["gateway", "a"]);
  const sleepWarnings = (settings, context) =>
    ask("diagnostics", { sleep: 300 * S, ...settings }, context).filter(({ code }) => code === "saves-no-power");

  it.each([
    { site: "every node may relay", qos: 0, context: SITE, count: 5 },
    { site: "one client relays", qos: 0, context: { ...SITE, relays }, count: 1 },
    { site: "the nodes are of class A", qos: 0, context: { ...SITE, relays, hearsAfterSending: true }, count: 5 },
    { site: "the gateways are not counted", qos: 0, context: { nodes: 6 }, count: 6 },
    { site: "only subscribers connect", qos: -1, context: { ...SITE, audience: "all" }, count: 5 },
    { site: "only destinations connect", qos: -1, context: { ...SITE, addressed: ADDRESSED }, count: 5 },
  ])("warn that sleep saves no power on $count nodes if $site", ({ qos, context, count }) => {
    expect(sleepWarnings({ qos }, context)).toMatchObject([{ path: "protocols.*.sleep", values: { count } }]);
  });

  it.each([
    { hearsAfterSending: false, facts: /1 of 5 .*nodes\.relays/ },
    { hearsAfterSending: true, facts: /5 of 5 .*class A/ },
  ])("count the clients and name the cause in that warning (class A: $hearsAfterSending)", ({ facts, ...radio }) => {
    expect(sleepWarnings({}, { ...SITE, relays, ...radio })[0].text).toMatch(facts);
  });

  it.each([
    { site: "sleep is off", settings: { sleep: "off" }, context: SITE },
    { site: "no client connects", settings: { qos: -1 }, context: { ...SITE, addressed: NO_RECEIVERS } },
    { site: "only the gateway relays", settings: {}, context: { ...SITE, relays: new Set(["gateway"]) } },
    { site: "the nodes are not counted", settings: {}, context: {} },
    {
      site: "class A destinations must poll",
      settings: {},
      context: { ...SITE, hearsAfterSending: true, addressed: ADDRESSED },
    },
  ])("do not warn of sleep if $site", ({ settings, context }) => {
    expect(sleepWarnings(settings, context)).toEqual([]);
  });
});
