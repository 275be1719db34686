/** Says what a result's figures rest on: a simulation, a projection, and models with a known error. */

import { formatWholeDuration } from "../../../models/base/durations.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { completedRuns, type Study } from "../../study/study.ts";
import { isFollowed } from "../conclusion/life-notes.ts";

/** @param showsEnergy whether the result has lifetimes or currents */
export function basisText(study: Study, showsEnergy: boolean): string {
  if (!showsEnergy) return "All figures are simulated.";
  const { arms, durationS, warmupS = 0 } = study;
  const isProjected = arms.flatMap(completedRuns).some((run) => run.lifeDays?.projected && !isFollowed(run));
  const span = formatWholeDuration((durationS - warmupS) * US_PER_S, 2);
  const opening = isProjected ? `Simulated, with lifetimes projected from ${span}.` : "All figures are simulated.";
  return [opening, ...realNodeSentences(study)].join(" ");
}

/** A lifetime that the model puts twice too high is that of a node which drains twice as fast. */
function realNodeSentences({ validation }: Study): readonly string[] {
  if (validation === undefined) return [];
  const ratiosOf = (sought: string) =>
    validation.errors.flatMap(({ quantity, lowRatio, highRatio }) =>
      quantity === sought ? [lowRatio, highRatio] : [],
    );
  const drains = ratiosOf("lifetime");
  const radioTimes = ratiosOf("dutyCycle").map((ratio) => 1 / ratio);
  const sentences = [
    ...(drains.length > 0 ? [`Real nodes have drained ${spanText(drains)} times as fast.`] : []),
    ...(radioTimes.length > 0 ? [`Real duty cycles (not currents) are ${spanText(radioTimes)} times ours.`] : []),
  ];
  return sentences.length > 0 ? sentences : ["No real node like these was compared."];
}

function spanText(ratios: readonly number[]): string {
  const ends = [Math.min(...ratios), Math.max(...ratios)].map((ratio) => Number(ratio.toFixed(ratio < 10 ? 1 : 0)));
  return [...new Set(ends)].join(" to ");
}
