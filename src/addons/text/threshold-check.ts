/** Checks the filter's threshold against the distances between the texts. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Encoder } from "../../../models/base/encoder.ts";
import type { TextTable } from "../../../models/base/text-table.ts";
import type { ThresholdSetting } from "../addon.ts";

/** At this threshold, the sentence encoder missed one of 284 faults in `scenarios/machine-messages.yaml`. */
const USE_LITE_THRESHOLD = 0.45;
/** Maximum texts compared: 20,000 pairs. Our choice. */
const TEXTS_MAX = 200;

/** Warns if some texts differ by more than the sentence encoder's usual threshold but less than the configured one. */
export function thresholdWarnings(
  { kind, form, threshold }: ThresholdSetting,
  encoder: Encoder,
  { texts }: TextTable,
): Diagnostic[] {
  if (kind !== "use-lite" || form !== "ternary" || typeof threshold !== "number") return [];
  if (threshold <= USE_LITE_THRESHOLD || !hasPairBetween(encoder, texts.length, threshold)) return [];
  const text = `a threshold of ${threshold} is high for use-lite, and events may be missed. On messages from forty machines, this encoder missed few at ${USE_LITE_THRESHOLD}: compare with threshold: ${USE_LITE_THRESHOLD}.`;
  return [
    diagnose("high-threshold", text, {
      path: "protocols.*.threshold",
      values: { threshold, usual: USE_LITE_THRESHOLD },
    }),
  ];
}

function hasPairBetween(encoder: Encoder, texts: number, threshold: number): boolean {
  const codewords = Array.from({ length: Math.min(texts, TEXTS_MAX) }, (_, text) => encoder.encode(text, 0));
  return codewords.some((one, i) =>
    codewords.slice(0, i).some((other) => {
      const distance = encoder.distance(one, other);
      return distance > USE_LITE_THRESHOLD && distance <= threshold;
    }),
  );
}
