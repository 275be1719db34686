/**
 * The semantic filter: after its first sample, a node sends a new state only when its embedding has moved by more than θ.
 *
 * The node keeps the last vector that it sent. `findFirstChange` encodes the coming samples and finds the first whose cosine distance from
 * that vector exceeds θ; those before it are suppressed and need no event. When that sample is due, the node sends its vector, which becomes
 * the new reference. With `filter.scope: mesh`, an accepted state of another node also becomes the reference, and one within θ is dropped.
 *
 * `../resonance/resonance-node.ts` applies the rule. Before it, `smoothing.ts` can average the samples; after it, `report-rate-limit.ts`
 * holds back a change that follows the last report too soon. Heartbeats repeat the last state regardless.
 */

import type { Codeword, Encoder } from "../../../models/base/encoder.ts";
import type { SampleBlock } from "../../host.ts";

export interface SemanticFilterRule {
  readonly encoder: Encoder;
  /** θ, a cosine distance in [0, 2]. */
  readonly threshold: number;
}

/** Whether to transmit a local state: it is the first, or farther than θ from the last one transmitted (or, with mesh scope, accepted). */
export function exceedsThreshold(
  { encoder, threshold }: SemanticFilterRule,
  state: Codeword,
  last: Codeword | undefined,
): boolean {
  if (last === undefined) return true;
  // Codewords are interned, and distance 0 never exceeds θ.
  if (state === last) return false;
  return encoder.distance(state, last) > threshold;
}

/** Whether a received state is within θ of the last one, and so rejected with mesh scope. */
export function isWithinThreshold(
  { encoder, threshold }: SemanticFilterRule,
  state: Codeword,
  last: Codeword | undefined,
): boolean {
  return last !== undefined && encoder.distance(state, last) < threshold;
}

/** Index in [from, to) of the first sample to transmit, or `to`. Pure. */
export function findFirstChange(
  rule: SemanticFilterRule,
  { values, labels }: SampleBlock,
  from: number,
  to: number,
  last: Codeword | undefined,
): number {
  for (let i = from; i < to; i++) if (exceedsThreshold(rule, rule.encoder.encode(values[i], labels[i]), last)) return i;
  return to;
}
