/** MQTT-SN settings; those shared with MQTT have the same meaning. */
import { describe, type Values } from "../../../base/parameters.ts";
import { DELTA_PARAMETER, MQTT_PARAMETERS } from "../mqtt/settings.ts";

const { keepAlive, topic, payload, unit, decimals, batch, queueMessages, reconnectMin, reconnectMax } = MQTT_PARAMETERS;

export const MQTT_SN_PARAMETERS = describe({
  qos: {
    type: "integer",
    minimum: -1,
    maximum: 1,
    default: 0,
    doc: "Quality of service: −1 without a connection, on topics that the gateway knows beforehand; 0 at most once; 1 at least once.",
    source: "as MQTT's here",
  },
  delta: { ...DELTA_PARAMETER, optional: true, doc: `${DELTA_PARAMETER.doc} Left out: every sample is published.` },
  sleep: {
    type: "one-of",
    doc: "Whether a client falls asleep when it has nothing to do. The gateway then keeps its messages until it asks for them, after this time.",
    options: [
      { type: "choice", doc: "A client stays awake; its radio may sleep all the same.", options: ["off"] },
      { type: "quantity", dimension: "time", doc: "How long it sleeps.", minimum: 1_000_000, maximum: 65_000_000_000 },
    ],
    default: "off",
    source: "own choice: a radio that listens in intervals is always in reach",
  },
  keepAlive,
  topic,
  payload,
  unit,
  decimals,
  batch,
  queueMessages,
  retryAfter: {
    type: "quantity",
    dimension: "time",
    exclusiveMinimum: 0,
    default: "10 s",
    doc: "How long an answer may take before the request is repeated.",
    source: "MQTT-SN 1.2 §7.2: T_retry of 10 to 15 s",
  },
  retries: {
    type: "integer",
    minimum: 0,
    maximum: 100,
    default: 3,
    doc: "How often a request is repeated before the connection counts as lost.",
    source: "MQTT-SN 1.2 §7.2: N_retry of 3 to 5",
  },
  reconnectMin,
  reconnectMax,
});

export type MqttSnValues = Values<typeof MQTT_SN_PARAMETERS>;
