/** Finds nodes that are disconnected because a node on their route to a gateway is permanently down. */

import { NO_PARENT } from "../../../sim/net/routing.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { routingTree } from "../common-faults/relay-loss.ts";
import { findOutages } from "./downs.ts";
import type { TimePhrases } from "./when.ts";
import { formatNameList } from "./words.ts";

/** Messages in flight may arrive this long after the failure, µs. Our choice. */
const IN_FLIGHT_US = 60e6;

/** Nodes that are up but no longer reach the sink. */
export interface Disconnection {
  /** The failed node. */
  readonly by: number;
  /** Simulation time, µs. */
  readonly fromUs: number;
  readonly nodes: readonly number[];
}

/** Records each node's last publication, its last delivery to a sink, and the destinations of its frames. */
export class ContactObserver implements Observer {
  readonly spokeUs: Float64Array;
  readonly heardUs: Float64Array;
  /** Frame destinations per node; −1 is broadcast. */
  readonly addressees: readonly Set<number>[];
  readonly #numbers: ReadonlyMap<string, number>;
  readonly #listeners: ReadonlySet<number>;

  constructor({ nodes }: Pick<WorldSpec, "nodes">, listeners: ReadonlySet<number>) {
    this.spokeUs = new Float64Array(nodes.length).fill(Number.NEGATIVE_INFINITY);
    this.heardUs = new Float64Array(nodes.length).fill(Number.NEGATIVE_INFINITY);
    this.addressees = nodes.map(() => new Set());
    this.#numbers = new Map(nodes.map(({ name }, node) => [name, node]));
    this.#listeners = listeners;
  }

  published(node: number, _ordinal: number, _timestampMs: number, _takenAtUs: number, atUs: number): void {
    this.spokeUs[node] = atUs;
  }

  frameOnAir(node: number, _startUs: number, _airtimeUs: number, _onAirBytes: number, to: number): void {
    this.addressees[node]!.add(to);
  }

  delivered(node: number, origin: string, _stampMs: number, _value: number, _hops: number, atUs: number): void {
    const from = this.#numbers.get(origin);
    if (from !== undefined && this.#listeners.has(node)) this.heardUs[from] = atUs;
  }

  packetArrived(node: number, from: number, atUs: number): void {
    if (this.#listeners.has(node)) this.heardUs[from] = atUs;
  }
}

/** Finds the nodes disconnected at the end of a run, earliest first. */
export function findDisconnections(world: World, { spokeUs, heardUs, addressees }: ContactObserver): readonly Disconnection[] {
  const { spec, ledger } = world;
  const gone = spec.nodes.flatMap((_, by) => {
    const last = findOutages(world, by).at(-1);
    return last?.toUs === Number.POSITIVE_INFINITY ? [{ by, fromUs: last.fromUs }] : [];
  });
  if (gone.length === 0) return [];
  const { parents, without } = routingTree(spec);
  // Traffic that leaves the routing tree may take any path.
  const isRouted = addressees.every((some, node) =>
    [...some].every((to) => to >= 0 && (parents[node] === to || parents[to] === node)),
  );
  const reported = new Set<number>();
  return gone
    .sort((a, b) => a.fromUs - b.fromUs)
    .map(({ by, fromUs }) => {
      const others = without(by);
      const nodes = spec.nodes.flatMap(({ sensor }, node) => {
        if (sensor === undefined || !ledger.isUp(node) || reported.has(node) || !leadsThrough(parents, node, by)) return [];
        if (heardUs[node]! > fromUs + IN_FLIGHT_US) return [];
        // A node that has not sent since may still be connected, if it has an alternative route.
        const hasTried = spokeUs[node]! > fromUs;
        const hasOneWay = others[node] === NO_PARENT || (isRouted && spec.routing !== "rpl");
        return hasTried || hasOneWay ? [node] : [];
      });
      for (const node of nodes) reported.add(node);
      return { by, fromUs, nodes };
    })
    .filter(({ nodes }) => nodes.length > 0);
}

function leadsThrough(parents: Int32Array, node: number, by: number): boolean {
  let at = parents[node]!;
  while (at !== NO_PARENT && at !== by) at = parents[at]!;
  return at === by;
}

/** "motor30 is cut off from 04:35 on, since motor12 is down: its alarms would be missed." */
export function describeDisconnection({ by, fromUs, nodes }: Disconnection, names: readonly string[], when: TimePhrases): string {
  const [are, their] = nodes.length === 1 ? ["is", "its"] : ["are", "their"];
  const who = formatNameList(nodes.map((node) => names[node]!));
  return `${who} ${are} cut off ${when.from(fromUs)}, since ${names[by]} is down: ${their} alarms would be missed.`;
}
