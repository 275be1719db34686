/** Warns when idle listening masks the lifetime differences between protocols. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Metrics } from "../result.ts";

/** Above this share of the energy, the rest is within the 5 % equivalence margin (`src/study/conclusion/cost-metric.ts`). */
const IDLE_SHARE_MAX = 0.95;

/** By radio: how its nodes listen less. */
const REMEDIES: Readonly<Record<string, string>> = {
  link: "use a radio that can sleep (radio)",
  ieee802154: "let the receivers listen less often (radio.listening; with TSCH, longer slotframes, once no node scans)",
  wifi: "let the devices sleep (radio.sleep; with light, they still receive, and its whole current counts as idle listening)",
  ble: "let fewer nodes scan (radio.scan, nodes.relays)",
};

type Energy = Pick<Metrics, "energyJ" | "energyWithoutIdleListeningJ" | "airtimeS">;

/** Smallest idle-listening share among the results; 0 for zero-airtime links, where bytes are compared instead. */
function minIdleShare(results: readonly Energy[]): number {
  if (!results.some(({ airtimeS }) => airtimeS > 0)) return 0;
  const shares = results.map((one) => (one.energyJ > 0 ? 1 - one.energyWithoutIdleListeningJ / one.energyJ : 0));
  return shares.reduce((min, share) => Math.min(min, share));
}

/**
 * Returns a warning if idle listening takes nearly all the energy of every compared protocol.
 * @param results those that are compared with each other
 * @param radio the radio's kind, if known
 */
export function idleListeningWarnings(results: readonly Energy[], radio = ""): Diagnostic[] {
  const share = minIdleShare(results);
  if (share <= IDLE_SHARE_MAX) return [];
  const percent = Math.floor(100 * share);
  const remedy = Object.hasOwn(REMEDIES, radio) ? `, or ${REMEDIES[radio]}` : "";
  const text = `Idle listening takes at least ${percent} % of every protocol's energy (without self-discharge), so traffic barely affects lifetime. Compare airtime instead${remedy}.`;
  return [diagnose("idle-listening", text, { path: "radio", values: { percent } })];
}
