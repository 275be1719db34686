/**
 * An introduction is the first message in each direction: an event with only the node's name and space. Other programs see an event with an
 * empty vector.
 */
import { catchExpected } from "../../../sim/base/errors.ts";
import { EventError } from "../../../sim/protocol/mesh/event-error.ts";
import { decodeEvent, encodeEvent } from "../../../sim/protocol/resonance/semantic-event.ts";

/** A node's name and, if announced, the name of its embedding space. */
export interface PeerIdentity {
  readonly name: string;
  readonly space: string | undefined;
}

/**
 * Encodes an introduction.
 * @throws EventError if the name is empty or not well-formed Unicode
 */
export function encodeIntroduction(name: string, space = ""): Uint8Array {
  return encodeEvent({ nodeId: name, timestampMs: 0, vector: new Uint8Array(0), dimensions: 0, ttl: 0, label: space });
}

/** Parses an introduction; `undefined` if the message is not one. */
export function parseIntroduction(message: Uint8Array): PeerIdentity | undefined {
  return catchExpected([EventError], () => {
    const { nodeId: name, vector, dimensions, ttl, label } = decodeEvent(message);
    const isIntroduction = vector.length === 0 && dimensions === 0 && ttl === 0;
    return isIntroduction ? { name, space: label === "" ? undefined : label } : undefined;
  });
}
