/**
 * Frames as rules see them, and their bytes. Rules handle events rather than bytes, so nothing that they send can pass for a beacon or an
 * anchor, and a merged message can still be counted and traced.
 */

import { resultOrError } from "../framework/decode-cache.ts";
import { EventError } from "../framework/event-error.ts";
import { fieldTag, LENGTH_DELIMITED, readFields, writeMessage } from "../framework/protobuf-fields.ts";
import { isEnvelope } from "./alignment/session-routes.ts";
import type { RuleCodec, RuleFrame } from "./rules.ts";
import { encodeEvent } from "./semantic-event.ts";
import { isAnchorExchange, peekStreamId } from "./stream-ids.ts";
import type { EventFraming } from "./v-frames/v-frames.ts";

/** The codec of rules' frames in a framing. */
export function ruleCodec(framing: EventFraming): RuleCodec {
  return {
    decode: (bytes, ends) => decodeRuleFrame(bytes, framing, ends),
    encode: (frame) => encodeRuleFrame(frame, framing),
    joinBatch,
    splitBatch,
  };
}

/** The frame has its own arrays, since receivers share the decoded event. */
function decodeRuleFrame(
  bytes: Uint8Array,
  framing: EventFraming,
  ends: Pick<RuleFrame, "to" | "from">,
): RuleFrame | undefined {
  const event = isEnvelope(bytes) || isAnchorExchange(peekStreamId(bytes)) ? undefined : framing.decode(bytes);
  if (event === undefined) return undefined;
  const { nodeId: origin, timestampMs, ttl, dimensions, label, meta, spaceHash32 } = event;
  const vector = event.vector.slice();
  const data = new Uint8Array(event.data ?? []);
  return { origin, timestampMs, ttl, vector, data, dimensions, label, meta, spaceHash32, ...ends };
}

function encodeRuleFrame(frame: RuleFrame, framing: EventFraming): Uint8Array {
  return framing.wrap(encodeEvent({ ...frame, nodeId: frame.origin }), frame.spaceHash32 ?? 0);
}

/** A batch is `message Batch { repeated bytes events = 13; }`. No other frame of Resonance starts with that tag. */
const BATCHED = fieldTag(13, LENGTH_DELIMITED);

function joinBatch(events: readonly Uint8Array[]): Uint8Array {
  if (events.length === 1) return events[0];
  return writeMessage((writer) => {
    for (const event of events) writer.uint32(BATCHED).bytes(event);
  });
}

function splitBatch(bytes: Uint8Array): readonly Uint8Array[] {
  if (bytes[0] !== BATCHED) return [bytes];
  const events: Uint8Array[] = [];
  const read = (batch: Uint8Array) =>
    readFields(batch, (tag, reader) => tag === BATCHED && events.push(reader.bytes()) > 0);
  return resultOrError(EventError, read, bytes) instanceof EventError || events.length < 2 ? [bytes] : events;
}
