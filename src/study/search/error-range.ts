/**
 * Converts the NRMSE of a search's short runs to the range of the confirming runs. A short run often lacks the rare episodes that set that
 * range, so the same error would look several times as large in it.
 */

import { meanOf } from "../../../models/base/sums.ts";
import { sharedSymbols } from "../../../models/base/symbolic-samples.ts";
import { ReadingErrors } from "../../run/evaluation/reading-errors.ts";
import type { BuiltScenario } from "../../run/setup/build.ts";
import { GroundTruth } from "../../run/truth/ground-truth.ts";
import type { StudyQuestion } from "../conclusion/index.ts";
import type { Measures } from "../study.ts";

const NORMALISED_METRICS = ["nrmse", "overallNrmse"] as const;

/** Whether the objective or a limit is an error that is divided by the range of the readings. */
export function dependsOnRange({ objective, limits }: StudyQuestion): boolean {
  return [objective, ...limits].some(({ metric }) => NORMALISED_METRICS.some((name) => name === metric));
}

/** The range of each quantity's true readings in the measured time. It reads the sensors, and simulates nothing. */
export function measureRanges({ world, audience }: Pick<BuiltScenario, "world" | "audience">): readonly number[] {
  const { nodes, durationUs, warmupUs = 0 } = world;
  const { texts, signal, quantities } = sharedSymbols(nodes);
  if (texts !== undefined || signal !== undefined) return [];
  const readings = new ReadingErrors(quantities);
  for (const node of nodes)
    new GroundTruth(node, durationUs, audience.samplePeriodUs).eachStep((atUs, value) => {
      if (atUs >= warmupUs) readings.observeTruth(value, node.sensor?.log?.eventLimits);
    }, false);
  return readings.ranges;
}

/**
 * A run with its errors divided by other ranges than its own. This is exact for one quantity. Results do not keep the errors of several
 * apart, so those are taken to be equal.
 */
export function withRanges(run: Measures, own: readonly number[], wanted: readonly number[]): Measures {
  const ratios = own.flatMap((range, quantity) => (range > 0 && wanted[quantity] > 0 ? range / wanted[quantity] : []));
  if (ratios.length === 0) return run;
  const factor = Math.sqrt(meanOf(ratios.map((ratio) => ratio * ratio)));
  const errors = NORMALISED_METRICS.map((metric) => [metric, run[metric] && factor * run[metric]]);
  return { ...run, ...Object.fromEntries(errors) };
}
