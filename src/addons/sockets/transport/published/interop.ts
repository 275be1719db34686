/** Types for exchanging messages with the published reference programs. */
import { EventError } from "../../../../../sim/protocol/framework/event-error.ts";
import { type Capabilities, formatSpace } from "../../../../../sim/protocol/resonance/handshake/capabilities.ts";
import type { SemanticEvent } from "../../../../../sim/protocol/resonance/semantic-event.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { VectorError } from "../../../../../sim/protocol/resonance/vector/packing.ts";

/** For a protocol whose messages are semantic events. */
export interface EventAdapter {
  readonly kind: "events";
  /** The embedding space of the mesh's vectors. */
  readonly space: Capabilities;
  /**
   * Decodes an event's vector.
   * @throws VectorError
   */
  readonly vectorOf: (event: SemanticEvent) => ArrayLike<number>;
}

/** How a protocol's messages are translated for the reference programs. */
export type InteropAdapter =
  | EventAdapter
  /** Its messages are V-Frames, which the UDP programs read unchanged. */
  | { readonly kind: "frames"; readonly space: Capabilities };

/** Returns the name of a node's embedding space, if it has one. */
export function eventSpaceName(adapter: InteropAdapter | undefined): string | undefined {
  return adapter?.kind === "events" ? formatSpace(adapter.space) : undefined;
}

/** Returns the bytes from `write`, or the reason why encoding failed. */
export function tryEncode(write: () => Uint8Array): Uint8Array | "too-long" | "untranslatable" {
  try {
    return write();
  } catch (error) {
    if (!(error instanceof FrameError || error instanceof EventError || error instanceof VectorError)) throw error;
    return error.fault === "too-long" ? "too-long" : "untranslatable";
  }
}

/** A message received from a reference program. These have no mesh names, hop counts or ACKs. */
export type InteropMessage =
  | {
      readonly kind: "state";
      /** The sender's name or stream id. */
      readonly source: string;
      /** Since the Unix epoch, if the message has a time. */
      readonly timestampMs: number | undefined;
      /** The sender's label for the state, if any. */
      readonly label: string | undefined;
    }
  | { readonly kind: "critique"; readonly source: string; readonly explanation: string }
  | { readonly kind: "other-space"; readonly source: string; readonly theirs: string; readonly own: string }
  /** A capability request that was answered, such an answer, or a HEART. */
  | { readonly kind: "greeting" };
