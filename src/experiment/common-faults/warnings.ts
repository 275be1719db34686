/** What a reader must know of a run's faults: that a log hides what they do, and what they mean to battery lives. */

import type { WorldSpec } from "../../../sim/world-spec.ts";
import { printQuantity, writtenUs } from "../../scenario/quantity.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { DrawnFault } from "../drawn-fault.ts";
import { clock } from "../explain/times.ts";

/** Said of faults that last longer than the log's usual interval, and while which it has nothing of any node. @param periodUs that interval, in the run */
export function silentLogWarnings(
  faults: readonly DrawnFault[],
  { nodes, durationUs }: Pick<WorldSpec, "nodes" | "durationUs">,
  periodUs: number,
): readonly string[] {
  const logs = nodes.flatMap(({ sensor }) => (sensor?.log === undefined ? [] : [sensor]));
  if (logs.length === 0) return [];
  const unseen = faults.filter(({ at, for: lasts }) => {
    const fromUs = writtenUs(at);
    const untilUs = Math.min(durationUs, lasts === undefined ? durationUs : fromUs + writtenUs(lasts));
    return untilUs - fromUs > periodUs && logs.every((log) => log.countBefore(untilUs) === log.countBefore(fromUs));
  });
  const [first] = unseen;
  if (first === undefined) return [];
  const rest = unseen.length === 1 ? "" : `, nor during ${unseen.length - 1} more`;
  return [
    `The log has no readings while the fault of ${clock(writtenUs(first.at))} lasts${rest}: this run does not show its effect on alarms.`,
  ];
}

/**
 * That lives are projected as if a run's faults came back; nothing where none passes, none is at a time that the scenario names (what
 * comes by chance comes as often as it should), or links cost no energy.
 */
export function lifeWarnings({ faults = [], radio, warmup = 0 }: Settings, durationUs: number): readonly string[] {
  const passes = faults.some(
    (one) =>
      one.at !== undefined &&
      "for" in one &&
      one.for !== undefined &&
      (typeof one.at !== "number" || one.at + one.for > warmup),
  );
  if (!passes || radio.kind === "link") return [];
  const every = printQuantity("time", durationUs - warmup);
  return [
    `Lifetimes assume that the faults of this run recur every ${every}, ${warmup > 0 ? "its length after the warm-up" : "its length"}: with a longer \`duration\` they are rarer.`,
  ];
}
