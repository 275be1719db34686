/** Warns when idle listening masks the lifetime differences between protocols. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import type { Metrics } from "../result/result.ts";

/** Above this share of the energy, the rest is within the 5 % equivalence margin (`src/study/conclusion/cost-metric.ts`). */
const IDLE_SHARE_MAX = 0.95;

type Energy = Pick<Metrics, "energyJ" | "energyWithoutIdleListeningJ" | "airtimeS">;

/** Smallest idle-listening share among the results; 0 for zero-airtime links, where bytes are compared instead. */
export function minIdleShare(results: readonly Energy[]): number {
  if (!results.some(({ airtimeS }) => airtimeS > 0)) return 0;
  const shares = results.map((result) =>
    result.energyJ > 0 ? 1 - result.energyWithoutIdleListeningJ / result.energyJ : 0,
  );
  return shares.reduce((min, share) => Math.min(min, share));
}

/**
 * Returns a warning if idle listening takes nearly all the energy of every compared protocol.
 * @param results those that are compared with each other
 */
export function idleListeningWarnings(results: readonly Energy[]): Diagnostic[] {
  const share = minIdleShare(results);
  if (share <= IDLE_SHARE_MAX) return [];
  const percent = Math.floor(100 * share);
  const text = `Idle listening takes at least ${formatShare(share)} of every protocol's energy (without self-discharge), so traffic barely affects lifetime.`;
  return [diagnose("idle-listening", text, { path: "radio", values: { percent } })];
}
