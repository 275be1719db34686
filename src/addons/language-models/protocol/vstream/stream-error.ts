/** Reasons why a stream cannot be sent or received. */
import { CodedError } from "../../../../../models/base/codec-errors.ts";

export type StreamErrorCode =
  | "too-long" // exceeds the receiver's limits or the sequence number space
  | "conflict" // two different frames with the same number, or HEAD and TAIL disagree
  | "bad-control" // malformed HEAD, TAIL or parity frame
  | "beyond-end" // a frame after the TAIL
  | "corrupt" // complete, but the bytes do not match HEAD and TAIL
  | "incomplete"; // read before all frames arrived

/** The only error that streams throw, apart from FrameError for a single frame. */
export class StreamError extends CodedError<StreamErrorCode> {
  override readonly name = "StreamError";
}
