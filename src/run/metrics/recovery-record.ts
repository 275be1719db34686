/** Records how long each receiver waits for each node after a fault. */
import { destinationAddresses } from "../../../sim/destinations.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { sortedIndexOf } from "../setup/nearby-subscriptions.ts";

/** Stands for whichever receiver hears a node first. */
export const ANY_RECEIVER = -1;

/** What a receiver has heard of an origin since the first fault ended. */
export interface Contact {
  /** The number of fault ends that precede its latest packet. */
  readonly faultsPassed: number;
  /** The longest time from one of them to the next packet. */
  readonly waitUs: number;
  /** The copies of a message at several gateways count once. */
  readonly deliveries: number;
}

const FIELD = { faultsPassed: 0, waitUs: 1, deliveries: 2 } as const;

/** An origin's contacts. Only pairs that are heard take memory, and no object each: 2,000 subscribers form four million. */
interface Contacts {
  /** By receiver, the index of its first field. */
  readonly offsets: Map<number, number>;
  readonly fields: number[];
  /** The timestamp of the latest message at a gateway. */
  sinkStampMs: number | undefined;
}

/**
 * Any packet that reaches a subscriber counts, heartbeats included, since send-on-delta nodes may report nothing for hours. Time while the
 * node, the receiver or all gateways are down is excluded, as other faults may be the cause. A node with destinations must deliver a message.
 */
export class RecoveryRecord implements Observer {
  /** Per node, 1 if a receiver has heard it at any time. */
  readonly wasHeard: Uint8Array;
  readonly #endsUs: readonly number[];
  readonly #nodes: WorldSpec["nodes"];
  readonly #isSubscribed: (node: number, origin: number) => boolean;
  readonly #addressOf: (node: number) => number;
  readonly #indexByName: ReadonlyMap<string, number>;
  readonly #contacts: (Contacts | undefined)[];
  /** Latest boot of each node, µs. */
  readonly #bootUs: Float64Array;
  #faultsPassed = 0;
  #gatewaysUp = 0;
  /** Latest end of a period without any gateway, µs. */
  #gatewayBackUs = 0;

  /** @param endsUs the ends of the faults, ascending */
  constructor(
    endsUs: readonly number[],
    nodes: WorldSpec["nodes"],
    isSubscribed: (node: number, origin: number) => boolean,
  ) {
    this.wasHeard = new Uint8Array(nodes.length);
    this.#endsUs = endsUs;
    this.#nodes = nodes;
    this.#isSubscribed = isSubscribed;
    this.#addressOf = destinationAddresses(nodes);
    this.#indexByName = new Map(nodes.map(({ name }, node) => [name, node]));
    this.#contacts = nodes.map(() => undefined);
    this.#bootUs = new Float64Array(nodes.length);
  }

  booted(node: number, atUs: number): void {
    this.#bootUs[node] = atUs;
    if (this.#nodes[node].isGateway && this.#gatewaysUp++ === 0) this.#gatewayBackUs = atUs;
  }

  died(node: number): void {
    if (this.#nodes[node].isGateway) this.#gatewaysUp--;
  }

  delivered(node: number, origin: string, stampMs: number, _value: number, _hops: number, atUs: number): void {
    const from = this.#indexByName.get(origin);
    if (from === undefined) return;
    const candidates = this.#nodes[from].destinations?.candidates;
    const isWanted = candidates
      ? sortedIndexOf(candidates, this.#addressOf(node)) >= 0
      : this.#isSubscribed(node, from);
    if (isWanted) this.#heard(node, from, atUs, stampMs);
  }

  packetArrived(node: number, from: number, atUs: number): void {
    if (this.#nodes[from].destinations === undefined && this.#isSubscribed(node, from)) this.#heard(node, from, atUs);
  }

  /** The contact of a pair, all zero if there was none. The first gateway stands for all. */
  contact(origin: number, receiver: number): Contact {
    const contacts = this.#contacts[origin];
    const at = contacts?.offsets.get(receiver);
    const read = (field: number): number => (at === undefined ? 0 : contacts!.fields[at + field]);
    return { faultsPassed: read(FIELD.faultsPassed), waitUs: read(FIELD.waitUs), deliveries: read(FIELD.deliveries) };
  }

  /** The receivers that have heard an origin since the first fault ended. */
  receiversOf(origin: number): number[] {
    return [...(this.#contacts[origin]?.offsets.keys() ?? [])].filter((receiver) => receiver !== ANY_RECEIVER);
  }

  /** @param stampMs the timestamp, if the packet delivers a message */
  #heard(node: number, from: number, atUs: number, stampMs?: number): void {
    if (node === from) return;
    this.wasHeard[from] = 1;
    while (this.#faultsPassed < this.#endsUs.length && this.#endsUs[this.#faultsPassed] <= atUs) this.#faultsPassed++;
    if (this.#faultsPassed === 0) return;
    this.#contacts[from] ??= { offsets: new Map(), fields: [], sinkStampMs: undefined };
    const contacts = this.#contacts[from];
    const { isGateway } = this.#nodes[node];
    const isNew = stampMs !== undefined && !(isGateway && stampMs === contacts.sinkStampMs);
    if (isGateway && isNew) contacts.sinkStampMs = stampMs;
    const readyUs = Math.max(this.#bootUs[from], isGateway ? 0 : this.#bootUs[node], this.#gatewayBackUs);
    this.#update(contacts, ANY_RECEIVER, readyUs, atUs, 0);
    this.#update(contacts, this.#addressOf(node), readyUs, atUs, Number(isNew));
  }

  #update({ offsets, fields }: Contacts, receiver: number, readyUs: number, atUs: number, deliveries: number): void {
    let at = offsets.get(receiver);
    if (at === undefined) {
      at = fields.length;
      offsets.set(receiver, at);
      fields.push(0, 0, 0);
    }
    fields[at + FIELD.deliveries] += deliveries;
    const passed = fields[at + FIELD.faultsPassed];
    if (passed === this.#faultsPassed) return;
    fields[at + FIELD.waitUs] = Math.max(fields[at + FIELD.waitUs], atUs - Math.max(this.#endsUs[passed], readyUs));
    fields[at + FIELD.faultsPassed] = this.#faultsPassed;
  }
}
