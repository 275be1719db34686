/** Diagnoses samples of events that the minimum interval between reports discarded. */

import { formatNameList } from "../../../models/base/text-format.ts";
import { diagnoseNodes, type NodeDiagnostic } from "../base/diagnosis.ts";
import type { IndexSet } from "../base/index-set.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import { lastStartedIndex } from "../truth/detection.ts";
import { rulesFor } from "../truth/evaluation-rules.ts";
import { EventFinder, GroundTruth } from "../truth/ground-truth.ts";

/** Warns if a sample of an event passed its node's filter, but a newer one superseded it while it was held. */
export function diagnoseDiscardedSamples(built: BuiltWorld, record: RunRecord): NodeDiagnostic[] {
  const nodes: string[] = [];
  let count = 0;
  record.supersededOrdinals.forEach((ordinals, node) => {
    const discarded = countInEvents(built, node, ordinals);
    if (discarded > 0) nodes.push(built.world.nodes[node].name);
    count += discarded;
  });
  if (count === 0) return [];
  const text = `the minimum interval between reports discarded samples of events at ${formatNameList(nodes)}, since a node holds only its newest sample (reporting.apart).`;
  return [diagnoseNodes("event-samples-discarded", text, "reporting.apart", { nodes, count })];
}

function countInEvents({ world, audience }: BuiltWorld, node: number, ordinals: IndexSet): number {
  const truth = new GroundTruth(world.nodes[node], world.durationUs, audience.samplePeriodUs);
  const { alarm } = rulesFor(audience.rules, node);
  const finder = new EventFinder(truth, alarm);
  if (alarm !== undefined) truth.eachStep((atUs, value) => finder.step(atUs, value));
  const events = finder.events();
  if (events === undefined) return 0;
  const sensor = world.nodes[node].sensor!;
  const end = sensor.countBefore(truth.endUs);
  let count = 0;
  for (let ordinal = sensor.countBefore(world.warmupUs ?? 0); ordinal < end; ordinal++) {
    if (!ordinals.has(ordinal)) continue;
    const atUs = sensor.timeUs(ordinal);
    const event = lastStartedIndex(events.startUs, atUs);
    // An event of messages may have no duration, so a text's subject decides.
    if (sensor.texts ? sensor.subjects?.at(ordinal) : event >= 0 && atUs < events.endUs[event]) count++;
  }
  return count;
}
