/** The protocol-independent invariants and their violations, as plain data stored with results. */

import { US_PER_S } from "../../../models/base/units.ts";
import type { Verdict } from "../../../sim/node/assertions.ts";

/** Description of each invariant. */
export const INVARIANTS = {
  unsent: "nothing is delivered that was not sent",
  twice: "nothing is delivered, or sent, twice",
  down: "nodes that are down neither send nor receive",
  readings: "every reading is withheld, delivered, waiting, or lost for a reason",
  throughput: "throughput counts no more than was sent",
  energy: "batteries lose exactly the charge that their nodes draw",
  "duty-cycle": "no node exceeds its band's duty-cycle limit",
  memory: "node memory is bounded",
  recovery: "nodes are heard again after the last fault",
  served: "a connected subscriber is served once faults have ended",
  current: "each node's current returns to normal after the last fault",
  traffic: "traffic does not feed itself",
  always: "the protocol's own assertions hold",
  eventually: "the protocol's own conditions are met in time",
  crash: "no node crashes",
  destination: "a message with destinations is delivered only there",
  parts: "a module of rules disables no part of Resonance",
} as const;

export type InvariantName = keyof typeof INVARIANTS;

/** The invariants that need a recovery phase after the faults. */
export const RECOVERY_INVARIANTS: readonly InvariantName[] = ["recovery", "served", "current", "traffic"];

/** The invariants that a checked run could judge. */
export function checkedInvariants({ unchecked = [] }: { readonly unchecked?: readonly InvariantName[] }) {
  return (Object.keys(INVARIANTS) as InvariantName[]).filter((name) => !unchecked.includes(name));
}

/** The verdicts on a protocol's own properties, in reporting order. */
export const VERDICTS = ["met", "violated", "undecided"] as const;

/** The first violation of an invariant. */
export interface Violation {
  readonly invariant: InvariantName;
  /** The name of the protocol's own assertion, or the place of a crash. */
  readonly property?: string;
  /** Simulation time. */
  readonly atS: number;
  readonly node: string;
  /** Description, with the node as subject: "was handed … twice". */
  readonly what: string;
  /** Total number of violations. */
  readonly times: number;
}

/** What checking adds to a protocol's result. */
export interface CheckResult {
  /** The first violation of each invariant; omitted unless checked. */
  readonly violations?: readonly Violation[];
  /** The invariants that a checked run could not judge, for example for lack of faults. */
  readonly unchecked?: readonly InvariantName[];
  /** In a checked run, the verdict on each `always` and `eventually` that was reached. */
  readonly properties?: { readonly [name: string]: Verdict };
  /** In a checked run, how often each `host.sometimes` that was reached was true. */
  readonly sometimes?: { readonly [name: string]: number };
}

/** Keeps the first violation of each invariant, and counts the others. */
export class Violations {
  readonly #names: readonly string[];
  readonly #byInvariant = new Map<string, { first: Omit<Violation, "times">; times: number }>();

  /** @param names node names */
  constructor(names: readonly string[]) {
    this.#names = names;
  }

  add(invariant: InvariantName, node: number, atUs: number, describe: () => string, property?: string): void {
    const key = `${invariant} ${property}`;
    const entry = this.#byInvariant.get(key);
    if (entry !== undefined) entry.times++;
    else {
      const first = { invariant, atS: atUs / US_PER_S, node: this.#names[node], what: describe() };
      this.#byInvariant.set(key, { first: property === undefined ? first : { ...first, property }, times: 1 });
    }
  }

  /** In order of first occurrence. */
  all(): readonly Violation[] {
    return [...this.#byInvariant.values()].map(({ first, times }) => ({ ...first, times }));
  }
}
