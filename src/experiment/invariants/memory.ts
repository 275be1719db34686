/** Memory invariant: a node's state levels off in the second half of a run. */
import type { World } from "../../../sim/world.ts";
import type { Violations } from "./violation.ts";

/** Smaller states (as JSON) may be caches still filling: one of 4,096 messages takes 100,000 characters. Our choice. */
const SMALL = 262_144;
/** Allowed ratio of final to midpoint state size. A state that never evicts doubles. */
const GROWTH = 1.5;

export class MemoryWatch {
  readonly #violations: Violations;
  readonly #small: number;
  #half: readonly number[] = [];

  /** @param small size up to which states may grow freely */
  constructor(violations: Violations, small = SMALL) {
    this.#violations = violations;
    this.#small = small;
  }

  half(world: World): void {
    this.#half = lengthsOf(world);
  }

  end(world: World): void {
    lengthsOf(world).forEach((length, node) => {
      const before = this.#half[node];
      // Size 0 means that the node was down at the midpoint.
      if (length <= this.#small || before === 0 || length <= GROWTH * before) return;
      this.#violations.add("memory", node, world.kernel.nowUs, () => {
        return `stores ${length} characters (its state as JSON), after ${before} in the middle of the run`;
      });
    });
  }
}

/** JSON length of each node's protocol state; 0 while the node is down. */
function lengthsOf(world: World): readonly number[] {
  return world.spec.nodes.map((_, node) =>
    world.ledger.isUp(node) ? JSON.stringify(world.protocolNode(node)!.snapshot()).length : 0,
  );
}
