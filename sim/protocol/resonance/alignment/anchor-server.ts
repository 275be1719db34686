/**
 * Serves a node's anchors to the neighbours that request them, for `alignment.with: neighbour`. Each requester has a queue of chunks, and one
 * more queue holds the broadcast chunks. On a radio, a requester's chunks go out in a burst, which keeps it awake.
 */

import type { Address, Host, SendOutcome } from "../../../host.ts";
import { TOKEN } from "../../framework/send-tokens.ts";
import { TIMER } from "../../framework/timers.ts";
import { encodeOnStream, STREAM } from "../stream-ids.ts";
import { think } from "../v-frames/message.ts";
import { byteSlice } from "../v-frames/tensor.ts";
import { type AnchorCollection, chunkBytes } from "./anchor-chunks.ts";
import type { CommonSpace } from "./common-space.ts";

/** Queue key for broadcast chunks. */
export const BROADCAST = -1;

/** Chunks handed to the link layer at a time in a burst: the one on air announces the next, which keeps the receiver awake. */
const BURST_WINDOW = 2;
/** Requesters whose bursts run at a time, so that one that sleeps again stalls no other. Our choice: their chunks leave room in a queue of 8. */
const BURSTS_MAX = 3;
/** Chunks lost in a row before a requester is given up. Our choice: one loss is common on a usable link. */
const LOST_MAX = 3;
/** Maximum gap between chunks, to let other frames through. Our choice: gossip's jitter. */
export const GAP_US = 20_000;
/** The gap after a chunk was dropped from a full queue. Our choice: a few strobes. */
const PAUSE_US = 1_000_000;
/** Limit on concurrent unicast requesters; others retry. Our choice, to bound memory. */
const REQUESTERS_MAX = 64;

/** The stream of an anchor request or chunk, which says whether chunks are unicast or broadcast. */
export function anchorStream(isUnicast: boolean): number {
  return isUnicast ? STREAM.unicastAnchors : STREAM.broadcastAnchors;
}

/** A space, and those of its anchors that a node has. */
export interface AnchorSet {
  readonly space: CommonSpace;
  readonly anchors: AnchorCollection;
}

export type AnchorServerState = {
  readonly queues: readonly (readonly [to: Address, chunks: readonly number[]])[];
  readonly inFlight: readonly (readonly [to: Address, count: number])[];
  /** The chunks lost in a row, for the requesters that have any. Default: none. */
  readonly lost?: readonly (readonly [to: Address, count: number])[];
};

export class AnchorServer {
  readonly #host: Host;
  readonly #heldSet: () => AnchorSet;
  /** Chunks to send per requester, in service order. */
  readonly #queues: Map<Address, Set<number>>;
  /** The number of chunks whose outcome is pending, for the requesters that have any. */
  readonly #inFlight: Map<Address, number>;
  /** The chunks lost in a row, for the requesters that have any. */
  readonly #lost: Map<Address, number>;

  /**
   * @param heldSet returns the node's complete set; it is called only while chunks are queued
   * @param saved a {@link snapshot} to restore
   */
  constructor(host: Host, heldSet: () => AnchorSet, saved?: AnchorServerState) {
    this.#host = host;
    this.#heldSet = heldSet;
    this.#queues = new Map(saved?.queues.map(([to, chunks]) => [to, new Set(chunks)]));
    this.#inFlight = new Map(saved?.inFlight);
    this.#lost = new Map(saved?.lost);
  }

  /** Resumes the queues. No outcome will arrive for the chunks that were in flight. */
  start(): void {
    this.#inFlight.clear();
    this.#scheduleSend(GAP_US);
  }

  /** Queues the chunks for a requester, or for {@link BROADCAST}. */
  enqueue(to: Address, chunks: readonly number[]): void {
    const queues = this.#queues;
    if (chunks.length === 0 || (queues.size >= REQUESTERS_MAX && to !== BROADCAST && !queues.has(to))) return;
    const wasIdle = this.#readyQueues().length === 0;
    // A requester's latest list replaces its earlier one; broadcasts serve the lists of all.
    queues.set(to, new Set(to === BROADCAST ? [...(queues.get(to) ?? []), ...chunks] : chunks));
    if (wasIdle) this.#scheduleSend(GAP_US);
  }

  /** Forgets the queued chunks, when the node changes to another space. */
  dropRequests(): void {
    this.#queues.clear();
  }

  /** Handles {@link TIMER.anchorSend}. */
  onTimer(): void {
    for (const to of this.#readyQueues()) this.#fillWindow(to);
  }

  /** Continues after a chunk's outcome, and ignores the outcomes of other frames. */
  onSendOutcome(token: number, outcome: SendOutcome): void {
    const to = token - TOKEN.neighbourChunk;
    if (to < BROADCAST) return;
    this.#countInFlight(to, -1);
    if (this.#isBurst(to) && outcome !== "dropped") this.#continueBurst(to, outcome === "lost");
    if (!this.#inFlight.has(to)) this.#scheduleSend(outcome === "dropped" ? PAUSE_US : GAP_US);
  }

  snapshot(): AnchorServerState {
    return {
      queues: [...this.#queues].map(([to, chunks]) => [to, [...chunks]] as const),
      inFlight: [...this.#inFlight],
      ...(this.#lost.size > 0 && { lost: [...this.#lost] }),
    };
  }

  get #strobeUs(): number {
    return this.#host.timing?.strobeUs ?? 0;
  }

  /** On a radio, only a requester that wants a burst asks for unicast chunks. */
  #isBurst(to: Address): boolean {
    return to !== BROADCAST && this.#host.sharedMedium;
  }

  #isSleepy(node: Address): boolean {
    return node !== BROADCAST && this.#host.isSleepy?.(node) === true;
  }

  #scheduleSend(withinUs: number): void {
    if (this.#readyQueues().length === 0) return;
    this.#host.setTimer(TIMER.anchorSend, Math.ceil(withinUs * (0.5 + this.#host.random() / 2)), "anchor jitter");
  }

  /**
   * The requesters whose next chunk or burst may start. They take turns, except for sleepy children: a chunk waits until its child wakes,
   * which must not hold up the others. Among low-power listeners, those nearest to a complete set go first, since they then serve others.
   */
  #readyQueues(): Address[] {
    const waiting = [...this.#queues.keys()].filter((to) => !this.#inFlight.has(to));
    const { sleepy = [], awake = [] } = Object.groupBy(waiting, (to) => (this.#isSleepy(to) ? "sleepy" : "awake"));
    const running = [...this.#inFlight.keys()].filter((to) => !this.#isSleepy(to)).length;
    const nextChunkOf = (to: Address): number => this.#queues.get(to)!.values().next().value!;
    if (this.#strobeUs > 0) awake.sort((a, b) => nextChunkOf(b) - nextChunkOf(a));
    const turns = awake.slice(0, Math.max(0, (this.#strobeUs > 0 ? BURSTS_MAX : 1) - running));
    return waiting.filter((to) => turns.includes(to) || sleepy.includes(to));
  }

  /** Each chunk that an absent requester misses costs strobes of its own, so it is given up. It asks again if it is still there. */
  #continueBurst(to: Address, isLost: boolean): void {
    const lost = isLost ? (this.#lost.get(to) ?? 0) + 1 : 0;
    if (lost >= LOST_MAX) this.#queues.delete(to);
    if (lost > 0 && this.#queues.has(to)) this.#lost.set(to, lost);
    else this.#lost.delete(to);
    this.#fillWindow(to);
  }

  #fillWindow(to: Address): void {
    const size = this.#isBurst(to) ? BURST_WINDOW : 1;
    for (let sent = this.#inFlight.get(to) ?? 0; sent < size && this.#queues.has(to); sent++) this.#sendChunk(to);
  }

  #countInFlight(to: Address, change: number): void {
    const count = (this.#inFlight.get(to) ?? 0) + change;
    if (count > 0) this.#inFlight.set(to, count);
    else this.#inFlight.delete(to);
  }

  #sendChunk(to: Address): void {
    const chunks = this.#queues.get(to)!;
    const [chunk] = chunks;
    chunks.delete(chunk);
    this.#queues.delete(to);
    if (chunks.size > 0) this.#queues.set(to, chunks);
    this.#countInFlight(to, 1);
    const { space, anchors } = this.#heldSet();
    const frames = anchors === space.anchors ? space.chunkFrames[to === BROADCAST ? "broadcast" : "unicast"] : [];
    frames[chunk] ??= encodeOnStream(
      think(byteSlice(chunkBytes(space.plan, anchors.bytes, chunk))),
      anchorStream(to !== BROADCAST),
      chunk,
      space.anchorHash,
    );
    if (to === BROADCAST) this.#host.broadcast(frames[chunk], TOKEN.neighbourChunk + to);
    else this.#host.send(to, frames[chunk], TOKEN.neighbourChunk + to);
  }
}
