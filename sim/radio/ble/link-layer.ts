/** Bluetooth LE link layer: carries frames in advertisements and records radio states in the energy ledger. */

import type { RngKeyArray, RngPurpose } from "../../../models/base/random.ts";
import { POWER_STATE, type PowerState } from "../../energy/ledger.ts";
import type { Address } from "../../host.ts";
import { type EndedReceptions, NOT_REPORTED, RADIO_MODE, TO_ALL } from "../../net/air/channel-types.ts";
import { findLink, longestRow, type RadioRows } from "../../net/air/power-rows.ts";
import { BaseRadioLinkLayer } from "../../net/base-radio-link-layer.ts";
import type { FrameDetails } from "../../net/frame-details.ts";
import { RECEIVED } from "../../net/frame-outcome.ts";
import type { StochasticLinkLayer } from "../../net/link-layer.ts";
import type { LinkLayerParts } from "../../net/medium.ts";
import { deriveNodeKeys } from "../../net/purpose-keys.ts";
import type { Transmission } from "../../net/transmission-pool.ts";
import { Advertiser, type AdvertiserListener } from "./advertiser.ts";
import { AdvertisingChannels } from "./advertising-channels.ts";
import { bleNeighbours } from "./reachability.ts";
import { type BleSpec, SCAN } from "./spec.ts";
import {
  airtimeUs,
  BEACON_BYTES,
  CHANNELS,
  ELEMENT_PAYLOAD_BYTES,
  frameBytes,
  LONGEST_FRAME_BYTES,
} from "./standard.ts";

/** The receiver has seen no packet of the message. Outcomes are stored plus 1, so that unused links need no memory. */
const NO_OUTCOME = 0;
const HAS_MESSAGE = RECEIVED + 1;

export class BleLinkLayer extends BaseRadioLinkLayer<BleSpec> implements StochasticLinkLayer, AdvertiserListener {
  private readonly channels: AdvertisingChannels;
  /** Whether several gateways scan, and no node does. */
  private readonly hasOnlyGatewayScanners: boolean;
  private readonly advertiser: Advertiser;
  /** Links to nodes that scan. */
  private readonly scannerLinks: RadioRows;
  /** Per link: 1 + outcome code of the message being advertised, or {@link NO_OUTCOME}. */
  private readonly outcomes: Int8Array;
  /** Where nodes move, by sender: the receivers of its message's earlier advertising events. */
  private readonly reached = new Map<number, Set<number>>();
  /** Scratch buffers: receivers that missed a whole message, and the reasons. */
  private readonly lostReceivers: Int32Array;
  private readonly lossReasons: Int32Array;

  constructor(spec: BleSpec, parts: LinkLayerParts) {
    const { kernel } = parts;
    const rows = scannerRows(spec.rows, spec.scans, kernel);
    // Only these rows follow moving nodes, so signal strengths must come from them.
    super(rows.refresh ? { ...spec, rows } : spec, parts, (node) => bleNeighbours(spec, node));
    const keysFor = (purpose: RngPurpose) => deriveNodeKeys(parts, parts.seed, purpose);
    const { queueFrames } = spec;
    this.scannerLinks = rows;
    this.outcomes = new Int8Array(rows.receiver.length);
    this.lostReceivers = new Int32Array(longestRow(rows));
    this.lossReasons = new Int32Array(longestRow(rows));
    this.channels = new AdvertisingChannels(
      {
        spec: { ...spec, rows },
        clock: kernel,
        frameErrorKeys: keysFor("frame-error"),
        phaseKeys: keysFor("listening-phase"),
        clockDriftPpm: parts.clockDriftPpm,
        isTaken: this.isFrameLost,
      },
      {
        ended: (from, finished, at, to) => this.onPacketsDecoded(from, finished, at, to),
        missed: (link, outcome) => this.note(link, outcome),
      },
    );
    const scanners = [...spec.scans.keys()].filter((node) => spec.scans[node] === SCAN.always);
    this.hasOnlyGatewayScanners =
      scanners.length > 1 && scanners.every((node) => parts.routes.gatewayOf(node) === node);
    const eventParts = { kernel, channels: this.channels, delayKeys: keysFor("mac-backoff"), queueFrames };
    this.advertiser = new Advertiser(rows.nodes, eventParts, spec, this);
  }

  get mtuBytes(): number {
    return this.advertiser.isDriven ? ELEMENT_PAYLOAD_BYTES : BEACON_BYTES;
  }

  /** Always true: an advertisement has no room for IP headers, so messages are sent unchanged. */
  get isDriven(): boolean {
    return true;
  }

  set isDriven(isDriven: boolean) {
    this.advertiser.isDriven = isDriven;
  }

  airtimeUs(_node: number, messageBytes: number): number {
    return airtimeUs(frameBytes(messageBytes, this.advertiser.isDriven));
  }

  buffer(bytes: number): Uint8Array {
    return this.advertiser.buffer(bytes);
  }

  send(node: number, to: Address, frame: Uint8Array, token: number): void {
    // An advertisement names no receiver, so any gateway takes a beacon's.
    const isForAny =
      this.hasOnlyGatewayScanners &&
      !this.advertiser.isDriven &&
      to === (this.parts.routes.nextHopToGateway(node) ?? to);
    if (this.advertiser.push(node, isForAny ? TO_ALL : to, frame, token)) return;
    this.parts.listener.frameOutcome(node, node, "queue-full");
    this.sendEnded(node, token, "dropped");
  }

  withdraw(node: number, token: number): boolean {
    return this.advertiser.withdraw(node, token);
  }

  needsNoRoute(node: number): boolean {
    return this.spec.scans[node] === SCAN.never;
  }

  describeFrame(): FrameDetails {
    return { encapsulation: "le-advertising" };
  }

  /** A repetition is reported when it ends. */
  unreportedSinceUs(): number {
    return this.parts.kernel.nowUs - airtimeUs(LONGEST_FRAME_BYTES);
  }

  nodeUp(node: number): void {
    this.channels.setMode(node, RADIO_MODE.listening);
    this.setRadioState(node, this.idleState(node));
  }

  nodeDown(node: number): void {
    this.advertiser.clear(node);
    this.channels.setMode(node, RADIO_MODE.down, "receiver-down");
    this.setRadioState(node, POWER_STATE.off);
    this.reached.delete(node);
    this.outcomes.fill(NO_OUTCOME, this.scannerLinks.start[node], this.scannerLinks.split[node]);
  }

  /** Switches the receiver of a node that scans on demand; no effect on other nodes. */
  listen(node: number, isOn: boolean): boolean {
    if (this.spec.scans[node] !== SCAN.onRequest) return false;
    this.channels.setScanning(node, isOn);
    if (this.parts.ledger.radio(node) !== POWER_STATE.transmit) this.setRadioState(node, this.idleState(node));
    return true;
  }

  samplingShare(): number {
    return this.spec.scanWindowUs / this.spec.scanIntervalUs;
  }

  receivingUs(node: number): number {
    return this.channels.lockedUs(node);
  }

  protected rekey(frameError: RngKeyArray, backoff: RngKeyArray): void {
    this.channels.rekey(frameError);
    this.advertiser.rekey(backoff);
  }

  setTransmitting(node: number, isOn: boolean, isFirst = false): void {
    this.setRadioState(node, isOn ? POWER_STATE.transmit : this.idleState(node), isFirst);
  }

  packetOnAir(node: number, { to, frame }: Transmission, bytes: number, count: number): void {
    if (this.scannerLinks.refresh !== undefined && count % CHANNELS === 0) this.refreshLinks(node);
    if (count === 0) this.parts.listener.frameOnAir(node, airtimeUs(bytes), bytes, to, frame);
  }

  /** Follows moving nodes before an advertising event. Link indices change, but no receiver may get the message twice. */
  private refreshLinks(node: number): void {
    const { outcomes, reached, scannerLinks: rows } = this;
    for (let link = rows.start[node]; link < rows.split[node]; link++) {
      if (outcomes[link] === HAS_MESSAGE)
        reached.set(node, (reached.get(node) ?? new Set<number>()).add(rows.receiver[link]));
      outcomes[link] = NO_OUTCOME;
    }
    rows.refresh!(node);
    for (const receiver of reached.get(node) ?? []) {
      const link = findLink(rows, node, receiver);
      if (link >= 0) outcomes[link] = HAS_MESSAGE;
    }
  }

  packetEnded(node: number, durationUs: number, count: number): void {
    if (count > 0) this.parts.listener.copiesOnAir(node, durationUs, 1, durationUs);
  }

  /** Reports the last packet's outcome for each intended receiver that missed the whole message. */
  messageEnded(node: number, { to }: Transmission): void {
    const { start, split, receiver } = this.scannerLinks;
    const { lostReceivers, lossReasons } = this;
    this.reached.delete(node);
    let count = 0;
    for (let link = start[node]; link < split[node]; link++) {
      const outcome = this.outcomes[link];
      this.outcomes[link] = NO_OUTCOME;
      if (outcome === NO_OUTCOME || outcome === HAS_MESSAGE || !this.accepts(receiver[link], to)) continue;
      lostReceivers[count] = receiver[link];
      lossReasons[count++] = outcome - 1;
    }
    this.parts.listener.frameOutcomes(lostReceivers, node, lossReasons, count);
  }

  private onPacketsDecoded(from: number, { nodes, links, outcomes }: EndedReceptions, at: number, to: number): void {
    const addressee = this.advertiser.currentMessage(from).to;
    for (let i = at; i < to; i++) {
      if (outcomes[i] === NOT_REPORTED || !this.accepts(nodes[i], addressee)) continue;
      const isNew = this.outcomes[links[i]] !== HAS_MESSAGE;
      this.note(links[i], outcomes[i]);
      if (!isNew || outcomes[i] !== RECEIVED) continue;
      this.parts.listener.frameOutcome(nodes[i], from, "received");
      this.parts.listener.frameArrived(nodes[i], this.advertiser.currentMessage(from).frame, from);
    }
  }

  /** A node that scans on demand is waiting for a reply and ignores broadcasts. */
  private accepts(node: number, to: number): boolean {
    return to !== TO_ALL || this.spec.scans[node] !== SCAN.onRequest;
  }

  /** Records a packet's outcome unless the message was already received. */
  private note(link: number, outcome: number): void {
    if (this.outcomes[link] !== HAS_MESSAGE) this.outcomes[link] = outcome + 1;
  }

  private idleState(node: number): PowerState {
    const { scans, scanIntervalUs, scanWindowUs } = this.spec;
    if (!this.channels.isScanning(node)) return POWER_STATE.off;
    return scanWindowUs < scanIntervalUs && scans[node] === SCAN.always ? POWER_STATE.sample : POWER_STATE.listen;
  }
}

/**
 * Drops links to nodes that never scan (most nodes): neither signal nor interference matters to them.
 * @param scans per node, 0 if it never scans
 */
function scannerRows(rows: RadioRows, scans: Uint8Array, clock: { readonly nowUs: number }): RadioRows {
  if (rows.refresh !== undefined) {
    const isScanner = scans.map((scan) => Number(scan !== SCAN.never));
    return isScanner.includes(0) ? { ...rows, ...rows.follow!(clock, isScanner) } : rows;
  }
  const { nodes, start, split, receiver, power } = rows;
  let linkCount = 0;
  for (const node of receiver) if (scans[node] !== SCAN.never) linkCount++;
  if (linkCount === receiver.length) return rows;
  const filtered = {
    start: new Int32Array(nodes + 1),
    split: new Int32Array(nodes),
    receiver: new Int32Array(linkCount),
    power: new Float32Array(linkCount),
  };
  let end = 0;
  for (let node = 0; node < nodes; node++) {
    filtered.split[node] = end;
    for (let link = start[node]; link < start[node + 1]; link++) {
      if (scans[receiver[link]] === SCAN.never) continue;
      filtered.receiver[end] = receiver[link];
      filtered.power[end++] = power[link];
      if (link < split[node]) filtered.split[node] = end;
    }
    filtered.start[node + 1] = end;
  }
  return { ...rows, ...filtered, end: filtered.start.subarray(1) };
}
