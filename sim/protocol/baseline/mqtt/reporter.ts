/** Settings for wrapping a node's payloads in MQTT messages. */
import type { SampleReporterSettings } from "../sample-reporter.ts";
import type { Message, Qos } from "./packet.ts";
import type { TopicTemplate } from "./topic-template.ts";

export interface ReporterSettings extends SampleReporterSettings {
  readonly qos: Qos;
  readonly topic: TopicTemplate;
  /** Sets the RETAIN flag. */
  readonly retain?: true;
}

/** Builds the message in which a node publishes a payload. */
export function reportOf({ qos, topic, retain }: ReporterSettings, origin: string, payload: Uint8Array): Message {
  return { topic: topic.topicOf(origin), qos, payload, ...(retain && { retain }) };
}
