/** What counts as an event of the truth. */
import { Column } from "../metrics/column.ts";
import { type AlarmRule, AlarmRuns } from "./alarm.ts";
import type { Events } from "./detection.ts";
import type { Truth } from "./truth.ts";

/** Finds ground-truth events: the labelled windows if there are any, else the alarm intervals of the samples fed to it. */
export class EventSearch {
  readonly #truth: Truth;
  readonly #labelled: Events | undefined;
  readonly #runs: AlarmRuns | undefined;
  readonly #before = new Column(8);
  /** The last reading, and the one before the current alarm. */
  #last = Number.NaN;
  #beforeThis = Number.NaN;

  constructor(truth: Truth, rule: AlarmRule | undefined) {
    this.#truth = truth;
    this.#labelled = truth.windows();
    this.#runs = this.#labelled === undefined && rule !== undefined ? new AlarmRuns(rule) : undefined;
  }

  /** @param value NaN in a data gap */
  step(atUs: number, value: number): void {
    const runs = this.#runs;
    if (runs === undefined) return;
    if (Number.isNaN(value)) runs.pause(atUs);
    else runs.step(atUs, value);
    this.#noteBefore(runs);
    if (runs.sinceUs === atUs) this.#beforeThis = this.#last;
    if (!Number.isNaN(value)) this.#last = value;
  }

  /** An alarm is listed only once it has ended. */
  #noteBefore(runs: AlarmRuns): void {
    if (runs.startUs.length > this.#before.length) this.#before.push(this.#beforeThis);
  }

  /** All events, after the last step; `undefined` without labels or an alarm rule. */
  events(): Events | undefined {
    if (this.#runs === undefined) return this.#labelled;
    this.#runs.end(this.#truth.endUs);
    this.#noteBefore(this.#runs);
    return {
      startUs: this.#runs.startUs.values(),
      endUs: this.#runs.endUs.values(),
      before: this.#before.values(),
    };
  }
}
