/**
 * Interoperation with the published TCP programs: point events, in the same framing as ours.
 * Source: nick-yudin/resonance-protocol, reference_impl/python/basic/sender.py and receiver.py.
 */
import { catchExpected } from "../../../../../models/base/codec-errors.ts";
import { MS_PER_S } from "../../../../../models/base/units.ts";
import { EventError } from "../../../../../sim/protocol/framework/event-error.ts";
import { decodePointEvent, encodePointEvent } from "../../../../../sim/protocol/resonance/point-event.ts";
import { decodeEvent } from "../../../../../sim/protocol/resonance/semantic-event.ts";
import type { EventAdapter, InteropMessage } from "./interop.ts";

/**
 * Translates a mesh event to a point event.
 * @throws EventError, VectorError if the frame is not a valid event
 */
export function toPointEvent(frame: Uint8Array, { vectorOf }: EventAdapter): Uint8Array {
  const event = decodeEvent(frame);
  return encodePointEvent({
    sourceId: event.nodeId,
    createdAtS: Math.floor(event.timestampMs / MS_PER_S),
    embedding: Float32Array.from(vectorOf(event)),
    debugLabel: event.label,
  });
}

/** Parses a reference sender's state; `undefined` if it is not one. Our events use the same field numbers, but set `dimensions`. */
export function parsePointState(message: Uint8Array): InteropMessage | undefined {
  return catchExpected([EventError], () => {
    const { sourceId, createdAtS, embedding, debugLabel } = decodePointEvent(message);
    if (embedding.length === 0 || decodeEvent(message).dimensions > 0) return undefined;
    const timestampMs = createdAtS * MS_PER_S;
    return { kind: "state", source: sourceId, timestampMs, label: debugLabel === "" ? undefined : debugLabel };
  });
}
