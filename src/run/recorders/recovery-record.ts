/** Records how long each receiver waits for each node after a fault, and what the node may have lost. */
import { destinationAddresses } from "../../../sim/destinations.ts";
import type { WorldFault } from "../../../sim/faults/fault.ts";
import type { ProtocolNeeds, SessionEvent } from "../../../sim/host.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { TimedCallback } from "../base/slices.ts";
import type { Disturbance } from "../site/faults.ts";
import { sortedIndexOf } from "../site/nearby-subscriptions.ts";
import { findUnrouted, isSevering } from "./severed-paths.ts";

/** Stands for whichever receiver hears a node first. */
export const ANY_RECEIVER = -1;

/** The time between two packets of an origin at a receiver, in which faults ended. */
export interface Silence {
  /** The indices of those faults. */
  readonly firstFault: number;
  readonly lastFault: number;
  /** The latest packet and the latest message before it, or −1. */
  readonly heardUs: number;
  readonly deliveredUs: number;
  /** From when the origin, the receiver and a gateway were up. */
  readonly readyUs: number;
  /** The next packet, or else the end of the run. */
  readonly untilUs: number;
}

/** The events of a node, with ascending times. */
interface OriginLog {
  readonly publishedUs: number[];
  /** When it started a session, or had no route at a fault's end. */
  readonly repairsUs: number[];
  /** The indices of the faults that erased its state or its session. */
  readonly resetBy: Set<number>;
}

/** What a receiver has heard of an origin. */
export interface Contact {
  readonly origin: OriginLog;
  /** In time order. Each fault ends in exactly one. */
  readonly silences: readonly Silence[];
  /** The latest packet, or −1. */
  readonly heardUs: number;
  /** The longest time without a packet. */
  readonly longestGapUs: number;
}

/** `silence` is the index of the latest silence's fields, which start with the index of the one before, or −1. */
const FIELD = {
  faultsPassed: 0,
  heardUs: 1,
  deliveredUs: 2,
  longestGapUs: 3,
  silence: 4,
  before: 5,
  after: 6,
} as const;
const NO_CONTACT: readonly number[] = [0, -1, -1, 0, -1, 0, 0];

/** An origin's contacts. Only pairs that are heard take memory, and no object each: 2,000 subscribers form four million. */
interface Contacts extends OriginLog {
  /** By receiver, the index of its first field. */
  readonly offsets: Map<number, number>;
  readonly fields: number[];
  /** The timestamp of the latest message at a gateway. */
  sinkStampMs?: number;
  /** The gateway that heard it last. */
  server?: number;
  hasSession?: true;
}

/**
 * Any packet that reaches a subscriber counts, heartbeats included, since send-on-delta nodes may report nothing for hours. Time while the
 * node, the receiver or all gateways are down is excluded, as other faults may be the cause. A node with destinations must deliver a message.
 */
export class RecoveryRecord implements Observer {
  /** Per node, 1 if a receiver has heard it at any time. */
  readonly wasHeard: Uint8Array;
  /** To be passed to the run. */
  readonly instants: readonly TimedCallback[];
  readonly #faults: readonly Disturbance[];
  /** The nodes that have lost their memory since their latest delivery. A connection request is no recovery for them. */
  readonly #owesMessage = new Set<number>();
  readonly #durationUs: number;
  readonly #nodes: WorldSpec["nodes"];
  readonly #isSubscribed: (node: number, origin: number) => boolean;
  readonly #addressOf: (node: number) => number;
  readonly #indexByName: ReadonlyMap<string, number>;
  readonly #contacts: readonly Contacts[];
  /** Latest boot of each node, µs. */
  readonly #bootUs: Float64Array;
  #faultsPassed = 0;
  #gatewaysUp = 0;
  /** Latest end of a period without any gateway, µs. */
  #gatewayBackUs = 0;

  /** @param faults those of the measured run, in the order of their ends */
  constructor(
    faults: readonly Disturbance[],
    { nodes, durationUs, faults: injected = [] }: WorldSpec,
    needs: ProtocolNeeds,
    isSubscribed: (node: number, origin: number) => boolean,
  ) {
    this.wasHeard = new Uint8Array(nodes.length);
    const severing = injected.filter(isSevering);
    this.instants = faults.map(({ endUs }, fault) => ({
      atUs: endUs + 1,
      reached: (world) => this.#faultEnded(fault, world, needs, severing),
    }));
    this.#faults = faults;
    this.#durationUs = durationUs;
    this.#nodes = nodes;
    this.#isSubscribed = isSubscribed;
    this.#addressOf = destinationAddresses(nodes);
    this.#indexByName = new Map(nodes.map(({ name }, node) => [name, node]));
    this.#contacts = nodes.map(() => ({
      offsets: new Map(),
      fields: [],
      publishedUs: [],
      repairsUs: [],
      resetBy: new Set(),
    }));
    this.#bootUs = new Float64Array(nodes.length);
  }

  booted(node: number, atUs: number): void {
    this.#bootUs[node] = atUs;
    if (this.#nodes[node].isGateway && this.#gatewaysUp++ === 0) this.#gatewayBackUs = atUs;
  }

  died(node: number): void {
    if (this.#nodes[node].isGateway) this.#gatewaysUp--;
  }

  published(node: number, _ordinal: number, _stampMs: number, _takenAtUs: number, atUs: number): void {
    this.#contacts[node].publishedUs.push(atUs);
  }

  sessionEvent(node: number, event: SessionEvent, atUs: number): void {
    if (event !== "connected") return;
    this.#contacts[node].repairsUs.push(atUs);
    this.#contacts[node].hasSession = true;
  }

  delivered(node: number, origin: string, stampMs: number, _value: number, _hops: number, atUs: number): void {
    const from = this.#indexByName.get(origin);
    if (from === undefined) return;
    this.#owesMessage.delete(from);
    const candidates = this.#nodes[from].destinations?.candidates;
    const isWanted = candidates
      ? sortedIndexOf(candidates, this.#addressOf(node)) >= 0
      : this.#isSubscribed(node, from);
    if (isWanted) this.#heard(node, from, atUs, stampMs);
  }

  packetArrived(node: number, from: number, atUs: number): void {
    if (this.#nodes[node].isGateway) this.#contacts[from].server = node;
    if (this.#owesMessage.has(from)) return;
    if (this.#nodes[from].destinations === undefined && this.#isSubscribed(node, from)) this.#heard(node, from, atUs);
  }

  /** The contact of a pair in a finished run. The first gateway stands for all. */
  contact(node: number, receiver: number): Contact {
    const origin = this.#contacts[node];
    const at = origin.offsets.get(receiver);
    const [firstFault, heardUs, deliveredUs, longestGapUs, latest] =
      at === undefined ? NO_CONTACT : origin.fields.slice(at, at + NO_CONTACT.length);
    const lastFault = this.#faults.length - 1;
    const untilUs = this.#durationUs;
    const silences =
      firstFault > lastFault ? [] : [{ firstFault, lastFault, heardUs, deliveredUs, readyUs: 0, untilUs }];
    for (let position = latest, next = firstFault; position >= 0;) {
      const [previous, firstFault, heardUs, deliveredUs, readyUs, untilUs] = origin.fields.slice(
        position,
        position + 6,
      );
      silences.push({ firstFault, lastFault: next - 1, heardUs, deliveredUs, readyUs, untilUs });
      [position, next] = [previous, firstFault];
    }
    return { origin, silences: silences.reverse(), heardUs, longestGapUs: Math.max(longestGapUs, untilUs - heardUs) };
  }

  /** Whether an origin has published a message after its latest delivery, and before a time. */
  hasUndelivered(origin: number, beforeUs: number): boolean {
    const { offsets, fields, publishedUs } = this.#contacts[origin];
    const at = offsets.get(ANY_RECEIVER);
    const deliveredUs = at === undefined ? -1 : fields[at + FIELD.deliveredUs];
    return publishedUs.some((atUs) => atUs > deliveredUs && atUs < beforeUs);
  }

  /**
   * The receivers that have heard an origin, with their deliveries after the first fault's end, or before it if the origin then had none.
   * The copies of a message at several gateways count once.
   */
  deliveriesOf(origin: number): (readonly [receiver: number, count: number])[] {
    const { offsets, fields } = this.#contacts[origin];
    const pairs = [...offsets].filter(([receiver]) => receiver !== ANY_RECEIVER);
    const field = pairs.some(([, at]) => fields[at + FIELD.after] > 0) ? FIELD.after : FIELD.before;
    return pairs.map(([receiver, at]) => [receiver, fields[at + field]]);
  }

  /** Notes the losses that a quiet node has not noticed yet. */
  #faultEnded(fault: number, world: World, needs: ProtocolNeeds, severing: readonly WorldFault[]): void {
    const { parts, endUs } = this.#faults[fault];
    if (needs.routes && !needs.broadcast)
      for (const node of findUnrouted(world, severing)) this.#contacts[node].repairsUs.push(endUs);
    for (const part of parts) {
      if (part.kind === "join") for (const node of part.nodes) this.#contacts[node].resetBy.add(fault);
      // No TCP connection survives a power cut.
      if (part.kind !== "up" || (part.keepsMemory && !needs.streams)) continue;
      this.#contacts[part.node].resetBy.add(fault);
      const hasForgotten = !part.keepsMemory && this.#bootUs[part.node] === endUs;
      if (hasForgotten && this.#contacts[part.node].publishedUs.length > 0) this.#owesMessage.add(part.node);
      if (!this.#nodes[part.node].isGateway) continue;
      for (const client of this.#contacts)
        if (client.hasSession && client.server === part.node) client.resetBy.add(fault);
    }
  }

  /** @param stampMs the timestamp, if the packet delivers a message */
  #heard(node: number, from: number, atUs: number, stampMs?: number): void {
    if (node === from) return;
    this.wasHeard[from] = 1;
    while (this.#faultsPassed < this.#faults.length && this.#faults[this.#faultsPassed].endUs <= atUs)
      this.#faultsPassed++;
    const contacts = this.#contacts[from];
    const { isGateway } = this.#nodes[node];
    const isNew = stampMs !== undefined && !(isGateway && stampMs === contacts.sinkStampMs);
    if (isGateway && isNew) contacts.sinkStampMs = stampMs;
    const readyUs = Math.max(this.#bootUs[from], isGateway ? 0 : this.#bootUs[node], this.#gatewayBackUs);
    this.#update(contacts, ANY_RECEIVER, readyUs, atUs, stampMs !== undefined, false);
    this.#update(contacts, this.#addressOf(node), readyUs, atUs, stampMs !== undefined, isNew);
  }

  #update(
    { offsets, fields }: Contacts,
    receiver: number,
    readyUs: number,
    atUs: number,
    isMessage: boolean,
    isNew: boolean,
  ): void {
    let at = offsets.get(receiver);
    if (at === undefined) {
      at = fields.length;
      offsets.set(receiver, at);
      fields.push(...NO_CONTACT);
    }
    const passed = fields[at + FIELD.faultsPassed];
    const heardUs = fields[at + FIELD.heardUs];
    if (passed < this.#faultsPassed) {
      const previous = fields[at + FIELD.silence];
      fields[at + FIELD.silence] = fields.length;
      fields.push(previous, passed, heardUs, fields[at + FIELD.deliveredUs], readyUs, atUs);
      fields[at + FIELD.faultsPassed] = this.#faultsPassed;
    }
    fields[at + FIELD.longestGapUs] = Math.max(fields[at + FIELD.longestGapUs], atUs - heardUs);
    fields[at + FIELD.heardUs] = atUs;
    if (isMessage) fields[at + FIELD.deliveredUs] = atUs;
    if (isNew) fields[at + (this.#faultsPassed === 0 ? FIELD.before : FIELD.after)]++;
  }
}
