/** Warns where a protocol relies on a list of texts that its receivers could not have had. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { newTextShare, type TextSeries } from "../../../models/base/text-novelty.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";

/** The logs as they were written. Nodes that share one replay it at offsets, which would hide what is new. */
function readLogs(nodes: readonly NodeSpec[]): readonly TextSeries[] {
  const logs = new Set(nodes.flatMap(({ sensor }) => (sensor?.texts && sensor.log) || []));
  return Array.from(logs, (log) => {
    const series = log.whole();
    const values = new Float64Array(series.count);
    series.read(0, series.count, values, new Uint8Array(series.count));
    return { values, timesUs: values.map((_, ordinal) => series.timeUs(ordinal)) };
  });
}

/**
 * Warns if most of a log's later lines are new, and a built-in protocol sends vectors or codes in their place.
 * @param encodes whether the protocol uses an encoder
 */
export function newTextWarnings(entry: object, encodes: boolean, nodes: readonly NodeSpec[]): Diagnostic[] {
  const { payload = encodes ? "vector" : "text" } = entry as { readonly payload?: string };
  if (payload !== "vector" && payload !== "code") return [];
  const share = newTextShare(readLogs(nodes));
  if (share <= 0.5) return [];
  const remedy = payload === "vector" ? "text" : "compact";
  const text = `receivers can read the ${payload}s only because they are given all texts beforehand, but ${formatShare(share)} of the lines in the log's second half are new (payload).`;
  return [diagnose("new-texts", text, { path: "protocols.*.payload", values: { share, remedy } })];
}
