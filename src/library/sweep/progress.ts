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
const LEAST = 4;

/** Estimates a sweep's remaining time from a moving average of simulation times. */
export class Cost {
  private readonly workers: number;
  private readonly lastS: number[] = [];
  private sumS = 0;
  private left = 0;

  constructor(workers: number) {
    this.workers = workers;
  }

  begin(missing: number): void {
    this.left = missing;
  }

  /** Records a finished simulation. */
  note(tookS: number): void {
    this.left--;
    this.lastS.push(tookS);
    this.sumS += tookS;
    if (this.lastS.length > WINDOW) this.sumS -= this.lastS.shift()!;
  }

  get leftS(): number | undefined {
    if (this.lastS.length < LEAST) return undefined;
    return (Math.max(0, this.left) * this.sumS) / this.lastS.length / this.workers;
  }
}
