/** Measures the time after a fault until every node reaches a subscriber again. */
import { destinationAddresses } from "../../../sim/destinations.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { parseTimeUs } from "../../scenario/quantity.ts";
import type { DrawnFault } from "../drawn-fault.ts";
import { isInReach, type NearbySubscriptions, sortedIndexOf } from "../setup/nearby-subscriptions.ts";
import { NOT_A_SUBSCRIBER } from "../setup/subscribers.ts";

export interface Recovery {
  /** Longest time from a fault's end to a node's next delivery, µs; `undefined` if a node never recovered or no fault ended. */
  readonly recoveryUs: number | undefined;
  /** Nodes that never recovered; `undefined` if no fault ended. */
  readonly unrecovered: number | undefined;
}

export const NO_FAULTS: Recovery = { recoveryUs: undefined, unrecovered: undefined };

/**
 * Any packet that reaches a subscriber counts, heartbeats included, since send-on-delta nodes may report nothing for hours. Time while the
 * node or all gateways are down is excluded, as other faults may be the cause. A node with destinations must deliver a message to one.
 */
export class RecoveryRecord implements Observer {
  /** Fault end times, ascending, µs. */
  readonly #endsUs: readonly number[];
  readonly #nodes: WorldSpec["nodes"];
  readonly #members: Int32Array;
  readonly #nearby: NearbySubscriptions | undefined;
  readonly #addressOf: (node: number) => number;
  readonly #indexByName: ReadonlyMap<string, number>;
  /** Per node, index of the first fault end after which it has not yet been received. */
  readonly #pendingFault: Int32Array;
  /** Latest boot of each node, µs. */
  readonly #bootUs: Float64Array;
  /** Longest recovery time of each node, µs. */
  readonly #recoveryUs: Float64Array;
  #gatewaysUp = 0;
  /** Latest end of a period without any gateway, µs. */
  #gatewayBackUs = 0;

  /** @param members subscriber index of each node, or −1 */
  constructor(
    faults: readonly DrawnFault[],
    { nodes, warmupUs = 0 }: Pick<WorldSpec, "nodes" | "warmupUs">,
    members: Int32Array,
    nearby?: NearbySubscriptions,
  ) {
    const measured = faults.filter(({ recovery }) => recovery !== "ignored");
    this.#endsUs = measured
      .map(faultEndUs)
      .filter((endUs) => endUs >= warmupUs)
      .sort((a, b) => a - b);
    this.#nodes = nodes;
    this.#members = members;
    this.#nearby = nearby;
    this.#addressOf = destinationAddresses(nodes);
    this.#indexByName = new Map(nodes.map(({ name }, node) => [name, node]));
    this.#pendingFault = new Int32Array(nodes.length);
    this.#bootUs = new Float64Array(nodes.length);
    this.#recoveryUs = new Float64Array(nodes.length);
  }

  booted(node: number, atUs: number): void {
    this.#bootUs[node] = atUs;
    if (this.#nodes[node]!.isGateway && this.#gatewaysUp++ === 0) this.#gatewayBackUs = atUs;
  }

  died(node: number): void {
    if (this.#nodes[node]!.isGateway) this.#gatewaysUp--;
  }

  delivered(node: number, origin: string, _stampMs: number, _value: number, _hops: number, atUs: number): void {
    const from = this.#indexByName.get(origin);
    if (from === undefined) return;
    const candidates = this.#nodes[from].destinations?.candidates;
    if (candidates === undefined) this.packetArrived(node, from, atUs);
    else if (sortedIndexOf(candidates, this.#addressOf(node)) >= 0) this.#heard(node, from, atUs);
  }

  packetArrived(node: number, from: number, atUs: number): void {
    if (this.#members[node] === NOT_A_SUBSCRIBER || this.#nodes[from].destinations !== undefined) return;
    if (isInReach(this.#nearby, node, from)) this.#heard(node, from, atUs);
  }

  #heard(node: number, from: number, atUs: number): void {
    const first = this.#pendingFault[from]!;
    if (!(this.#endsUs[first]! <= atUs) || node === from) return;
    const sinceUs = Math.max(this.#endsUs[first]!, this.#bootUs[from]!, this.#gatewayBackUs);
    this.#recoveryUs[from] = Math.max(this.#recoveryUs[from]!, atUs - sinceUs);
    let next = first + 1;
    while (this.#endsUs[next]! <= atUs) next++;
    this.#pendingFault[from] = next;
  }

  /** Evaluates a finished run. */
  result({ spec, ledger }: World): Recovery {
    const endedCount = this.#endsUs.filter((endUs) => endUs < spec.durationUs).length;
    if (endedCount === 0) return NO_FAULTS;
    const sensingNodes = spec.nodes.flatMap(({ sensor }, node) =>
      sensor !== undefined && ledger.isUp(node) && this.#nearby?.subscribersOf[node].length !== 0 ? [node] : [],
    );
    const unrecovered = sensingNodes.filter((node) => this.#pendingFault[node]! < endedCount).length;
    const recoveryUs = sensingNodes.reduce((max, node) => Math.max(max, this.#recoveryUs[node]!), 0);
    return { recoveryUs: unrecovered > 0 || sensingNodes.length === 0 ? undefined : recoveryUs, unrecovered };
  }
}

/** End of a fault, µs. Recovery from a permanent fault counts from its start. */
function faultEndUs({ at, for: lasts }: DrawnFault): number {
  return parseTimeUs(at) + (lasts === undefined ? 0 : parseTimeUs(lasts));
}
