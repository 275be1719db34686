/**
 * Memory invariant: a node's state levels off in the second half of a run. An object in a state may declare the
 * capacities of its arrays, as `queueLimits: { queue: 1000 }`. Growth within them is overload and no leak: it gets a
 * warning.
 */

import type { World } from "../../../sim/world.ts";
import type { Violations } from "./violation.ts";

/** Smaller states (as JSON) may be caches still filling: one of 4,096 messages takes 100,000 characters. Our choice. */
const SMALL_STATE_CHARS = 262_144;
/** Nor is a state large if a queue of this many of its longest buffer explains it. Our choice: four times the queue of `latent-stream`. */
const QUEUED_BUFFERS = 64;
/** Allowed ratio of final to midpoint state size. A state that never evicts doubles. */
const MAX_STATE_GROWTH = 1.5;

export class MemoryChecker {
  /** The first node whose growth its bounded queues explain. */
  overloadedNode: number | undefined;
  readonly #violations: Violations;
  readonly #smallChars: number;
  #midpointSizes: readonly StateSize[] = [];

  /** @param smallChars size up to which states may grow freely */
  constructor(violations: Violations, smallChars = SMALL_STATE_CHARS) {
    this.#violations = violations;
    this.#smallChars = smallChars;
  }

  atMidpoint(world: World): void {
    this.#midpointSizes = stateSizes(world);
  }

  end(world: World): void {
    stateSizes(world).forEach((size, node) => {
      const before = this.#midpointSizes[node];
      // Size 0 means that the node was down at the midpoint.
      if (before.chars === 0 || !this.#hasGrown(before, size, "chars")) return;
      if (!this.#hasGrown(before, size, "unboundedChars")) {
        this.overloadedNode ??= node;
        return;
      }
      this.#violations.add("memory", node, world.kernel.nowUs, () => {
        return `stores ${size.chars} characters (its state as JSON), up from ${before.chars} halfway through the run`;
      });
    });
  }

  #hasGrown(before: StateSize, after: StateSize, part: "chars" | "unboundedChars"): boolean {
    if (after[part] <= MAX_STATE_GROWTH * before[part]) return false;
    const hasManyEntries = after[part] > this.#smallChars + QUEUED_BUFFERS * after.bufferChars;
    const hasGrowingBuffer =
      before.bufferChars > this.#smallChars / 2 && after.bufferChars > MAX_STATE_GROWTH * before.bufferChars;
    return hasManyEntries || hasGrowingBuffer;
  }
}

/** JSON length of a protocol state, and of its longest string or typed array. */
interface StateSize {
  readonly chars: number;
  readonly bufferChars: number;
  /** The part of `chars` outside queues that keep their declared limits. */
  readonly unboundedChars: number;
}

/** Sizes are 0 while a node is down. */
function stateSizes(world: World): readonly StateSize[] {
  return world.spec.nodes.map((_, node) =>
    world.ledger.isUp(node)
      ? measureState(world.protocolNode(node)!.snapshot())
      : { chars: 0, bufferChars: 0, unboundedChars: 0 },
  );
}

function measureState(state: unknown): StateSize {
  let unboundedChars = 0;
  let queuedChars = 0;
  let bufferChars = 0;
  const outline = JSON.stringify(state, function (this: { queueLimits?: Record<string, number> }, key, value) {
    if (Array.isArray(value) && value.length <= (this.queueLimits?.[key] ?? -1)) {
      const queue = measureState(value);
      queuedChars += queue.chars - 1;
      bufferChars = Math.max(bufferChars, queue.bufferChars);
      return 0;
    }
    if (typeof value !== "string" && !ArrayBuffer.isView(value)) return value;
    const { length } = JSON.stringify(value);
    unboundedChars += length - 1;
    bufferChars = Math.max(bufferChars, length);
    return 0;
  });
  unboundedChars += outline.length;
  return { chars: unboundedChars + queuedChars, bufferChars, unboundedChars };
}
