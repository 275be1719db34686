/** Size and frame count of a typical report; a few bytes often decide half the traffic. */
import type { ProtocolContext } from "../../mesh/protocol-model.ts";
import { encodeReadings } from "../payload.ts";
import { typicalReading, resolvePayloadFormat } from "../written-as.ts";
import { encodePacket } from "./codec.ts";
import type { MqttValues } from "./settings.ts";
import { TopicTemplate } from "./topic-template.ts";

/** A size change that a name or unit could easily cause. */
const NEAR_BYTES = 20;

type ReportValues = Pick<MqttValues, "topic" | "payload" | "decimals" | "unit" | "qos">;

/** Describes the PUBLISH that carries one reading. */
export function reportSizeNote(values: ReportValues, context: ProtocolContext): string {
  const { topic, payload, header } = publishSizes(values, context);
  const bytes = topic + payload + header;
  const sentence = `A report of one ${context.texts === undefined ? "reading" : "text"} is a PUBLISH of about ${bytes} bytes: ${topic} of topic, ${payload} of payload and ${header} of header`;
  if (context.streamCarriage === undefined) return `${sentence}.`;
  const { segments, frames } = context.streamCarriage(bytes);
  const many = segments === 1 ? "one TCP segment" : `${segments} TCP segments, each acknowledged before the next,`;
  return `${sentence}. It travels as ${many} in ${formatFrames(frames)}${formatFrameBoundary(bytes, context.streamCarriage)}.`;
}

function publishSizes(values: ReportValues, context: ProtocolContext) {
  const reading = typicalReading(context);
  const template = TopicTemplate.parse(values.topic);
  const topic = typeof template === "string" ? values.topic : template.topicFor(reading.origin);
  const payload = encodeReadings([reading], resolvePayloadFormat(values, context));
  const qos = values.qos === 0 ? 0 : 1;
  const packet = encodePacket({ cmd: "publish", topic, payload, qos, dup: false, messageId: qos });
  const topicBytes = new TextEncoder().encode(topic).length;
  return { topic: topicBytes, payload: payload.length, header: packet.length - topicBytes - payload.length };
}

/** Describes the frames that a few bytes less would save, or a few more would cost. */
function formatFrameBoundary(bytes: number, carriage: NonNullable<ProtocolContext["streamCarriage"]>): string {
  const { frames } = carriage(bytes);
  const steps = Array.from({ length: Math.min(NEAR_BYTES, bytes - 1) }, (_, i) => i + 1);
  const fewer = steps.find((step) => carriage(bytes - step).frames < frames);
  if (fewer !== undefined)
    return `; ${formatBytes(fewer)} less, of topic or payload, would fit ${formatFrames(carriage(bytes - fewer).frames)}`;
  const more = steps.find((step) => carriage(bytes + step).frames > frames);
  return more === undefined ? "" : `; ${formatBytes(more)} more would take ${formatFrames(carriage(bytes + more).frames)}`;
}

function formatFrames(count: number): string {
  return count === 1 ? "one frame" : `${count} frames`;
}

function formatBytes(count: number): string {
  return count === 1 ? "1 byte" : `${count} bytes`;
}
