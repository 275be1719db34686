/** What must hold in every run, whatever the protocol, and how a run says that it did not. Plain data, kept with results. */
import { US_PER_S } from "../../../sim/base/units.ts";

/** By name, what must hold. */
export const INVARIANTS = {
  unsent: "nothing is delivered that was not sent",
  twice: "nothing is delivered, or sent, twice",
  down: "nodes that are down neither send nor receive",
  energy: "batteries lose exactly the charge that their nodes draw",
  "duty-cycle": "no node exceeds its band's duty-cycle limit",
  memory: "node memory is bounded",
  recovery: "after the last fault, nodes are heard again",
} as const;

export type InvariantName = keyof typeof INVARIANTS;

/** How an invariant was broken for the first time. */
export interface Violation {
  readonly invariant: InvariantName;
  /** Of the run. */
  readonly atS: number;
  readonly node: string;
  /** What the node did, or what became of it: "was handed … twice". */
  readonly what: string;
  /** How often it was broken. */
  readonly times: number;
}

/** Keeps the first violation of each invariant, and counts the others. */
export class Violations {
  readonly #names: readonly string[];
  readonly #found = new Map<InvariantName, { first: Omit<Violation, "times">; times: number }>();

  /** @param names of the nodes */
  constructor(names: readonly string[]) {
    this.#names = names;
  }

  add(invariant: InvariantName, node: number, atUs: number, what: () => string): void {
    const known = this.#found.get(invariant);
    if (known !== undefined) known.times++;
    else {
      const first = { invariant, atS: atUs / US_PER_S, node: this.#names[node], what: what() };
      this.#found.set(invariant, { first, times: 1 });
    }
  }

  /** In the order in which they began. */
  all(): readonly Violation[] {
    return [...this.#found.values()].map(({ first, times }) => ({ ...first, times }));
  }
}
