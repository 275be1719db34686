/** Periodic reporting timer and whole-second timestamps of a mesh node. */
import type { Host, PlainData, SampleBlock } from "../../host.ts";
import { timeOfDayUs } from "../mesh/time-stamps.ts";
import { ReadingSelector } from "./reading-choice.ts";
import { PeriodicTimer } from "./recurrence.ts";
import type { ReportingPolicy } from "./report-settings.ts";

/** ID of the node timer reserved for reporting. */
export const REPORT_TIMER = 2;
const US_PER_S = 1e6;

export type MeshReporterState = {
  /** Timestamp of the last reading, Unix seconds. */
  readonly lastStampS: number;
  /** Last timestamp before a memory loss, so that timestamps stay unique. */
  readonly usedStampS?: number;
  readonly choice: PlainData;
  readonly clock: PlainData;
};

export class MeshReporter {
  readonly choice: ReadingSelector;
  readonly #host: Host;
  readonly #isByClock: boolean;
  /** Forces the next report regardless of value. */
  readonly #clock: PeriodicTimer | undefined;
  readonly #usedStampS: number;
  #lastStampS: number;

  /** @param scaledUs scales the maximum report interval to current conditions */
  constructor(host: Host, { filter, silenceUs }: ReportingPolicy, saved?: MeshReporterState, scaledUs = (us: number) => us) {
    this.choice = new ReadingSelector(filter, saved?.choice);
    this.#host = host;
    this.#isByClock = filter === undefined;
    if (silenceUs !== undefined)
      this.#clock = new PeriodicTimer(host, REPORT_TIMER, () => scaledUs(silenceUs), saved?.clock ?? undefined);
    this.#usedStampS = saved?.usedStampS ?? 0;
    this.#lastStampS = saved?.lastStampS ?? 0;
  }

  start(): void {
    if (this.#lastStampS > 0) this.#clock?.start();
  }

  /** Marks a due reading as reported and returns its timestamp, Unix seconds. */
  report(block: SampleBlock, index: number, takenAtUs: number): number {
    this.choice.markReported(block, index);
    // Desynchronise nodes that boot together after their first report.
    if (this.#lastStampS === 0) this.#clock?.restart(this.#host.random());
    else if (this.#isByClock) this.#clock?.restartInPhase();
    else this.#clock?.restart();
    const takenS = Math.floor(timeOfDayUs(this.#host, takenAtUs) / US_PER_S);
    this.#lastStampS = Math.max(this.#lastStampS + 1, this.#usedStampS + 1, takenS);
    return this.#lastStampS;
  }

  /** {@link REPORT_TIMER} has fired. */
  onTimer(): void {
    if (this.#clock?.isDue() !== true) return;
    this.choice.forceNext();
    this.#host.rescanSamples();
  }

  snapshot(): MeshReporterState {
    const clock = this.#clock?.snapshot() ?? null;
    return { lastStampS: this.#lastStampS, usedStampS: this.#usedStampS, choice: this.choice.snapshot(), clock };
  }
}
