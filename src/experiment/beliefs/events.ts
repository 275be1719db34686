/** What counts as an event of the truth. */
import { NumberColumn } from "../metrics/column.ts";
import { type AlarmRule, AlarmIntervals } from "./alarm.ts";
import type { EventIntervals } from "./detection.ts";
import type { GroundTruth } from "./truth.ts";

/** Finds ground-truth events: the labelled windows if there are any, else the alarm intervals of the samples fed to it. */
export class EventFinder {
  readonly #truth: GroundTruth;
  readonly #labelled: EventIntervals | undefined;
  readonly #runs: AlarmIntervals | undefined;
  readonly #before = new NumberColumn(8);
  /** The last reading, and the one before the current alarm. */
  #last = Number.NaN;
  #beforeThis = Number.NaN;

  constructor(truth: GroundTruth, rule: AlarmRule | undefined) {
    this.#truth = truth;
    this.#labelled = truth.windows();
    this.#runs = this.#labelled === undefined && rule !== undefined ? new AlarmIntervals(rule) : undefined;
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
  #noteBefore(runs: AlarmIntervals): void {
    if (runs.startUs.length > this.#before.length) this.#before.push(this.#beforeThis);
  }

  /** All events, after the last step; `undefined` without labels or an alarm rule. */
  events(): EventIntervals | undefined {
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
