/** Chooses one rate for recordings, and whether they need resampling. */
import { US_PER_S } from "../../../../models/base/units.ts";
import { LogError } from "../../../input/log/log-error.ts";
import { measureRates, type SignalRows } from "../../recordings/models/api.ts";
import { runsBackwards } from "./sample-table.ts";

export interface InferredRate {
  readonly rateHz: number;
  readonly resample: true | undefined;
  /** Each recording's own. */
  readonly ratesHz: readonly number[];
  readonly note: string;
}

/** Our choice: steps and rates that deviate less count as regular and as round. */
const TOLERANCE = 0.05;
/** Enough for 22,050 Hz. */
const EXACT_DIGITS = 5;

const round = (hz: number, digits: number) => Number(hz.toPrecision(digits));

/**
 * Takes the lower quartile of the recordings' rates, so that few are upsampled and no single one decides.
 * @param isUnitless the times were read as seconds for lack of a unit
 * @throws LogError if neither the times nor the flag give a rate
 */
export function inferRate(
  rows: SignalRows,
  givenHz: number | undefined,
  isUnitless: boolean,
  name: string,
): InferredRate {
  // At an infinite rate, no recordings pool their steps, and each is measured alone.
  const measured = measureRates(rows, {
    rateHz: Number.POSITIVE_INFINITY,
    isNewestFirst: runsBackwards(rows),
    resample: false,
  });
  const typicalHz = measured[measured.length >> 2]?.hz;
  if (givenHz === undefined && typicalHz === undefined)
    throw new LogError({
      path: "rate",
      cause: `The times in ${name} do not advance`,
      cure: "Give the rate with --rate",
    });
  if (givenHz === undefined && isUnitless && typicalHz <= 1 + TOLERANCE) {
    const cure = `Give --rate "${round(1000 * typicalHz, 3)} Hz" if they are milliseconds, or else the true rate`;
    throw new LogError({ path: "rate", cause: `The times in ${name} have no unit`, cure });
  }
  const [lowHz, highHz] = [measured[0], measured.at(-1)].map((rate) => rate && round(rate.hz, EXACT_DIGITS));
  const rateHz = givenHz ?? (lowHz === highHz && isRegular(rows, lowHz!) ? lowHz! : roundRate(typicalHz));
  const resample = (measured.length > 0 && !isRegular(rows, rateHz)) || undefined;
  const ratesHz = rows.recordingNames.map(() => rateHz);
  for (const { recording, hz } of measured) ratesHz[recording] = round(hz, EXACT_DIGITS);
  const unit = isUnitless && givenHz === undefined ? ", if the times are seconds" : "";
  const own = resample
    ? ` The recordings have ${lowHz === highHz ? lowHz : `${lowHz} to ${highHz}`} Hz, and are resampled to even steps.`
    : "";
  return { rateHz, resample, ratesHz, note: `Rate (--rate): ${rateHz} Hz${unit}.${own}` };
}

function roundRate(hz: number): number {
  if (Math.abs(round(hz, 1) - hz) <= TOLERANCE * hz) return round(hz, 1);
  // 62.5 Hz and 44.1 kHz stay as they are.
  return round(hz, round(hz, 3) === round(hz, EXACT_DIGITS) ? 3 : 2);
}

function isRegular({ timesUs, recordings, recordingNames }: SignalRows, rateHz: number): boolean {
  const lastUs = new Float64Array(recordingNames.length).fill(Number.NaN);
  return !timesUs?.some((us, row) => {
    const periods = (Math.abs(us - lastUs[recordings[row]]) * rateHz) / US_PER_S;
    lastUs[recordings[row]] = us;
    return Math.abs(periods - 1) > TOLERANCE;
  });
}
