/** Says which parts of a log a recommendation rests on. */

import { formatCoarseDuration } from "../../../../models/base/durations.ts";
import { count } from "../../../../models/base/number-format.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import type { AdviceResult } from "./index.ts";
import { isWithin, partsLengthUs, relativeActivity } from "./log-parts.ts";

/** Activity ratio beyond which projected lifetimes are biased. Our choice. */
const MAX_ACTIVITY_RATIO = 1.1;

/** One note, unless the whole log was simulated. */
export function coverageNotes({ parts, question }: AdviceResult): readonly string[] {
  const { readings, signal } = question;
  const { durationUs, series, alarms } = readings;
  if (parts === undefined) return [];
  const included = alarms.filter(({ startUs }) => isWithin(parts, startUs)).length;
  const which = included === alarms.length ? "all of its" : `${count(included)} of its ${count(alarms.length)}`;
  const [simulated, whole] = [partsLengthUs(parts), durationUs].map((us) => formatCoarseDuration(us, US_PER_S));
  const note = `Simulated ${simulated} of the log’s ${whole}${alarms.length === 0 ? "" : `, with ${which} alarms`}.`;
  const factor = series.length === 0 ? 1 : relativeActivity(parts, readings, signal.noise);
  if (factor > MAX_ACTIVITY_RATIO)
    return [`${note} These parts are busier than the rest, so lifetimes are underestimated.`];
  if (factor < 1 / MAX_ACTIVITY_RATIO)
    return [`${note} These parts are quieter than the rest, so lifetimes are overestimated.`];
  return [note];
}
