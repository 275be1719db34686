/**
 * After the last fault nodes are heard again. A node that says nothing is not missed, nor is one that nobody heard before: it may be out of
 * reach, or the protocol may not tell the audience of it.
 */
import { isOfPower, type WorldFault } from "../../../sim/faults/fault.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Violations } from "./violation.ts";

const US_PER_MIN = 60_000_000;
/** Within this time after it speaks. Own choice: five times the longest pause before a client of MQTT connects again (reconnectMax). */
const HEARD_WITHIN_US = 10 * US_PER_MIN;
/** So many messages of a node are not all lost by chance. Own choice. */
const MESSAGES = 10;

interface Said {
  /** Before the first fault, the audience heard of it. */
  wasHeard: boolean;
  /** Since the last fault was over: how much it said, when first, and whether any arrived. */
  messages: number;
  sinceUs: number;
  isHeard: boolean;
}

export class RecoveryWatch implements Observer {
  readonly #violations: Violations;
  readonly #isMember: (node: number) => boolean;
  readonly #indexByName: ReadonlyMap<string, number>;
  readonly #said: readonly Said[];
  readonly #firstUs: number;
  /** When the last fault is over, µs; `undefined` where none is, or one is for good: the network may be cut in two. */
  readonly #overUs: number | undefined;

  /** @param isMember whether a node belongs to the audience */
  constructor({ nodes, faults = [] }: WorldSpec, isMember: (node: number) => boolean, violations: Violations) {
    this.#violations = violations;
    this.#isMember = isMember;
    this.#indexByName = new Map(nodes.map(({ name }, node) => [name, node]));
    this.#said = nodes.map(() => ({ wasHeard: false, messages: 0, sinceUs: 0, isHeard: false }));
    this.#firstUs = faults[0]?.atUs ?? Number.POSITIVE_INFINITY;
    const overUs = Math.max(...faults.map(overUsOf));
    this.#overUs = Number.isFinite(overUs) ? overUs : undefined;
  }

  published(node: number, _ordinal: number, _timestampMs: number, _takenAtUs: number, atUs: number): void {
    if (this.#overUs === undefined || atUs < this.#overUs) return;
    const said = this.#said[node];
    if (said.messages++ === 0) said.sinceUs = atUs;
  }

  delivered(node: number, origin: string, _ms: number, _value: number, _hops: number, atUs: number): void {
    const from = this.#indexByName.get(origin);
    if (this.#overUs === undefined || from === undefined || from === node || !this.#isMember(node)) return;
    if (atUs < this.#firstUs) this.#said[from].wasHeard = true;
    else if (atUs >= this.#overUs) this.#said[from].isHeard = true;
  }

  /** The run is over. */
  end({ ledger, kernel }: World): void {
    const atUs = kernel.nowUs;
    this.#said.forEach(({ wasHeard, messages, sinceUs, isHeard }, node) => {
      if (!wasHeard || isHeard || messages < MESSAGES || !ledger.isUp(node)) return;
      if (atUs - sinceUs < HEARD_WITHIN_US) return;
      const minutes = Math.round((atUs - this.#overUs!) / US_PER_MIN);
      const what = () =>
        `published ${messages} messages since the last fault ended, ${minutes} min ago, and was not heard`;
      this.#violations.add("recovery", node, atUs, what);
    });
  }
}

/** Nobody is cut off by faults that change what nodes measure, which time they have, or who is there. */
const CUTS_NOBODY: readonly WorldFault["kind"][] = ["sensor", "clock", "join"];

function overUsOf(fault: WorldFault): number {
  if (!isOfPower(fault)) return CUTS_NOBODY.includes(fault.kind) ? fault.atUs : fault.untilUs;
  return fault.kind === "down" && fault.isForGood ? Number.POSITIVE_INFINITY : fault.atUs;
}
