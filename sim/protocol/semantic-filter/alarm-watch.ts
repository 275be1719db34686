/** What a node knows of the alarm on one of its quantities: whether its latest reading is in alarm, and whether it has reported that. */

import type { JointSamples } from "../../../models/base/joint-samples.ts";
import { type AlarmLimits, isInAlarm } from "../../../models/base/limit-alarm.ts";
import { RateOfChangeAlarm } from "../../../models/base/rate-of-change-alarm.ts";
import type { PlainData } from "../../host.ts";
import { crossesLimit, type WatchedAlarm } from "./crossings.ts";

/** Stands for infinity, which JSON lacks. */
const INDEFINITE_US = Number.MAX_SAFE_INTEGER;

export type AlarmWatchState = readonly [latestUntilUs: number, reportedUntilUs: number | null, rate: PlainData];

export class AlarmWatch {
  readonly quantity: number;
  readonly #limits: AlarmLimits;
  readonly #joint: JointSamples | undefined;
  readonly #rateAlarm: RateOfChangeAlarm | undefined;
  /** End of the alarm for the last classified reading, µs; 0 if none. */
  #latestUntilUs: number;
  /** The same for the last reported reading; `undefined` if none was delivered. */
  #reportedUntilUs: number | undefined;

  constructor({ quantity, limits, joint }: WatchedAlarm, state: AlarmWatchState = [0, null, null]) {
    this.quantity = quantity;
    this.#limits = limits;
    this.#joint = joint;
    this.#latestUntilUs = state[0];
    this.#reportedUntilUs = state[1] ?? undefined;
    if ("change" in limits) this.#rateAlarm = new RateOfChangeAlarm(limits, state[2] ?? undefined);
  }

  get isUnreported(): boolean {
    return this.#reportedUntilUs === undefined;
  }

  /** Whether a sample would start or end the alarm on a level that was last reported. Pure. */
  isCrossing(value: number): boolean {
    return crossesLimit(this.#readingOf(value), this.#limits, this.#reportedUntilUs === INDEFINITE_US);
  }

  classify(value: number, atUs: number): void {
    const limits = this.#limits;
    const reading = this.#readingOf(value);
    if ("change" in limits) this.#latestUntilUs = Math.max(0, this.#rateAlarm!.alarmEndUs(atUs, reading));
    else this.#latestUntilUs = isInAlarm(reading, limits, (this.#reportedUntilUs ?? 0) > atUs) ? INDEFINITE_US : 0;
  }

  /** Whether the last classified sample starts or ends the alarm. */
  isEdge(takenAtUs: number): boolean {
    return (this.#reportedUntilUs ?? 0) > takenAtUs !== this.#latestUntilUs > takenAtUs;
  }

  markReported(): void {
    this.#reportedUntilUs = this.#latestUntilUs;
  }

  dropped(): void {
    this.#reportedUntilUs = undefined;
  }

  /** @param isHolding whether the last classified sample is still to be reported */
  snapshot(isHolding: boolean): AlarmWatchState {
    return [isHolding ? this.#latestUntilUs : 0, this.#reportedUntilUs ?? null, this.#rateAlarm?.snapshot() ?? null];
  }

  #readingOf(value: number): number {
    return this.#joint === undefined ? value : this.#joint.readingOf(value, this.quantity);
  }
}
