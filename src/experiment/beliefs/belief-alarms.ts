/** The alarms of a belief, and the news after which it was in alarm. */
import { Column } from "../metrics/column.ts";
import { type AlarmRule, AlarmRuns } from "./alarm.ts";
import type { AlarmNews } from "./detection.ts";
import type { Knowledge } from "./knowledge.ts";

/** The alarm intervals of one estimate, and the updates that left it in alarm. */
export class BeliefAlarms {
  readonly runs: AlarmRuns;
  readonly #atUs = new Column(8);
  readonly #takenUs = new Column(8);
  readonly #values = new Column(8);

  constructor(rule: AlarmRule) {
    this.runs = new AlarmRuns(rule);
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

  get news(): AlarmNews {
    return { atUs: this.#atUs.values(), takenUs: this.#takenUs.values(), values: this.#values.values() };
  }
}

/** Computes an estimate's alarms. Of simultaneous updates, the last counts. */
export function alarmsOf(known: Knowledge, rule: AlarmRule, endUs: number): BeliefAlarms {
  const alarms = new BeliefAlarms(rule);
  for (let i = 0; i < known.length; i++) {
    if (i + 1 < known.length && known.atUs(i + 1) === known.atUs(i)) continue;
    alarms.step(known.atUs(i), known.value(i), known.takenUs(i));
  }
  alarms.runs.end(endUs);
  return alarms;
}
