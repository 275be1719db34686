/** The error for anchors from which no alignment follows. */
import { CodedError } from "../../../base/errors.ts";

export type AlignmentErrorCode =
  | "wrong-shape" // the two sets differ in size, or are empty
  | "too-few-anchors" // fewer than the dimensions, so underdetermined
  | "not-finite" // an anchor is infinite or not a number
  | "rank-deficient" // the anchors do not span the space
  | "bad-plan"; // no anchors, or frames too short for any data

/** The only error that alignment throws. */
export class AlignmentError extends CodedError<AlignmentErrorCode> {
  override readonly name = "AlignmentError";
}
