/** Settings for wrapping a node's payloads in MQTT messages. */
import type { SampleReporterSettings } from "../sample-reporter.ts";
import type { Message, Qos } from "./packet.ts";
import type { TopicTemplate } from "./topic.ts";

export interface MqttReporterSettings extends SampleReporterSettings {
  readonly qos: Qos;
  readonly topic: TopicTemplate;
  /** Sets the RETAIN flag. */
  readonly retain?: true;
}

/**
 * Builds the message in which a node publishes a payload.
 * @param destinationTopic replaces the origin's. Such a message is not retained, or a new subscription would repeat a command.
 */
export function buildReportMessage(
  settings: MqttReporterSettings,
  origin: string,
  payload: Uint8Array,
  destinationTopic?: string,
): Message {
  const { qos, topic, retain } = settings;
  if (destinationTopic !== undefined) return { topic: destinationTopic, qos, payload };
  return { topic: topic.topicFor(origin), qos, payload, ...(retain && { retain }) };
}
