/** Periodic reporting timer and whole-second timestamps of a mesh node. */
import type { Host, PlainData, SampleBlock } from "../../host.ts";
import { timeOfDayUs } from "../mesh/time-stamps.ts";
import { ReadingChoice } from "./reading-choice.ts";
import { Recurrence } from "./recurrence.ts";
import type { Reporting } from "./report-settings.ts";

/** ID of the node timer reserved for reporting. */
export const REPORT_TIMER = 2;
const US_PER_S = 1e6;

export type ReadingsState = {
  /** Timestamp of the last reading, Unix seconds. */
  readonly lastStampS: number;
  /** Last timestamp before a memory loss, so that timestamps stay unique. */
  readonly usedStampS?: number;
  readonly choice: PlainData;
  readonly clock: PlainData;
};

export class MeshReadings {
  readonly choice: ReadingChoice;
  readonly #host: Host;
  readonly #isByClock: boolean;
  /** Forces the next report regardless of value. */
  readonly #clock: Recurrence | undefined;
  readonly #usedStampS: number;
  #lastStampS: number;

  /** @param scaledUs scales the maximum report interval to current conditions */
  constructor(host: Host, { filter, silenceUs }: Reporting, saved?: ReadingsState, scaledUs = (us: number) => us) {
    this.choice = new ReadingChoice(filter, saved?.choice);
    this.#host = host;
    this.#isByClock = filter === undefined;
    if (silenceUs !== undefined)
      this.#clock = new Recurrence(host, REPORT_TIMER, () => scaledUs(silenceUs), saved?.clock ?? undefined);
    this.#usedStampS = saved?.usedStampS ?? 0;
    this.#lastStampS = saved?.lastStampS ?? 0;
  }

  start(): void {
    if (this.#lastStampS > 0) this.#clock?.start();
  }

  /** Marks a due reading as reported and returns its timestamp, Unix seconds. */
  report(block: SampleBlock, index: number, takenAtUs: number): number {
    this.choice.reported(block, index);
    // Desynchronise nodes that boot together after their first report.
    if (this.#lastStampS === 0) this.#clock?.restart(this.#host.random());
    else if (this.#isByClock) this.#clock?.keepPace();
    else this.#clock?.restart();
    const takenS = Math.floor(timeOfDayUs(this.#host, takenAtUs) / US_PER_S);
    this.#lastStampS = Math.max(this.#lastStampS + 1, this.#usedStampS + 1, takenS);
    return this.#lastStampS;
  }

  /** {@link REPORT_TIMER} has fired. */
  onTimer(): void {
    if (this.#clock?.isDue() !== true) return;
    this.choice.strike();
    this.#host.rescanSamples();
  }

  snapshot(): ReadingsState {
    const clock = this.#clock?.snapshot() ?? null;
    return { lastStampS: this.#lastStampS, usedStampS: this.#usedStampS, choice: this.choice.snapshot(), clock };
  }
}
