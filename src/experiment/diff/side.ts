/** One of the two runs compared, which the search can repeat up to any time. */

import type { SampleSymbols } from "../../../sim/base/symbols.ts";
import type { Observer } from "../../../sim/observer.ts";
import { World } from "../../../sim/world.ts";
import type { BuiltScenario } from "../build/build.ts";
import type { BuiltProtocol } from "../build/protocol.ts";
import { runInSlices, SLICES } from "../slices.ts";

/** The interval [`fromUs`, `toUs`). */
export interface TimeSpan {
  readonly fromUs: number;
  readonly toUs: number;
}

export class ComparedRun {
  readonly names: readonly string[];
  readonly durationUs: number;
  /** Meanings of symbolic values. */
  readonly symbols: SampleSymbols;
  private readonly built: BuiltScenario;
  private readonly one: BuiltProtocol;

  constructor(built: BuiltScenario, one: BuiltProtocol) {
    this.built = built;
    this.one = one;
    this.names = built.world.nodes.map(({ name }) => name);
    this.durationUs = built.world.durationUs;
    this.symbols = built.context;
  }

  /**
   * Runs from the start to `toUs` or the end, yielding the fraction done and returning the digest.
   * @param isEnough stops the run early
   */
  *run(observer: Observer, toUs: number, isEnough?: () => boolean): Generator<number, string> {
    const world = new World(this.built.world, this.one.protocol, [observer], this.one.changes);
    for (const slice of runInSlices(world, Math.min(toUs, this.durationUs))) {
      yield slice / SLICES;
      if (isEnough?.() === true) break;
    }
    return world.digest.total();
  }
}
