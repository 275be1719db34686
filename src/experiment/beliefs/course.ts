/** What is believed of a sensor whose messages say how it will go on. */

import { NumberColumn } from "../metrics/column.ts";
import type { UpdateSeries } from "./knowledge.ts";

/** A linear trend sent with a reading. */
export interface Trend {
  /** Change per sample. */
  readonly perSample: number;
  /** Publication time; the value refers to the last sample before it. */
  readonly publishedUs: number;
}

/**
 * Expands updates with trends into a step series, with one step per sampling period.
 * @param trendOf the i-th update's trend; `undefined`: the value is constant
 */
export function extrapolateTrends(
  known: UpdateSeries,
  trendOf: (i: number) => Trend | undefined,
  samplePeriodUs: number,
  endUs: number,
): UpdateSeries {
  const [atUs, takenUs, values] = [new NumberColumn(), new NumberColumn(), new NumberColumn()];
  const believe = (instantUs: number, i: number, value: number): void => {
    atUs.push(instantUs);
    takenUs.push(known.takenUs(i));
    values.push(value);
  };
  for (let i = 0; i < known.length; i++) {
    const trend = trendOf(i);
    const untilUs = i + 1 < known.length ? known.atUs(i + 1) : endUs;
    if (trend === undefined) {
      believe(known.atUs(i), i, known.value(i));
      continue;
    }
    const { perSample, publishedUs } = trend;
    const sampleUs = publishedUs - ((publishedUs - known.takenUs(i)) % samplePeriodUs);
    let samples = Math.floor((known.atUs(i) - sampleUs) / samplePeriodUs);
    believe(known.atUs(i), i, known.value(i) + samples * perSample);
    for (let nextUs = sampleUs + ++samples * samplePeriodUs; nextUs < untilUs; nextUs += samplePeriodUs)
      believe(nextUs, i, known.value(i) + samples++ * perSample);
  }
  return {
    length: atUs.length,
    atUs: (i) => atUs.at(i),
    takenUs: (i) => takenUs.at(i),
    value: (i) => values.at(i),
  };
}
