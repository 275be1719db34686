/**
 * Plumtree (push-lazy-push multicast tree). Eager neighbours get messages, lazy ones get IHAVE. A duplicate triggers PRUNE, which makes the
 * link lazy, so the eager links form a tree. A missing announced message triggers GRAFT, which repairs the tree.
 * Source: J. Leitão, J. Pereira, L. Rodrigues, "Epidemic broadcast trees", SRDS 2007, algorithms 1 and 2. Our changes: a hop limit (see
 * {@link Gossip}), forwarding jitter, unbatched announcements, no hop-count optimisation, bounded state. Neighbours come from the host, and
 * failed ones are not removed.
 */
import type { Address, Host } from "../../host.ts";
import { EventError } from "./event-error.ts";
import { FORWARD_TIMER, type Forwarder, ForwardQueue } from "./forward-queue.ts";
import { encodeControl, isControl, decodeControlOrError, type MessageId } from "./gossip-control.ts";
import type { Message, MessageCodec, SeenMessages, OverhearingHooks, PendingForward, Relay } from "./message.ts";
import { type MissingMessage, MissingMessages, type GraftRequest } from "./missing-messages.ts";

export interface PlumtreeSettings {
  /** Hop limit of originated messages, at least 1. */
  readonly ttl: number;
  /** Forwarding delay is U(0, jitter) µs. */
  readonly jitter: number;
  /** Delay from the first IHAVE to GRAFT, µs. */
  readonly graftAfter: number;
  /** µs until the next announcer is asked. */
  readonly graftRetry: number;
  /** Recent messages cached for GRAFT requests; at least 1. */
  readonly keep: number;
}

/** GRAFT timer ID, distinct from those of {@link ForwardQueue} and the heartbeat. */
export const GRAFT_TIMER = 3;

type CachedMessage = { readonly nodeId: string; readonly timestampMs: number; readonly frame: Uint8Array };
type PlumtreeForward = PendingForward & { readonly nodeId: string; readonly timestampMs: number };

export type PlumtreeState = {
  readonly lazy: readonly Address[];
  readonly kept: readonly CachedMessage[];
  readonly missing: readonly MissingMessage[];
  readonly pending: readonly PlumtreeForward[];
};

export class Plumtree<M extends Message> implements Relay<M>, Forwarder<PlumtreeForward>, OverhearingHooks<M> {
  readonly firstTtl: number;
  readonly deliversHere = true;
  readonly host: Host;
  readonly #codec: MessageCodec<M>;
  readonly #settings: PlumtreeSettings;
  readonly #queue: ForwardQueue<PlumtreeForward>;
  readonly #missing: MissingMessages;
  /** Neighbours that get announcements; all others get messages. */
  readonly #lazy: Set<Address>;
  /** Oldest first. */
  readonly #cache: CachedMessage[];

  /** @param state a {@link snapshot} to restore */
  constructor(host: Host, codec: MessageCodec<M>, settings: PlumtreeSettings, state?: PlumtreeState) {
    this.firstTtl = settings.ttl - 1;
    this.host = host;
    this.#codec = codec;
    this.#settings = settings;
    this.#queue = new ForwardQueue(state?.pending);
    this.#missing = new MissingMessages(state?.missing);
    this.#lazy = new Set(state?.lazy);
    this.#cache = [...(state?.kept ?? [])];
  }

  get overhears(): OverhearingHooks<M> {
    return this;
  }

  start(): void {
    this.#queue.start(this);
    this.#setTimer();
  }

  originate(frame: Uint8Array, timestampMs: number): void {
    const message = { nodeId: this.host.name, timestampMs, frame };
    this.#store(message);
    this.#push(message, undefined);
  }

  pass(message: M, from: Address): void {
    this.#lazy.delete(from);
    if (message.ttl === 0) {
      this.host.note("ttl-expired");
      return;
    }
    const { nodeId, timestampMs } = message;
    const frame = this.#codec.forwardedCopy(message);
    this.#store({ nodeId, timestampMs, frame });
    const { jitter } = this.#settings;
    const dueUs = jitter === 0 ? 0 : this.host.clockUs() + Math.floor(this.host.random() * jitter);
    const copy = { dueUs, frame, from, nodeId, timestampMs };
    if (jitter === 0) this.forward(copy, frame);
    else this.#queue.enqueue(copy, this);
  }

  onDuplicate(_message: M, from: Address): void {
    this.#makeLazy(from);
    this.host.send(from, encodeControl({ kind: "prune" }), 0);
  }

  onFirstCopy(message: M): void {
    this.#missing.onReceived(message);
  }

  handleControl(frame: Uint8Array, from: Address, memory: SeenMessages): boolean {
    if (!isControl(frame)) return false;
    const control = decodeControlOrError(frame);
    if (control instanceof EventError) this.host.note("malformed");
    else if (control.kind === "prune") this.#makeLazy(from);
    else if (control.kind === "graft") this.#onGraft(control.message, from);
    else if (!memory.knows(control.message.nodeId, control.message.timestampMs)) this.#onIhave(control.message, from);
    return true;
  }

  onTimer(timer: number): void {
    if (timer === FORWARD_TIMER) this.#queue.onTimer(this);
    if (timer !== GRAFT_TIMER) return;
    for (const request of this.#missing.takeDue(this.host.clockUs(), this.#settings.graftRetry)) this.#sendGraft(request);
    this.#setTimer();
  }

  forward({ nodeId, timestampMs, from }: PlumtreeForward, frame: Uint8Array): void {
    this.#push({ nodeId, timestampMs, frame }, from);
  }

  snapshot(): PlumtreeState {
    return {
      lazy: [...this.#lazy].sort((a, b) => a - b),
      kept: [...this.#cache],
      missing: [...this.#missing.all],
      pending: this.#queue.pending,
    };
  }

  /** The message to eager neighbours, an announcement to lazy ones. */
  #push({ nodeId, timestampMs, frame }: CachedMessage, from: Address | undefined): void {
    const others = this.host.neighbours().filter((neighbour) => neighbour !== from);
    const eager = others.filter((neighbour) => !this.#lazy.has(neighbour));
    if (from !== undefined && eager.length > 0) this.host.note("forwarded");
    for (const neighbour of eager) this.host.send(neighbour, frame, 0);
    if (eager.length === others.length) return;
    const announcement = encodeControl({ kind: "ihave", message: { nodeId, timestampMs } });
    for (const neighbour of others) if (this.#lazy.has(neighbour)) this.host.send(neighbour, announcement, 0);
  }

  #onIhave(message: MessageId, from: Address): void {
    const request = this.#missing.onAnnounced(message, from, this.host.clockUs() + this.#settings.graftAfter);
    if (request !== undefined) this.#sendGraft(request);
    this.#setTimer();
  }

  #sendGraft({ message, announcer }: GraftRequest): void {
    this.#lazy.delete(announcer);
    this.host.send(announcer, encodeControl({ kind: "graft", message }), 0);
  }

  #onGraft({ nodeId, timestampMs }: MessageId, from: Address): void {
    this.#lazy.delete(from);
    const kept = this.#cache.find((one) => one.nodeId === nodeId && one.timestampMs === timestampMs);
    if (kept !== undefined) this.host.send(from, kept.frame, 0);
  }

  /** Only real neighbours are stored, which bounds the set. */
  #makeLazy(from: Address): void {
    if (this.host.neighbours().includes(from)) this.#lazy.add(from);
  }

  #store({ nodeId, timestampMs, frame }: CachedMessage): void {
    if (this.#cache.length === this.#settings.keep) this.#cache.shift();
    this.#cache.push({ nodeId, timestampMs, frame });
  }

  #setTimer(): void {
    const { dueUs } = this.#missing;
    if (dueUs !== undefined) this.host.setTimer(GRAFT_TIMER, Math.max(0, dueUs - this.host.clockUs()));
  }
}
