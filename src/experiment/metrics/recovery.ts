/** Watches how long it takes after faults until every node is heard again. */
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { writtenUs } from "../../scenario/quantity.ts";
import { NOT_A_MEMBER } from "../build/audience.ts";
import type { DrawnFault } from "../drawn-fault.ts";

/** How a network recovered. */
export interface Recovery {
  /** From the end of a fault until the last node was heard, µs, at worst; `undefined` where one never was, or no fault was over. */
  readonly tookUs: number | undefined;
  /** Nodes that were not heard again; `undefined` where no fault was over. */
  readonly unheard: number | undefined;
}

/** Where nothing went wrong. */
export const NO_FAULTS: Recovery = { tookUs: undefined, unheard: undefined };

/**
 * Any sign of life counts that reaches the audience: who reports changes alone may have none for hours. Nobody is waited for while
 * down, nor while no gateway is up: other faults than the one measured may be the reason.
 */
export class RecoveryRecord implements Observer {
  /** When faults were over, µs, in the order of time. */
  readonly #endsUs: readonly number[];
  readonly #nodes: WorldSpec["nodes"];
  readonly #members: Int32Array;
  readonly #indexByName: ReadonlyMap<string, number>;
  /** For each node, the place of the first end after which it has not been heard yet. */
  readonly #awaited: Int32Array;
  /** When each node was last up again, µs. */
  readonly #backUs: Float64Array;
  /** The longest that each was waited for, µs. */
  readonly #tookUs: Float64Array;
  #gatewaysUp = 0;
  /** When there was a gateway again after there was none, µs. */
  #gatewayBackUs = 0;

  /** @param members the audience member that each node stands for, or −1 */
  constructor(
    faults: readonly DrawnFault[],
    { nodes, warmupUs = 0 }: Pick<WorldSpec, "nodes" | "warmupUs">,
    members: Int32Array,
  ) {
    const measured = faults.filter(({ recovery }) => recovery !== "ignored");
    this.#endsUs = measured
      .map(overUs)
      .filter((endUs) => endUs >= warmupUs)
      .sort((a, b) => a - b);
    this.#nodes = nodes;
    this.#members = members;
    this.#indexByName = new Map(nodes.map(({ name }, node) => [name, node]));
    this.#awaited = new Int32Array(nodes.length);
    this.#backUs = new Float64Array(nodes.length);
    this.#tookUs = new Float64Array(nodes.length);
  }

  booted(node: number, atUs: number): void {
    this.#backUs[node] = atUs;
    if (this.#nodes[node]!.isGateway && this.#gatewaysUp++ === 0) this.#gatewayBackUs = atUs;
  }

  died(node: number): void {
    if (this.#nodes[node]!.isGateway) this.#gatewaysUp--;
  }

  delivered(node: number, origin: string, _stampMs: number, _value: number, _hops: number, atUs: number): void {
    const from = this.#indexByName.get(origin);
    if (from !== undefined) this.packetArrived(node, from, atUs);
  }

  packetArrived(node: number, from: number, atUs: number): void {
    const first = this.#awaited[from]!;
    if (!(this.#endsUs[first]! <= atUs) || this.#members[node] === NOT_A_MEMBER || node === from) return;
    const sinceUs = Math.max(this.#endsUs[first]!, this.#backUs[from]!, this.#gatewayBackUs);
    this.#tookUs[from] = Math.max(this.#tookUs[from]!, atUs - sinceUs);
    let next = first + 1;
    while (this.#endsUs[next]! <= atUs) next++;
    this.#awaited[from] = next;
  }

  /** What a world that has come to its end shows. */
  of({ spec, ledger }: World): Recovery {
    const over = this.#endsUs.filter((endUs) => endUs < spec.durationUs).length;
    if (over === 0) return NO_FAULTS;
    const all = spec.nodes.flatMap(({ sensor }, node) => (sensor !== undefined && ledger.isUp(node) ? [node] : []));
    const unheard = all.filter((node) => this.#awaited[node]! < over).length;
    const tookUs = all.reduce((most, node) => Math.max(most, this.#tookUs[node]!), 0);
    return { tookUs: unheard > 0 || all.length === 0 ? undefined : tookUs, unheard };
  }
}

/** When a fault is over, µs of the run. What lasts for good is over at once: the network has to live with it. */
function overUs({ at, for: lasts }: DrawnFault): number {
  return writtenUs(at) + (lasts === undefined ? 0 : writtenUs(lasts));
}
