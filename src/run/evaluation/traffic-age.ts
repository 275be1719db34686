/** The age of information of generated traffic, which has timestamps but no ground truth. */

import { destinationAddresses } from "../../../sim/destinations.ts";
import { NO_SAMPLE } from "../../../sim/host.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import { sortedIndexOf } from "../site/nearby-subscriptions.ts";
import type { EvaluationInput } from "../truth/evaluation-rules.ts";
import type { TimeDistribution } from "./estimate-error.ts";

/**
 * Adds the ages of every pair of a sender and a subscriber or possible destination. The work grows with the messages and their receipts,
 * not with the pairs.
 */
export function addTrafficAges(
  agesUs: TimeDistribution,
  record: RunRecord,
  { nodes, durationUs, warmupUs = 0 }: Pick<EvaluationInput, "nodes" | "durationUs" | "warmupUs">,
): void {
  const addressOf = destinationAddresses(nodes);
  nodes.forEach(({ sensor, bootUs, destroyedUs = Infinity, destinations }, node) => {
    if (sensor?.traffic === undefined) return;
    const { isSaturated } = sensor.traffic;
    const endUs = Math.min(durationUs, destroyedUs);
    const first = sensor.countBefore(bootUs);
    if (!isSaturated && sensor.countBefore(endUs) <= first) return;
    const startUs = isSaturated ? bootUs : sensor.timeUs(first);
    /** By receiver, the earliest arrival of a newer message than the one being visited. */
    const replacedUs = new Map<number, number>();
    record.eachReceipt(node, (receiver, takenUs, receivedUs, ordinal) => {
      // A protocol's own messages do not count. Saturated traffic has no ordinals to tell them apart.
      if (ordinal === NO_SAMPLE && !isSaturated) return;
      const untilUs = replacedUs.get(receiver) ?? endUs;
      if (receivedUs >= untilUs) return;
      agesUs.addRamp(Math.max(receivedUs, warmupUs) - takenUs, untilUs - takenUs);
      replacedUs.set(receiver, receivedUs);
    });
    const initialUs = Math.max(0, warmupUs - startUs);
    for (const untilUs of replacedUs.values()) agesUs.addRamp(initialUs, untilUs - startUs);
    const candidates = destinations?.candidates;
    const receivers = candidates
      ? candidates.length - Number(sortedIndexOf(candidates, addressOf(node)) >= 0)
      : record.expectedReceivers[node];
    agesUs.addRamps(initialUs, endUs - startUs, receivers - replacedUs.size);
  });
}
