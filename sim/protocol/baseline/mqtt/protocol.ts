/** Builds the MQTT protocol, a factory of client and gateway nodes, from its settings. */
import type { Host, PlainData, Protocol, ProtocolNode } from "../../../host.ts";
import { type ProtocolContext, ProtocolSettingError } from "../../mesh/protocol-model.ts";
import { rateLimitSettings } from "../../mesh/report-pace.ts";
import { batchUs } from "../batch.ts";
import { reportingWork } from "../report-rule.ts";
import { resolvePayloadFormat } from "../written-as.ts";
import { checkGateways, subscriberPredicate } from "./audience.ts";
import type { BrokerSettings } from "./broker-port.ts";
import { MqttClientNode } from "./client-node.ts";
import { MqttGatewayNode } from "./gateway-node.ts";
import type { Message } from "./packet.ts";
import type { MqttReporterSettings } from "./reporter.ts";
import type { MqttValues } from "./settings.ts";
import { isBrief, planKeepAlive } from "./sign-of-life.ts";
import { StatusMessages } from "./status.ts";
import { TopicTemplate } from "./topic-template.ts";

/** Broker queue per subscriber: default of max_queued_messages in mosquitto.conf(5), version 2. */
const BROKER_QUEUE_MESSAGES = 1000;

/**
 * Validates the settings and builds the protocol.
 * @param delta deadband in sensor units, or `undefined` to publish every sample
 * @param isWanted optional sample filter
 * @throws ProtocolSettingError if a topic lacks `{node}` or the subscribers are unknown
 */
export function buildMqttProtocol(
  values: MqttValues,
  delta: number | undefined,
  context: ProtocolContext,
  isWanted?: (value: number) => boolean,
): Protocol {
  const topic = TopicTemplate.parse(values.topic);
  if (typeof topic === "string") throw new ProtocolSettingError(topic, ["topic"], "write sensors/{node}");
  checkGateways("MQTT", context);
  const isSubscriber = subscriberPredicate("MQTT", context);
  const qos = values.qos === 0 ? 0 : 1;
  const retain = values.retain ? { retain: true as const } : {};
  const status = createStatusMessages(values, topic, { qos, ...retain });
  const { queueMessages, inflightMessages, port, cleanSession } = values;
  const format = resolvePayloadFormat({ ...values, delta }, context);
  const pace = rateLimitSettings(context, delta === undefined ? "samples" : "changes");
  const { keepAliveUs, silenceUs } = planKeepAlive(values, context);
  const brief = isBrief(values.connection, context) ? { isBrief: true as const } : {};
  checkConnection(values, context);
  const reporter: MqttReporterSettings = {
    qos,
    topic,
    format,
    delta,
    isWanted,
    batchUs: batchUs(values),
    silenceUs,
    pace,
    ...retain,
  };
  const broker: BrokerSettings = {
    queueMessages: BROKER_QUEUE_MESSAGES,
    inflightMessages,
    connectTimeoutUs: values.responseTimeout,
  };
  const session = {
    queueMessages,
    inflightMessages,
    keepAliveUs,
    cleanSession,
    responseTimeoutUs: values.responseTimeout,
    reconnectMinUs: values.reconnectMin,
    reconnectMaxUs: Math.max(values.reconnectMin, values.reconnectMax),
    ...(status && { status }),
    ...brief,
  };
  const filters = [topic.filter, ...(status === undefined ? [] : [status.filter])];
  // Shared by all nodes, of which there may be 100,000.
  const gateway = { ...reporter, broker, ...(status && { status }) };
  const publisher = { ...reporter, port, session: { ...session, subscriptions: [] } };
  const subscriptions = filters.map((filter) => ({ filter, qos }));
  // Subscribers must stay connected.
  const subscriber = { ...reporter, port, session: { ...session, isBrief: undefined, subscriptions } };
  const make = (host: Host, state?: PlainData): ProtocolNode => {
    if (host.isGateway) return new MqttGatewayNode(host, gateway, state);
    return new MqttClientNode(host, isSubscriber(host.name) ? subscriber : publisher, state);
  };
  return {
    sampleWork: reportingWork({ ...values, delta }, context),
    streamPort: port,
    create: (host) => make(host),
    restore: make,
  };
}

/** @throws ProtocolSettingError if deep-sleeping nodes would need a persistent connection */
function checkConnection({ connection }: MqttValues, { forgetsConnections, audience }: ProtocolContext): void {
  if (forgetsConnections !== true || (connection !== "kept" && audience === "sink")) return;
  throw new ProtocolSettingError(
    connection === "kept"
      ? "Nodes in deep sleep lose their connections, and cannot keep them."
      : "Nodes in deep sleep lose their connections, and cannot listen to others.",
    ["connection"],
    "write radio.sleep: light, with which nodes stay in the network",
  );
}

/** @throws ProtocolSettingError if the will topic is invalid or equals the readings' topic */
function createStatusMessages(
  { will }: MqttValues,
  readings: TopicTemplate,
  common: Pick<Message, "qos" | "retain">,
): StatusMessages | undefined {
  if (will === "off") return undefined;
  const topic = TopicTemplate.parse(will);
  const hint = "write sensors/{node}/status, or off";
  if (typeof topic === "string") throw new ProtocolSettingError(topic, ["will"], hint);
  if (topic.filter === readings.filter)
    throw new ProtocolSettingError("A last will needs another topic than readings.", ["will"], hint);
  return new StatusMessages(topic, common);
}
