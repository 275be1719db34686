/** Per-node clocks with constant drift, and a variant with injected clock faults. */
import type { WorldSpec } from "../world-spec.ts";

const PER_MILLION = 1e6;
const US_PER_MS = 1000;

export class Clocks {
  /** Copied from the spec for memory locality. */
  private readonly driftsPpm: Float64Array;
  protected readonly epochUs: number;

  constructor(spec: WorldSpec) {
    this.driftsPpm = Float64Array.from(spec.nodes, ({ clockDriftPpm }) => clockDriftPpm);
    this.epochUs = spec.epochMs * US_PER_MS;
  }

  /** Clock drift in ppm; positive is fast. */
  driftPpm(node: number): number {
    return this.driftsPpm[node];
  }

  /** Converts simulation time to a node's local time, integer µs since the Unix epoch. Monotonic. */
  localUs(node: number, atUs: number): number {
    return this.epochUs + atUs + Math.floor((atUs * this.driftsPpm[node]) / PER_MILLION);
  }

  /** The node's current wall-clock time for a local time, µs since the Unix epoch. */
  timeOfDayUs(_node: number, localUs: number): number {
    return localUs;
  }

  /** Converts local time to simulation time, fractional µs. */
  runUs(node: number, localUs: number): number {
    return (localUs - this.epochUs) / this.rate(node);
  }

  /** Converts a simulated duration to a node's local clock, integer µs. */
  elapsedUs(node: number, durationUs: number): number {
    return Math.round(durationUs * this.rate(node));
  }

  /** Clock rate; 1 is nominal. */
  rate(node: number): number {
    return 1 + this.driftPpm(node) / PER_MILLION;
  }
}
