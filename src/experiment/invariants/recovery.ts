/**
 * Recovery invariant: nodes reach the subscribers again after the last fault. Exempt are nodes that send nothing and nodes never received
 * before, which may be out of range or not reported by the protocol.
 */
import { isPowerFault, type WorldFault } from "../../../sim/faults/fault.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Violations } from "./violation.ts";

const US_PER_MIN = 60_000_000;
/** Deadline after a node's first message. Our choice: five times MQTT's longest reconnect delay (reconnectMax). */
const HEARD_WITHIN_US = 10 * US_PER_MIN;
/** This many messages are unlikely to all be lost at random. Our choice. */
const MIN_MESSAGES = 10;

interface RecoveryState {
  /** Whether a subscriber received from it before the first fault. */
  wasHeard: boolean;
  /** Since the last fault ended: messages sent, time of the first, and whether any arrived. */
  messages: number;
  sinceUs: number;
  isHeard: boolean;
}

export class RecoveryChecker implements Observer {
  readonly #violations: Violations;
  readonly #isMember: (node: number) => boolean;
  readonly #indexByName: ReadonlyMap<string, number>;
  readonly #states: readonly RecoveryState[];
  readonly #firstUs: number;
  /** End of the last fault, µs; `undefined` without faults or with a permanent one, which may partition the network. */
  readonly #overUs: number | undefined;

  /** @param isMember whether a node is a subscriber */
  constructor({ nodes, faults = [] }: WorldSpec, isMember: (node: number) => boolean, violations: Violations) {
    this.#violations = violations;
    this.#isMember = isMember;
    this.#indexByName = new Map(nodes.map(({ name }, node) => [name, node]));
    this.#states = nodes.map(() => ({ wasHeard: false, messages: 0, sinceUs: 0, isHeard: false }));
    this.#firstUs = faults[0]?.atUs ?? Number.POSITIVE_INFINITY;
    const overUs = Math.max(...faults.map(faultEndUs));
    this.#overUs = Number.isFinite(overUs) ? overUs : undefined;
  }

  published(node: number, _ordinal: number, _timestampMs: number, _takenAtUs: number, atUs: number): void {
    if (this.#overUs === undefined || atUs < this.#overUs) return;
    const state = this.#states[node];
    if (state.messages++ === 0) state.sinceUs = atUs;
  }

  delivered(node: number, origin: string, _ms: number, _value: number, _hops: number, atUs: number): void {
    const from = this.#indexByName.get(origin);
    if (this.#overUs === undefined || from === undefined || from === node || !this.#isMember(node)) return;
    if (atUs < this.#firstUs) this.#states[from].wasHeard = true;
    else if (atUs >= this.#overUs) this.#states[from].isHeard = true;
  }

  end({ ledger, kernel }: World): void {
    const atUs = kernel.nowUs;
    this.#states.forEach(({ wasHeard, messages, sinceUs, isHeard }, node) => {
      if (!wasHeard || isHeard || messages < MIN_MESSAGES || !ledger.isUp(node)) return;
      if (atUs - sinceUs < HEARD_WITHIN_US) return;
      const minutes = Math.round((atUs - this.#overUs!) / US_PER_MIN);
      const what = () =>
        `published ${messages} messages since the last fault ended, ${minutes} min ago, and was not heard`;
      this.#violations.add("recovery", node, atUs, what);
    });
  }
}

/** Sensor, clock and late-join faults disconnect no node. */
const NON_DISCONNECTING_FAULTS: readonly WorldFault["kind"][] = ["sensor", "clock", "join"];

function faultEndUs(fault: WorldFault): number {
  if (!isPowerFault(fault)) return NON_DISCONNECTING_FAULTS.includes(fault.kind) ? fault.atUs : fault.untilUs;
  return fault.kind === "down" && fault.isForGood ? Number.POSITIVE_INFINITY : fault.atUs;
}
