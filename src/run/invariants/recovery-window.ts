/** Records what a network does at the end of a run: which messages arrive, and each node's frames and charge. */

import { US_PER_S } from "../../../models/base/units.ts";
import { destinationAddresses } from "../../../sim/destinations.ts";
import type { SessionEvent } from "../../../sim/host.ts";
import { type FrameOutcome, generalOutcome } from "../../../sim/net/frame-outcome.ts";
import type { Observer, Publication } from "../../../sim/observer.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { TimedCallback } from "../base/slices.ts";
import { NOT_A_SUBSCRIBER } from "../site/subscribers.ts";
import { isUpdate } from "./probe.ts";

/** A condition counts as lasting if it holds in each of so many parts of the window. Own choice: more than one exchange spans. */
export const PARTS = [0, 1, 2, 3];
export const EVERY_PART = 2 ** PARTS.length - 1;

export class RecoveryWindow implements Observer {
  /** A bit for each part with a delivery, by {@link receiverOf} × nodes + origin. */
  readonly arrivals = new Map<number, number>();
  /** Per origin, a bit for each part with a delivery at any other node. */
  readonly heard: Uint8Array;
  /** The nodes that have set up a session at any time of the run. */
  readonly connected = new Set<number>();
  /** Messages per node. */
  readonly messages: Uint32Array;
  /** Those of them that are no heartbeats. */
  readonly updates: Uint32Array;
  /** Whether a battery ran out, or a frame was dropped before it was sent, at any time of the run. */
  hasEmptyBattery = false;
  hasDroppedFrames = false;
  /** Must be called for {@link currentsA}. */
  readonly instants: readonly TimedCallback[];
  readonly #spec: WorldSpec;
  readonly #members: ArrayLike<number>;
  readonly #indexByName: ReadonlyMap<string, number>;
  readonly #addressOf: (node: number) => number;
  /** 1 per node that has published a message with destinations, and per node that has been one. */
  readonly #isAddressing: Uint8Array;
  readonly #isDestination: Uint8Array;
  readonly #fromUs: number;
  readonly #partUs: number;
  readonly #frames: readonly Uint32Array[];
  readonly #chargesC: number[][] = [];
  readonly #lastOrdinals = new Map<number, number>();

  /** @param members each node's subscriber index, or −1 */
  constructor(spec: WorldSpec, members: ArrayLike<number>, fromUs: number) {
    const { nodes, durationUs } = spec;
    this.#spec = spec;
    this.#members = members;
    this.#indexByName = new Map(nodes.map(({ name }, node) => [name, node]));
    this.#addressOf = destinationAddresses(nodes);
    this.#isAddressing = new Uint8Array(nodes.length);
    this.#isDestination = new Uint8Array(nodes.length);
    this.#fromUs = fromUs;
    this.#partUs = (durationUs - fromUs) / PARTS.length;
    this.#frames = PARTS.map(() => new Uint32Array(nodes.length));
    this.heard = new Uint8Array(nodes.length);
    this.messages = new Uint32Array(nodes.length);
    this.updates = new Uint32Array(nodes.length);
    this.instants = [...PARTS.map((part) => Math.floor(fromUs + part * this.#partUs)), durationUs].map((atUs) => ({
      atUs,
      reached: (world) => this.#chargesC.push(nodes.map((_, node) => world.chargeC(node, atUs))),
    }));
  }

  died(node: number, atUs: number): void {
    this.hasEmptyBattery ||= !this.#spec.faults?.some(
      (fault) => fault.kind === "down" && fault.node === node && fault.atUs === atUs,
    );
  }

  frameOnAir(node: number, startUs: number): void {
    if (startUs >= this.#fromUs) this.#frames[this.#partAt(startUs)][node]++;
  }

  frameOutcome(_receiver: number, _transmitter: number, _atUs: number, outcome: FrameOutcome): void {
    this.hasDroppedFrames ||= generalOutcome(outcome) === "duty-cycle" || generalOutcome(outcome) === "queue-full";
  }

  sessionEvent(node: number, event: SessionEvent): void {
    if (event === "connected") this.connected.add(node);
  }

  published(...[node, ordinal, , , atUs, to, , isHeartbeat]: Publication): void {
    if (atUs >= this.#fromUs) this.messages[node]++;
    if (atUs >= this.#fromUs && isUpdate(ordinal, this.#lastOrdinals.get(node), isHeartbeat)) this.updates[node]++;
    this.#lastOrdinals.set(node, ordinal);
    if (to === undefined) return;
    this.#isAddressing[node] = 1;
    for (const destination of to) this.#isDestination[destination] = 1;
  }

  /** What a node is for an origin's messages: its address as a destination, its subscriber index, or −1. */
  receiverOf(node: number, origin: number): number {
    if (this.#isAddressing[origin] === 0) return this.#members[node];
    const address = this.#addressOf(node);
    return this.#isDestination[address] === 1 || this.#members[node] !== NOT_A_SUBSCRIBER ? address : NOT_A_SUBSCRIBER;
  }

  delivered(node: number, origin: string, _timestampMs: number, _value: number, _hops: number, atUs: number): void {
    if (atUs < this.#fromUs) return;
    const from = this.#indexByName.get(origin);
    if (from === undefined || from === node) return;
    this.heard[from] |= 1 << this.#partAt(atUs);
    const receiver = this.receiverOf(node, from);
    if (receiver === NOT_A_SUBSCRIBER) return;
    const pair = receiver * this.messages.length + from;
    this.arrivals.set(pair, (this.arrivals.get(pair) ?? 0) | (1 << this.#partAt(atUs)));
  }

  /** The subscribers and destinations that have a session and are heard in the window. */
  connectedSubscribers(): number[] {
    const isConnected = (node: number) => this.heard[node] !== 0 && !this.#spec.nodes[node].isGateway;
    const isReceiver = (node: number) => this.#members[node] !== NOT_A_SUBSCRIBER || this.#isDestination[node] === 1;
    return [...this.connected].filter((node) => isReceiver(node) && isConnected(node));
  }

  /** Per origin, a bit for each part with a delivery at this subscriber. */
  arrivalsAt(node: number): number[] {
    const { length } = this.messages;
    return Array.from(
      this.messages,
      (_, origin) => this.arrivals.get(this.receiverOf(node, origin) * length + origin) ?? 0,
    );
  }

  /** A node's mean current in each part. */
  currentsA(node: number): readonly number[] {
    return PARTS.map(
      (part) => ((this.#chargesC[part + 1][node] - this.#chargesC[part][node]) * US_PER_S) / this.#partUs,
    );
  }

  /** The frames of one node or of all in each part. */
  frames(node?: number): readonly number[] {
    return this.#frames.map((counts) => (node === undefined ? counts.reduce((a, b) => a + b) : counts[node]));
  }

  #partAt(atUs: number): number {
    return Math.min(PARTS.length - 1, Math.floor((atUs - this.#fromUs) / this.#partUs));
  }
}
