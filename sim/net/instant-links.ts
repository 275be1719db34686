/**
 * Link layer for unacknowledged links with zero transmission time, where only arrivals are events. Random draws and event order match
 * {@link QueuedLinks}, but there are no queues, retries or truncated frames. Over point-to-point links, a broadcast is one frame per link.
 */

import { NO_BYTES } from "../../models/base/bytes.ts";
import type { Address } from "../host.ts";
import { TO_ALL } from "./air/channel-types.ts";
import { BaseLinks } from "./base-links.ts";
import { FrameBufferPool } from "./frame-buffer-pool.ts";
import type { StochasticLinkLayer } from "./link-layer.ts";
import { NO_EDGE } from "./link-sampler.ts";
import type { LinkMediumSpec } from "./link-spec.ts";
import type { LinkLayerParts } from "./medium.ts";

// Pool of the frames in flight, stored in typed arrays so that steady state allocates nothing.

const NONE = -1;
/**
 * Words of a flight: sender (or next free flight), pending arrivals, frame length if its buffer is pooled (otherwise 0), and message ID.
 */
const FLIGHT_WORDS = 4;
const ARRIVALS = 1;
const BUFFER_BYTES = 2;
const MESSAGE = 3;

export class FlightPool {
  private readonly frames: Uint8Array[] = [];
  private words = new Int32Array(64 * FLIGHT_WORDS);
  private firstFree = NONE;
  private readonly frameBuffers = new FrameBufferPool();

  /** Lends a frame buffer, which the next flight must use and which is freed with it. */
  buffer(bytes: number): Uint8Array {
    return this.frameBuffers.give(bytes);
  }

  /**
   * Starts a flight.
   * @param message ID of the message in the frame
   * @param references number of {@link release} calls that free it
   */
  allocate(sender: number, frame: Uint8Array, message: number, references: number): number {
    let flight = this.firstFree;
    if (flight === NONE) {
      flight = this.frames.push(frame) - 1;
      if (flight * FLIGHT_WORDS === this.words.length) this.grow();
    } else {
      this.firstFree = this.words[flight * FLIGHT_WORDS];
      this.frames[flight] = frame;
    }
    this.words[flight * FLIGHT_WORDS] = sender;
    this.words[flight * FLIGHT_WORDS + ARRIVALS] = references;
    this.words[flight * FLIGHT_WORDS + MESSAGE] = message;
    this.words[flight * FLIGHT_WORDS + BUFFER_BYTES] = this.frameBuffers.isGiven(frame) ? frame.length : 0;
    return flight;
  }

  senderOf(flight: number): number {
    return this.words[flight * FLIGHT_WORDS];
  }

  frameOf(flight: number): Uint8Array {
    return this.frames[flight];
  }

  messageOf(flight: number): number {
    return this.words[flight * FLIGHT_WORDS + MESSAGE];
  }

  release(flight: number): void {
    if (--this.words[flight * FLIGHT_WORDS + ARRIVALS] > 0) return;
    const bufferBytes = this.words[flight * FLIGHT_WORDS + BUFFER_BYTES];
    if (bufferBytes > 0) this.frameBuffers.takeBack(this.frames[flight], bufferBytes);
    this.frames[flight] = NO_BYTES;
    this.words[flight * FLIGHT_WORDS] = this.firstFree;
    this.firstFree = flight;
  }

  private grow(): void {
    const words = new Int32Array(this.words.length * 2);
    words.set(this.words);
    this.words = words;
  }
}

export class InstantLinks extends BaseLinks implements StochasticLinkLayer {
  readonly sharedMedium: boolean;
  readonly isInstant = true;
  private readonly flights = new FlightPool();
  private readonly arrivalKind: number;

  constructor(spec: LinkMediumSpec, parts: LinkLayerParts) {
    super(spec, parts);
    this.sharedMedium = spec.shared;
    this.arrivalKind = parts.kernel.register("arrival", (node, flight, isLost) =>
      this.onArrival(node, flight, isLost === 1),
    );
  }

  /** Frames in flight still arrive. */
  nodeDown(): void {}

  buffer(bytes: number): Uint8Array {
    return this.flights.buffer(bytes);
  }

  send(node: number, to: Address, frame: Uint8Array): void {
    const edge = this.random.edgeOf(node, to);
    if (edge === NO_EDGE) throw new RangeError(`no link from ${node} to ${to}`);
    this.random.drawForFrame(node, edge, 1, this.random.nextRepeat(node));
    const flight = this.flights.allocate(node, frame, this.parts.echoes.messageIn(frame), 1);
    this.reportOnAir(node, to, frame, flight);
    this.launch(edge, flight);
  }

  broadcast(node: number, frame: Uint8Array, _token: number, except: Address | undefined): void {
    const { random } = this;
    const { start, target } = random;
    const first = start[node];
    const end = start[node + 1];
    if (first === end) {
      // No receivers, so no flight: its buffer would be reused at once, while frame hashes are cached per instant.
      if (this.sharedMedium) this.reportOnAir(node, TO_ALL, frame, NONE);
      return;
    }
    random.drawForFrame(node, first, end - first, random.nextRepeat(node));
    const flight = this.flights.allocate(node, frame, this.parts.echoes.messageIn(frame), end - first);
    if (this.sharedMedium) this.reportOnAir(node, TO_ALL, frame, flight);
    for (let edge = first; edge < end; edge++) {
      if (!this.sharedMedium) {
        if (target[edge] === except) {
          this.flights.release(flight);
          continue;
        }
        this.reportOnAir(node, target[edge], frame, flight);
      }
      this.launch(edge, flight);
    }
  }

  private reportOnAir(node: number, to: number, frame: Uint8Array, flight: number): void {
    this.reportedSlot = flight;
    this.parts.listener.frameOnAir(node, 0, frame.length + this.spec.headerBytes, to, frame);
  }

  /** Loss and latency are drawn at departure and take effect at arrival. */
  private launch(edge: number, flight: number): void {
    const { random } = this;
    const latencyUs = random.latencyUs(edge);
    const isLost = random.isLost(edge);
    this.parts.kernel.after(latencyUs, random.target[edge], this.arrivalKind, flight, isLost ? 1 : 0);
  }

  private onArrival(node: number, flight: number, isLost: boolean): void {
    const { flights } = this;
    const { listener, echoes } = this.parts;
    const sender = flights.senderOf(flight);
    const isUp = this.parts.ledger.isUp(node);
    const isReceived = isUp && !isLost;
    this.reportedSlot = flight;
    listener.frameOutcome(node, sender, isReceived ? "received" : isUp ? "link-loss" : "receiver-down");
    if (isReceived) {
      if (echoes.isEcho(node, flights.messageOf(flight))) listener.echoArrived(node);
      else listener.frameArrived(node, flights.frameOf(flight), sender);
    }
    flights.release(flight);
  }
}
