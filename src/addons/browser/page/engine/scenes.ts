/** Finds runs with a missed alarm, so that a table can link to their animation. */
import { findMissedAlarmScene } from "../../../../features/answer/missed-alarm-scene.ts";
import type { ArmSummary } from "../../../../views/protocols/arm-summary.ts";
import type { RunSpec, Scene } from "../messages.ts";

export interface SimulatedRuns {
  readonly asked: RunSpec;
  readonly seeds: readonly string[];
}

/**
 * Returns a run in which a protocol missed alarms, paired with one that missed fewer, if any; `null` if it missed none.
 * @param all best first
 */
export function missedAlarmScene(
  summary: ArmSummary,
  all: readonly ArmSummary[],
  { asked: spec, seeds }: SimulatedRuns,
): Scene | null {
  const found = findMissedAlarmScene(summary, all, seeds);
  if (found === undefined) return null;
  const { seed, set, protocols } = found;
  return { asked: { ...spec, seed, set: [...(spec.set ?? []), ...set] }, protocols };
}
