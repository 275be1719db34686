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

/** Builds the message in which a node publishes a payload. */
export function buildReportMessage(settings: MqttReporterSettings, origin: string, payload: Uint8Array): Message {
  const { qos, topic, retain } = settings;
  return { topic: topic.topicFor(origin), qos, payload, ...(retain && { retain }) };
}
