/** Checks the filter's threshold against the distances between the texts. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Encoder } from "../../../models/base/encoder.ts";
import type { TextTable } from "../../../models/base/text-table.ts";
import { textDistances } from "../../../models/encoder/text-distances.ts";

/**
 * Thresholds as shares of the median distance. In `scenarios/machine-messages.yaml`, few faults are missed at 0.65 of it with use-lite
 * (0.45 of 0.69), and at 0.73 with letter-grams (0.7 of 0.96). The margin up to the warning is our choice.
 */
const USUAL_SHARE = 0.65;
const HIGH_SHARE = 0.8;

/** Resonance's published threshold, for MiniLM's float vectors. */
export const PUBLISHED_THRESHOLD = 0.35;
/** Rounding lowers MiniLM's threshold for equal misses to this share: `encoders` gives 0.130 against 0.236 on the STS Benchmark. */
const ROUNDED_SHARE = 0.55;

/** Warns if the threshold is near or above the texts' median distance, and a usual one would separate more of them. */
export function thresholdWarnings(threshold: number, encoder: Encoder, { texts }: TextTable): Diagnostic[] {
  const medians = (encoder.list ?? [encoder]).flatMap((encoder) => {
    const distances = textDistances(encoder, texts);
    const median = distances[distances.length >> 1] ?? 0;
    const mergesMore = distances.some((distance) => distance > USUAL_SHARE * median && distance <= threshold);
    return threshold > HIGH_SHARE * median && mergesMore ? [median] : [];
  });
  if (medians.length === 0) return roundingWarnings(threshold, encoder);
  const [median, usual] = [1, USUAL_SHARE].map((share) => Number((share * Math.min(...medians)).toPrecision(2)));
  const text = `a threshold of ${threshold} may miss events: this encoder's median distance between texts is ${median}.`;
  return [diagnose("high-threshold", text, { path: "protocols.*.threshold", values: { threshold, usual } })];
}

/** Warns if a rounded model keeps the float model's threshold, which is too high even though it may be well below the median. */
function roundingWarnings(threshold: number, encoder: Encoder): Diagnostic[] {
  const isRounded = (encoder.list ?? [encoder]).some(
    (encoder) => encoder.hasRoundedWeights && encoder.form === "float",
  );
  if (!isRounded || threshold < PUBLISHED_THRESHOLD) return [];
  const usual = Number((ROUNDED_SHARE * PUBLISHED_THRESHOLD).toPrecision(2));
  const text = `a threshold of ${threshold} may miss events: the published ${PUBLISHED_THRESHOLD} is for MiniLM's float weights, and corresponds to about ${usual} with ternary ones.`;
  return [diagnose("high-threshold", text, { path: "protocols.*.threshold", values: { threshold, usual } })];
}
