/** A bounded sample of the labelled windows of one split, and the scaling that the training groups give. */
import { streamKey, uniformBelow } from "../../../models/base/random.ts";
import { sumBy } from "../../../models/base/sums.ts";
import type { FeatureSet } from "../../../models/encoder/trained/features.ts";
import { type Scaling, scaleInto } from "../../../models/encoder/trained/inputs.ts";
import { INT8_MAX } from "../../../models/encoder/trained/network.ts";
import { windowsOfSplit } from "../../../models/encoder/trained/provenance.ts";
import type { ModelPlan } from "./plan.ts";

/** A labelled window, scaled as on a node. */
export interface Example {
  readonly state: number;
  readonly samples: Int8Array;
}

/** Our limits on the sample of a split: windows, their values, and the operations of one pass of a network over them. */
const MAX_WINDOWS = 30_000;
const MAX_VALUES = 2 ** 26;
const MAX_OPERATIONS = 2e10;

/**
 * The labelled windows of a split, or a stratified sample with their share of each state, rounded up. No seed affects it.
 * @param operations of the largest network that reads them
 */
export function sampleWindows(
  { signal, labels }: ModelPlan,
  split: "training" | "held-out",
  operations: number,
): readonly number[] {
  const limit = Math.min(
    MAX_WINDOWS,
    MAX_VALUES / (signal.length * signal.channels.length),
    MAX_OPERATIONS / operations,
  );
  const byState = signal.states.map((): number[] => []);
  for (const window of windowsOfSplit(signal, split)) byState[labels.stateOf(window)]?.push(window);
  const share = limit / sumBy(byState, ({ length }) => length);
  const key = streamKey("examples", "encoder");
  return byState.flatMap((windows) => {
    if (share >= 1) return windows;
    const length = Math.ceil(windows.length * share);
    const startOf = (stratum: number) => Math.floor((stratum * windows.length) / length);
    // The jitter keeps the sample from locking onto a period of the signal.
    return Array.from({ length }, (_, i) => windows[startOf(i) + uniformBelow(key, i, startOf(i + 1) - startOf(i))]);
  });
}

/** The scaling of samples and features, from the training groups alone. That of samples is the same for all encoders of a sensor. */
export function measureScalings(
  plan: ModelPlan,
  { count, compute }: FeatureSet,
): { readonly samples: Scaling; readonly features: Scaling } {
  const { signal } = plan;
  const channels = signal.channels.length;
  const windows = sampleWindows(plan, "training", 0);
  const raw = new Float32Array(signal.length * channels);
  const eachSample: ValueSource = (visit) => {
    for (const window of windows) {
      signal.read(window, raw);
      for (let i = 0; i < raw.length; i++) visit(raw[i], i % channels);
    }
  };
  const samples = measureScaling(channels, withoutWildValues(eachSample, channels, windows.length * signal.length));
  const scaled = new Int8Array(raw.length);
  const unscaled = new Float64Array(count);
  const features = measureScaling(count, (visit) => {
    for (const window of windows) {
      signal.read(window, raw);
      scaleInto(samples, raw, scaled);
      compute(scaled, unscaled);
      unscaled.forEach(visit);
    }
  });
  return { samples, features };
}

/** Visits the values of a table, row by row. */
type ValueSource = (visit: (value: number, column: number) => void) => void;

/**
 * A value is wild if it lies so many `widths` beyond the range that leaves out a `share` at each end. Our choices: the first lets
 * through nothing that more than triples a Gaussian's deviation; the second catches a logger's code for a missing value.
 */
const FENCES = [
  { share: 0.001, widths: 10 },
  { share: 0.02, widths: 1000 },
];
/** The ranges are those of about this many rows. */
const QUANTILE_ROWS = 1 << 16;

/** Leaves out values so far from all others that those would round to one byte value. On a node they saturate. */
function withoutWildValues(each: ValueSource, columns: number, rows: number): ValueSource {
  const key = streamKey("quantiles", "encoder");
  const drawn = Array.from({ length: columns }, (): number[] => []);
  let row = 0;
  let isDrawn = false;
  each((value, column) => {
    if (column === 0) isDrawn = uniformBelow(key, row++, rows) < QUANTILE_ROWS;
    if (isDrawn) drawn[column].push(value);
  });
  const limits = drawn.map((values) => fencesOf(Float64Array.from(values).sort()));
  return (visit) =>
    each((value, column) => {
      if (value >= limits[column].lowest && value <= limits[column].highest) visit(value, column);
    });
}

function fencesOf(sorted: Float64Array) {
  let lowest = Number.NEGATIVE_INFINITY;
  let highest = Number.POSITIVE_INFINITY;
  for (const { share, widths } of FENCES) {
    const omitted = Math.ceil(share * sorted.length);
    const low = sorted[omitted];
    const high = sorted[sorted.length - 1 - omitted];
    // In a channel that is otherwise constant, the rare values are the signal.
    if (!(high > low)) continue;
    lowest = Math.max(lowest, low - widths * (high - low));
    highest = Math.min(highest, high + widths * (high - low));
  }
  return { lowest, highest };
}

/** Our choices: a byte spans at least ±4 standard deviations, and more if over one value in a thousand would be clamped. */
const MAX_UNIT = 32;
const CLAMPED_SHARE = 0.001;

function measureScaling(columns: number, each: ValueSource): Scaling {
  const [counts, means, squares] = [0, 0, 0].map(() => new Float64Array(columns));
  // B. P. Welford, Technometrics 4(3), 1962.
  each((value, column) => {
    const step = value - means[column];
    means[column] += step / ++counts[column];
    squares[column] += step * (value - means[column]);
  });
  const deviations = squares.map((sum, column) => Math.sqrt(sum / counts[column]) || 1);
  // How many values each unit is the largest to leave unclamped.
  const fitting = new Float64Array(MAX_UNIT + 1);
  each((value, column) => {
    fitting[Math.min(MAX_UNIT, Math.floor((INT8_MAX * deviations[column]) / Math.abs(value - means[column])))]++;
  });
  let unit = 1;
  for (let clamped = fitting[0] + fitting[1]; unit < MAX_UNIT && clamped <= CLAMPED_SHARE * counts[0] * columns;)
    clamped += fitting[++unit];
  return { means: [...means], deviations: [...deviations], unit };
}

/** Reads and scales windows. */
export function readExamples({ signal, labels }: ModelPlan, scaling: Scaling, windows: readonly number[]): Example[] {
  const raw = new Float32Array(signal.length * signal.channels.length);
  return windows.map((window) => {
    const samples = new Int8Array(raw.length);
    signal.read(window, raw);
    scaleInto(scaling, raw, samples);
    return { state: labels.stateOf(window), samples };
  });
}
