/**
 * The `prediction` baseline (derivative-based prediction): a node sends a linear model of its samples, and suppresses reports while they
 * fit it.
 */

import { exceedsDeadband } from "../../../../models/base/encoder.ts";
import { DEADBAND_LADDER } from "../../../../models/base/ladder.ts";
import { describe, integer, quantity } from "../../../../models/base/parameters.ts";
import { shortestFloat32Decimal } from "../../../../models/base/reading-precision.ts";
import type { PlainData, SampleBlock } from "../../../host.ts";
import { defineProtocol, ProtocolSettingError } from "../../framework/protocol-model.ts";
import { FILTER_PARAMETER } from "../../semantic-filter/settings.ts";
import { type ScalarReport, type ScalarRule, unitSuffix } from "../report-rule.ts";
import { buildScalarProtocol, scalarModel, scalarNotes, scalarParameters } from "../scalar-protocols.ts";

// After U. Raza, A. Camerra, A. L. Murphy, T. Palpanas, G. P. Picco, IEEE TKDE 27(8), 2015. The slope is taken between the means of a
// window's first and last few samples. Our changes: the line starts at the newest sample, so that jumps are reported at once, and the slope
// is 0 until the window covers enough of the new trend.

export interface LineSettings {
  /** Allowed deviation from the line, in sensor units. */
  readonly tolerance: number;
  /** Consecutive deviations before a new line is sent. */
  readonly patience: number;
  /** Window length for the slope, and samples averaged at each end. */
  readonly window: number;
  readonly edge: number;
}

type LineState = {
  readonly recent: readonly number[];
  readonly line: ScalarReport | null;
  readonly misses: number;
};

export class LinearPredictionRule implements ScalarRule {
  readonly #settings: LineSettings;
  /** Recent samples, newest last. */
  readonly #recent: number[];
  /** The receivers' current estimate, advanced with every sample. */
  #line: ScalarReport | undefined;
  #misses: number;

  constructor(settings: LineSettings, state?: PlainData) {
    const saved = state as LineState | undefined;
    this.#settings = settings;
    this.#recent = [...(saved?.recent ?? [])];
    this.#line = saved?.line ?? undefined;
    this.#misses = saved?.misses ?? 0;
  }

  /** No lookahead: every sample advances the line and the window. */
  scan(_block: SampleBlock, from: number): number {
    return from;
  }

  take(value: number): boolean {
    const { tolerance, patience, window } = this.#settings;
    if (this.#line !== undefined) this.#line = { ...this.#line, value: this.#line.value + this.#line.perSample };
    if (!Number.isFinite(value)) return false;
    this.#recent.push(value);
    if (this.#recent.length > window) this.#recent.shift();
    if (this.#line === undefined) return true;
    this.#misses = exceedsDeadband(Math.abs(value - this.#line.value), tolerance) ? this.#misses + 1 : 0;
    return this.#misses >= patience;
  }

  report(value: number): ScalarReport {
    this.#misses = 0;
    this.#line = { value: shortestFloat32Decimal(Math.fround(value)), perSample: Math.fround(this.#slope(value)) };
    return this.#line;
  }

  current(): ScalarReport | undefined {
    return this.#line;
  }

  snapshot(): PlainData {
    return { recent: [...this.#recent], line: this.#line ?? null, misses: this.#misses } satisfies LineState;
  }

  /** Slope per sample. 0 if the window is not full, or its line misses the newest sample (a jump, not a trend). */
  #slope(newest: number): number {
    const { window, edge, tolerance } = this.#settings;
    if (this.#recent.length < window) return 0;
    const first = meanOf(this.#recent, 0, edge);
    const last = meanOf(this.#recent, window - edge, window);
    const perSample = (last - first) / (window - edge);
    const atNewest = last + (perSample * (edge - 1)) / 2;
    return Math.abs(newest - atNewest) > tolerance ? 0 : perSample;
  }
}

function meanOf(values: readonly number[], from: number, to: number): number {
  let sum = 0;
  for (let i = from; i < to; i++) sum += values[i];
  return sum / (to - from);
}

/** Addition, subtraction, absolute value and comparison, plus storing the sample. */
const SAMPLE_WORK = { operations: 4, bytes: 16 };

export const prediction = defineProtocol({
  ...scalarModel,
  summary: "Sends a linear model of the last samples, and suppresses samples that fit it.",
  source:
    "derivative-based prediction: U. Raza, A. Camerra, A. L. Murphy, T. Palpanas, G. P. Picco, IEEE TKDE 27(8), 2015",
  parameters: describe({
    delta: quantity("sensor", {
      tuning: DEADBAND_LADDER,
      doc: "Error tolerance: maximum deviation of a sample from the last linear model sent.",
      minimum: 0,
    }),
    patience: integer({
      tuning: { values: [1, 2, 3] },
      minimum: 1,
      maximum: 1000,
      default: 1,
      doc: "Consecutive out-of-tolerance samples before a new model is sent. Higher values save messages but delay alarms.",
      source: "own choice: an alarm is reported at once, as by the other protocols",
    }),
    window: integer({
      minimum: 2,
      maximum: 10_000,
      default: 20,
      doc: "Window length for estimating the slope, in samples.",
      source: "own choice",
    }),
    edge: integer({
      minimum: 1,
      maximum: 5000,
      default: 6,
      doc: "Samples averaged at each end of the window for the slope; at most half the window.",
      source: "own choice: a third of the window evens out noise",
    }),
    filter: FILTER_PARAMETER,
    ...scalarParameters,
  }),
  profile: { transport: "relayed", filter: { rule: "prediction", paths: ["delta"] } },
  build: (settings, context) => {
    const { delta: tolerance, patience, window, edge } = settings;
    if (2 * edge > window)
      throw new ProtocolSettingError(
        `two edges of ${edge} samples do not fit a window of ${window}`,
        ["edge"],
        `write edge: ${Math.floor(window / 2)} or less`,
      );
    const line = { tolerance, patience, window, edge };
    return buildScalarProtocol(settings, (state) => new LinearPredictionRule(line, state), SAMPLE_WORK, context, {
      hasSlope: true,
    });
  },
  notes: (settings, context) => [
    `A line is sent when ${settings.patience === 1 ? "a sample is" : `${settings.patience} samples in a row are`} more than ${settings.delta}${unitSuffix(context)} off the last one.`,
    ...scalarNotes(settings, context),
  ],
});
