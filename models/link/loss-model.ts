/** Interface of link loss models. */
import type { RngKey } from "../base/random.ts";

/** A stateless loss model: a pure function of link and time. */
export interface LossModel {
  /** The long-run fraction of frames lost, for routing metrics. */
  readonly meanLoss: number;
  /**
   * Set if losses are independent: a frame is lost if `uniformAt(link.frame, startUs, repeat)` is below it. Equivalent to {@link isLost},
   * for callers that draw in bulk.
   */
  readonly frameRate?: number;
  /**
   * Whether a frame on this link is lost.
   * @param repeat index among the link's frames that start at the same instant
   */
  isLost(link: LinkRngKeys, startUs: number, repeat: number): boolean;
}

/** RNG keys of a directed link. There are two, so that per-frame draws are independent of the link's state. */
export interface LinkRngKeys {
  /** For per-frame draws. */
  readonly frame: RngKey;
  /** For the link's state over time; shared by both directions. */
  readonly state: RngKey;
}
