/** Records when nodes transmit. */
import type { Observer } from "../../sim/observer.ts";

export class FrameTimes implements Observer {
  readonly #names: readonly string[];
  readonly #times = new Map<string, number[]>();

  constructor(names: readonly string[]) {
    this.#names = names;
  }

  frameOnAir(node: number, atUs: number): void {
    const name = this.#names[node]!;
    const times = this.#times.get(name) ?? [];
    this.#times.set(name, times);
    times.push(atUs);
  }

  /** The number of frames that a node sent in [fromUs, untilUs). */
  readonly between = (name: string, fromUs: number, untilUs: number): number =>
    (this.#times.get(name) ?? []).filter((atUs) => atUs >= fromUs && atUs < untilUs).length;
}
