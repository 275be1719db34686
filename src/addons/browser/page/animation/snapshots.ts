/** Node state at the end of each trace chunk: charge, energy, phase and transmission count. */
import { ENERGY_COLUMNS, type TraceChunk } from "../messages.ts";

/** Our choice: the number of chunks that the engine cuts a run into. */
const MAX_SNAPSHOTS = 200;

/** Snapshots over which processor load is averaged, to keep it readable. Our choice. */
const LOAD_WINDOW = 5;

export interface Snapshot {
  readonly atUs: number;
  /** Cumulative transmissions. */
  readonly sent: number;
  /** Per node, 0 … 1; NaN without a battery. */
  readonly charge: Float32Array;
  readonly phase: Float32Array | undefined;
  /** One row per node, as in the trace. */
  readonly energyJ: Float32Array | undefined;
  readonly computedUs: Float64Array | undefined;
  /** Total drawn from all batteries, if known. */
  readonly batteriesJ: number | undefined;
}

type Totals = Pick<Snapshot, "atUs" | "sent" | "energyJ" | "batteriesJ">;

/** Selects one cumulative figure. */
type ReadTotal = (totals: Totals) => number | undefined;

function totalsOf(atUs: number, sent: number, energyJ: Float64Array | undefined, charge: Float64Array): Totals {
  return {
    atUs,
    sent,
    energyJ: energyJ && Float32Array.from(energyJ),
    batteriesJ: energyJ && drawnByBatteries(energyJ, charge),
  };
}

export class Snapshots {
  readonly #list: Snapshot[] = [];
  readonly #minSpacingUs: number;
  /** The totals at the end of the warm-up, once it is over. */
  #warmup: Totals | undefined;

  constructor(durationUs: number) {
    this.#minSpacingUs = durationUs / MAX_SNAPSHOTS;
  }

  add(chunk: TraceChunk, sent: number): void {
    const { untilUs, charge, phase, energyJ, computedUs } = chunk;
    const snapshot = {
      ...totalsOf(untilUs, sent, energyJ, charge),
      charge: Float32Array.from(charge),
      phase: phase && Float32Array.from(phase),
      computedUs,
    };
    const before = this.#list.at(-2);
    // Replace the last snapshot if it is too close to its predecessor.
    if (before !== undefined && this.#list.at(-1)!.atUs - before.atUs < this.#minSpacingUs * 0.999) this.#list.pop();
    this.#list.push(snapshot);
  }

  /** Keeps the totals at the end of the warm-up, which lies in this chunk. */
  endWarmup(atUs: number, sent: number, { warmupEnergyJ, charge }: TraceChunk): void {
    this.#warmup = totalsOf(atUs, sent, warmupEnergyJ, charge);
  }

  get first(): Snapshot | undefined {
    return this.#list[0];
  }

  /** Returns the latest snapshot up to an instant, if any. */
  at(atUs: number): Snapshot | undefined {
    return this.#list[this.#indexAfter(atUs) - 1];
  }

  /** Interpolates a total linearly, from zero at the start of the run. */
  interpolate(atUs: number, total: ReadTotal): number | undefined {
    const after = this.#indexAfter(atUs);
    let from: Totals | undefined = this.#list[after - 1];
    const warmup = this.#warmup;
    // Otherwise a burst at start-up would be spread into the measured time.
    if (warmup && warmup.atUs <= atUs && warmup.atUs > (from?.atUs ?? 0)) from = warmup;
    const to = this.#list[after];
    const [fromUs, start] = from === undefined ? [0, 0] : [from.atUs, total(from)];
    if (to === undefined || start === undefined) return start;
    return start + ((total(to) ?? start) - start) * ((atUs - fromUs) / (to.atUs - fromUs));
  }

  /** A total's increase between two instants; `undefined` if it is not known. */
  between(fromUs: number, untilUs: number, total: ReadTotal): number | undefined {
    const end = this.interpolate(untilUs, total);
    return end && Math.max(0, end - (this.interpolate(fromUs, total) ?? 0));
  }

  /** Fraction of the recent past in which a node computed; 0 if unknown. */
  busyShare(node: number, atUs: number): number {
    const last = Math.min(this.#indexAfter(atUs), this.#list.length - 1);
    const from = this.#list[last - LOAD_WINDOW];
    const to = this.#list[last];
    if (to?.computedUs === undefined) return 0;
    return (to.computedUs[node] - (from?.computedUs?.[node] ?? 0)) / (to.atUs - (from?.atUs ?? 0));
  }

  /** Index of the first snapshot after an instant. */
  #indexAfter(atUs: number): number {
    const after = this.#list.findIndex((snapshot) => snapshot.atUs > atUs);
    return after < 0 ? this.#list.length : after;
  }
}

function drawnByBatteries(energyJ: Float64Array, charge: Float64Array): number {
  let sumJ = 0;
  for (let i = 0; i < energyJ.length; i++)
    if (!Number.isNaN(charge[Math.floor(i / ENERGY_COLUMNS.length)])) sumJ += energyJ[i];
  return sumJ;
}
