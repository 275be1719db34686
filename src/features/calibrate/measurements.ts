/** Reads the measurements that a channel is calibrated from. */

import type { Position } from "../../../models/placement/placement.ts";
import type { LinkLog, SampledLink } from "../../input/links/link-samples.ts";

export interface MeasuredLink extends SampledLink {
  /** `undefined` unless both ends have a position. */
  readonly distanceM: number | undefined;
}

export interface Measurements extends LinkLog<MeasuredLink> {
  /** In metres, by node name; empty without a file of positions. */
  readonly positions: ReadonlyMap<string, Position>;
}
