/** Warns where PDR or latency, pooled over readings and messages with destinations, hides that one kind fares much worse. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatInUnit } from "../../../models/base/durations.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { World } from "../../../sim/world.ts";
import { computeQuantiles, NumberColumn } from "../base/number-column.ts";
import { settlingTimeUs } from "../metrics/settling.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import { LOST_MESSAGES_MIN } from "./silent-nodes.ts";

/** A kind is much worse if its median latency is this multiple of the pooled one. Our choice. */
const LATENCY_FACTOR = 2;
/** A kind is much worse if its PDR is this much below the pooled one. Our choice. */
const PDR_GAP = 0.1;
/** More senders are not spelt out in the remedy. Our choice. */
const SENDERS_SHOWN = 3;

/** A message's latency is that to its last receiver. One that may still be under way does not count as lost. */
function measure(record: RunRecord, settledUs: number, includes: (message: number) => boolean) {
  const senders = new Set<number>();
  const latenciesUs = new NumberColumn();
  let due = 0;
  let arrived = 0;
  for (let message = record.warmupMessages; message < record.origin.length; message++) {
    if (!includes(message)) continue;
    const publishedUs = record.publishedUs.at(message);
    const spreadUs = record.spreadUs.at(message);
    senders.add(record.origin.at(message));
    if (spreadUs >= 0) latenciesUs.push(publishedUs + spreadUs - record.sinceUs.at(message));
    if (publishedUs > settledUs) continue;
    due += record.expectedOf(message);
    arrived += record.receiverCount(message);
  }
  return { senders, due, pdr: arrived / due, medianUs: computeQuantiles(latenciesUs.values())?.p50 ?? 0 };
}

/** Diagnoses one protocol's run. `values.group` names a group that has the worse kind's metrics, if there is one. */
export function diagnoseMixedTraffic({ groups }: BuiltWorld, world: World, record: RunRecord): Diagnostic[] {
  const settledUs = world.spec.durationUs - settlingTimeUs(record, world, "publication");
  const pooled = measure(record, settledUs, () => true);
  return (["commands", "readings"] as const).flatMap((kind) => {
    const isCommands = kind === "commands";
    const own = measure(record, settledUs, (message) => (record.destinationsOf(message) !== undefined) === isCommands);
    const isSlower = own.medianUs > LATENCY_FACTOR * pooled.medianUs;
    const isLossier = own.pdr < pooled.pdr - PDR_GAP;
    if (own.due < LOST_MESSAGES_MIN || !(isSlower || isLossier)) return [];
    const time = (us: number) => formatInUnit(us, 3, ["s", "ms"]);
    const figures = [
      ...(isSlower ? [`a median latency of ${time(own.medianUs)} (pooled: ${time(pooled.medianUs)})`] : []),
      ...(isLossier ? [`a PDR of ${formatShare(own.pdr)} (pooled: ${formatShare(pooled.pdr)})`] : []),
    ];
    const isOwn = (members: readonly number[]) =>
      members.filter((node) => pooled.senders.has(node)).length === own.senders.size &&
      members.filter((node) => own.senders.has(node)).length === own.senders.size;
    const group = [...groups].find(([, members]) => isOwn(members))?.[0];
    const who =
      own.senders.size > SENDERS_SHOWN
        ? "their senders"
        : Array.from(own.senders, (node) => world.spec.nodes[node].name).join(", ");
    const step = group === undefined ? `Add { name: ${kind}, who: [${who}] } to nodes.groups, and put` : "Put";
    const metric = `groups.${group ?? kind}.${isSlower ? "latencyS.p90" : "deliveryRatio"}`;
    const text = `PDR and latency pool readings and messages with destinations, but the ${isCommands ? "latter" : "readings"} have ${figures.join(" and ")}. ${step} limits on the group's metrics, such as ${metric} in verdict.require.`;
    const values = {
      kind,
      ...(group !== undefined && { group }),
      deliveryRatio: own.pdr,
      medianLatencyS: own.medianUs / US_PER_S,
    };
    return [diagnose("mixed-traffic", text, { path: "nodes.groups", values })];
  });
}
