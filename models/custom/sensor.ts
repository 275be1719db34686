/** User-defined sensors. */

import { normalFromUniforms } from "../base/maths.ts";
import type { Parameters, Values } from "../base/parameters.ts";
import { type RngKey, uniform } from "../base/random.ts";
import { arrivalParameters, arrivalTimes } from "../sensor/arrival-times.ts";
import { seriesSpan } from "../sensor/periodic-times.ts";
import type { Sensor } from "../sensor/sensor.ts";
import { vibrationParameters } from "../sensor/vibration.ts";
import * as is from "./validation.ts";

/** A seeded random number generator. */
export interface Draws {
  /** Uniform in [0, 1). */
  random(): number;
  /** Standard normal. */
  normal(): number;
}

export function createDraws(key: RngKey): Draws {
  let drawCount = 0;
  const random = () => uniform(key, drawCount++);
  return { random, normal: () => normalFromUniforms(random(), random()) };
}

export interface SensorDefinition<G extends Parameters> extends is.WithSettings<G> {
  /** Creates one node's sensor: a function that is called once per sample, in time order, and may keep state. */
  node(
    node: Draws & { readonly name: string; readonly index: number },
    settings: Values<G> & { readonly every: number },
  ): (timeUs: number) => number;
}

/**
 * Defines a custom sensor, to be a file's default export.
 * @throws Error if a member is invalid
 */
export function defineSensor<const G extends Parameters = Record<never, never>>(
  definition: SensorDefinition<G>,
): is.OwnPart<"sensor"> {
  const fixed = { node: is.callback("node({ random }, settings) { return (timeUs) => value; }") };
  // A sensor's own setting of one of these names keeps its meaning.
  const arrivals = Object.entries(arrivalParameters).filter(([name]) => !(name in (definition?.parameters ?? {})));
  const { part, check } = is.validateDefinition("sensor", definition, {
    fixed,
    shared: { every: vibrationParameters.every, ...Object.fromEntries(arrivals) },
  });
  const build = (settings: Values<G> & { readonly every: number }): Sensor => ({
    periodUs: settings.every,
    diagnostics: [],

    series(name, index, key, phaseUs, durationUs, site) {
      const timing = Object.fromEntries(
        arrivals.map(([setting]) => [setting, (settings as Record<string, unknown>)[setting]]),
      );
      const times = arrivalTimes({ ...timing, every: settings.every }, key, seriesSpan(phaseUs, durationUs, site));
      const next = definition.node({ name, index, ...createDraws(key) }, settings);
      check(is.callback("(timeUs) => value"), next, "what node() returns");
      // Cached, because the engine reads in any order and again for each protocol.
      const samples: number[] = [];
      const read = (from: number, to: number, values: Float64Array, labels: Uint8Array) => {
        while (samples.length < to)
          samples.push(check(is.NUMBER, next(times.timeUs(samples.length)), `a sample of ${name}`));
        values.set(samples.slice(from, to));
        labels.fill(0, 0, to - from);
      };
      return { ...times, read, windows: undefined };
    },
  });
  return Object.assign(part, { build });
}
