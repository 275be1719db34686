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

/** Estimates the time for `remaining` simulations per worker from the latest simulation times. */
export function estimateTimeLeftS(timesS: readonly number[], remaining: number): number | undefined {
  if (timesS.length < MIN_SAMPLES) return undefined;
  const recentS = timesS.slice(-WINDOW);
  return (remaining * recentS.reduce((sum, one) => sum + one, 0)) / recentS.length;
}
