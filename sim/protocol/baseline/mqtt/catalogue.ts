/** Protocol definitions for `mqtt` and `mqtt-deadband`, with their notes for the user. */
import { describe } from "../../../base/parameters.ts";
import { type Facts, FORWARDING_COUNTERS, OVERFLOW_COUNTER } from "../../mesh/facts.ts";
import { defineProtocol, type ProtocolContext } from "../../mesh/protocol-model.ts";
import { batchNotes, everySampleHeartbeat } from "../batch.ts";
import { withLorawanFallback } from "../lorawan/mqtt-behind.ts";
import { deadbandNotes } from "../report-rule.ts";
import { urgentOnlyNotes, urgentFilter } from "./only-urgent.ts";
import { buildMqttProtocol } from "./protocol.ts";
import { reportSizeNote } from "./report-note.ts";
import { DELTA_PARAMETER, MQTT_PARAMETERS, type MqttValues, ONLY_PARAMETER } from "./settings.ts";
import { planKeepAlive, heartbeatGuarantees } from "./sign-of-life.ts";

const SOURCE = 'OASIS Standard "MQTT Version 3.1.1", 29 October 2014';

const { duplicate, malformed } = FORWARDING_COUNTERS;
const MQTT_COUNTERS: Facts = { duplicate, malformed, ...OVERFLOW_COUNTER };

/** Every sample is published. */
export const mqtt = defineProtocol({
  summary: "MQTT 3.1.1 over TCP to a broker at the gateway; every sample is published.",
  source: SOURCE,
  parameters: describe({ ...MQTT_PARAMETERS, only: ONLY_PARAMETER }),
  build: (values, context) => buildMqttProtocol(values, undefined, context, urgentFilter(values, context)),
  notes: (values, context) => [...urgentOnlyNotes(values.only, context), ...commonNotes(values, context)],
  signsOfLife: (values, context) => [
    ...(values.only === undefined ? [everySampleHeartbeat(values.batch)] : []),
    ...heartbeatGuarantees(planKeepAlive(values, context)),
  ],
  carriesTexts: true,
  facts: MQTT_COUNTERS,
});

/** Send-on-delta: the usual way to save MQTT messages. */
export const mqttDeadband = defineProtocol({
  summary: "MQTT 3.1.1 that publishes a sample only when it differs from the last one published by more than delta.",
  source: SOURCE,
  parameters: describe({ ...MQTT_PARAMETERS, delta: DELTA_PARAMETER }),
  build: (values, context) => buildMqttProtocol(values, values.delta, context),
  notes: (values, context) => [...deadbandNotes(values.delta, context), ...commonNotes(values, context)],
  signsOfLife: (values, context) => heartbeatGuarantees(planKeepAlive(values, context)),
  carriesTexts: true,
  facts: MQTT_COUNTERS,
});

/** The protocols by scenario name. */
export const MQTT_PROTOCOLS = {
  mqtt: withLorawanFallback(mqtt, () => undefined),
  "mqtt-deadband": withLorawanFallback(mqttDeadband, ({ delta }) => delta),
} as const;

function commonNotes(values: MqttValues, context: ProtocolContext): string[] {
  const notes = [
    reportSizeNote(values, context),
    "The processor's work for composing a message (JSON, MQTT, TCP) is not counted; its bytes and airtime are.",
  ];
  notes.push(...batchNotes(values.batch, context));
  if (values.will !== "off")
    notes.push(
      `The broker publishes on ${values.will} when a node's connection broke or was silent for too long; nodes publish there when they are back.`,
    );
  if (values.retain) notes.push("The broker keeps each node's last message for later subscribers.");
  if (values.qos === 1) notes.push("QoS 1: every message is acknowledged by the broker with a PUBACK of 4 bytes.");
  return notes;
}
