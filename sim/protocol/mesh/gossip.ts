/**
 * Hop-limited gossip: flooding, probabilistic, fan-out and counter-based.
 * As published, the origin sends TTL − 1, and a relay decrements and forwards if the received value is above 0, so a message travels at
 * most TTL hops. Copies are not sent back to the previous hop, except that a shared medium reaches it anyway.
 */
import type { Address, Host } from "../../host.ts";
import { FORWARD_TIMER, type Forwarder, ForwardQueue } from "./forward-queue.ts";
import type { Forwarding } from "./forwarding.ts";
import type { Message, MessageCodec, PendingForward, Relay } from "./message.ts";

export interface GossipSettings {
  /** Hop limit of originated messages, at least 1. */
  readonly ttl: number;
  /** Forwarding delay is U(0, jitter) µs; 0 forwards at once. */
  readonly jitter: number;
}

type Copy = { -readonly [key in keyof PendingForward]: PendingForward[key] };

/** Pool of empty queues, shared by all nodes. */
const idleQueues: ForwardQueue<Copy>[] = [];

export class Gossip<M extends Message> implements Relay<M>, Forwarder<Copy> {
  readonly host: Host;
  private readonly codec: MessageCodec<M>;
  private readonly settings: GossipSettings;
  private readonly forwarding: Forwarding;
  /** Held only while frames wait, to save memory with up to a million nodes. */
  private queue: ForwardQueue<Copy> | undefined;

  /**
   * @param settings shared by all nodes
   * @param pending a {@link snapshot} to restore
   */
  constructor(
    host: Host,
    codec: MessageCodec<M>,
    settings: GossipSettings,
    forwarding: Forwarding,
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
    else if (!this.forwarding.admits(host)) host.note("withheld");
    else if (this.settings.jitter === 0) this.send(this.codec.forwardedCopy(message), from);
    else this.wait(this.codec.forwardedCopy(message), from);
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

  forward({ from }: Copy, frame: Uint8Array): void {
    this.send(frame, from);
  }

  private wait(frame: Uint8Array, from: Address): void {
    const dueUs = this.host.clockUs() + Math.floor(this.host.random() * this.settings.jitter);
    this.queue ??= idleQueues.pop() ?? new ForwardQueue();
    const copy = this.queue.spare ?? { dueUs, frame, from };
    copy.dueUs = dueUs;
    copy.frame = frame;
    copy.from = from;
    this.queue.wait(copy, this);
  }

  private send(frame: Uint8Array, from: Address): void {
    this.host.note("forwarded");
    this.forwarding.send(this.host, frame, from);
  }
}
