/** Captures as Wireshark reads them: an independent check of the writer, and of the simulator's encoders. */

import { appendFileSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { fragment } from "../../../sim/net/sixlowpan/fragmentation.ts";
import { compress } from "../../../sim/net/sixlowpan/iphc.ts";
import { CaptureWriter } from "../../../src/features/capture/capture-writer.ts";
import { ENCODERS } from "../../../src/features/capture/encapsulations.ts";
import { StandInFinder } from "../../../src/features/capture/stand-ins.ts";
import { observing } from "../../../src/run/phases/observers.ts";
import { hasKind, ifKind } from "../../support/kinds.ts";
import { runText } from "../../support/scenarios.ts";
import { HAS_TSHARK, readFields } from "../../support/tshark.ts";

const folder = mkdtempSync(join(tmpdir(), "resonance-capture-"));
afterAll(() => rmSync(folder, { recursive: true }));

const line = (spacing, board = "nrf52840") =>
  `nodes: { count: 3, board: ${board}, placement: { kind: line, spacing: ${spacing}, gateway: end } }\nchannel: { environment: factory }`;
const wpan = (settings = "listening: always-on") => `${line("65 m")}\nradio: { kind: ieee802154, ${settings} }`;
const lora = (settings) => `${line("300 m", "rak4631")}\nradio: { kind: lora, region: eu868, ${settings} }`;
const WIFI = `${line("3 m", "esp32")}\nradio: wifi`;
const GRAPH = "nodes: { count: 3 }\ntopology: { kind: line }";
const SLEEPY = wpan("listening: always-on, leaves: sleepy-leaf");
const MESH = lora("preset: ShortFast, retries: 1");

// JSON needs fragments, and shows whether a payload is readable.
const [MQTT_JSON, COAP_JSON] = ["mqtt", "coap"].map((kind) => `${kind}: { payload: json }`);

/** Name → network, protocol and selection. */
const CASES = {
  mqtt: [wpan(), MQTT_JSON],
  coap: [SLEEPY, COAP_JSON],
  strobes: [wpan("listening: { kind: lpl, interval: 31 ms }"), "mqtt"],
  rpl: [`${wpan()}\nrouting: rpl`, "coap"],
  secured: [`${SLEEPY}\nsecurity: link`, COAP_JSON],
  tls: [`${wpan()}\nsecurity: tls`, MQTT_JSON],
  dtls: [`${wpan()}\nsecurity: tls`, COAP_JSON],
  babble: [`${wpan()}\nfaults: [{ kind: babbling, who: [node-1], at: 10 s, for: 5 s, interval: 1 s }]`, "send-all"],
  lorawan: [lora("preset: DR5"), "lorawan: { confirmed: true }"],
  ...(hasKind("meshtastic") && { meshtastic: [MESH, "meshtastic"], meshcore: [MESH, "meshcore"] }),
  loraIp: [MESH, COAP_JSON],
  loraSecured: [`${MESH}\nsecurity: link\nrouting: rpl`, COAP_JSON],
  graph: [GRAPH, "mqtt"],
  graphSecured: [`${GRAPH}\nsecurity: link`, "coap"],
  graphTls: [`${GRAPH}\nsecurity: tls`, MQTT_JSON],
  wifi: [WIFI, "mqtt"],
  espNow: [WIFI, "send-all"],
  ble: [`${line("3 m")}\nradio: ble`, "send-all"],
  window: [wpan(), MQTT_JSON, { fromUs: 30e6, untilUs: 60e6 }],
  view: [`${wpan()}\nfaults: [{ kind: jammed, who: [node-1], at: 30 s, for: 30 s }]`, "mqtt", { nodes: ["node-1"] }],
  loraView: [lora("preset: DR5"), "lorawan", { nodes: ["gateway"] }],
  mqttSn: [wpan(), "mqtt-sn"],
};
const WHOLE = Object.keys(CASES).filter((name) => CASES[name][2] === undefined);
const WPAN = ["mqtt", "coap", "mqttSn", "strobes", "rpl", "secured", "tls", "dtls", "babble"];

const scenarioText = (network, protocol) => `title: capture
seed: capture
duration: 100 s
${network}
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: sink
protocols: { ${protocol} }`;

/** Runs a case into a capture file, and records the events passed to the writer. */
function capture(name) {
  const [network, protocol, selection = {}] = CASES[name];
  const file = join(folder, `${name}.pcapng`);
  const events = { frame: [], reception: [], drop: [] };
  let writer = null;
  const observe = observing((context) => {
    writer = new CaptureWriter(file, context, selection, network.includes("security: tls"));
    const pass = (kind) => (event) => {
      events[kind].push(event);
      writer[kind](event);
    };
    return { frame: pass("frame"), reception: pass("reception"), drop: pass("drop"), end: () => writer.end() };
  });
  const [result] = Object.values(runText(scenarioText(network, protocol), [], { observe }).protocols);
  return { file, events, result, written: writer.packets };
}

const FIELDS =
  `frame.section_number frame.len frame.cap_len frame.time_epoch frame.interface_name frame.comment frame.protocols
  frame.packet_flags_direction _ws.malformed wpan.frame_type wpan.seq_no wpan.fcs wpan.fcs_ok wpan.security wpan.src16 wpan.ack_request wpan.cmd
  wpan-tap.rss 6lowpan.frag.size ipv6.plen udp.dstport udp.length udp.checksum.status tcp.len tcp.checksum.status mqtt.msgtype
  loratap.channel.frequency loratap.channel.sf loratap.rssi.packet loratap.syncword lorawan.mhdr.mtype lorawan.fhdr.fcnt
  wlan.fc.type_subtype btle.advertising_header.pdu_type btle.access_address`.split(/\s+/);
const OPTIONS = [
  "6lowpan.context0:2001:db8::/64",
  "udp.check_checksum:TRUE",
  "tcp.check_checksum:TRUE",
  "tcp.analyze_sequence_numbers:FALSE",
  "tcp.desegment_tcp_streams:FALSE",
].flatMap((option) => ["-o", option]);

const [BAD, GOOD] = ["0", "1"];
const checksumOf = (packet) => packet["udp.checksum.status"] + packet["tcp.checksum.status"];
const isFaulty = (packet) =>
  packet["_ws.malformed"] !== "" || packet["wpan.fcs_ok"] === BAD || checksumOf(packet) === BAD;
const isWhole = (packet) => packet["frame.cap_len"] === packet["frame.len"];
const cutBytes = (packet) => packet["frame.len"] - packet["frame.cap_len"];
const timeUs = (packet) => Math.round(packet["frame.time_epoch"] * 1e6);
const has = (protocol) => (packet) => packet["frame.protocols"].split(":").includes(protocol);

describe.skipIf(!HAS_TSHARK)("tshark", () => {
  const runs = {};
  const packets = {};

  // Concatenated captures are one file of several sections, which saves starting tshark for each.
  // Version 4.0 names interfaces correctly only in the first section.
  function readTogether(files, udpDissector) {
    const all = join(folder, `${udpDissector}.all`);
    for (const bytes of Object.values(files)) appendFileSync(all, bytes);
    const rows = readFields(all, FIELDS, [...OPTIONS, "-d", `udp.port==61617,${udpDissector}`]);
    for (const [i, name] of Object.keys(files).entries())
      packets[name] = rows.filter((row) => Number(row["frame.section_number"]) === i + 1);
  }

  beforeAll(() => {
    for (const name of Object.keys(CASES)) runs[name] = capture(name);
    const { mqttSn, view, ...files } = Object.fromEntries(
      Object.entries(runs).map(([name, { file }]) => [name, readFileSync(file)]),
    );
    const damaged = (name) => Buffer.from(files[name].toString("latin1").replace("sensors/", "sensorz/"), "latin1");
    readTogether({ ...files, damagedFrame: damaged("mqtt"), damagedPacket: damaged("graph") }, "coap");
    readTogether({ view, mqttSn }, "mqttsn");
  }, 120_000);

  it.each(WHOLE)("%s: reads every frame that the metrics count, in time order", (name) => {
    const { result, written, events } = runs[name];
    expect(written).toBeGreaterThan(0);
    expect([packets[name].length, written]).toEqual([result.metrics.framesOnAir, result.metrics.framesOnAir]);
    expect(packets[name].map(timeUs)).toEqual(events.frame.map(({ atUs }) => atUs).sort((a, b) => a - b));
  });

  it("names the sender as the interface", () => {
    const names = packets.mqtt.map((packet) => packet["frame.interface_name"]);
    expect(names).toEqual(runs.mqtt.events.frame.map(({ sender }) => sender));
  });

  it.each([
    ...WPAN.map((name) => [name, 6]),
    ...["lorawan", ...ifKind("meshtastic", "meshtastic"), "loraIp", "loraSecured"].map((name) => [name, -15]),
    ["ble", -4],
    ["espNow", 0],
  ])("%s: each frame length matches its on-air length, up to %i bytes of PHY or capture header", (name, offset) => {
    const lengths = packets[name].map((packet) => Number(packet["frame.len"]) + offset);
    expect(lengths).toEqual(runs[name].events.frame.map(({ onAirBytes }) => onAirBytes));
    expect(lengths.reduce((a, b) => a + b)).toBe(runs[name].result.metrics.bytesOnAir);
  });

  it.each(WHOLE.filter((name) => name !== "lorawan"))("%s: finds nothing malformed and no bad checksum", (name) => {
    expect(packets[name].filter(isFaulty)).toEqual([]);
  });

  it.each(["damagedFrame", "damagedPacket"])("%s: detects one corrupted byte", (name) => {
    expect(packets[name].filter(isFaulty).length).toBeGreaterThan(0);
  });

  it.each([
    ["mqtt", "mqtt"],
    ["coap", "coap"],
    ["mqttSn", "mqttsn"],
    ["graph", "mqtt"],
    ["graphSecured", "coap"],
    ["wifi", "mqtt"],
  ])("%s: decodes %s, and verifies every checksum", (name, protocol) => {
    expect(packets[name].filter(has(protocol)).length).toBeGreaterThanOrEqual(9);
    expect(new Set(packets[name].filter(has("ipv6")).map(checksumOf))).toEqual(new Set([GOOD]));
    for (const packet of packets[name].filter(has("wpan"))) expect(packet["wpan.fcs"]).not.toBe("");
  });

  it("has forwarded frames, fragments, retries, polls and strobes among its cases", () => {
    const frames = (name) => runs[name].events.frame;
    expect(frames("mqtt").some(({ sender, destination }) => ![sender, destination].includes("gateway"))).toBe(true);
    expect(packets.mqtt.some((packet) => packet["6lowpan.frag.size"] !== "")).toBe(true);
    expect(frames("mqtt").some(({ attempt }) => attempt > 1)).toBe(true);
    expect(packets.coap.some((packet) => Number(packet["wpan.cmd"]) === 4)).toBe(true);
    expect(frames("strobes").some(({ copy }) => copy > 0)).toBe(true);
  });

  it.each(["mqtt", "coap", "strobes"])("%s: an ACK has the sequence number of its addressee's last frame", (name) => {
    const last = new Map();
    let acks = 0;
    for (const [i, packet] of packets[name].entries()) {
      const { sender, destination } = runs[name].events.frame[i];
      if (Number(packet["wpan.frame_type"]) !== 2) last.set(sender, packet);
      else {
        expect(last.get(destination)).toMatchObject({ "wpan.seq_no": packet["wpan.seq_no"], "wpan.ack_request": "1" });
        acks++;
      }
    }
    expect(acks).toBeGreaterThan(10);
    expect(new Set(packets[name].map((packet) => packet["wpan.seq_no"])).size).toBeGreaterThan(5);
  });

  it("decodes LoRaWAN uplinks with their channel and counter", () => {
    const isUplink = (_, i) => !runs.lorawan.events.frame[i].lora.isDownlink;
    const uplinks = packets.lorawan.filter(isUplink);
    expect(uplinks.filter(isFaulty)).toEqual([]);
    const fields = ["lorawan.mhdr.mtype", "loratap.channel.frequency", "loratap.channel.sf", "lorawan.fhdr.fcnt"];
    expect(uplinks.map((packet) => fields.map((field) => Number(packet[field])))).toEqual(
      runs.lorawan.events.frame.filter(isUplink).map(({ lora, payload }) => [4, lora.frequencyHz, 7, payload[6]]),
    );
    expect(uplinks.length).toBeGreaterThanOrEqual(9);
    if (hasKind("meshtastic")) expect(packets.meshtastic.filter(has("lorawan"))).toEqual([]);
  });

  it.each(WHOLE)("%s: a truncated packet has a comment, and no run of zeros stands in for content", (name) => {
    for (const packet of packets[name]) if (!isWhole(packet)) expect(packet["frame.comment"]).not.toBe("");
    if (!name.startsWith("mesh")) expect(readFileSync(runs[name].file).includes(Buffer.alloc(16))).toBe(false);
  });

  it("truncates RPL and DTLS after the UDP header, and TLS after the record header", () => {
    const rpl = packets.rpl.filter((packet) => packet["udp.dstport"] === "61618");
    const dtls = packets.dtls.filter(has("udp"));
    const tls = packets.graphTls.filter((packet) => packet["tcp.len"] > 0);
    for (const some of [rpl, dtls, tls]) expect(some.length).toBeGreaterThan(0);
    for (const packet of [...rpl, ...dtls]) expect(cutBytes(packet)).toBe(packet["udp.length"] - 8 + 2);
    for (const packet of tls) expect(cutBytes(packet)).toBe(packet["tcp.len"] - 5);
    expect(packets.rpl.filter(has("coap")).every(isWhole)).toBe(true);
  });

  it("contains no plaintext of encrypted payloads", () => {
    const showsText = (name) => readFileSync(runs[name].file).includes('"value"');
    expect(["mqtt", "coap", "loraIp"].filter(showsText)).toHaveLength(3);
    expect(["tls", "dtls", "graphTls", "secured", "loraSecured"].filter(showsText)).toEqual([]);
    for (const packet of packets.secured.filter((packet) => packet["frame.len"] > 5))
      expect(packet).toMatchObject({ "wpan.security": "1", "frame.cap_len": "10" });
  });

  it("identifies ESP-NOW and BLE frames by their headers", () => {
    const values = (name, field) => new Set(packets[name].map((packet) => Number(packet[field])));
    expect(values("espNow", "wlan.fc.type_subtype")).toEqual(new Set([0x0d, 0x1d]));
    expect(values("ble", "btle.access_address")).toEqual(new Set([0x8e89bed6]));
    expect(values("ble", "btle.advertising_header.pdu_type")).toEqual(new Set([2]));
  });

  it("selects a time window", () => {
    const expected = packets.mqtt.map(timeUs).filter((us) => us >= 30e6 && us < 60e6);
    expect(expected.length).toBeGreaterThan(0);
    expect(packets.window.map(timeUs)).toEqual(expected);
  });

  it("shows what a node sends, receives and drops, with signal strengths and causes", () => {
    const { frame, reception, drop } = runs.view.events;
    const inDirection = (direction) =>
      packets.view.filter((one) => Number(one["frame.packet_flags_direction"]) === direction);
    const received = reception.filter(({ receiver }) => receiver === "node-1");
    expect(new Set(packets.view.map((packet) => packet["frame.interface_name"]))).toEqual(new Set(["node-1"]));
    expect(inDirection(1).map(timeUs)).toEqual(received.map(({ atUs }) => atUs));
    expect(inDirection(1).filter(isFaulty)).toEqual([]);
    for (const [i, { rssiDbm, outcome }] of received.entries()) {
      expect(Number(inDirection(1)[i]["wpan-tap.rss"])).toBeCloseTo(rssiDbm, 2);
      expect(inDirection(1)[i]["frame.comment"].includes(outcome)).toBe(outcome !== "received");
    }
    const sent = frame.filter(({ sender }) => sender === "node-1");
    const missed = reception.filter((one) => one.outcome !== "received" && sent.includes(one.frame));
    expect(inDirection(2).map(timeUs)).toEqual(sent.map(({ atUs }) => atUs));
    for (const one of missed) expect(inDirection(2)[sent.indexOf(one.frame)]["frame.comment"]).toContain(one.outcome);
    const dropped = drop.filter(({ node }) => node === "node-1").map(({ outcome }) => expect.stringContaining(outcome));
    expect(inDirection(0).map((packet) => packet["frame.comment"])).toEqual(dropped);
    for (const some of [missed, dropped, received.filter(({ outcome }) => outcome !== "received")])
      expect(some.length).toBeGreaterThan(0);
  });

  it.each([["lorawan", 0x34], ["loraIp", 0], ...ifKind("meshtastic", ["meshtastic", 0x2b], ["meshcore", 0x12])])(
    "%s has the sync word %i",
    (name, word) => {
      expect(new Set(packets[name].map((packet) => Number(packet["loratap.syncword"])))).toEqual(new Set([word]));
    },
  );

  it("puts a LoRa receiver's signal strength into LoRaTap", () => {
    const expected = runs.loraView.events.reception.map(({ rssiDbm }) => Math.round(rssiDbm + 139));
    expect(expected.length).toBeGreaterThan(0);
    expect(packets.loraView.map((packet) => Number(packet["loratap.rssi.packet"]))).toEqual(expected);
  });

  it("comments on each LoRa packet whose RSSI Wireshark shows as 116 dBm", () => {
    for (const packet of [...packets.lorawan, ...packets.loraSecured, ...packets.loraView])
      expect(packet["frame.comment"].includes("116 dBm")).toBe(packet["loratap.rssi.packet"] === "255");
  });
});

describe("placeholders for unmodelled content", () => {
  const fragmentsTo = (port, tag) => {
    const packet = { kind: "udp", source: 2, destination: 1, hopLimit: 64, sourcePort: port, destinationPort: port };
    return fragment(compress({ ...packet, payload: new Uint8Array(100) }, 2, 1), 51, tag).map((payload) => ({
      ...{ type: "data", payloadFormat: "6lowpan", sender: "a", securityBytes: 0, payload },
      ...{ senderAddress: 2, destinationAddress: 1, onAirBytes: 60 },
    }));
  };

  it("cover all fragments of an RPL message, but not those of a later packet with the same tag", () => {
    const finder = new StandInFinder(false);
    const bytesIn = (frames) => frames.reduce((sum, frame) => sum + (finder.find(frame)?.bytes ?? 0), 0);
    expect([fragmentsTo(61618, 7), fragmentsTo(61617, 7)].map(bytesIn)).toEqual([100, 0]);
  });

  it("replace the whole of a fragment or an ACK on a user-defined radio", () => {
    const [first, second] = fragmentsTo(61617, 0);
    for (const frame of [first, second, { ...first, type: "ack", payload: new Uint8Array(0) }])
      expect(ENCODERS.opaque(frame, undefined, {})).toMatchObject({ data: { length: 0 }, length: 60 });
  });
});

describe("the writer", () => {
  it.each(["coap", "strobes", "lorawan"])(
    "%s: leaves digest and metrics unchanged, and writes the same bytes every time",
    (name) => {
      const { result, file } = capture(name);
      const bytes = readFileSync(file);
      const [plain] = Object.values(runText(scenarioText(...CASES[name])).protocols);
      expect(result).toEqual(plain);
      expect(readFileSync(capture(name).file).equals(bytes)).toBe(true);
    },
  );

  it("streams to disk, keeps timestamps beyond 32 bits, and comments on a loss across write batches", () => {
    const file = join(folder, "long.pcapng");
    const writer = new CaptureWriter(file, { protocol: "long" }, {}, false);
    const template = { ...capture("lorawan").events.frame[0], payload: new Uint8Array(50_000), onAirBytes: 50_000 };
    let previous = null;
    for (let i = 0; i < 200; i++) {
      const frame = { ...template, destination: "Küche", atUs: 2 ** 40 + i };
      writer.frame(frame);
      if (previous) writer.reception({ frame: previous, receiver: "Küche", outcome: "collision", atUs: frame.atUs });
      previous = frame;
    }
    expect(statSync(file).size).toBeGreaterThan(150 * 50_000);
    writer.end();
    writer.close();
    const bytes = readFileSync(file);
    const found = [];
    for (let at = 0; at < bytes.length; at += bytes.readUInt32LE(at + 4)) {
      const block = bytes.subarray(at, at + bytes.readUInt32LE(at + 4));
      if (block.readUInt32LE(0) === 6)
        found.push([block.readUInt32LE(12), block.readUInt32LE(16), block.includes("Küche")]);
    }
    expect(found).toEqual(Array.from({ length: 200 }, (_, i) => [256, i, i < 199]));
  });
});
