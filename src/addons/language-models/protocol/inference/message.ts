/** Messages between machines during inference. They identify the step; the payload is padding of realistic length. */
import { HEADER_BYTES } from "./state-message-size.ts";

/**
 * `state`: hidden states for the next pipeline stage; `token`: the result; `begin`: start of a tensor-parallel step; `part`: a partial sum;
 * `sum`: the total.
 */
export const MESSAGE_KINDS = ["state", "token", "begin", "part", "sum"] as const;
export type MessageKind = (typeof MESSAGE_KINDS)[number];

/** One forward pass. */
export type InferenceStep = {
  /** The batch of conversations. */
  readonly group: number;
  /** Prompt counter, to discard messages of abandoned prompts. */
  readonly question: number;
  /** Answer tokens generated so far. */
  readonly written: number;
};

export type InferenceMessage = InferenceStep & {
  readonly kind: MessageKind;
  /** For `part` and `sum`: index of the all-reduce within the step. */
  readonly sum: number;
};

/** Size of a token ID. */
const TOKEN_BYTES = 4;

/** Length of a message with so many tokens, bytes. */
export function tokenMessageBytes(tokens: number): number {
  return HEADER_BYTES + tokens * TOKEN_BYTES;
}

/** Encodes a message, padded to `bytes`. */
export function writeMessage(message: InferenceMessage, bytes: number): Uint8Array {
  const frame = new Uint8Array(Math.max(HEADER_BYTES, bytes));
  const view = new DataView(frame.buffer);
  view.setUint16(0, MESSAGE_KINDS.indexOf(message.kind), true);
  view.setUint16(2, message.group, true);
  view.setUint32(4, message.question, true);
  view.setUint32(8, message.written, true);
  view.setUint32(12, message.sum, true);
  return frame;
}

/** Decodes a message; `undefined` if malformed. */
export function readMessage(frame: Uint8Array): InferenceMessage | undefined {
  if (frame.length < HEADER_BYTES) return undefined;
  const view = new DataView(frame.buffer, frame.byteOffset, frame.byteLength);
  const kind = MESSAGE_KINDS[view.getUint16(0, true)];
  if (kind === undefined) return undefined;
  return {
    kind,
    group: view.getUint16(2, true),
    question: view.getUint32(4, true),
    written: view.getUint32(8, true),
    sum: view.getUint32(12, true),
  };
}

/** Names a message for traces: "inference state (batch 0, token 17)". */
export function messageName(frame: Uint8Array): string | undefined {
  const message = readMessage(frame);
  return message && `inference ${message.kind} (batch ${message.group}, token ${message.written})`;
}
