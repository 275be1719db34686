/**
 * Wi-Fi link layer: the sleep, start-up and association state machine of devices.
 * Messages to a neighbour use ESP-NOW, unless `radio.link` makes them UDP, and need only a radio start.
 * IP packets go through the access point: the device associates first if necessary, and stays awake briefly afterwards for replies. Stations never forward IP.
 * A station keeps its access point until that fails it, then scans and joins the strongest. Without RPL, ESP-NOW senders
 * find another gateway by the same scan.
 */

import type { RngKeyArray, RngPurpose } from "../../../models/base/random.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { type Board, boardRadio } from "../../../models/board/board.ts";
import { LINK_SECURITY_BYTES } from "../../../models/security/security-overhead.ts";
import { POWER_STATE } from "../../energy/ledger.ts";
import type { Address } from "../../host.ts";
import { RADIO_MODE, TO_ALL } from "../../net/air/channel-types.ts";
import { BaseRadioLinkLayer } from "../../net/base-radio-link-layer.ts";
import type { FrameDetails } from "../../net/frame-details.ts";
import type { FrameOutcome } from "../../net/frame-outcome.ts";
import type { RoutingCallbacks, StochasticLinkLayer } from "../../net/link-layer.ts";
import type { LinkLayerParts } from "../../net/medium.ts";
import { cachedDatagram, cachedPacket, copyFrame } from "../../net/packet-cache.ts";
import { deriveNodeKeys } from "../../net/purpose-keys.ts";
import { type RadioField, radioNeighbours } from "../../net/reachability.ts";
import { isRplPacket } from "../../net/rpl/messages.ts";
import { uncompressedBytes } from "../../net/sixlowpan/iphc.ts";
import { AccessPointSurvey } from "./access-point-survey.ts";
import { WifiMac, type WifiMacListener, type WifiTxParameters } from "./mac.ts";
import { wifiRates } from "./rates.ts";
import type { WifiSpec } from "./spec.ts";
import {
  ESP_NOW_BYTES,
  ESP_NOW_HEADER_BYTES,
  IP_FRAME_BYTES,
  IPV6_EXTRA_BYTES,
  MTU_BYTES,
  RETRIES,
  SCAN_CHANNEL_US,
  SCAN_US,
} from "./standard.ts";

/** A packet buffered at the access point until a light-sleeping device's next beacon. */
interface BufferedPacket {
  /** The access point. */
  readonly node: number;
  readonly frame: Uint8Array;
  readonly token: number;
}

/** `lingering`: awake and idle. */
const STAGE = { down: 0, asleep: 1, starting: 2, joining: 3, awake: 4, lingering: 5 } as const;
const NO_ACCESS_POINT = -1;

export class WifiLinkLayer extends BaseRadioLinkLayer<WifiSpec> implements StochasticLinkLayer, WifiMacListener {
  readonly mtuBytes = MTU_BYTES;
  routing: RoutingCallbacks | undefined = undefined;
  private readonly mac: WifiMac;
  private readonly stage: Uint8Array;
  /** Per device: the access point that it is associated with. */
  private readonly accessPoint: Int32Array;
  /** Per device: when its search for an access point times out, and when its TLS handshake is computed. */
  private readonly searchEndUs: Float64Array;
  private readonly handshakeEndUs: Float64Array;
  /** By device in deep sleep: why its last search failed. It does not search again before its next sample wakes it. */
  private readonly failedSearches = new Map<number, { readonly why: FrameOutcome; readonly untilUs: number }>();
  /** Per device: whether a reply is expected. */
  private readonly expectsReply: Uint8Array;
  /** Per device: generation counter that invalidates stale events. */
  private readonly serial: Int32Array;
  /** By device. */
  private readonly buffered = new Map<number, BufferedPacket[]>();
  /** By device: the access point whose beacon has woken it. */
  private readonly wokenBy = new Map<number, number>();
  private readonly survey: AccessPointSurvey;
  private readonly hasSeveralGateways: boolean;
  /** Whether single-hop messages between a station and an access point are UDP packets. */
  private readonly sendsUdp: boolean;
  /** The stations that have given up their access point, and must scan before they join one. */
  private readonly roaming = new Set<number>();
  private readonly beaconKind: number;
  private readonly startedKind: number;
  private readonly scannedKind: number;
  private readonly joinedKind: number;
  private readonly sleepKind: number;

  constructor(spec: WifiSpec, field: RadioField, parts: LinkLayerParts) {
    super(spec, parts, (node) => radioNeighbours(field, node));
    const { kernel } = parts;
    const { nodes } = spec.rows;
    const keysFor = (purpose: RngPurpose) => deriveNodeKeys(parts, parts.seed, purpose);
    const rate = wifiRates[spec.rate];
    this.stage = new Uint8Array(nodes);
    const securityBytes = parts.isSecured === true ? LINK_SECURITY_BYTES : 0;
    this.accessPoint = new Int32Array(nodes).fill(NO_ACCESS_POINT);
    this.searchEndUs = new Float64Array(nodes);
    this.handshakeEndUs = new Float64Array(nodes);
    this.expectsReply = new Uint8Array(nodes);
    this.serial = new Int32Array(nodes);
    this.survey = new AccessPointSurvey(field, spec.isAccessPoint, kernel);
    this.hasSeveralGateways = spec.isAccessPoint.filter(Boolean).length > 1;
    this.sendsUdp = spec.prefersAccessPoint === true && parts.usesAccessPoints === true;
    this.mac = new WifiMac(
      {
        kernel,
        rate,
        air: {
          rows: spec.rows,
          frameErrorKeys: keysFor("frame-error"),
          lockThresholdDb: rate.layer.captureDb,
          ccaAboveNoiseDb: rate.layer.captureDb,
          isTaken: this.isFrameLost,
        },
        backoffKeys: keysFor("mac-backoff"),
        queueFrames: spec.queueFrames,
        txParametersOf: (node, to, frame) =>
          txParameters(this.isIpPacket(node, to, frame), frame, spec.espNowRetries, securityBytes),
      },
      this,
    );
    this.startedKind = kernel.registerTimer("radio has started", this.serial, (node) => this.onRadioStarted(node));
    this.scannedKind = kernel.registerTimer("scanned all channels", this.serial, (node) => this.onScanned(node));
    this.joinedKind = kernel.registerTimer("joined the access point", this.serial, (node) => this.onAssociated(node));
    this.sleepKind = kernel.registerTimer("goes to sleep", this.serial, (node) => this.sleep(node));
    this.beaconKind = kernel.register("beacon", (device) => this.onBeacon(device));
  }

  /** Whether an ESP-NOW sender scans: there is another gateway to find, and RPL, whose DIOs a sleeping node misses, does not find it. */
  private roamsWithoutIp(node: number): boolean {
    return this.hasSeveralGateways && (this.routing === undefined || !this.spec.isAlwaysOn[node]);
  }

  buffer(bytes: number): Uint8Array {
    return this.mac.buffer(bytes);
  }

  send(node: number, to: Address, frame: Uint8Array, token: number): void {
    if (this.spec.isAccessPoint[node] && this.spec.sleep === "light" && this.stage[to] === STAGE.asleep) {
      this.holdUntilBeacon(to, { node, frame: copyFrame(frame), token });
      return;
    }
    this.mac.push(node, to, frame, token);
    this.wakeToSend(node);
  }

  withdraw(node: number, token: number): boolean {
    return this.mac.withdraw(node, token);
  }

  describeFrame(node: number, to: number, frame: Uint8Array): FrameDetails {
    const isIp = frame.length > 0 && this.isIpPacket(node, to, frame);
    return { encapsulation: isIp ? "ip" : "wlan", attempt: 1 + this.mac.missedAcks[node] };
  }

  private holdUntilBeacon(device: number, packet: BufferedPacket): void {
    const { kernel } = this.parts;
    const { beaconUs } = this.spec;
    if (!this.buffered.has(device)) {
      this.buffered.set(device, []);
      kernel.after(beaconUs - (kernel.nowUs % beaconUs), device, this.beaconKind);
    }
    this.buffered.get(device)!.push(packet);
  }

  /** A beacon announces buffered packets; the device stays awake for them. */
  private onBeacon(device: number): void {
    const packets = this.buffered.get(device)!;
    this.buffered.delete(device);
    if (this.stage[device] === STAGE.asleep) this.linger(device);
    for (const { node, frame, token } of packets) {
      if (this.stage[node] === STAGE.down) continue;
      this.wokenBy.set(device, node);
      this.mac.push(node, device, frame, token);
      this.wakeToSend(node);
    }
  }

  expectAnswer(node: number, isExpected: boolean): void {
    this.expectsReply[node] = isExpected ? 1 : 0;
    if (!isExpected && this.stage[node] === STAGE.lingering) this.linger(node);
  }

  startTlsHandshake(node: number): number {
    const { tlsHandshakeUs } = this.spec.waking[node];
    this.handshakeEndUs[node] = this.parts.kernel.nowUs + tlsHandshakeUs;
    return tlsHandshakeUs;
  }

  nodeUp(node: number): void {
    this.accessPoint[node] = NO_ACCESS_POINT;
    this.handshakeEndUs[node] = 0;
    this.failedSearches.delete(node);
    this.wokenBy.delete(node);
    this.roaming.delete(node);
    this.expectsReply[node] = 0;
    if (this.spec.isAlwaysOn[node]) this.startListening(node);
    else this.sleep(node);
  }

  nodeDown(node: number): void {
    this.serial[node]++;
    this.mac.clear(node);
    this.stage[node] = STAGE.down;
    this.mac.switchOff(node, RADIO_MODE.down);
    this.setRadioState(node, POWER_STATE.off);
  }

  /** Only a beacon's charge is known, so all of it counts as time at the receiver's current. */
  samplingShare(_node: number, board: Board): number {
    const { beaconC, receiveA } = boardRadio(board, "wifi");
    return Math.min(1, ((beaconC / receiveA) * US_PER_S) / this.spec.beaconUs);
  }

  receivingUs(node: number): number {
    return this.mac.air.lockedUs(node);
  }

  protected rekey(frameError: RngKeyArray, backoff: RngKeyArray): void {
    this.mac.rekey(frameError, backoff);
  }

  outcome(receiver: number, transmitter: number, outcome: FrameOutcome): void {
    this.parts.listener.frameOutcome(receiver, transmitter, outcome);
    if (outcome === "no-acknowledgement") this.checkAssociation(transmitter);
  }

  /** A device whose access point has gone stops waiting for replies, and must join again. */
  private checkAssociation(node: number): void {
    const accessPoint = this.accessPoint[node];
    if (accessPoint === NO_ACCESS_POINT) {
      if (this.roamsWithoutIp(node)) this.checkGateway(node);
      return;
    }
    if (!this.survey.hasLink(node, accessPoint, "good")) this.roaming.add(node);
    else if (this.joinObstacle(node, accessPoint) === undefined) return;
    this.accessPoint[node] = NO_ACCESS_POINT;
    this.expectsReply[node] = 0;
  }

  /** An ESP-NOW sender whose gateway has gone scans before its next frame to it. */
  private checkGateway(node: number): void {
    const gateway = this.parts.routes.nextHopToGateway(node);
    if (gateway === undefined || !this.spec.isAccessPoint[gateway]) return;
    if (!this.survey.hasLink(node, gateway, "good") || this.joinObstacle(node, gateway) !== undefined)
      this.roaming.add(node);
  }

  setTransmitting(node: number, isOn: boolean): void {
    this.setRadioState(node, isOn ? POWER_STATE.transmit : POWER_STATE.listen);
  }

  /** An idle device sleeps at once after ESP-NOW, and after the linger time after IP. */
  onReady(node: number): void {
    if (this.mac.first(node) !== undefined) this.wakeToSend(node);
    else if (this.spec.isAlwaysOn[node] || this.stage[node] === STAGE.down) return;
    else if (this.accessPoint[node] !== NO_ACCESS_POINT) this.linger(node);
    else this.sleep(node);
  }

  /** Starts the radio, if necessary, for a queued frame. */
  private wakeToSend(node: number): void {
    const stage = this.stage[node];
    if (stage === STAGE.down || stage === STAGE.starting || stage === STAGE.joining) return;
    if (stage === STAGE.asleep) {
      const startUs = this.recentFailure(node) === undefined ? this.spec.waking[node].startUs : 0;
      this.parts.ledger.attributeRampUp(node, this.parts.kernel.nowUs, startUs);
      this.setRadioState(node, POWER_STATE.listen);
      this.scheduleStage(node, STAGE.starting, this.startedKind, startUs);
    } else this.onRadioStarted(node);
  }

  /** If a device's first frame is a retry between a failed search and the next sample, why that search failed. */
  private recentFailure(node: number): FrameOutcome | undefined {
    const failure = this.failedSearches.get(node);
    if (failure === undefined || this.parts.kernel.nowUs >= failure.untilUs) return undefined;
    const first = this.mac.first(node);
    return first !== undefined && this.isIpPacket(node, first.to, first.frame) ? failure.why : undefined;
  }

  private onRadioStarted(node: number): void {
    const { spec, parts } = this;
    const first = this.mac.first(node);
    if (first === undefined) this.sleep(node);
    else if (spec.isAccessPoint[node] || this.accessPoint[node] === first.to) this.proceed(node);
    else if (!this.isIpPacket(node, first.to, first.frame)) {
      const mustScan =
        this.roamsWithoutIp(node) && first.to === parts.routes.nextHopToGateway(node) && this.roaming.delete(node);
      if (mustScan) this.scheduleStage(node, STAGE.joining, this.scannedKind, SCAN_US);
      else this.proceed(node);
    } else {
      this.searchEndUs[node] = parts.kernel.nowUs + spec.joinTimeoutUs;
      const failure = this.recentFailure(node);
      if (failure === undefined) this.search(node);
      else this.onJoinFailed(node, first.to, failure);
    }
  }

  /** Joins the next hop of the first packet if it answers; otherwise scans again, until the timeout. */
  private search(node: number): void {
    const { to } = this.mac.first(node)!;
    // A roaming station scans first. Its search has only just begun, so this obstacle is never counted as a loss.
    const obstacle = this.roaming.delete(node) ? "below-sensitivity" : this.joinObstacle(node, to);
    const leftUs = this.searchEndUs[node] - this.parts.kernel.nowUs;
    if (obstacle === undefined) this.scheduleStage(node, STAGE.joining, this.joinedKind, this.spec.waking[node].joinUs);
    else if (leftUs > 0) this.scheduleStage(node, STAGE.joining, this.scannedKind, Math.min(SCAN_US, leftUs));
    else this.onJoinFailed(node, to, obstacle);
  }

  /** Turns a station's route and its waiting packets to the strongest access point that has answered. */
  private onScanned(node: number): void {
    const { routes } = this.parts;
    const { to: former, frame } = this.mac.first(node)!;
    const best = this.survey
      .candidates(node)
      .find(
        (other) => routes.networkOf[other] === routes.networkOf[node] && this.joinObstacle(node, other) === undefined,
      );
    if (best !== undefined) {
      routes.turnTo(node, best);
      this.mac.redirect(node, former, best);
    }
    if (this.isIpPacket(node, former, frame)) this.search(node);
    else this.proceed(node);
  }

  /** Why a device cannot associate with a neighbour now; `undefined` if it can. */
  private joinObstacle(node: number, to: number): FrameOutcome | undefined {
    if (!this.spec.isAccessPoint[to] || !this.survey.hasLink(node, to, "joinable")) return "below-sensitivity";
    if (!this.parts.ledger.isUp(to)) return "receiver-down";
    return this.getsThrough(node, to) && this.getsThrough(to, node) ? undefined : "no-acknowledgement";
  }

  /** Whether a management frame survives link loss and faults, with its retries spread over a scan's time on one channel. */
  private getsThrough(from: number, to: number): boolean {
    const { nowUs } = this.parts.kernel;
    for (let attempt = 0; attempt <= RETRIES; attempt++)
      if (this.isFrameLost?.(from, to, nowUs + (attempt * SCAN_CHANNEL_US) / (RETRIES + 1)) !== true) return true;
    return false;
  }

  private onAssociated(node: number): void {
    const { ledger, listener } = this.parts;
    const { to } = this.mac.first(node)!;
    const obstacle = this.joinObstacle(node, to);
    if (obstacle !== undefined) {
      this.onJoinFailed(node, to, obstacle);
      return;
    }
    listener.beforeLoadChange(node);
    ledger.book(node, POWER_STATE.cpu, this.spec.waking[node].workUs);
    listener.afterLoadChange(node);
    this.accessPoint[node] = to;
    this.proceed(node);
  }

  /** Drops the IP packets that wait for this next hop. */
  private onJoinFailed(node: number, to: number, why: FrameOutcome): void {
    if (this.spec.sleep === "deep" && !this.spec.isAlwaysOn[node])
      this.failedSearches.set(node, { why, untilUs: this.parts.nextSampleUs?.(node) ?? this.parts.endUs });
    this.expectsReply[node] = 0;
    for (let first = this.mac.first(node); first !== undefined; first = this.mac.first(node)) {
      if (first.to !== to || !this.isIpPacket(node, to, first.frame)) break;
      this.mac.drop(node, why);
    }
    this.startListening(node);
    this.onReady(node);
  }

  /** Called once the radio is on and, if necessary, associated. */
  private proceed(node: number): void {
    this.startListening(node);
    this.mac.proceed(node);
  }

  private linger(node: number): void {
    if (this.stage[node] === STAGE.asleep) this.startListening(node);
    this.scheduleStage(node, STAGE.lingering, this.sleepKind, this.spec.lingerUs);
  }

  private scheduleStage(node: number, stage: number, kind: number, afterUs: number): void {
    this.stage[node] = stage;
    this.parts.kernel.after(afterUs, node, kind, ++this.serial[node]);
  }

  private startListening(node: number): void {
    this.serial[node]++;
    this.stage[node] = STAGE.awake;
    this.mac.switchOn(node);
    if (this.parts.ledger.radio(node) !== POWER_STATE.transmit) this.setRadioState(node, POWER_STATE.listen);
  }

  private sleep(node: number): void {
    const isReceiving = this.mac.air.mode[node] === RADIO_MODE.receiving;
    const isComputing = this.parts.kernel.nowUs < this.handshakeEndUs[node];
    const waker = this.wokenBy.get(node);
    const awaitsPacket = waker !== undefined && this.mac.hasFrameFor(waker, node);
    if (this.expectsReply[node] === 1 || awaitsPacket || this.mac.isActive(node) || isReceiving || isComputing) {
      this.scheduleStage(node, STAGE.lingering, this.sleepKind, this.spec.lingerUs);
      return;
    }
    this.serial[node]++;
    this.wokenBy.delete(node);
    this.stage[node] = STAGE.asleep;
    this.mac.switchOff(node, RADIO_MODE.asleep);
    if (this.spec.sleep === "deep") this.accessPoint[node] = NO_ACCESS_POINT;
    this.setRadioState(node, this.spec.sleep === "light" ? POWER_STATE.sample : POWER_STATE.off);
  }

  /** Whether a frame is an IP packet, which goes through the access point. RPL's messages maintain the routes of ESP-NOW relays. */
  private isIpPacket(node: number, to: number, frame: Uint8Array): boolean {
    if (to === TO_ALL) return false;
    const { isAccessPoint } = this.spec;
    if (cachedDatagram(frame) !== undefined) return this.sendsUdp && isAccessPoint[node] !== isAccessPoint[to];
    const packet = cachedPacket(frame);
    return packet === undefined || !isRplPacket(packet);
  }
}

/** Everything but IP is sent as one or more ESP-NOW frames. */
function txParameters(
  isIp: boolean,
  frame: Uint8Array,
  espNowRetries: number,
  securityBytes: number,
): WifiTxParameters {
  if (isIp) return { bytes: IP_FRAME_BYTES + uncompressedBytes(frame) - IPV6_EXTRA_BYTES, retries: RETRIES };
  const { length } = cachedDatagram(frame) ?? cachedPacket(frame)?.payload ?? frame;
  const frameCount = Math.max(1, Math.ceil(length / ESP_NOW_BYTES));
  return {
    bytes: frameCount * (ESP_NOW_HEADER_BYTES + securityBytes) + length,
    retries: espNowRetries,
  };
}
