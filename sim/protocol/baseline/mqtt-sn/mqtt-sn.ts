/** MQTT-SN protocol definition and settings: MQTT for sensors, over UDP. */
import type { Protocol } from "../../../host.ts";
import { FORWARDING_COUNTERS, OVERFLOW_COUNTER } from "../../mesh/facts.ts";
import {
  defineProtocol,
  type ProtocolContext,
  ProtocolSettingError,
  type SignOfLife,
} from "../../mesh/protocol-model.ts";
import { rateLimitSettings, defaultHeartbeatUs } from "../../mesh/report-pace.ts";
import { batchNotes, batchUs, everySampleHeartbeat } from "../batch.ts";
import { checkGateways, subscriberPredicate } from "../mqtt/audience.ts";
import { type KeepAlivePlan, planKeepAlive, heartbeatGuarantees } from "../mqtt/sign-of-life.ts";
import { TopicTemplate } from "../mqtt/topic-template.ts";
import { NumericIds } from "../name-numbers.ts";
import { encodeReadings } from "../payload.ts";
import { deadbandNotes, reportingWork } from "../report-rule.ts";
import { typicalReading, resolvePayloadFormat } from "../written-as.ts";
import type { SnClientSettings } from "./client-port.ts";
import { SnClientNode, SnGatewayNode, type SnNetwork } from "./nodes.ts";
import { encodeSn, type SnQos } from "./packet.ts";
import { MQTT_SN_PARAMETERS, type MqttSnValues } from "./settings.ts";

/** Gateway queue per client; the same as the MQTT broker's. */
const GATEWAY_QUEUE_MESSAGES = 1000;
/** Highest predefined topic ID (MQTT-SN 1.2 §6.3); 0 and 65535 are reserved. */
const TOPIC_ID_MAX = 65_534;

function build(values: MqttSnValues, context: ProtocolContext): Protocol {
  checkGateways("MQTT-SN", context);
  const isSubscriber = subscriberPredicate("MQTT-SN", context);
  const network = buildNetworkConfig(values, context);
  const { filter } = network.reporter.topic;
  const { keepAliveUs } = planSnKeepAlive(values, context);
  const publisher = clientSettings(values, keepAliveUs, undefined);
  const subscriber = clientSettings(values, keepAliveUs, filter);
  return {
    sampleWork: reportingWork(values, context),
    usesDatagrams: true,
    create: (host) =>
      host.isGateway
        ? new SnGatewayNode(host, network)
        : new SnClientNode(host, network, isSubscriber(host.name) ? subscriber : publisher),
    restore: (host, state) =>
      host.isGateway
        ? new SnGatewayNode(host, network, state)
        : new SnClientNode(host, network, isSubscriber(host.name) ? subscriber : publisher, state),
  };
}

function buildNetworkConfig(values: MqttSnValues, context: ProtocolContext): SnNetwork {
  const topic = TopicTemplate.parse(values.topic);
  if (typeof topic === "string") throw new ProtocolSettingError(topic, ["topic"], "write sensors/{node}");
  const format = resolvePayloadFormat(values, context);
  const { silenceUs } = planSnKeepAlive(values, context);
  const reporter = {
    qos: 0,
    topic,
    format,
    delta: values.delta,
    batchUs: batchUs(values),
    silenceUs,
    pace: rateLimitSettings(context, values.delta === undefined ? "samples" : "changes"),
  } as const;
  const { retryAfter: retryAfterUs, retries } = values;
  return {
    reporter,
    predefined: new NumericIds(TOPIC_ID_MAX),
    gateway: { retryAfterUs, retries, queueMessages: GATEWAY_QUEUE_MESSAGES },
  };
}

/** QoS −1 has no connection, so a repeated reading is the heartbeat. */
function planSnKeepAlive({ qos, keepAlive }: MqttSnValues, context: ProtocolContext): KeepAlivePlan {
  const signs = planKeepAlive({ keepAlive, connection: "kept" }, context);
  return qos < 0 ? { ...signs, silenceUs: defaultHeartbeatUs(context) } : signs;
}

function clientSettings(values: MqttSnValues, keepAliveUs: number, filter: string | undefined): SnClientSettings {
  return {
    qos: values.qos as SnQos,
    keepAliveUs,
    sleepUs: values.sleep === "off" ? undefined : values.sleep,
    queueMessages: values.queueMessages,
    retryAfterUs: values.retryAfter,
    retries: values.retries,
    reconnectMinUs: values.reconnectMin,
    reconnectMaxUs: Math.max(values.reconnectMin, values.reconnectMax),
    filter,
  };
}

function notes(values: MqttSnValues, context: ProtocolContext): string[] {
  const { reporter } = buildNetworkConfig(values, context);
  const payload = encodeReadings([typicalReading(context)], reporter.format);
  const qos = values.qos as SnQos;
  const packet = encodeSn({
    cmd: "publish",
    topicKind: "registered",
    topicId: 1,
    messageId: 1,
    qos,
    dup: false,
    payload,
  });
  const frames = context.datagramFrames?.(packet.length);
  const travels = frames === undefined ? "" : `, in ${frames === 1 ? "one frame" : `${frames} frames`}`;
  const lines = [`A report is a PUBLISH of about ${packet.length} bytes in a UDP datagram${travels}.`];
  lines.push(...deadbandNotes(values.delta, context), ...batchNotes(values.batch, context));
  if (qos === 1) lines.push("QoS 1: every message is acknowledged by the gateway with a PUBACK of 7 bytes.");
  if (values.sleep !== "off" && qos >= 0)
    lines.push("A sleeping client connects for every message that it publishes, and disconnects again.");
  lines.push("The processor's work for composing a message is not counted; its bytes and airtime are.");
  return lines;
}

function signsOfLife(values: MqttSnValues, context: ProtocolContext): SignOfLife[] {
  const { qos, delta, sleep, batch } = values;
  const { keepAliveUs, silenceUs } = planSnKeepAlive(values, context);
  const pingsUs = sleep === "off" ? keepAliveUs : sleep;
  return [
    ...(delta === undefined ? [everySampleHeartbeat(batch)] : []),
    ...heartbeatGuarantees({ keepAliveUs: qos < 0 ? 0 : pingsUs, silenceUs }),
  ];
}

const { duplicate, malformed } = FORWARDING_COUNTERS;

export const mqttSn = defineProtocol({
  summary: "MQTT-SN 1.2 over UDP to a gateway with a broker: MQTT with short packets, and without TCP.",
  source:
    "A. Stanford-Clark, H. L. Truong, MQTT For Sensor Networks (MQTT-SN), Protocol Specification Version 1.2, 2013",
  parameters: MQTT_SN_PARAMETERS,
  build,
  notes,
  signsOfLife,
  carriesTexts: true,
  facts: { duplicate, malformed, ...OVERFLOW_COUNTER },
});
