/** The scaling of the networks' inputs: a window's samples, its hand-made features, and a received vector. */
import type { SignalWindows } from "../../base/signal-windows.ts";
import { INT8_MAX } from "./network.ts";

/** The properties of a sensor that decide the form of its models. */
export type WindowFormat = Pick<SignalWindows, "channels" | "rateHz" | "length">;

/** Standardises values to one byte each. All of it is measured on the training groups. */
export interface Scaling {
  readonly means: readonly number[];
  readonly deviations: readonly number[];
  /** The value of one standard deviation. */
  readonly unit: number;
}

/** Standardises, rounds and clamps `values`, which cycle through the columns of the scaling. */
export function scaleInto({ means, deviations, unit }: Scaling, values: ArrayLike<number>, into: Int8Array): void {
  for (let i = 0; i < into.length; i++) {
    const column = i % means.length;
    const scaled = Math.round(((values[i] - means[column]) / deviations[column]) * unit);
    into[i] = Math.max(-INT8_MAX, Math.min(INT8_MAX, scaled));
  }
}

/** Operations of {@link scaleInto} for one value on a node: subtract, multiply, and convert with saturation. */
export const SCALING_OPERATIONS = 3;

/** Whether a window shows oscillations rather than a level. Our choice: at least 32 samples, at 10 Hz or more. */
export function isWaveform({ rateHz, length }: WindowFormat): boolean {
  return rateHz >= 10 && length >= 32;
}

/** Scales a vector to a root mean square of 1, since only its direction has a meaning. */
export function normaliseInto(vector: ArrayLike<number>, into: Float32Array | Float64Array): void {
  let squares = 0;
  for (let i = 0; i < into.length; i++) squares += vector[i] * vector[i];
  const scale = squares === 0 ? 0 : Math.sqrt(into.length / squares);
  for (let i = 0; i < into.length; i++) into[i] = vector[i] * scale;
}
