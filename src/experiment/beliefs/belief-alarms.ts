/** The alarms of a belief, and the news after which it was in alarm. */
import { NumberColumn } from "../metrics/column.ts";
import { type AlarmRule, AlarmIntervals } from "./alarm.ts";
import type { AlarmUpdates } from "./detection.ts";
import type { UpdateSeries } from "./knowledge.ts";

/** The alarm intervals of one estimate, and the updates that left it in alarm. */
export class EstimateAlarms {
  readonly runs: AlarmIntervals;
  readonly #atUs = new NumberColumn(8);
  readonly #takenUs = new NumberColumn(8);
  readonly #values = new NumberColumn(8);

  constructor(rule: AlarmRule) {
    this.runs = new AlarmIntervals(rule);
  }

  /**
   * Applies an update; times must not decrease.
   * @param takenUs when its reading was taken
   */
  step(atUs: number, value: number, takenUs = atUs): void {
    this.runs.step(atUs, value);
    const { sinceUs } = this.runs;
    if (Number.isNaN(sinceUs)) return;
    this.#atUs.push(atUs);
    this.#takenUs.push(sinceUs === atUs ? Number.POSITIVE_INFINITY : takenUs);
    this.#values.push(value);
  }

  get news(): AlarmUpdates {
    return { atUs: this.#atUs.values(), takenUs: this.#takenUs.values(), values: this.#values.values() };
  }
}

/** Computes an estimate's alarms. Of simultaneous updates, the last counts. */
export function estimateAlarms(known: UpdateSeries, rule: AlarmRule, endUs: number): EstimateAlarms {
  const alarms = new EstimateAlarms(rule);
  for (let i = 0; i < known.length; i++) {
    if (i + 1 < known.length && known.atUs(i + 1) === known.atUs(i)) continue;
    alarms.step(known.atUs(i), known.value(i), known.takenUs(i));
  }
  alarms.runs.end(endUs);
  return alarms;
}
