/**
 * Counter-based gossip: a node counts duplicates during a random back-off, and suppresses its own copy if there were enough.
 * Source: S.-Y. Ni, Y.-C. Tseng, Y.-S. Chen, J.-P. Sheu, "The broadcast storm problem in a mobile ad hoc network", MobiCom 1999, section
 * 3.2. The hop limit works as in {@link Gossip}.
 */
import type { Address, Host } from "../../host.ts";
import { FORWARD_TIMER, type Forwarder, ForwardQueue } from "./forward-queue.ts";
import type { Message, MessageCodec, OverhearingHooks, PendingForward, Relay } from "./message.ts";

export interface CounterGossipSettings {
  /** Hop limit of originated messages, at least 1. */
  readonly ttl: number;
  /** Copies heard, including the first, that suppress forwarding; at least 2. */
  readonly threshold: number;
  /** A node decides after U(0, backoff) µs. */
  readonly backoff: number;
}

/** A pending forward, with the number of copies heard so far. */
export type CountedForward = PendingForward & { readonly identity: string; copies: number };

export class CounterGossip<M extends Message> implements Relay<M>, Forwarder<CountedForward>, OverhearingHooks<M> {
  readonly firstTtl: number;
  readonly deliversHere = true;
  readonly host: Host;
  readonly #codec: MessageCodec<M>;
  readonly #settings: CounterGossipSettings;
  readonly #queue: ForwardQueue<CountedForward>;

  /** @param pending a {@link snapshot} to restore */
  constructor(host: Host, codec: MessageCodec<M>, settings: CounterGossipSettings, pending: readonly CountedForward[] = []) {
    this.firstTtl = settings.ttl - 1;
    this.host = host;
    this.#codec = codec;
    this.#settings = settings;
    this.#queue = new ForwardQueue(pending);
  }

  get overhears(): OverhearingHooks<M> {
    return this;
  }

  start(): void {
    this.#queue.start(this);
  }

  originate(frame: Uint8Array): void {
    this.host.broadcast(frame, 0);
  }

  pass(message: M, from: Address): void {
    if (message.ttl === 0) {
      this.host.note("ttl-expired");
      return;
    }
    const dueUs = this.host.clockUs() + Math.floor(this.host.random() * this.#settings.backoff);
    const { identity } = message;
    this.#queue.enqueue({ dueUs, frame: this.#codec.forwardedCopy(message), from, identity, copies: 1 }, this);
  }

  onDuplicate({ identity }: M): void {
    for (let index = 0; index < this.#queue.size; index++) {
      const copy = this.#queue.at(index);
      if (copy.identity === identity) copy.copies++;
    }
  }

  onFirstCopy(): void {}

  handleControl(): boolean {
    return false;
  }

  onTimer(timer: number): void {
    if (timer === FORWARD_TIMER) this.#queue.onTimer(this);
  }

  snapshot(): readonly CountedForward[] {
    return this.#queue.pending;
  }

  /** Forwards or suppresses a copy after its back-off. */
  forward({ from, copies }: CountedForward, frame: Uint8Array): void {
    if (copies >= this.#settings.threshold) {
      this.host.note("withheld");
      return;
    }
    this.host.note("forwarded");
    this.host.broadcast(frame, 0, from);
  }
}
