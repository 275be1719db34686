/**
 * Plumtree (push-lazy-push multicast tree). Eager neighbours get messages, lazy ones get IHAVE. A duplicate triggers PRUNE, which makes the
 * link lazy, so the eager links form a tree. A missing announced message triggers GRAFT, which repairs the tree.
 * Source: J. Leitão, J. Pereira, L. Rodrigues, "Epidemic broadcast trees", SRDS 2007, algorithms 1 and 2. Our changes: a hop limit (see
 * {@link Gossip}), forwarding jitter, unbatched announcements, no hop-count optimisation, bounded state. Neighbours come from the host, and
 * failed ones are not removed.
 */

import type { Address, Host } from "../../host.ts";
import { DecodeCache } from "../framework/decode-cache.ts";
import { EventError } from "../framework/event-error.ts";
import {
  fieldTag,
  LENGTH_DELIMITED,
  readFields,
  readInt64,
  requireSafeInteger,
  requireWellFormed,
  VARINT,
  writeMessage,
} from "../framework/protobuf-fields.ts";
import { armForEarliest, TIMER } from "../framework/timers.ts";
import { type Forwarder, ForwardQueue } from "./forward-queue.ts";
import type { Message, MessageCodec, OverhearingHooks, PendingForward, Relay, SeenMessages } from "./relay.ts";

// Control frames: a zero byte, then (proto3)
// `message GossipControl { uint32 kind = 1; string node_id = 2; int64 timestamp = 3; }`
// with kind 1 IHAVE, 2 GRAFT (both identify a message) and 3 PRUNE. The layout is ours; the paper gives none. No data frame starts with
// zero: protobuf has no field 0, and scalar messages have nonempty names.

/** Identifies a message by origin and timestamp. */
type MessageId = {
  /** Never empty. */
  readonly nodeId: string;
  /** ms since the Unix epoch, a safe integer. */
  readonly timestampMs: number;
};

export type GossipControl =
  /** Announces a message. */
  | { readonly kind: "ihave"; readonly message: MessageId }
  /** Requests a message and makes the link eager. */
  | { readonly kind: "graft"; readonly message: MessageId }
  /** Makes the link lazy. */
  | { readonly kind: "prune" };

const CONTROL_MARKER = 0;
const KIND = fieldTag(1, VARINT);
const NODE_ID = fieldTag(2, LENGTH_DELIMITED);
const TIMESTAMP = fieldTag(3, VARINT);
const CODES = { ihave: 1, graft: 2, prune: 3 } as const;

/** @throws EventError `too-long`, `no-identity`, `out-of-range`, or `malformed` (ill-formed text) */
export function encodeControl(control: GossipControl): Uint8Array {
  return writeMessage((writer) => {
    writer.uint32(CONTROL_MARKER).uint32(KIND).uint32(CODES[control.kind]);
    if (control.kind === "prune") return;
    const { nodeId, timestampMs } = control.message;
    if (nodeId === "") throw new EventError("no-identity", "A message needs a node name.");
    writer.uint32(NODE_ID).string(requireWellFormed(nodeId));
    if (timestampMs !== 0) writer.uint32(TIMESTAMP).int64(requireSafeInteger(timestampMs));
  });
}

/** Whether a frame starts with the control marker. */
export function isControl(frame: Uint8Array): boolean {
  return frame.length > 0 && frame[0] === CONTROL_MARKER;
}

const memo = new DecodeCache(decodeControl, EventError);

/** The decoded control frame or the error; cached per frame. */
export function decodeControlOrError(frame: Uint8Array): GossipControl | EventError {
  return memo.decodeOrError(frame);
}

/** Names a relay's frame for traces: `noun` or the control message, and the message's origin and timestamp. */
export function relayedName(noun: string, codec: MessageCodec<Message>, frame: Uint8Array): string | undefined {
  const control = isControl(frame) ? memo.tryDecode(frame) : undefined;
  if (control?.kind === "prune") return "Plumtree PRUNE";
  const message = control?.message ?? codec.decode(frame);
  const name = control === undefined ? noun : `Plumtree ${control.kind.toUpperCase()}`;
  return message && `${name} ${message.nodeId}:${message.timestampMs}`;
}

function decodeControl(frame: Uint8Array): GossipControl {
  if (!isControl(frame)) throw new EventError("malformed", "A control frame must start with a zero byte.");
  let code = 0;
  let nodeId = "";
  let timestampMs = 0;
  readFields(frame.subarray(1), (tag, reader) => {
    if (tag === KIND) code = reader.uint32();
    else if (tag === NODE_ID) nodeId = reader.stringVerify();
    else if (tag === TIMESTAMP) timestampMs = readInt64(reader);
    else return false;
    return true;
  });
  if (code === CODES.prune) return Object.freeze({ kind: "prune" });
  if (code !== CODES.ihave && code !== CODES.graft) throw new EventError("malformed", `Unknown control code ${code}.`);
  if (nodeId === "") throw new EventError("no-identity", "The message has no node name.");
  const message = Object.freeze({ nodeId, timestampMs });
  return Object.freeze({ kind: code === CODES.ihave ? "ihave" : "graft", message });
}

// Announced messages that have not arrived, with their GRAFT schedule.

/** Our choice: far above the messages in flight. On overflow, the oldest is requested at once. */
const MISSING_MAX = 64;

type MissingMessage = {
  readonly message: MessageId;
  /** Local time of the next GRAFT, µs. */
  readonly dueUs: number;
  /** Announcers that have had no request yet, in order. */
  readonly announcers: readonly Address[];
};

const isSameMessage = (a: MessageId, b: MessageId) => a.nodeId === b.nodeId && a.timestampMs === b.timestampMs;

export interface PlumtreeSettings {
  /** Hop limit of originated messages, at least 1. */
  readonly ttl: number;
  /** Forwarding delay is U(0, jitter) µs. */
  readonly jitter: number;
  /** Delay from the first IHAVE to GRAFT, µs. */
  readonly graftAfter: number;
  /** µs until the request to the next announcer. */
  readonly graftRetry: number;
  /** Recent messages cached for GRAFT requests; at least 1. */
  readonly keep: number;
}

type CachedMessage = MessageId & { readonly frame: Uint8Array };
type PlumtreeForward = PendingForward & MessageId;

export type PlumtreeState = {
  readonly lazy: readonly Address[];
  readonly kept: readonly CachedMessage[];
  readonly missing: readonly MissingMessage[];
  readonly pending: readonly PlumtreeForward[];
};

export class Plumtree<M extends Message> implements Relay<M>, Forwarder<PlumtreeForward>, OverhearingHooks<M> {
  readonly initialTtl: number;
  readonly deliversLocally = true;
  readonly overhears = this;
  readonly host: Host;
  readonly #codec: MessageCodec<M>;
  readonly #settings: PlumtreeSettings;
  readonly #queue: ForwardQueue<PlumtreeForward>;
  /** In the order of their first announcements. */
  #missing: MissingMessage[];
  /** Neighbours that get announcements; all others get messages. */
  readonly #lazy: Set<Address>;
  /** Oldest first. */
  readonly #cache: CachedMessage[];

  /** @param state a {@link snapshot} to restore */
  constructor(host: Host, codec: MessageCodec<M>, settings: PlumtreeSettings, state?: PlumtreeState) {
    this.initialTtl = settings.ttl - 1;
    this.host = host;
    this.#codec = codec;
    this.#settings = settings;
    this.#queue = new ForwardQueue(state?.pending);
    this.#missing = [...(state?.missing ?? [])];
    this.#lazy = new Set(state?.lazy);
    this.#cache = [...(state?.kept ?? [])];
  }

  start(): void {
    this.#queue.start(this);
    armForEarliest(this.host, TIMER.graft, this.#missing, "Plumtree GRAFT timer");
  }

  originate(frame: Uint8Array, timestampMs: number): void {
    const message = { nodeId: this.host.name, timestampMs, frame };
    this.#store(message);
    this.#push(message, undefined);
  }

  onAccepted(message: M, from: Address): void {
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
    const index = this.#missing.findIndex((missing) => isSameMessage(missing.message, message));
    if (index >= 0) this.#missing.splice(index, 1);
  }

  handleControl(frame: Uint8Array, from: Address, seen: SeenMessages): boolean {
    if (!isControl(frame)) return false;
    const control = decodeControlOrError(frame);
    if (control instanceof EventError) this.host.note("malformed");
    else if (control.kind === "prune") this.#makeLazy(from);
    else if (control.kind === "graft") this.#onGraft(control.message, from);
    else if (!seen.knows(control.message.nodeId, control.message.timestampMs)) this.#onIhave(control.message, from);
    return true;
  }

  onTimer(timer: number): void {
    if (timer === TIMER.forward) this.#queue.onTimer(this);
    if (timer !== TIMER.graft) return;
    const nowUs = this.host.clockUs();
    // A message is forgotten after the request to its last announcer.
    this.#missing = this.#missing.flatMap((entry) => {
      if (entry.dueUs > nowUs) return entry;
      this.#sendGraft(entry);
      const announcers = entry.announcers.slice(1);
      return announcers.length === 0 ? [] : { ...entry, dueUs: nowUs + this.#settings.graftRetry, announcers };
    });
    armForEarliest(this.host, TIMER.graft, this.#missing, "Plumtree GRAFT timer");
  }

  forward({ nodeId, timestampMs, from }: PlumtreeForward, frame: Uint8Array): void {
    this.#push({ nodeId, timestampMs, frame }, from);
  }

  snapshot(): PlumtreeState {
    return {
      lazy: [...this.#lazy].sort((a, b) => a - b),
      kept: [...this.#cache],
      missing: [...this.#missing],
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
    const index = this.#missing.findIndex((missing) => isSameMessage(missing.message, message));
    const known = this.#missing[index];
    if (index < 0)
      this.#missing.push({ message, dueUs: this.host.clockUs() + this.#settings.graftAfter, announcers: [from] });
    else if (!known.announcers.includes(from))
      this.#missing[index] = { ...known, announcers: [...known.announcers, from] };
    if (this.#missing.length > MISSING_MAX) this.#sendGraft(this.#missing.shift()!);
    armForEarliest(this.host, TIMER.graft, this.#missing, "Plumtree GRAFT timer");
  }

  #sendGraft({ message, announcers: [announcer] }: MissingMessage): void {
    this.#lazy.delete(announcer);
    this.host.send(announcer, encodeControl({ kind: "graft", message }), 0);
  }

  #onGraft(message: MessageId, from: Address): void {
    this.#lazy.delete(from);
    const cached = this.#cache.find((cached) => isSameMessage(cached, message));
    if (cached !== undefined) this.host.send(from, cached.frame, 0);
  }

  /** Only real neighbours are stored, which bounds the set. */
  #makeLazy(from: Address): void {
    if (this.host.neighbours().includes(from)) this.#lazy.add(from);
  }

  #store({ nodeId, timestampMs, frame }: CachedMessage): void {
    if (this.#cache.length === this.#settings.keep) this.#cache.shift();
    this.#cache.push({ nodeId, timestampMs, frame });
  }
}
