/** Detects nodes that are still off when the measured time begins. */
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatCountOf } from "../../../models/base/number-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { quantityText } from "../../scenario/quantity.ts";
import { lateBootsUs } from "../plan/usual-warmup.ts";

/** Warns if a long `nodes.bootSpread` outlasts the warm-up. */
export function lateBootWarnings(
  settings: { readonly bootSpread: number },
  { nodes, warmupUs = 0 }: Pick<WorldSpec, "nodes" | "warmupUs">,
): Diagnostic[] {
  const spreadUs = lateBootsUs(settings);
  const late = nodes.filter(({ bootUs }) => bootUs > warmupUs && bootUs < spreadUs).length;
  if (late === 0) return [];
  const text = `${formatCountOf(late, "node")} ${late === 1 ? "is" : "are"} still off when the measured time begins, and messages that need ${late === 1 ? "it" : "them"} as relays or receivers are lost. To leave the boots out, write a warmup of over ${quantityText("time", spreadUs)}.`;
  return [diagnose("late-boots", text, { path: "warmup", values: { nodes: late, bootSpreadS: spreadUs / US_PER_S } })];
}
