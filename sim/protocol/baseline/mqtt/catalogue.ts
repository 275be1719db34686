/** Protocol definitions for `mqtt` and `mqtt-deadband`, with their notes for the user. */

import { describe } from "../../../../models/base/parameters.ts";
import { CROWDED_OUT_COUNTER, type Facts, FORWARDING_COUNTERS, OVERFLOW_COUNTER } from "../../framework/counters.ts";
import { defineProtocol, type ProtocolContext, ProtocolSettingError } from "../../framework/protocol-model.ts";
import { DEADBAND_FILTER, type ProtocolProfile } from "../../framework/protocol-profile.ts";
import { batchNotes, everySampleHeartbeat } from "../batch.ts";
import { withLorawanFallback } from "../lorawan/mqtt-over-lorawan.ts";
import { encodeReadings, resolvePayloadFormat, typicalReading } from "../payload.ts";
import { deadbandNotes } from "../report-rule.ts";
import { REPEAT_PARAMETERS } from "../text-repeats.ts";
import { DEADBAND_PARAMETERS, deadbandUsage, LABELS_OVER_MQTT, MISPLACED_MARGIN } from "../window-codec.ts";
import { buildMqttProtocol } from "./build-protocol.ts";
import { encodePacket } from "./codec.ts";
import { DESTINATION_COUNTERS, destinationNotes } from "./destination-topics.ts";
import { heartbeatGuarantees, planKeepAlive } from "./keep-alive.ts";
import { DELTA_PARAMETER, inactiveMqttSettings, MQTT_PARAMETERS, type MqttValues, ONLY_PARAMETER } from "./settings.ts";
import { TopicTemplate } from "./topic.ts";

// `only: urgent` publishes only texts of urgent priority, like a syslog filter.

type OnlySetting = "urgent" | undefined;

type OnlyValues = Parameters<typeof planKeepAlive>[0] & { readonly only: OnlySetting };

/**
 * The texts that `only` lets pass, or `undefined`.
 * @throws ProtocolSettingError if texts have no priority, or heartbeats would repeat the last one
 */
function urgentTexts(values: OnlyValues, context: ProtocolContext): ReadonlySet<number> | undefined {
  if (values.only === undefined) return undefined;
  const urgent = context.texts?.urgent;
  if (urgent === undefined)
    throw new ProtocolSettingError(
      "nodes cannot identify which samples are urgent",
      ["only"],
      "set sensor.event to the priority column, and sensor.eventValues to the values that count as events",
    );
  if (planKeepAlive(values, context).silenceUs !== undefined)
    throw new ProtocolSettingError(
      "heartbeats here repeat a node's last message, which would be a stale alarm",
      ["only"],
      "write will: sensors/{node}/status, so that the broker reports which nodes are alive",
    );
  return urgent;
}

function urgentOnlyNotes(only: OnlySetting, { texts }: Pick<ProtocolContext, "texts">): readonly string[] {
  if (only === undefined || texts?.urgent === undefined) return [];
  const { size } = texts.urgent;
  return [
    `Only the texts with an event priority (${size} of the ${texts.texts.length} distinct texts) and their all-clears are published.`,
  ];
}

// Size and frame count of a typical report; a few bytes often decide half the traffic.

/** A size change that a name or unit could easily cause. */
const NEAR_BYTES = 20;

type ReportValues = Pick<MqttValues, "topic" | "payload" | "decimals" | "unit" | "qos">;

/** Describes the PUBLISH that carries one reading. */
function reportSizeNote(values: ReportValues, context: ProtocolContext): string {
  const reading = typicalReading(context);
  const template = TopicTemplate.parse(values.topic);
  const name = typeof template === "string" ? values.topic : template.topicFor(reading.origin);
  const body = encodeReadings([reading], resolvePayloadFormat(values, context));
  const qos = values.qos === 0 ? 0 : 1;
  const bytes = encodePacket({ cmd: "publish", topic: name, payload: body, qos, dup: false, messageId: qos }).length;
  const topic = new TextEncoder().encode(name).length;
  const payload = body.length;
  const header = bytes - topic - payload;
  const sentence = `A report of one ${context.signal !== undefined ? "window" : context.texts === undefined ? "reading" : "text"} is a PUBLISH of about ${bytes} bytes: ${topic} of topic, ${payload} of payload and ${header} of header`;
  if (context.streamTransport === undefined) return `${sentence}.`;
  const { segments, frames } = context.streamTransport(bytes);
  const segmentsText =
    segments === 1 ? "one TCP segment" : `${segments} TCP segments, each acknowledged before the next,`;
  return `${sentence}. It travels as ${segmentsText} in ${formatFrames(frames)}${formatFrameBoundary(bytes, context.streamTransport)}.`;
}

/** Describes the frames that a few bytes less would save, or a few more would cost. */
function formatFrameBoundary(bytes: number, streamCost: NonNullable<ProtocolContext["streamTransport"]>): string {
  const { frames } = streamCost(bytes);
  const steps = Array.from({ length: Math.min(NEAR_BYTES, bytes - 1) }, (_, i) => i + 1);
  const fewer = steps.find((step) => streamCost(bytes - step).frames < frames);
  if (fewer !== undefined)
    return `; ${formatBytes(fewer)} less topic or payload would fit in ${formatFrames(streamCost(bytes - fewer).frames)}`;
  const more = steps.find((step) => streamCost(bytes + step).frames > frames);
  return more === undefined
    ? ""
    : `; ${formatBytes(more)} more would take ${formatFrames(streamCost(bytes + more).frames)}`;
}

function formatFrames(count: number): string {
  return count === 1 ? "one frame" : `${count} frames`;
}

function formatBytes(count: number): string {
  return count === 1 ? "1 byte" : `${count} bytes`;
}

const SOURCE = 'OASIS Standard "MQTT Version 3.1.1", 29 October 2014';

const { duplicate, malformed } = FORWARDING_COUNTERS;
const MQTT_COUNTERS: Facts = {
  duplicate,
  malformed,
  ...OVERFLOW_COUNTER,
  ...CROWDED_OUT_COUNTER,
  "not-retained": "the broker passed a message on, but its store of retained messages was full",
  ...DESTINATION_COUNTERS,
};

const MQTT_PROFILE: ProtocolProfile = { side: "MQTT", transport: "tcp", sendsPings: true };

/** Every sample is published. */
export const mqtt = defineProtocol({
  summary: "MQTT 3.1.1 over TCP to a broker at the gateway; every sample is published.",
  source: SOURCE,
  parameters: describe({ ...MQTT_PARAMETERS, only: ONLY_PARAMETER }),
  profile: MQTT_PROFILE,
  route: () => "ip",
  inactiveSettings: inactiveMqttSettings,
  misplacedKeys: {
    of: "use mqtt-deadband; mqtt sends every window",
    delta: "use mqtt-deadband; mqtt sends every sample",
    margin: LABELS_OVER_MQTT,
  },
  build: (values, context) => buildMqttProtocol(values, undefined, context, urgentTexts(values, context)),
  notes: (values, context) => [
    ...urgentOnlyNotes(values.only, context),
    ...deadbandNotes({}, context),
    ...commonNotes(values, context),
  ],
  heartbeats: (values, context) => [
    ...(values.only === undefined ? [everySampleHeartbeat(values.batch)] : []),
    ...heartbeatGuarantees(planKeepAlive(values, context)),
  ],
  carriesTexts: true,
  carriesWindows: true,
  carriesTraffic: true,
  carriesDestinations: true,
  facts: MQTT_COUNTERS,
});

/** Send-on-delta: the usual way to save MQTT messages. */
export const mqttDeadband = defineProtocol({
  summary: "MQTT 3.1.1 that publishes a sample only when it differs from the last one published by more than delta.",
  source: SOURCE,
  parameters: describe({ ...MQTT_PARAMETERS, delta: DELTA_PARAMETER, ...REPEAT_PARAMETERS, ...DEADBAND_PARAMETERS }),
  profile: { ...MQTT_PROFILE, filter: DEADBAND_FILTER },
  route: () => "ip",
  usage: deadbandUsage,
  inactiveSettings: inactiveMqttSettings,
  misplacedKeys: MISPLACED_MARGIN,
  build: (values, context) => buildMqttProtocol(values, values.delta, context),
  notes: (values, context) => [...deadbandNotes(values, context), ...commonNotes(values, context)],
  heartbeats: (values, context) => heartbeatGuarantees(planKeepAlive(values, context)),
  carriesTexts: true,
  carriesWindows: true,
  carriesDestinations: true,
  facts: MQTT_COUNTERS,
});

/** The protocols by scenario name. */
export const MQTT_PROTOCOLS = {
  mqtt: withLorawanFallback(mqtt, () => undefined),
  "mqtt-deadband": withLorawanFallback(mqttDeadband, ({ delta }) => delta),
} as const;

function commonNotes(values: MqttValues, context: ProtocolContext): string[] {
  const notes = [
    ...(context.addressed?.isOnlyTraffic ? [] : [reportSizeNote(values, context)]),
    ...destinationNotes(context),
    "CPU time to compose a message (JSON, MQTT, TCP) is not counted; its bytes and airtime are.",
  ];
  notes.push(...batchNotes(values.batch, context));
  if (values.will !== "off")
    notes.push(
      `The broker publishes on ${values.will} when a node's connection breaks or times out; nodes publish there when they reconnect.`,
    );
  if (values.retain) notes.push("The broker keeps each node's last message for later subscribers.");
  if (values.qos === 1) notes.push("QoS 1: every message is acknowledged by the broker with a PUBACK of 4 bytes.");
  if (values.qos === 2)
    notes.push(
      `QoS 2: every message is followed by PUBREC, PUBREL and PUBCOMP, of 4 bytes each.${values.cleanSession ? " Exactly-once delivery across reconnects needs cleanSession: false." : ""}`,
    );
  return notes;
}
