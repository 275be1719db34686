/** Memory invariant: a node's state levels off in the second half of a run. */
import type { World } from "../../../sim/world.ts";
import type { Violations } from "./violation.ts";

/** Smaller states (as JSON) may be caches still filling: one of 4,096 messages takes 100,000 characters. Our choice. */
const SMALL_STATE_CHARS = 262_144;
/** Allowed ratio of final to midpoint state size. A state that never evicts doubles. */
const MAX_STATE_GROWTH = 1.5;

export class MemoryChecker {
  readonly #violations: Violations;
  readonly #small: number;
  #midpointSizes: readonly number[] = [];

  /** @param small size up to which states may grow freely */
  constructor(violations: Violations, small = SMALL_STATE_CHARS) {
    this.#violations = violations;
    this.#small = small;
  }

  atMidpoint(world: World): void {
    this.#midpointSizes = stateSizes(world);
  }

  end(world: World): void {
    stateSizes(world).forEach((length, node) => {
      const before = this.#midpointSizes[node];
      // Size 0 means that the node was down at the midpoint.
      if (length <= this.#small || before === 0 || length <= MAX_STATE_GROWTH * before) return;
      this.#violations.add("memory", node, world.kernel.nowUs, () => {
        return `stores ${length} characters (its state as JSON), after ${before} in the middle of the run`;
      });
    });
  }
}

/** JSON length of each node's protocol state; 0 while the node is down. */
function stateSizes(world: World): readonly number[] {
  return world.spec.nodes.map((_, node) =>
    world.ledger.isUp(node) ? JSON.stringify(world.protocolNode(node)!.snapshot()).length : 0,
  );
}
