/** Progress of a sweep and its estimated remaining time. */
export interface SweepProgress {
  /** Number of parameter combinations. */
  readonly cells: number;
  /** Seeds for which all simulations have ended. */
  readonly seedsDone: number;
  readonly seeds: number;
  readonly simulationsDone: number;
  readonly simulations: number;
  /** Estimated remaining time; `undefined` if unknown. */
  readonly leftS: number | undefined;
  /** The leading protocol over the completed seeds, as text. */
  readonly leader: string | undefined;
}

/** Simulations in the moving average. Our choice. */
const WINDOW = 200;
/** Simulations needed for a first estimate. Our choice. */
const MIN_SAMPLES = 4;

/** Estimates a sweep's remaining time from a moving average of simulation times. */
export class EtaEstimator {
  private readonly workers: number;
  private readonly recentS: number[] = [];
  private sumS = 0;
  private remaining = 0;

  constructor(workers: number) {
    this.workers = workers;
  }

  begin(missing: number): void {
    this.remaining = missing;
  }

  /** Records a finished simulation. */
  note(tookS: number): void {
    this.remaining--;
    this.recentS.push(tookS);
    this.sumS += tookS;
    if (this.recentS.length > WINDOW) this.sumS -= this.recentS.shift()!;
  }

  get leftS(): number | undefined {
    if (this.recentS.length < MIN_SAMPLES) return undefined;
    return (Math.max(0, this.remaining) * this.sumS) / this.recentS.length / this.workers;
  }
}
