/** What follows from the MQTT settings and the scenario: refusals, heartbeats, subscriptions, the bridge and the notes. */
import { describe, expect, it } from "vitest";
import { planBridge } from "../../../../../sim/protocol/baseline/mqtt/bridge.ts";
import { MQTT_PROTOCOLS, mqtt, mqttDeadband } from "../../../../../sim/protocol/baseline/mqtt/catalogue.ts";
import { planKeepAlive } from "../../../../../sim/protocol/baseline/mqtt/keep-alive.ts";
import { buildReportMessage } from "../../../../../sim/protocol/baseline/mqtt/report-message.ts";
import { subscriberFilters } from "../../../../../sim/protocol/baseline/mqtt/subscribers.ts";
import { TopicTemplate } from "../../../../../sim/protocol/baseline/mqtt/topic.ts";
import { FakeHost } from "../../../../support/fake-host.ts";
import { ADDRESSED, context, DEFAULTS, S, samples } from "./support.ts";

const TEMPLATE = TopicTemplate.parse("sensors/{node}") as TopicTemplate;
/** Its heartbeat is 61 s: the silence, and a second's grace. */
const SILENCE = { reportTimes: { apartUs: 0, silenceUs: 60 * S } };
const TEXTS = { texts: ["ok", "fire", "idle"], urgent: new Set([1]), textOf: (i: number) => TEXTS.texts[i] };
const build = (settings = {}, site = {}) => mqtt.build({ ...DEFAULTS, ...settings }, { ...context(), ...site });
const notes = (settings = {}, site = {}) => mqtt.notes({ ...DEFAULTS, ...settings }, { ...context(), ...site });
const numbersIn = (note: string) => (note.match(/\d+/g) ?? []).map(Number);

describe("building the protocol", () => {
  it.each([
    { what: "a topic without {node}", settings: { topic: "a" }, path: ["topic"] },
    { what: "a will without {node}", settings: { will: "a" }, path: ["will"] },
    {
      what: "the destinations' topic for a will",
      settings: { will: "to/{node}" },
      site: { addressed: ADDRESSED },
      path: ["will"],
    },
    { what: "a site without a gateway", site: { gateways: 0 }, path: [] },
    {
      what: "kept connections in deep sleep",
      settings: { connection: "kept" },
      site: { forgetsConnections: true },
      path: ["connection"],
    },
    { what: "subscribers in deep sleep", site: { forgetsConnections: true, audience: "all" }, path: ["connection"] },
    { what: "only: urgent without priorities", settings: { only: "urgent" }, path: ["only"] },
    {
      what: "only: urgent where heartbeats repeat the last text",
      settings: { only: "urgent", connection: "brief" },
      site: { ...SILENCE, texts: TEXTS },
      path: ["only"],
    },
  ])("refuses $what", ({ settings, site, path }) => {
    expect(() => build(settings, site)).toThrow(expect.objectContaining({ name: "ProtocolSettingError", path }));
  });

  it("gives publishers in deep sleep brief connections", () => {
    const host = new FakeHost();
    build({}, { forgetsConnections: true, gateways: 1 }).create(host).start();
    expect(host.openedStreams).toEqual([]);
  });

  it("with only: urgent selects the urgent texts", () => {
    const node = build({ only: "urgent" }, { texts: TEXTS }).create(new FakeHost());
    expect(node.scanSamples(samples([0, 2, 1, 0]), 0, 4)).toBe(2);
  });

  it("without a deadband ignores the minimum interval between reports", () => {
    const host = new FakeHost();
    const node = build({}, { reportTimes: { apartUs: 10 * S } }).create(host);
    for (const value of [1, 2]) node.onSample(samples([value]), 0, host.nowUs);
    expect(host.publications).toHaveLength(2);
  });

  it("applies the deadband under the scenario name mqtt-deadband", () => {
    const host = new FakeHost();
    const node = MQTT_PROTOCOLS["mqtt-deadband"].build({ ...DEFAULTS, delta: 5 }, context()).create(host);
    node.onSample(samples([1]), 0, host.nowUs);
    expect(node.scanSamples(samples([6, 7]), 0, 2)).toBe(1);
  });
});

describe("heartbeats", () => {
  it.each([
    { when: "no silence is set", pingS: 0 },
    { when: "a keep-alive is set", settings: { keepAlive: 5 * S }, site: SILENCE, pingS: 5 },
    { when: "only the sink listens", site: SILENCE, pingS: 61 },
    { when: "other nodes listen", site: { ...SILENCE, audience: "all" }, pingS: 62, repeatUs: 61 * S },
    {
      when: "a will informs other nodes",
      settings: { will: "w/{node}" },
      site: { ...SILENCE, audience: "all" },
      pingS: 61,
    },
    { when: "connections are brief", settings: { connection: "brief" }, site: SILENCE, pingS: 0, repeatUs: 61 * S },
    { when: "the silence exceeds 16 bits of seconds", site: { reportTimes: { silenceUs: 70_000 * S } }, pingS: 65_535 },
  ])("use a keep-alive of $pingS s if $when", ({ settings, site, pingS, repeatUs }) => {
    const plan = planKeepAlive({ keepAlive: undefined, ...settings }, { ...context(), ...site });
    expect(plan).toEqual({ keepAliveUs: pingS * S, silenceUs: repeatUs });
  });

  it("are promised for every sample, for repeated readings and for pings, where each is sent", () => {
    const pings = { everyUs: 600 * S, carriedBy: "connection" };
    expect(mqtt.heartbeats(DEFAULTS, context())).toEqual([{ everyUs: "sample", carriedBy: "messages" }, pings]);
    expect(mqtt.heartbeats({ ...DEFAULTS, only: "urgent" }, context())).toEqual([pings]);
    const brief = { ...DEFAULTS, delta: 1, connection: "brief" } as const;
    expect(mqttDeadband.heartbeats(brief, { ...context(), ...SILENCE })).toEqual([
      { everyUs: 61 * S, carriedBy: "messages" },
    ]);
  });
});

it("a subscriber has one wildcard filter, or with a limit on hops the topic of each origin", () => {
  expect(subscriberFilters([TEMPLATE], context(), "a")).toEqual(["sensors/+"]);
  const near = { ...context(), subscribedOrigins: () => ["b", "c"] };
  expect(subscriberFilters([TEMPLATE], near, "a")).toEqual(["sensors/b", "sensors/c"]);
});

it("a reading can be retained, but a message for a destination is not", () => {
  const settings = { qos: 1, topic: TEMPLATE, retain: true };
  const payload = Uint8Array.of(1);
  expect(buildReportMessage(settings, "a", payload)).toEqual({ topic: "sensors/a", qos: 1, payload, retain: true });
  expect(buildReportMessage(settings, "a", payload, "to/b")).toEqual({ topic: "to/b", qos: 1, payload });
});

describe("a bridge", () => {
  const plan = (site) => planBridge([TEMPLATE], { ...context(), ...site }, (node) => node === "member");

  it.each([
    { site: { audience: "all" }, isNeeded: false },
    { site: { audience: "all", gateways: 1 }, isNeeded: false },
    { site: { audience: "all", gateways: 2 }, isNeeded: true },
    { site: { audience: "sink", gateways: 2 }, isNeeded: false },
    { site: { audience: "sink", gateways: 2, addressed: ADDRESSED }, isNeeded: true },
  ])("joins several gateways if some messages are not for the sink: case %#", ({ site, isNeeded }) => {
    expect(plan(site) !== undefined).toBe(isNeeded);
  });

  it("delivers readings only at a gateway that subscribes", () => {
    const create = plan({ audience: 1, gateways: 2 });
    const [member, other] = ["member", "other"].map((name) => create(new FakeHost({ name })));
    expect([member.isSubscribed("sensors/a"), member.isSubscribed("x"), other.isSubscribed("sensors/a")]).toEqual([
      true,
      false,
      false,
    ]);
  });
});

describe("the note on a report's size", () => {
  /** The PUBLISH takes 29 bytes with QoS 0: 15 of topic, 10 of payload and 4 of header. */
  const sizeNote = (settings = {}, site = {}) =>
    notes({ payload: "binary", ...settings }, site).find((note) => note.includes("PUBLISH"));

  it.each([
    { qos: 0, totalBytes: 29, headerBytes: 4 },
    { qos: 1, totalBytes: 31, headerBytes: 6 },
    { qos: 2, totalBytes: 31, headerBytes: 6 },
  ])("gives $totalBytes bytes with QoS $qos", ({ qos, totalBytes, headerBytes }) => {
    expect(numbersIn(sizeNote({ qos }))).toEqual([totalBytes, 15, 10, headerBytes]);
  });

  it("says whether a report holds a reading or a text", () => {
    expect(sizeNote()).toContain("reading");
    expect(sizeNote({}, { texts: TEXTS })).toContain("text");
  });

  // A single frame or segment is written as a word, and so has no figure.
  it.each([
    { what: "one byte that would add a frame", frameBytes: 29, figures: [1, 2], words: /one frame; 1 byte more/ },
    { what: "20 bytes that would add a frame", frameBytes: 48, figures: [20, 2], words: /bytes more/ },
    { what: "no frame that is 21 bytes away", frameBytes: 49, figures: [], words: /one frame\.$/ },
    { what: "the bytes that would save a frame", frameBytes: 26, figures: [2, 3], words: /bytes less.*one frame/ },
    { what: "the frames after a saving", frameBytes: 12, figures: [3, 5, 2], words: /bytes less/ },
    { what: "several segments", frameBytes: 99, segments: 3, figures: [3], words: /segments/ },
  ])("names $what", ({ frameBytes, segments = 1, figures, words }) => {
    const note = sizeNote(
      {},
      { streamTransport: (bytes: number) => ({ segments, frames: Math.ceil(bytes / frameBytes) }) },
    );
    expect(numbersIn(note).slice(4)).toEqual(figures);
    expect(note).toMatch(words);
  });

  it("is absent if all traffic has destinations", () => {
    expect(sizeNote({}, { addressed: { ...ADDRESSED, isOnlyTraffic: true } })).toBeUndefined();
  });
});

describe("the other notes", () => {
  it.each([
    { settings: { will: "status/{node}" }, mentions: "status/{node}" },
    { settings: { retain: true }, mentions: "later subscribers" },
    { settings: { batch: 7 * S }, mentions: "7 s" },
    { settings: { qos: 1 }, mentions: "PUBACK" },
    { settings: { qos: 2 }, mentions: "cleanSession" },
    { settings: { qos: 2, cleanSession: false }, mentions: "PUBCOMP" },
    { site: { addressed: ADDRESSED }, mentions: "to/{node}" },
    { settings: { only: "urgent" }, site: { texts: TEXTS }, mentions: "1 of the 3" },
  ])("gain one that mentions $mentions where it applies", ({ settings, site, mentions }) => {
    const all = notes(settings, site);
    // There is always one on a report's size, and one on CPU time.
    expect(all).toHaveLength(3);
    expect(all.filter((note) => note.includes(mentions))).toHaveLength(1);
  });

  it("do not mention urgent texts without only: urgent, or advise a persistent session that is already set", () => {
    expect(notes({}, { texts: TEXTS })).toHaveLength(2);
    expect(notes({ qos: 2, cleanSession: false }).join()).not.toContain("cleanSession");
  });
});
