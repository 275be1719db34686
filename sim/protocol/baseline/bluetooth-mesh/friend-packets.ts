/**
 * Friend Poll and Friend Update messages. Not encrypted, but sized as if they were.
 *
 * | size | field |
 * |---|---|
 * | 9 | network header as above, with the CTL bit |
 * | 1 | opcode: 1 Poll, 2 Update |
 * | 1 or 6 | Poll: friend sequence number (FSN); Update: flags, IV index, more data |
 * | 8 | network MIC |
 *
 * Source: zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/lpn.c and friend.c.
 */
const OPCODE_AT = 9;
const CONTROL = 0x80;
const [POLL, UPDATE] = [1, 2];
const POLL_BYTES = OPCODE_AT + 1 + 1 + 8;
const UPDATE_BYTES = OPCODE_AT + 1 + 6 + 8;

export interface Poll {
  /** Address of the polling node. */
  readonly from: number;
  /** FSN, 0 or 1; unchanged if the last response was lost. */
  readonly turn: number;
}

function encodeControl(bytes: number, opcode: number): Uint8Array {
  const frame = new Uint8Array(bytes);
  frame[1] = CONTROL;
  frame[OPCODE_AT] = opcode;
  return frame;
}

const isControlMessage = (frame: Uint8Array, bytes: number, opcode: number) =>
  frame.length === bytes && frame[1] === CONTROL && frame[OPCODE_AT] === opcode;

export function encodePoll({ from, turn }: Poll): Uint8Array {
  const frame = encodeControl(POLL_BYTES, POLL);
  new DataView(frame.buffer).setUint16(5, from);
  frame[OPCODE_AT + 1] = turn;
  return frame;
}

/** Decodes a Friend Poll; `undefined` for any other frame. */
export function decodePoll(frame: Uint8Array): Poll | undefined {
  if (!isControlMessage(frame, POLL_BYTES, POLL)) return undefined;
  return { from: (frame[5]! << 8) | frame[6]!, turn: frame[OPCODE_AT + 1]! & 1 };
}

/** Encodes a Friend Update, which signals an empty queue. */
export const encodeUpdate = (): Uint8Array => encodeControl(UPDATE_BYTES, UPDATE);
export const isUpdate = (frame: Uint8Array): boolean => isControlMessage(frame, UPDATE_BYTES, UPDATE);
