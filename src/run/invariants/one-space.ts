/**
 * Without a gateway, each connected component must agree on one embedding space. A space spreads hop by hop, so the check is local: once
 * nothing has changed for the time that the protocol allows for a hop, nodes that hear each other well use the same space.
 */
import type { Fact } from "../../../sim/host.ts";
import type { FrameOutcome } from "../../../sim/net/frame-outcome.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import { formatClock } from "../text/time-format.ts";
import type { Violations } from "./violation.ts";

export const ONE_SPACE = "neighbours agree on one space";

/** A link is good if at least so many frames arrived, and at least half of all. Our choice: more than luck. */
const FRAMES_MIN = 3;

export class SpaceChecker implements Observer {
  readonly #nodes: number;
  readonly #calmUs: number;
  /** By live node that has one: the hash of its space. */
  readonly #spaces = new Map<number, number>();
  /** Frames since the last change, by receiver × nodes + transmitter. */
  readonly #links = new Map<number, { received: number; lost: number }>();
  #changedUs = 0;
  /** The longest time that a node allowed for a hop; 0 while none has a space. */
  #hopUs = 0;

  /** @param calmUs when faults last begin or end */
  constructor(nodes: number, calmUs: number) {
    this.#nodes = nodes;
    this.#calmUs = calmUs;
  }

  noted(node: number, fact: Fact, atUs: number, space?: number, hopUs?: number): void {
    if (fact !== "space-in-use") return;
    this.#spaces.set(node, space!);
    this.#hopUs = Math.max(this.#hopUs, hopUs!);
    this.#change(atUs);
  }

  died(node: number, atUs: number): void {
    this.#spaces.delete(node);
    this.#change(atUs);
  }

  frameOutcome(receiver: number, transmitter: number, atUs: number, outcome: FrameOutcome): void {
    if (this.#hopUs === 0 || atUs < this.#calmUs) return;
    const key = receiver * this.#nodes + transmitter;
    if (!this.#links.has(key)) this.#links.set(key, { received: 0, lost: 0 });
    this.#links.get(key)![outcome === "received" ? "received" : "lost"]++;
  }

  /** Judges the finished run. Returns whether it could: duty-cycle limits and lasting corruption leave no bound on a transfer. */
  end({ spec, medium, ledger }: World, violations: Violations): boolean {
    const { durationUs, nodes, faults = [] } = spec;
    const sinceUs = Math.max(this.#changedUs, this.#calmUs);
    const isDisturbed = faults.some(
      (fault) => (fault.kind === "corrupt" || fault.kind === "babble") && fault.untilUs >= durationUs,
    );
    if (this.#hopUs === 0 || isDisturbed || medium.hourlyAirtimeUs !== undefined) return false;
    if (sinceUs + this.#hopUs > durationUs) return false;
    for (const key of this.#links.keys()) {
      const node = Math.floor(key / this.#nodes);
      const other = key % this.#nodes;
      const takesPart = [node, other].every((end) => ledger.isUp(end) && nodes[end].isLeaf !== true);
      if (!takesPart || !this.#isGood(node, other) || !this.#isGood(other, node)) continue;
      if (this.#spaces.get(node) === this.#spaces.get(other)) continue;
      const what = `and its neighbour ${nodes[other].name} use different spaces, although nothing has changed since ${formatClock(sinceUs)}`;
      violations.add("eventually", node, durationUs, () => what, ONE_SPACE);
    }
    return true;
  }

  #change(atUs: number): void {
    this.#changedUs = atUs;
    if (this.#links.size > 0) this.#links.clear();
  }

  #isGood(receiver: number, transmitter: number): boolean {
    const { received = 0, lost = 0 } = this.#links.get(receiver * this.#nodes + transmitter) ?? {};
    return received >= Math.max(FRAMES_MIN, lost);
  }
}
