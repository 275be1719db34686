/**
 * Frames as rules see them, and their bytes. Rules handle events rather than bytes, so nothing that they send can pass for a beacon or an
 * anchor, and a merged message can still be counted and traced.
 */

import * as is from "../../../models/custom/validation.ts";
import type { Address } from "../../host.ts";
import { resultOrError } from "../mesh/decode-cache.ts";
import { EventError } from "../mesh/event-error.ts";
import { fieldTag, LENGTH_DELIMITED, readFields, writeMessage } from "../mesh/protobuf-fields.ts";
import { isEnvelope } from "../resonance/alignment/session-routes.ts";
import type { EventFraming } from "../resonance/event-framing.ts";
import { type EventContent, encodeEvent } from "../resonance/semantic-event.ts";
import { isAnchorExchange, peekStreamId } from "../resonance/stream-ids.ts";

/** One event on one hop. It is plain data, so a rule may keep it in `node.state`, and pass on a changed copy. */
export interface RuleFrame extends Omit<EventContent, "nodeId"> {
  /** The name of the node that published it. With `timestampMs`, it identifies the event. */
  readonly origin: string;
  /** The rule's own bytes, at first none. They count on air, and relays keep them. */
  readonly data: Uint8Array;
  /** The neighbour that an outgoing frame goes to; `undefined` for a broadcast. */
  readonly to?: Address | undefined;
  /** The neighbour that an incoming frame or a forwarded broadcast came from. */
  readonly from?: Address | undefined;
  /** The V-Frame's embedding space. */
  readonly spaceHash32?: number | undefined;
}

/** `undefined` if the bytes are no event. The frame has its own arrays, since receivers share the decoded event. */
export function decodeRuleFrame(
  bytes: Uint8Array,
  framing: EventFraming,
  ends: Pick<RuleFrame, "to" | "from">,
): RuleFrame | undefined {
  const event = isEnvelope(bytes) || isAnchorExchange(peekStreamId(bytes)) ? undefined : framing.decode(bytes);
  if (event === undefined) return undefined;
  const { nodeId: origin, timestampMs, ttl, dimensions, label, meta, spaceHash32 } = event;
  const [vector, data] = [event.vector.slice(), new Uint8Array(event.data ?? [])];
  return { origin, timestampMs, ttl, vector, data, dimensions, label, meta, spaceHash32, ...ends };
}

/** @throws EventError if the frame is too long, or a text is ill-formed */
export function encodeRuleFrame(frame: RuleFrame, framing: EventFraming): Uint8Array {
  return framing.wrap(encodeEvent({ ...frame, nodeId: frame.origin }), frame.spaceHash32 ?? 0);
}

/** A batch is `message Batch { repeated bytes events = 13; }`. No other frame of Resonance starts with that tag. */
const BATCHED = fieldTag(13, LENGTH_DELIMITED);

/** Joins encoded events into one frame. A single one stays as it is. */
export function joinBatch(events: readonly Uint8Array[]): Uint8Array {
  if (events.length === 1) return events[0];
  return writeMessage((writer) => {
    for (const event of events) writer.uint32(BATCHED).bytes(event);
  });
}

/** The events of a batch, or else the bytes themselves. */
export function splitBatch(bytes: Uint8Array): readonly Uint8Array[] {
  if (bytes[0] !== BATCHED) return [bytes];
  const events: Uint8Array[] = [];
  const read = (batch: Uint8Array) =>
    readFields(batch, (tag, reader) => tag === BATCHED && events.push(reader.bytes()) > 0);
  return resultOrError(EventError, read, bytes) instanceof EventError || events.length < 2 ? [bytes] : events;
}

const BYTES = is.rule("a Uint8Array", (value: unknown) => value instanceof Uint8Array);
const UINT32 = is.integer(0, 2 ** 32 - 1);
const PAIRS = is.rule(
  "a list of pairs of texts",
  (value: unknown) => Array.isArray(value) && value.every(isPairOfTexts),
);

function isPairOfTexts(pair: unknown): boolean {
  return Array.isArray(pair) && pair.length === 2 && pair.every((one) => typeof one === "string");
}

/** The checks of the frames that a rule sends and accepts, in a network of this many nodes. */
export function frameChecks(nodes: number): { readonly send: is.Rule; readonly accept: is.Rule } {
  const address = is.rule(
    "the address of a neighbour",
    (value: number) => Number.isInteger(value) && value >= 0 && value < nodes,
  );
  const members = {
    origin: is.TEXT,
    timestampMs: is.rule("a whole number", Number.isSafeInteger),
    ttl: UINT32,
    vector: BYTES,
    data: BYTES,
    to: is.optional(address),
    from: is.optional(address),
    dimensions: UINT32,
    label: is.optional(is.TEXT),
    meta: is.optional(PAIRS),
    spaceHash32: is.optional(UINT32),
  };
  return { send: is.group(members), accept: is.group({ ...members, from: address }) };
}
