/** Nodes do not remember more and more: what they hold in the second half of a run levels off. */
import type { World } from "../../../sim/world.ts";
import type { Violations } from "./violation.ts";

/** Shorter states, as JSON, may be caches that still fill: that of 4,096 messages takes 100,000 characters. Own choice. */
const SMALL = 262_144;
/** By how much a state may be longer at the end than after half of the run. One that forgets nothing doubles. */
const GROWTH = 1.5;

export class MemoryWatch {
  readonly #violations: Violations;
  readonly #small: number;
  #half: readonly number[] = [];

  /** @param small shorter states may grow */
  constructor(violations: Violations, small = SMALL) {
    this.#violations = violations;
    this.#small = small;
  }

  /** Half of the run is over. */
  half(world: World): void {
    this.#half = lengthsOf(world);
  }

  /** The run is over. */
  end(world: World): void {
    lengthsOf(world).forEach((length, node) => {
      const before = this.#half[node];
      // One that was down then had nothing in mind.
      if (length <= this.#small || before === 0 || length <= GROWTH * before) return;
      this.#violations.add("memory", node, world.kernel.nowUs, () => {
        return `stores ${length} characters (its state as JSON), after ${before} in the middle of the run`;
      });
    });
  }
}

/** How long the state of each node's protocol is as JSON; 0 while it is down. */
function lengthsOf(world: World): readonly number[] {
  return world.spec.nodes.map((_, node) =>
    world.ledger.isUp(node) ? JSON.stringify(world.protocolNode(node)!.snapshot()).length : 0,
  );
}
