/** Measures each recording's rate, and decides which stretches are resampled. */
import { type Diagnostic, diagnose } from "../../../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../../../models/base/number-format.ts";
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { sumBy } from "../../../../../models/base/sums.ts";
import { US_PER_S } from "../../../../../models/base/units.ts";
import { shortList } from "../../../../../models/data/table/name-text.ts";
import { MAX_SIGNAL_ROWS, type SignalRows, tooManyRowsError } from "./signal-rows.ts";
import {
  cutStretches,
  RATE_TOLERANCE,
  type Stretch,
  type Stretches,
  sampleCount,
  type Timing,
} from "./signal-stretches.ts";

/** Our choice: a still slower recording lacks most of the band, or its times have another unit. */
const MAX_UPSAMPLING = 4;
/** Our choice: a rate is uneven if it is a quarter off its mean over 64 steps, in which jitter averages out. */
const UNEVEN_SHARE = 0.25;
const UNEVEN_STEPS = 64;
/** Our choice, in periods: the jitter allowed at a recording's ends, and the timing error that is not worth resampling. */
const END_JITTER = 0.4;
const NEGLIGIBLE_JITTER = 0.05;
const MAX_NAMED = 5;

export interface MeasuredRate {
  readonly recording: number;
  readonly name: string;
  readonly hz: number;
  /** Whether the mean rate contradicts the setting. */
  readonly differs: boolean;
  readonly isUneven: boolean;
}

/**
 * Gives `positions` to the stretches that are to be resampled.
 * @throws SettingError for recordings that contradict the rate and may not be resampled
 */
export function checkRates(
  rows: SignalRows,
  cut: Stretches,
  timing: Timing,
  fileName: string,
): { readonly stretches: readonly Stretch[]; readonly rateWarnings: Diagnostic[] } {
  const { rateHz, resample } = timing;
  const { order, stretches } = cut;
  if (rows.timesUs === undefined) {
    if (!resample) return { stretches, rateWarnings: [] };
    const hint = "Name the time column under timestamp, or remove resample.";
    throw new SettingError({ path: "resample", found: `no times in ${fileName}`, expected: "a time column", hint });
  }
  const periodUs = US_PER_S / rateHz;
  const rates = measureRates(rows, timing, cut);
  refuseRates(rates, timing, fileName);

  const chosen = new Set(
    rates.filter((rate) => resample || rate.differs || rate.isUneven).map((rate) => rate.recording),
  );
  const timed = stretches.map((stretch) =>
    chosen.has(stretch.recording)
      ? { ...stretch, positions: findPositions(elapsedTimesUs(rows, order, stretch), periodUs) }
      : stretch,
  );
  const samples = sumBy(timed, sampleCount);
  if (samples > MAX_SIGNAL_ROWS) throw tooManyRowsError(`${Math.ceil(samples / 1e6)}`, `${fileName} at ${rateHz} Hz`);
  const changed = new Set(timed.filter(({ positions }) => positions).map(({ recording }) => recording));
  const resampled = rates.filter(({ recording }) => changed.has(recording));
  return {
    stretches: timed,
    rateWarnings: resampled.length > 0 ? [describeResampling(resampled, timing, fileName)] : [],
  };
}

/** The rate of each recording whose times advance, without its gaps; slowest first. `hz` needs only a rough `timing.rateHz`. */
export function measureRates(rows: SignalRows, timing: Timing, cut = cutStretches(rows, timing)): MeasuredRate[] {
  if (rows.timesUs === undefined) return [];
  const rates = Array.from(
    Map.groupBy(cut.stretches, ({ recording }) => recording),
    ([recording, own]) => {
      const stretchesUs = own.map((stretch) => elapsedTimesUs(rows, cut.order, stretch));
      const rate = measureRate(stretchesUs, cut.usualStepsUs[recording], US_PER_S / timing.rateHz);
      return { recording, name: rows.recordingNames[recording].name, ...rate };
    },
  );
  return rates.filter(({ hz }) => Number.isFinite(hz)).sort((a, b) => a.hz - b.hz);
}

function elapsedTimesUs({ timesUs }: SignalRows, order: Uint32Array, { first, count }: Stretch): Float64Array {
  const elapsedUs = new Float64Array(count);
  for (let i = 0; i < count; i++) elapsedUs[i] = timesUs![order[first + i]] - timesUs![order[first]];
  return elapsedUs;
}

/** @param stretchesUs the times of each stretch's rows, from 0 */
function measureRate(stretchesUs: readonly Float64Array[], usualUs: number, periodUs: number) {
  const steps = stretchesUs.reduce((sum, { length }) => sum + length - 1, 0);
  const elapsedUs = sumBy(stretchesUs, (times) => times.at(-1)!);
  const hasRepeats = stretchesUs.some((times) => times.some((us, at) => at > 0 && us === times[at - 1]));
  // Times that are coarser than the samples hide up to one step of each stretch.
  const slackUs = hasRepeats ? stretchesUs.length * usualUs : END_JITTER * periodUs;
  const hz = (steps * US_PER_S) / sumBy(stretchesUs, (times) => (times.length - 1) * meanStepUs(times));
  const spanUs = (UNEVEN_STEPS * elapsedUs) / steps;
  const isOff = (us: number) => Math.abs(us - spanUs) > UNEVEN_SHARE * spanUs + usualUs;
  return {
    hz: hz > 1000 ? Math.round(hz) : Number(hz.toPrecision(4)),
    differs: Math.abs(elapsedUs - steps * periodUs) > RATE_TOLERANCE * steps * periodUs + slackUs,
    isUneven: stretchesUs.some((times) =>
      times.some((us, at) => at >= UNEVEN_STEPS && isOff(us - times[at - UNEVEN_STEPS])),
    ),
  };
}

/** A clock that is coarser than the samples is exact only where it ticks. */
function meanStepUs(timesUs: Float64Array): number {
  const endUs = timesUs.at(-1)!;
  const first = timesUs.lastIndexOf(0) + 1;
  const last = timesUs.indexOf(endUs);
  const isCoarse = first < last && (first > 1 || last < timesUs.length - 1);
  return isCoarse ? (endUs - timesUs[first]) / (last - first) : endUs / Math.max(1, timesUs.length - 1);
}

/** @param rates slowest first */
function refuseRates(rates: readonly MeasuredRate[], { rateHz, resample }: Timing, fileName: string): void {
  // If all recordings agree on another rate, the setting is more likely wrong than meant.
  const isMistaken = rates.every(({ differs, hz }) => differs && hz <= (1 + RATE_TOLERANCE) * rates[0].hz);
  const mayResample = resample ?? !isMistaken;
  const refused = rates.filter(({ differs, isUneven, hz }) =>
    mayResample ? differs && hz * MAX_UPSAMPLING < rateHz : differs || isUneven,
  );
  if (refused.length === 0) return;
  const isEven = isMistaken && !refused.some(({ isUneven }) => isUneven);
  const remedy = mayResample
    ? `Check the unit of their times, such as ms written for s. If it is right, leave them out, or lower the rate to ${rates[0].hz} Hz.`
    : `Set ${isEven ? `rate: ${rates[rates.length >> 1].hz} Hz, or ` : ""}resample: true. If the rows of several recordings alternate, name their column under node; to ignore the times, set timestamp: none.`;
  throw new SettingError({
    path: "rate",
    found: `${rateHz} Hz, but the times in ${fileName} give ${listRates(refused)}`,
    expected: mayResample
      ? `at least ${rateHz / MAX_UPSAMPLING} Hz in each recording`
      : `each recording's rate, within ${formatShare(RATE_TOLERANCE)}`,
    hint: remedy,
  });
}

/** The rows' times in periods; `undefined` if they lie on the grid already. */
function findPositions(timesUs: Float64Array, periodUs: number): Float64Array | undefined {
  const meanUs = meanStepUs(timesUs);
  if (!(meanUs > 0)) return undefined;
  // What the rounding of the times explains is no jitter. A tick of about one step cannot be told from a lost sample.
  let tickUs = US_PER_S;
  for (const us of timesUs) while (tickUs > 1 && us % tickUs !== 0) tickUs /= 10;
  const fits = (stepUs: number) =>
    timesUs.every((us, at) => Math.abs(us - at * stepUs) < Math.max(tickUs, NEGLIGIBLE_JITTER * stepUs));
  if (fits(periodUs)) return undefined;
  if (tickUs !== periodUs && fits(meanUs)) return timesUs.map((_, at) => (at * meanUs) / periodUs);
  // Rows that share a time are spread up to the next one. The first such run may have begun late in its tick.
  const positions = new Float64Array(timesUs.length);
  for (let from = 0, to = 0; from < timesUs.length; from = to) {
    while (timesUs[to] === timesUs[from]) to++;
    const endUs = timesUs[to] ?? timesUs[from] + (to - from) * meanUs;
    const spreadUs = (endUs - timesUs[from]) / (to - from);
    const stepUs = from === 0 && tickUs > meanUs ? Math.min(spreadUs, meanUs) : spreadUs;
    for (let at = from; at < to; at++) positions[at] = (endUs - (to - at) * stepUs) / periodUs;
  }
  return positions;
}

/** @param rates slowest first */
function describeResampling(
  rates: readonly MeasuredRate[],
  { rateHz, resample }: Timing,
  fileName: string,
): Diagnostic {
  const slow = rates.find(({ differs, hz }) => differs && hz < (1 - UNEVEN_SHARE) * rateHz);
  const risk = slow
    ? ` Slower ones lack the high frequencies, which a model may take for a state; set sensor.rate: ${slow.hz} Hz.`
    : "";
  const farthestFirst = rates.toSorted((a, b) => Math.abs(b.hz - rateHz) - Math.abs(a.hz - rateHz));
  const listed = listRates(farthestFirst.map((rate) => ({ ...rate, isUneven: rate.isUneven || rate.hz === rateHz })));
  const text = `Recordings in "${fileName}" were resampled to ${rateHz} Hz, from ${listed}.${risk}${resample ? "" : " If their times are right, confirm with sensor.resample: true."}`;
  return diagnose("recordings-resampled", text, {
    level: resample && !slow ? "note" : "warning",
    path: "sensor.rate",
    values: {
      file: fileName,
      count: rates.length,
      recordings: farthestFirst.slice(0, MAX_NAMED).map(({ name }) => name),
      lowestHz: rates[0].hz,
      highestHz: rates.at(-1)!.hz,
    },
  });
}

function listRates(rates: readonly MeasuredRate[]): string {
  return shortList(
    rates.map(({ name, hz, isUneven }) => `${isUneven ? "an uneven " : ""}${hz} Hz in "${name}"`),
    MAX_NAMED,
  );
}
