/** Scenario settings of the MQTT baseline. */

import type { InactiveRules } from "../../../../models/base/inactive-rule.ts";
import { DEADBAND_LADDER } from "../../../../models/base/ladder.ts";
import { choice, describe, flag, integer, quantity, type Values } from "../../../../models/base/parameters.ts";
import type { ProtocolSite } from "../../framework/protocol-profile.ts";
import { connectsPerMessage } from "./keep-alive.ts";

/** Settings that every MQTT variant has. */
export const MQTT_PARAMETERS = describe({
  qos: integer({
    tuning: { values: [0, 1], source: "MQTT_QOS_LEVEL_0 and _1 in Contiki-NG's mqtt.h" },
    minimum: 0,
    maximum: 2,
    default: 0,
    doc: "Quality of service: 0 at most once, 1 at least once (PUBACK), 2 exactly once (PUBREC, PUBREL, PUBCOMP; across reconnects only with cleanSession: false).",
    source: "default of mosquitto_pub(1) and Eclipse Paho",
  }),
  keepAlive: quantity("time", {
    // A shorter one finds broken connections sooner. A longer one would weaken the heartbeat.
    tuning: {
      values: [0.25, 1],
      times: "heartbeat",
      start: 1,
      site: { lorawan: false },
      source: "CONNECT carries up to 65,535 s (Contiki-NG's mqtt.h; Eclipse Paho's MQTTSNConnectClient.c)",
    },
    minimum: 0,
    maximum: 65_535_000_000,
    optional: true,
    doc: "After this idle time the client sends PINGREQ; the broker closes the connection after 1.5 times as long. 0 s: off. Default: reporting.silence. A NAT on the path may drop idle TCP mappings after 2 h 4 min (RFC 5382, REQ-5).",
  }),
  cleanSession: flag({
    default: true,
    doc: "Clean Session flag: the broker discards the session when the connection ends.",
    source: "default of MQTT.js, Eclipse Paho and mosquitto_sub(1)",
  }),
  connection: choice(["kept", "brief"], {
    optional: true,
    doc: "kept: a persistent connection; brief: one connection per message, with no reconnect back-off on failure. Default: brief if nodes lose connections while asleep, as in Wi-Fi deep sleep; otherwise kept.",
  }),
  topic: {
    tuning: { values: ["{node}", "sensors/{node}"], start: "{node}", source: "own choice: the application decides" },
    type: "text",
    default: "sensors/{node}",
    doc: "Topic template for publishing; the topic level {node} is replaced by the node name, with #, +, / and % percent-encoded.",
    source: "own choice: a common form",
  },
  retain: flag({
    tuning: {
      values: [false, true],
      start: true,
      site: { sinkOnly: false },
      source: "MQTT_RETAIN_OFF and _ON in Contiki-NG's mqtt.h",
    },
    default: false,
    doc: "RETAIN flag: the broker keeps the last message and status of each node for later subscribers.",
    source: "default of mosquitto_pub(1), Eclipse Paho and MQTT.js",
  }),
  will: {
    type: "one-of",
    doc: "Last will, which notifies subscribers that a node is lost: when its connection breaks, or after 1.5 times its keep-alive.",
    options: [
      choice(["off"], { doc: "No last will." }),
      {
        type: "text",
        doc: "The topic of a node's status, such as sensors/{node}/status: online when it connects, offline as its last will.",
      },
    ],
    default: "off",
    source: "default of mosquitto_pub(1), Eclipse Paho and MQTT.js; payloads from Home Assistant, payload_available",
  },
  payload: choice(["json", "compact", "value", "binary", "code"], {
    tuning: {
      values: ["binary", "compact", "json"],
      start: "binary",
      site: { readings: true },
      source: "own choice: the application decides",
    },
    default: "binary",
    doc: "json: sensor_id, timestamp, value, unit; compact: t and v; value: the bare number, without a time; binary: 6 bytes of time, 4 of value; code (texts only): 6 bytes of time and an index into a shared text table, 1 byte for up to 256 texts, otherwise 2.",
    source: "own choice: as lean as the other protocols' messages",
  }),
  unit: {
    type: "text",
    optional: true,
    doc: "Unit field of the JSON payload. Default: the sensor's.",
  },
  decimals: integer({
    minimum: 0,
    maximum: 15,
    optional: true,
    doc: "Decimal places in text payloads. Default: enough for seven significant digits, as in 50.23187 or 0.1004, and at least two.",
    source:
      "seven: a single-precision number, as sensors' firmware has it, and ArduinoJson writes it (its manual, use_double)",
  }),
  batch: {
    tuning: {
      values: ["off", 0.25, 0.5, 0.75, 0.9],
      times: "latency",
      spends: "latency",
      site: { batchable: true, readings: true },
      source: "own choice: the application decides",
    },
    type: "one-of",
    doc: "Whether readings are batched. A batch is sent when its oldest reading is this old, when it is 512 bytes long, or at once with a reading that enters or leaves an alarm (audience.alarm): fewer messages, but higher latency for other readings.",
    options: [
      choice(["off"], { doc: "Each reading is sent at once." }),
      quantity("time", { doc: "Maximum batching delay.", exclusiveMinimum: 0, maximum: 2_592_000_000_000 }),
    ],
    default: "off",
    source: "own choice: no batching unless requested",
  },
  queueMessages: integer({
    minimum: 1,
    maximum: 65_535,
    default: 32,
    doc: "Queue capacity per node, including unacknowledged messages; further ones are dropped and counted. Messages of QoS 0 leave it for the socket, which holds 2,048 B more.",
    source: "own choice: about 4 KB of RAM",
  }),
  inflightMessages: integer({
    minimum: 1,
    maximum: 65_000,
    default: 20,
    doc: "Maximum QoS 1 or 2 messages in flight (awaiting PUBACK or PUBCOMP).",
    source: "default of max_inflight_messages in mosquitto.conf(5)",
  }),
  responseTimeout: quantity("time", {
    // Behind a slow link, a client with a short timeout gives up each connection before its CONNACK arrives.
    tuning: {
      values: ["30 s", "5 min"],
      start: "5 min",
      site: { lorawan: false },
      source: "connectTimeout in MQTT.js; 5 min is our choice",
    },
    exclusiveMinimum: 0,
    default: "30 s",
    doc: "CONNACK timeout. PINGRESP has until the next keep-alive, if that is later.",
    source: "default of connectTimeout in MQTT.js; Contiki-NG, mqtt.c, for PINGRESP",
  }),
  reconnectMin: quantity("time", {
    exclusiveMinimum: 0,
    default: "1 s",
    doc: "Initial reconnect back-off; doubles with each failure. Half of it is random jitter.",
    source: "default of reconnect_delay_set in Eclipse Paho for Python",
  }),
  reconnectMax: quantity("time", {
    // Behind a slow link, clients that retry every two minutes can keep a queue so full that no handshake ever ends.
    tuning: {
      values: ["120 s", "20 min"],
      start: "20 min",
      site: { lorawan: false },
      source: "reconnect_delay_set in Eclipse Paho for Python; 20 min is our choice",
    },
    exclusiveMinimum: 0,
    default: "120 s",
    doc: "Maximum reconnect back-off.",
    source: "default of reconnect_delay_set in Eclipse Paho for Python",
  }),
  port: integer({
    minimum: 1,
    maximum: 65_535,
    default: 1883,
    doc: "TCP port of the broker.",
    source: "IANA service name and port number registry: mqtt",
  }),
});

/** Filters texts by priority. */
export const ONLY_PARAMETER = choice(["urgent"], {
  optional: true,
  doc: "urgent: publish only texts whose priority is in sensor.eventValues, and their all-clears. Default: every sample is published.",
});

/** The deadband. */
export const DELTA_PARAMETER = quantity("sensor", {
  tuning: { ...DEADBAND_LADDER, source: "own choice: the application decides" },
  minimum: 0,
  doc: "Deadband: a sample is published when it differs from the last one published by more than this. For texts, 0 suppresses exact repeats; for windows, see `of`.",
});

export type MqttValues = Values<typeof MQTT_PARAMETERS>;

export const NO_READINGS = "generated traffic carries no readings";
export const SENT_AT_ONCE =
  "a message with destinations (traffic.to) is sent once and at once, over MQTT on their topics";

type PayloadValues = Pick<MqttValues, "unit" | "decimals" | "batch"> & {
  readonly payload: MqttValues["payload"] | "float";
};

/** The rules of the settings that shape a payload, which other protocols share. */
export function inactivePayloadSettings({ payload }: PayloadValues, site: ProtocolSite): InactiveRules<PayloadValues> {
  return [
    [site.hasOnlyTraffic && payload !== "binary", ["payload"], "traffic.size sets the payload"],
    [site.hasOnlyTraffic, ["unit", "decimals"], NO_READINGS],
    [site.hasOnlyDestinations, ["batch"], SENT_AT_ONCE],
    [site.hasWindows, ["unit", "decimals"], "the description of a window consists of whole numbers without a unit"],
    [
      (payload === "float" || payload === "binary") && !site.hasQuantities,
      ["unit", "decimals"],
      `payload: ${payload} has no text`,
    ],
  ];
}

export function inactiveMqttSettings(values: MqttValues, site: ProtocolSite): InactiveRules<MqttValues> {
  return [
    [values.qos === 0, ["inflightMessages"], "with qos: 0, no message awaits an acknowledgement"],
    [site.hasOnlyDestinations, values.will === "off" ? ["topic", "retain"] : ["topic"], SENT_AT_ONCE],
    ...inactivePayloadSettings(values, site),
    [
      connectsPerMessage(values.connection, site),
      ["keepAlive"],
      "each message has its own connection (connection: brief, the default in Wi-Fi deep sleep)",
    ],
  ];
}
