/** Diagnoses of a finished run that is shorter than a life: what a longer life would change, and the run cannot show. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { NodeLifetimes } from "../energy/battery-lifetime.ts";
import type { FollowedLife } from "../life/follow-life.ts";
import type { RunTotals } from "../metrics/run-totals.ts";
import type { RelayRecord } from "../recorders/relay-record.ts";

/** A battery with this share left counts as drained. Dead nodes miss their limits, so a test must be able to end before. Our choice. */
const DRAINED_SHARE = 0.1;

/** Warns if a protocol reads its charge, but the ordinary run drained no battery. Conclusions then leave its limits undecided. */
export function diagnoseChargeRead(
  { world: { spec, depletion }, solarLoadCycles }: Pick<RunTotals, "world" | "solarLoadCycles">,
  observed: NodeLifetimes,
  followed: FollowedLife | undefined,
): Diagnostic[] {
  if (!depletion.isChargeRead && !followed?.isChargeRead) return [];
  const isDrained = spec.nodes.some(
    ({ battery }, node) =>
      battery && (observed[node]?.isMeasured || depletion.remainingC(node)! <= DRAINED_SHARE * battery.capacityC),
  );
  // A panel may keep a battery full for good. As for the downtime, drawing its whole capacity tests it.
  if (isDrained || (solarLoadCycles ?? 0) >= 1) return [];
  const text = followed
    ? "the protocol reads its battery's charge, but only its lifetimes are followed. PDR, error and latency come from a run that drained no battery."
    : "the protocol reads its battery's charge, but lifetimes are projected from a run in which no battery ran out. They miss whatever it does as the charge falls, so a tie or a ranking may be wrong. Set lifetime: followed.";
  return [diagnose("charge-read", text, { path: "lifetime" })];
}

/**
 * Notes that deaths after the first are projected. `withLevelsForQuestion` makes that note a
 * warning where the question depends on a figure that it lists as `unsound`.
 */
export function diagnoseProjection(
  { world, record, lifeDays }: Pick<RunTotals, "world" | "record" | "lifeDays">,
  lifetimes: NodeLifetimes,
  relays: RelayRecord,
): Diagnostic[] {
  if (!lifeDays?.projected) return [];
  const { isChargeRead } = world.depletion;
  const known = lifetimes.filter((lifetime) => lifetime !== undefined);
  const depleted = known.filter(({ isMeasured }) => isMeasured).length / known.length;
  const { firstDead, tenthDead, median } = lifeDays;
  // On links without airtime, lifetimes are not compared.
  const hasAirtime = record.traffic.airtimeUs + (record.warmupTraffic?.airtimeUs ?? 0) > 0;
  if (median === firstDead || !hasAirtime) return [];
  const cause =
    relays.forwarders.size + relays.parents.size > 0
      ? "nodes depend on battery-powered relays, whose deaths change the load on the others"
      : isChargeRead && "the protocol reads its battery's charge";
  const later = [...(tenthDead > firstDead && depleted < 0.1 ? ["lifeDays.tenthDead"] : []), "lifeDays.median"];
  const text = `deaths after the first are projected as if no node's current ever changed${cause ? `, but ${cause}` : ""}. To simulate them, set lifetime: followed.`;
  return [diagnose("deaths-projected", text, { path: "lifetime", values: { unsound: cause ? later : [] } })];
}
