/** The error thrown by event and packet codecs. */
import { CodedError } from "../../../models/base/codec-errors.ts";

/** Maximum size of an event or stream frame. */
export const EVENT_BYTES_MAX = 65_536;

export type EventErrorCode =
  | "too-long" // more than EVENT_BYTES_MAX
  | "malformed" // invalid protobuf or UTF-8
  | "no-identity" // no node ID
  | "out-of-range"; // a time that is not a safe integer, or a count beyond 32 bits

/** The only error that encoding, decoding and framing of events throw. */
export class EventError extends CodedError<EventErrorCode> {
  override readonly name = "EventError";
}
