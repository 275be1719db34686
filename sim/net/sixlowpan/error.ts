/** Reasons why a 6LoWPAN packet cannot be decoded or encoded. */
import { CodedError } from "../../base/errors.ts";
export type SixlowpanErrorKind =
  | "truncated" // ends within the header
  | "unsupported" // valid, but not a form that these nodes use
  | "bad-checksum"
  | "bad-fragment" // invalid fragment offset or size
  | "too-long"; // longer than the MTU

export class SixlowpanError extends CodedError<SixlowpanErrorKind> {
  override readonly name = "SixlowpanError";
}
