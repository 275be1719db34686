/** Size and frame count of a typical report; a few bytes often decide half the traffic. */
import type { ProtocolContext } from "../../mesh/protocol-model.ts";
import { encodeReadings } from "../payload.ts";
import { usualReading, writtenAs } from "../written-as.ts";
import { encodePacket } from "./codec.ts";
import type { MqttValues } from "./settings.ts";
import { TopicTemplate } from "./topic-template.ts";

/** A size change that a name or unit could easily cause. */
const NEAR_BYTES = 20;

type ReportValues = Pick<MqttValues, "topic" | "payload" | "decimals" | "unit" | "qos">;

/** Describes the PUBLISH that carries one reading. */
export function reportNote(values: ReportValues, context: ProtocolContext): string {
  const { topic, payload, header } = partsOf(values, context);
  const bytes = topic + payload + header;
  const said = `A report of one ${context.texts === undefined ? "reading" : "text"} is a PUBLISH of about ${bytes} bytes: ${topic} of topic, ${payload} of payload and ${header} of header`;
  if (context.streamCarriage === undefined) return `${said}.`;
  const { segments, frames } = context.streamCarriage(bytes);
  const many = segments === 1 ? "one TCP segment" : `${segments} TCP segments, each acknowledged before the next,`;
  return `${said}. It travels as ${many} in ${framesIn(frames)}${nearby(bytes, context.streamCarriage)}.`;
}

function partsOf(values: ReportValues, context: ProtocolContext) {
  const reading = usualReading(context);
  const template = TopicTemplate.parse(values.topic);
  const topic = typeof template === "string" ? values.topic : template.topicOf(reading.origin);
  const payload = encodeReadings([reading], writtenAs(values, context));
  const qos = values.qos === 0 ? 0 : 1;
  const packet = encodePacket({ cmd: "publish", topic, payload, qos, dup: false, messageId: qos });
  const topicBytes = new TextEncoder().encode(topic).length;
  return { topic: topicBytes, payload: payload.length, header: packet.length - topicBytes - payload.length };
}

/** Describes the frames that a few bytes less would save, or a few more would cost. */
function nearby(bytes: number, carriage: NonNullable<ProtocolContext["streamCarriage"]>): string {
  const { frames } = carriage(bytes);
  const steps = Array.from({ length: Math.min(NEAR_BYTES, bytes - 1) }, (_, i) => i + 1);
  const fewer = steps.find((step) => carriage(bytes - step).frames < frames);
  if (fewer !== undefined)
    return `; ${bytesIn(fewer)} less, of topic or payload, would fit ${framesIn(carriage(bytes - fewer).frames)}`;
  const more = steps.find((step) => carriage(bytes + step).frames > frames);
  return more === undefined ? "" : `; ${bytesIn(more)} more would take ${framesIn(carriage(bytes + more).frames)}`;
}

function framesIn(count: number): string {
  return count === 1 ? "one frame" : `${count} frames`;
}

function bytesIn(count: number): string {
  return count === 1 ? "1 byte" : `${count} bytes`;
}
