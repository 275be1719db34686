/** Decides whether a phase lock's jitter still changes in the measured time, and suggests a warm-up. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { ln } from "../../../models/base/maths.ts";
import { formatTwoDigits } from "../../../models/base/number-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { faultsOfKind } from "../../../sim/faults/fault.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { type JitterSample, jitterUsOf } from "../recorders/phase-coherence.ts";
import { roundedTimeText, roundUpTime } from "../text/rounded-time.ts";

/**
 * The factor by which the first and the last quarter of the measured time may differ. Our choices: on nine settled nodes, they differed by
 * up to 1.2 with a constant drift, and by up to 2.1 with wandering clocks.
 */
const CHANGE_FACTOR = { constant: 1.3, wandering: 2.5 };
/** Clocks count whole microseconds, so a smaller change is rounding. */
const RESOLUTION_US = 1;
/** Our choice: fewer samples show no trend. */
const SAMPLES_MIN = 8;
/** Our choice: allows for other seeds. */
const WARMUP_MARGIN = 2;

/**
 * Notes a jitter that differs between the ends of the measured time. `withLevelsForQuestion` makes that a warning where it is shown.
 * @param samples evenly spaced, from the lock and the warm-up on
 */
export function diagnoseJitter(
  { durationUs, warmupUs = 0, faults = [], movement }: WorldSpec,
  samples: readonly JitterSample[],
): Diagnostic[] {
  if (samples.length < SAMPLES_MIN) return [];
  const isMeasured = (atUs: number) => atUs > 0 && atUs >= warmupUs && atUs < durationUs;
  const clockFaults = faultsOfKind(faults, "clock").filter(
    ({ atUs, untilUs }) => isMeasured(atUs) || isMeasured(untilUs),
  );
  const wanders = clockFaults.length > 0;
  const factor = CHANGE_FACTOR[wanders ? "wandering" : "constant"];
  const quarters = quartersOf(samples);
  const [firstUs, , thirdUs, lastUs] = quarters.map((quarter) => jitterUsOf(quarter)!);
  const isFinal = (jitterUs: number) =>
    Math.abs(jitterUs - lastUs) <= Math.max(RESOLUTION_US, (factor - 1) * Math.min(jitterUs, lastUs));
  // An unstable lock swings for ever, so its quarters differ by chance. A jitter that the last quarter still crosses is no trend.
  const lateUs = quarters[3].map((sample) => jitterUsOf([sample])!);
  const isCrossed = lateUs.some((jitterUs) => jitterUs >= firstUs) && lateUs.some((jitterUs) => jitterUs <= firstUs);
  if (isFinal(firstUs) || isCrossed) return [];
  const finding = `the phase lock's jitter still changes, from ${formatTwoDigits(firstUs)} µs in the first quarter of the measured time to ${formatTwoDigits(lastUs)} µs in the last.`;
  const values = { reason: "jitter", firstUs, lastUs };
  // Unless it is a drift that describes the site, a fault is a run's subject, which no warm-up should hide.
  const isDisturbed =
    clockFaults.some(({ isSiteDrift }) => !isSiteDrift) ||
    faults.some(({ kind, atUs }) => kind !== "clock" && isMeasured(atUs));
  if (movement !== undefined || isDisturbed)
    return [diagnose("not-settled", `${finding} Faults and movement can cause that.`, { level: "note", values })];
  // A decay that has not ended is continued down to the clocks' resolution.
  const isDecaying = !wanders && lastUs > RESOLUTION_US && thirdUs > Math.sqrt(factor) * lastUs;
  const quarterUs = (durationUs - samples[0].atUs) / 4;
  const firstFinal = samples.slice(samples.length >> 2).find((sample) => isFinal(jitterUsOf([sample])!));
  const suggestedUs = roundUpTime(
    isDecaying
      ? durationUs + (quarterUs * ln(lastUs / RESOLUTION_US)) / ln(thirdUs / lastUs)
      : WARMUP_MARGIN * (firstFinal?.atUs ?? durationUs),
  );
  const longerUs = roundUpTime(suggestedUs + durationUs - warmupUs);
  const text = `${finding} Set warmup to ${roundedTimeText(suggestedUs)} and duration to ${roundedTimeText(longerUs)}.`;
  const lengths = { suggestedWarmupS: suggestedUs / US_PER_S, suggestedDurationS: longerUs / US_PER_S };
  return [diagnose("not-settled", text, { level: "note", path: "warmup", values: { ...values, ...lengths } })];
}

function quartersOf(samples: readonly JitterSample[]): JitterSample[][] {
  const startOf = (quarter: number) => Math.floor((quarter * samples.length) / 4);
  return [0, 1, 2, 3].map((quarter) => samples.slice(startOf(quarter), startOf(quarter + 1)));
}
