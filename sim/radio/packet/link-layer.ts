/**
 * Link layer and MAC of user-defined packet radios.
 *
 * `send` queues a frame, and `serveQueue` wakes the radio and transmits it, after a back-off and CCA if the radio listens before talking.
 * If it has acknowledgements, a unicast frame is repeated until one arrives or the retries run out. `finish` reports the outcome; a leaf
 * with nothing left to send lingers and then sleeps.
 *
 * Each node has one pending step. Sending an ACK cancels that step, and the node then restarts its own frame.
 */

import { type RngKeyArray, uniform } from "../../../models/base/random.ts";
import { POWER_STATE } from "../../energy/ledger.ts";
import type { SendOutcome } from "../../host.ts";
import { type EndedReceptions, NOT_REPORTED, RADIO_MODE, type RadioMode, TO_ALL } from "../../net/air/channel-types.ts";
import { WirelessChannel } from "../../net/air/wireless-channel.ts";
import { BaseRadioLinkLayer } from "../../net/base-radio-link-layer.ts";
import type { FrameDetails } from "../../net/frame-details.ts";
import { FRAME_OUTCOMES, type FrameOutcome } from "../../net/frame-outcome.ts";
import type { StochasticLinkLayer } from "../../net/link-layer.ts";
import type { LinkLayerParts } from "../../net/medium.ts";
import { deriveNodeKeys } from "../../net/purpose-keys.ts";
import { type RadioField, radioNeighbours } from "../../net/reachability.ts";
import type { PacketSpec } from "./definition.ts";

interface Frame {
  readonly to: number;
  readonly bytes: Uint8Array;
  readonly token: number;
  /** For an ACK: the frame that it acknowledges. */
  readonly answers?: Frame;
  transmissions: number;
  /** Whether the destination has received it; duplicates are acknowledged but not delivered. */
  isDelivered: boolean;
}

class Station {
  queue: Frame[] = [];
  onAir: Frame | undefined;
  /** Whether it is handling its own frame or an ACK. */
  isBusy = false;
  isInCca = false;
  expectsAnswer = false;
  /** Frame-pending bit of the last frame received. */
  framePending = false;
  step = () => {};
  /** Generation counter that invalidates stale steps. */
  serial = 0;
  draws = 0;
}

export class PacketLinkLayer extends BaseRadioLinkLayer<PacketSpec> implements StochasticLinkLayer {
  readonly mtuBytes: number;
  private readonly air: WirelessChannel;
  private readonly stations: readonly Station[];
  private readonly stepKind: number;
  private backoffKeys: RngKeyArray;

  constructor(spec: PacketSpec, field: RadioField, parts: LinkLayerParts) {
    super(spec, parts, (node) => radioNeighbours(field, node));
    const { layer, rows, captureDb } = spec;
    const { kernel, listener, seed } = parts;
    this.mtuBytes = spec.longestFrameBytes - spec.headerBytes;
    this.backoffKeys = deriveNodeKeys(parts, seed, "mac-backoff");
    this.stations = Array.from({ length: rows.nodes }, () => new Station());
    this.stepKind = kernel.register("step of a packet radio", (node, serial) => {
      if (serial === this.stations[node].serial) this.stations[node].step();
    });
    const { isFrameLost: isTaken } = this;
    const rules = { lockThresholdDb: captureDb, ccaAboveNoiseDb: captureDb, errorRule: "physical", isTaken } as const;
    this.air = new WirelessChannel(
      { layer, rows, clock: kernel, frameErrorKeys: deriveNodeKeys(parts, seed, "frame-error"), ...rules },
      {
        ended: (from, finished, at, to) => this.onFramesDecoded(from, finished, at, to),
        missed: (node, from, why) => this.stations[from].onAir!.answers ?? listener.frameOutcome(node, from, why),
      },
    );
  }

  buffer(bytes: number): Uint8Array {
    return new Uint8Array(bytes);
  }

  send(node: number, to: number, bytes: Uint8Array, token: number): void {
    const { queue, isBusy } = this.stations[node];
    if (queue.length < this.spec.settings.queue) {
      queue.push({ to, bytes, token, transmissions: 0, isDelivered: false });
      if (!isBusy) this.serveQueue(node);
    } else {
      this.parts.listener.frameOutcome(node, node, "queue-full");
      this.parts.listener.sendEnded(node, token, "dropped");
    }
  }

  withdraw(node: number, token: number): boolean {
    const { queue, isInCca } = this.stations[node];
    const index = queue.findIndex((frame) => frame.token === token);
    const isTurning = index === 0 && this.air.mode[node] === RADIO_MODE.turning;
    if (index < 0 || queue[index].transmissions > 0 || isTurning) return false;
    if (index === 0 && isInCca) this.finish(node, "dropped");
    else {
      queue.splice(index, 1);
      this.parts.listener.sendEnded(node, token, "dropped");
    }
    return true;
  }

  describeFrame(node: number): FrameDetails {
    return { encapsulation: "opaque", attempt: this.stations[node].onAir!.transmissions };
  }

  expectAnswer(node: number, isExpected: boolean): void {
    this.stations[node].expectsAnswer = isExpected;
    if (!this.stations[node].isBusy) this.serveQueue(node);
  }

  nodeUp(node: number): void {
    Object.assign(this.stations[node], { queue: [], isBusy: false, expectsAnswer: false });
    this.setMode(node, this.spec.sleeps?.[node] === 1 ? RADIO_MODE.asleep : RADIO_MODE.listening);
  }

  nodeDown(node: number): void {
    this.cancelStep(node);
    if (this.air.mode[node] === RADIO_MODE.transmitting) this.air.end(node, false);
    this.air.dropLock(node, "receiver-down");
    this.setMode(node, RADIO_MODE.down);
  }

  receivingUs(node: number): number {
    return this.air.lockedUs(node);
  }

  protected rekey(frameError: RngKeyArray, backoff: RngKeyArray): void {
    this.air.rekey(frameError);
    this.backoffKeys = backoff;
  }

  /** Starts on the node's first frame, or lets it sleep. */
  private serveQueue(node: number): void {
    const { acknowledgements, listenBeforeTalk, sleeps, settings, wakeUs } = this.spec;
    const station = this.stations[node];
    const [first] = station.queue;
    const isAsleep = this.air.mode[node] === RADIO_MODE.asleep;
    if (this.air.mode[node] === RADIO_MODE.down) return;
    station.isBusy = first !== undefined;
    if (first === undefined) {
      const awaitsFrame = station.expectsAnswer || station.framePending;
      const listensUs = Math.max(settings.linger, awaitsFrame ? settings.answerWait : 0);
      if (sleeps?.[node] === 1 && !isAsleep) this.schedule(node, listensUs, () => this.sleep(node));
    } else if (isAsleep)
      this.schedule(node, wakeUs, () => this.setMode(node, RADIO_MODE.listening) && this.serveQueue(node));
    else if (first.transmissions > (acknowledgements?.retries ?? 0)) this.finish(node, "lost", "no-acknowledgement");
    else if (listenBeforeTalk !== undefined) this.performCca(node, listenBeforeTalk.attempts);
    else this.transmit(node, first);
  }

  /** A leaf finishes any reception before sleeping. */
  private sleep(node: number): void {
    const { air } = this;
    const from = air.lockOf(node);
    const endUs = from < 0 ? 0 : air.startUs[from] + this.spec.layer.airtimeUs(air.frameBytes[from]) + 1;
    if (from < 0) this.setMode(node, RADIO_MODE.asleep);
    else this.schedule(node, endUs - this.parts.kernel.nowUs, () => this.sleep(node));
  }

  private performCca(node: number, attempts: number): void {
    const { backoffUs, listenUs } = this.spec.listenBeforeTalk!;
    const station = this.stations[node];
    const waitUs = this.drawUs(node, backoffUs);
    this.schedule(node, waitUs + listenUs, () => {
      station.isInCca = false;
      if (!this.air.endCca(node)) this.transmit(node, station.queue[0]);
      else if (attempts > 1) this.performCca(node, attempts - 1);
      else this.finish(node, "lost", "channel-access-failure");
    });
    station.isInCca = true;
    this.air.beginCca(node, waitUs);
  }

  private transmit(node: number, frame: Frame): void {
    const { layer, headerBytes, turnaroundUs } = this.spec;
    const bytes = headerBytes + frame.bytes.length;
    this.air.dropLock(node, "half-duplex");
    this.air.mode[node] = RADIO_MODE.turning;
    this.parts.ledger.attributeRampUp(node, this.parts.kernel.nowUs, Math.ceil(turnaroundUs));
    this.schedule(node, turnaroundUs, () => {
      if (!this.setMode(node, RADIO_MODE.turning)) return;
      this.stations[node].onAir = frame;
      frame.transmissions++;
      this.parts.listener.frameOnAir(node, layer.airtimeUs(bytes), bytes, frame.to, frame.bytes);
      this.air.begin(node, bytes, frame.to);
      this.schedule(node, layer.airtimeUs(bytes), () => this.onTransmitted(node, frame));
    });
  }

  private onTransmitted(node: number, frame: Frame): void {
    const { layer, headerBytes, acknowledgements } = this.spec;
    const turnaroundUs = Math.ceil(this.spec.turnaroundUs);
    const isUp = this.setMode(node, RADIO_MODE.listening);
    this.air.startTurnaround(node, turnaroundUs);
    this.air.end(node, true);
    if (!isUp) return;
    if (acknowledgements === undefined || frame.to === TO_ALL) this.finish(node, "sent");
    else {
      // Its own frame may need a retry, even if it has just sent an ACK.
      const txCount = this.stations[node].queue[0]?.transmissions ?? 0;
      const backoffUs =
        txCount > 0 && txCount <= acknowledgements.retries ? this.drawUs(node, acknowledgements.backoffUs) : 0;
      // Time out 1 µs after the ACK would have ended.
      const waitUs = frame.answers === undefined ? turnaroundUs + layer.airtimeUs(headerBytes) + 1 : 0;
      this.schedule(node, waitUs + backoffUs, () => this.serveQueue(node));
    }
  }

  private onFramesDecoded(from: number, { nodes, outcomes }: EndedReceptions, at: number, to: number): void {
    const frame = this.stations[from].onAir!;
    for (let i = at; i < to; i++) {
      if (outcomes[i] === NOT_REPORTED) continue;
      const outcome = FRAME_OUTCOMES[outcomes[i]];
      if (frame.answers === undefined) this.parts.listener.frameOutcome(nodes[i], from, outcome);
      if (outcome === "received") this.received(nodes[i], from, frame);
    }
  }

  private received(node: number, from: number, frame: Frame): void {
    const station = this.stations[node];
    const { isDelivered, answers: ackFor } = frame;
    if (ackFor !== undefined) {
      if (station.queue[0] === ackFor) this.finish(node, "acknowledged");
      return;
    }
    frame.isDelivered = frame.to !== TO_ALL;
    if (frame.isDelivered)
      station.framePending = this.stations[from].queue.some((queued) => queued !== frame && queued.to === node);
    if (frame.isDelivered && this.spec.acknowledgements !== undefined) {
      station.isBusy = true;
      this.transmit(node, { ...frame, to: from, bytes: new Uint8Array(0), answers: frame });
    } else if (frame.isDelivered && !station.isBusy) this.serveQueue(node);
    if (!isDelivered) this.parts.listener.frameArrived(node, frame.bytes, from);
  }

  private finish(node: number, outcome: SendOutcome, why?: FrameOutcome): void {
    const { token, transmissions } = this.stations[node].queue.shift()!;
    this.cancelStep(node);
    if (why !== undefined) this.parts.listener.frameOutcome(node, node, why);
    this.parts.listener.sendEnded(node, token, outcome, transmissions);
    this.serveQueue(node);
  }

  private drawUs(node: number, [lowUs, highUs]: readonly [number, number]): number {
    return Math.round(lowUs + (highUs - lowUs) * uniform(this.backoffKeys.at(node), this.stations[node].draws++));
  }

  /** Replaces the pending step. */
  private schedule(node: number, afterUs: number, step: () => void): void {
    this.cancelStep(node);
    this.stations[node].step = step;
    this.parts.kernel.after(Math.ceil(afterUs), node, this.stepKind, this.stations[node].serial);
  }

  private cancelStep(node: number): void {
    const station = this.stations[node];
    if (station.isInCca) this.air.endCca(node);
    station.isInCca = false;
    station.serial++;
  }

  /** @returns whether the node is still up; any load change may empty its battery */
  private setMode(node: number, mode: RadioMode): boolean {
    const wakes = this.air.mode[node] === RADIO_MODE.asleep && mode === RADIO_MODE.listening;
    // `WirelessChannel` sets the transmitting mode itself when the frame starts.
    const whenNotSending = mode === RADIO_MODE.listening ? POWER_STATE.listen : POWER_STATE.off;
    this.air.mode[node] = mode;
    if (wakes) this.stations[node].framePending = false;
    const state = mode === RADIO_MODE.turning ? POWER_STATE.transmit : whenNotSending;
    // A leaf wakes only for a frame of its own.
    this.setRadioState(node, state, wakes, POWER_STATE.transmit);
    return this.parts.ledger.isUp(node);
  }
}
