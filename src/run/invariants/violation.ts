/** The protocol-independent invariants and their violations, as plain data stored with results. */
import { US_PER_S } from "../../../models/base/units.ts";

/** Description of each invariant. */
export const INVARIANTS = {
  unsent: "nothing is delivered that was not sent",
  twice: "nothing is delivered, or sent, twice",
  down: "nodes that are down neither send nor receive",
  energy: "batteries lose exactly the charge that their nodes draw",
  "duty-cycle": "no node exceeds its band's duty-cycle limit",
  memory: "node memory is bounded",
  recovery: "nodes are heard again after the last fault",
} as const;

export type InvariantName = keyof typeof INVARIANTS;

/** The first violation of an invariant. */
export interface Violation {
  readonly invariant: InvariantName;
  /** Simulation time. */
  readonly atS: number;
  readonly node: string;
  /** Description, with the node as subject: "was handed … twice". */
  readonly what: string;
  /** Total number of violations. */
  readonly times: number;
}

/** Keeps the first violation of each invariant, and counts the others. */
export class Violations {
  readonly #names: readonly string[];
  readonly #byInvariant = new Map<InvariantName, { first: Omit<Violation, "times">; times: number }>();

  /** @param names node names */
  constructor(names: readonly string[]) {
    this.#names = names;
  }

  add(invariant: InvariantName, node: number, atUs: number, describe: () => string): void {
    const entry = this.#byInvariant.get(invariant);
    if (entry !== undefined) entry.times++;
    else {
      const first = { invariant, atS: atUs / US_PER_S, node: this.#names[node], what: describe() };
      this.#byInvariant.set(invariant, { first, times: 1 });
    }
  }

  /** In order of first occurrence. */
  all(): readonly Violation[] {
    return [...this.#byInvariant.values()].map(({ first, times }) => ({ ...first, times }));
  }
}
