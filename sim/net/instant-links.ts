/**
 * Link layer for unacknowledged links with zero transmission time, where only arrivals are events. Random draws and event order match
 * {@link LinkCarrier}, but there are no queues, retries or truncated frames. Over point-to-point links, a broadcast is one frame per link.
 */

import { NO_BYTES } from "../../models/base/bytes.ts";
import type { EnergyLedger } from "../energy/ledger.ts";
import { POWER_STATE } from "../energy/ledger.ts";
import type { Address } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";
import { TO_ALL } from "./air/channel-types.ts";
import type { DuplicateFilter } from "./duplicate-filter.ts";
import { FrameBufferPool } from "./frame-buffer-pool.ts";
import type { LinkLayerListener, StochasticLinkLayer } from "./link-layer.ts";
import { LinkSampler, NO_EDGE } from "./link-sampler.ts";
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

export class InstantLinks implements StochasticLinkLayer {
  readonly sharedMedium: boolean;
  readonly mtuBytes = Number.POSITIVE_INFINITY;
  readonly isInstant = true;
  private readonly spec: LinkMediumSpec;
  private readonly kernel: Kernel;
  private readonly ledger: EnergyLedger;
  private readonly listener: LinkLayerListener;
  private readonly echoes: DuplicateFilter;
  private readonly random: LinkSampler;
  private readonly flights = new FlightPool();
  private readonly arrivalKind: number;

  constructor(spec: LinkMediumSpec, parts: LinkLayerParts) {
    this.spec = spec;
    this.kernel = parts.kernel;
    this.ledger = parts.ledger;
    this.listener = parts.listener;
    this.echoes = parts.echoes;
    this.sharedMedium = spec.shared;
    this.random = new LinkSampler(spec, parts.kernel, parts.seed, parts.nodeKeys, parts.faults);
    this.arrivalKind = parts.kernel.register("arrival", (node, flight, isLost) =>
      this.onArrival(node, flight, isLost === 1),
    );
  }

  neighbours(node: number): readonly Address[] {
    return this.spec.graph.neighbours[node];
  }

  receivingUs(): number {
    return 0;
  }

  reseed(seed: string): void {
    this.random.reseed(seed);
  }

  nodeUp(node: number): void {
    this.ledger.setRadio(node, POWER_STATE.listen, this.kernel.nowUs);
  }

  /** Frames in flight still arrive. */
  nodeDown(): void {}

  buffer(bytes: number): Uint8Array {
    return this.flights.buffer(bytes);
  }

  send(node: number, to: Address, frame: Uint8Array): void {
    const edge = this.random.edgeOf(node, to);
    if (edge === NO_EDGE) throw new RangeError(`no link leads from ${node} to ${to}`);
    this.random.drawForFrame(node, edge, 1, this.random.nextRepeat(node));
    const flight = this.flights.allocate(node, frame, this.echoes.messageIn(frame), 1);
    this.reportOnAir(node, to, frame);
    this.launch(edge, flight);
  }

  broadcast(node: number, frame: Uint8Array, _token: number, except: Address | undefined): void {
    const { random: chance } = this;
    const { start, target } = chance;
    const first = start[node];
    const end = start[node + 1];
    if (first === end) {
      // No receivers, so no flight: its buffer would be reused at once, while frame hashes are cached per instant.
      if (this.sharedMedium) this.reportOnAir(node, TO_ALL, frame);
      return;
    }
    chance.drawForFrame(node, first, end - first, chance.nextRepeat(node));
    const flight = this.flights.allocate(node, frame, this.echoes.messageIn(frame), end - first);
    if (this.sharedMedium) this.reportOnAir(node, TO_ALL, frame);
    for (let edge = first; edge < end; edge++) {
      if (!this.sharedMedium) {
        if (target[edge] === except) {
          this.flights.release(flight);
          continue;
        }
        this.reportOnAir(node, target[edge], frame);
      }
      this.launch(edge, flight);
    }
  }

  private reportOnAir(node: number, to: number, frame: Uint8Array): void {
    this.listener.frameOnAir(node, 0, frame.length + this.spec.headerBytes, to, frame);
  }

  /** Loss and latency are drawn at departure and take effect at arrival. */
  private launch(edge: number, flight: number): void {
    const { random: chance } = this;
    const latencyUs = chance.latencyUs(edge);
    const isLost = chance.isLost(edge);
    this.kernel.after(latencyUs, chance.target[edge], this.arrivalKind, flight, isLost ? 1 : 0);
  }

  private onArrival(node: number, flight: number, isLost: boolean): void {
    const { flights, listener, echoes } = this;
    const sender = flights.senderOf(flight);
    const isUp = this.ledger.isUp(node);
    const isReceived = isUp && !isLost;
    listener.frameOutcome(node, sender, isReceived ? "received" : isUp ? "link-loss" : "receiver-down");
    if (isReceived) {
      if (echoes.isEcho(node, flights.messageOf(flight))) listener.echoArrived(node);
      else listener.frameArrived(node, flights.frameOf(flight), sender);
    }
    flights.release(flight);
  }
}
