/**
 * Hop-limited gossip: flooding, probabilistic, fan-out and counter-based.
 * As published, the origin sends TTL − 1, and a relay decrements and forwards if the received value is above 0, so a message travels at
 * most TTL hops. Copies are not sent back to the previous hop, except that a shared medium reaches it anyway.
 */
import type { Address, Host } from "../../host.ts";
import { FORWARD_TIMER, type Forwarder, ForwardQueue } from "./forward-queue.ts";
import type { ForwardingStrategy } from "./forwarding.ts";
import type { Message, MessageCodec, PendingForward, Relay } from "./message.ts";

export interface GossipSettings {
  /** Hop limit of originated messages, at least 1. */
  readonly ttl: number;
  /** Forwarding delay is U(0, jitter) µs; 0 forwards at once. */
  readonly jitter: number;
}

type ReusableForward = { -readonly [key in keyof PendingForward]: PendingForward[key] };

/** Pool of empty queues, shared by all nodes. */
const idleQueues: ForwardQueue<ReusableForward>[] = [];

export class Gossip<M extends Message> implements Relay<M>, Forwarder<ReusableForward> {
  readonly host: Host;
  private readonly codec: MessageCodec<M>;
  private readonly settings: GossipSettings;
  private readonly forwarding: ForwardingStrategy;
  /** Held only while frames wait, to save memory with up to a million nodes. */
  private queue: ForwardQueue<ReusableForward> | undefined;

  /**
   * @param settings shared by all nodes
   * @param pending a {@link snapshot} to restore
   */
  constructor(
    host: Host,
    codec: MessageCodec<M>,
    settings: GossipSettings,
    forwarding: ForwardingStrategy,
    pending: readonly PendingForward[] = [],
  ) {
    this.host = host;
    this.codec = codec;
    this.settings = settings;
    this.forwarding = forwarding;
    if (pending.length > 0) this.queue = new ForwardQueue(pending);
  }

  get firstTtl(): number {
    return this.settings.ttl - 1;
  }

  get deliversHere(): true {
    return true;
  }

  get overhears(): undefined {
    return undefined;
  }

  start(): void {
    this.queue?.start(this);
  }

  originate(frame: Uint8Array): void {
    this.forwarding.send(this.host, frame, undefined);
  }

  pass(message: M, from: Address): void {
    const host = this.host;
    if (message.ttl === 0) host.note("ttl-expired");
    else if (!this.forwarding.shouldForward(host)) host.note("withheld");
    else if (this.settings.jitter === 0) this.send(this.codec.forwardedCopy(message), from);
    else this.enqueue(this.codec.forwardedCopy(message), from);
  }

  onTimer(timer: number): void {
    if (timer !== FORWARD_TIMER || this.queue === undefined) return;
    this.queue.onTimer(this);
    if (this.queue.size > 0) return;
    idleQueues.push(this.queue);
    this.queue = undefined;
  }

  snapshot(): readonly PendingForward[] {
    return this.queue?.pending ?? [];
  }

  forward({ from }: ReusableForward, frame: Uint8Array): void {
    this.send(frame, from);
  }

  private enqueue(frame: Uint8Array, from: Address): void {
    const dueUs = this.host.clockUs() + Math.floor(this.host.random() * this.settings.jitter);
    this.queue ??= idleQueues.pop() ?? new ForwardQueue();
    const copy = this.queue.spare ?? { dueUs, frame, from };
    copy.dueUs = dueUs;
    copy.frame = frame;
    copy.from = from;
    this.queue.enqueue(copy, this);
  }

  private send(frame: Uint8Array, from: Address): void {
    this.host.note("forwarded");
    this.forwarding.send(this.host, frame, from);
  }
}
