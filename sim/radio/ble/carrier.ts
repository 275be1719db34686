/** Bluetooth LE link layer: carries frames in advertisements and records radio states in the energy ledger. */
import type { Purpose } from "../../base/chance.ts";
import type { Keys } from "../../base/keys.ts";
import { STATE, type State } from "../../energy/ledger.ts";
import type { Address } from "../../host.ts";
import { MODE, NOT_TOLD, TO_ALL } from "../../net/air/air-contract.ts";
import type { Finished } from "../../net/air/finished.ts";
import type { RadioRows } from "../../net/air/radio-rows.ts";
import { edgeOf, longestRow } from "../../net/air/rows.ts";
import { AirCarrier } from "../../net/air-carrier.ts";
import type { ChanceCarrier } from "../../net/carrier.ts";
import type { CarrierParts } from "../../net/medium.ts";
import { numberOf } from "../../net/outcome.ts";
import { keysOf } from "../../net/purpose-keys.ts";
import type { Transmission } from "../../net/transmission.ts";
import { Channels } from "./channels.ts";
import { type EventListener, Events } from "./events.ts";
import { bleNeighbours } from "./reach.ts";
import { type BleSpec, SCAN } from "./spec.ts";
import { airtimeUs, BEACON_BYTES, ELEMENT_PAYLOAD_BYTES, frameBytes } from "./standard.ts";

const RECEIVED = numberOf("received");
/** The receiver has seen no packet of the message. */
const NOTHING = -1;

export class BleCarrier extends AirCarrier<BleSpec> implements ChanceCarrier, EventListener {
  private readonly channels: Channels;
  private readonly events: Events;
  /** Links to nodes that scan. */
  private readonly heard: RadioRows;
  /** Per link: outcome code of the message being advertised, or {@link NOTHING}. */
  private readonly outcomes: Int8Array;
  /** Scratch buffers: receivers that missed a whole message, and the reasons. */
  private readonly lostAt: Int32Array;
  private readonly lostBy: Int32Array;

  constructor(spec: BleSpec, parts: CarrierParts) {
    super(spec, parts, (node) => bleNeighbours(spec, node));
    const { kernel } = parts;
    const keysFor = (purpose: Purpose) => keysOf(parts, parts.seed, purpose);
    const { scans, queueFrames } = spec;
    const rows = heardRows(spec.rows, scans);
    this.heard = rows;
    this.outcomes = new Int8Array(rows.receiver.length).fill(NOTHING);
    this.lostAt = new Int32Array(longestRow(rows));
    this.lostBy = new Int32Array(longestRow(rows));
    this.channels = new Channels(
      {
        spec: { ...spec, rows },
        clock: kernel,
        frameErrorKeys: keysFor("frame-error"),
        phaseKeys: keysFor("listening-phase"),
        clockDriftPpm: parts.clockDriftPpm,
        isTaken: this.isTaken,
      },
      {
        ended: (from, finished, at, to) => this.judged(from, finished, at, to),
        missed: (node, from, why) => this.note(edgeOf(rows, from, node), numberOf(why)),
      },
    );
    const eventParts = { kernel, channels: this.channels, delayKeys: keysFor("mac-backoff"), queueFrames };
    this.events = new Events(rows.nodes, eventParts, spec, this);
  }

  get mtuBytes(): number {
    return this.events.isDriven ? ELEMENT_PAYLOAD_BYTES : BEACON_BYTES;
  }

  /** Always true: an advertisement has no room for IP headers, so messages are sent unchanged. */
  get isDriven(): boolean {
    return true;
  }

  set isDriven(isDriven: boolean) {
    this.events.isDriven = isDriven;
  }

  airtimeUs(_node: number, messageBytes: number): number {
    return airtimeUs(frameBytes(messageBytes, this.events.isDriven));
  }

  buffer(bytes: number): Uint8Array {
    return this.events.buffer(bytes);
  }

  send(node: number, to: Address, frame: Uint8Array, token: number): void {
    if (this.events.push(node, to, frame, token)) return;
    this.parts.listener.frameOutcome(node, node, "queue-full");
    this.sendEnded(node, token, "dropped");
  }

  nodeUp(node: number): void {
    this.channels.set(node, MODE.listening);
    this.turn(node, this.restState(node));
  }

  nodeDown(node: number): void {
    this.events.clear(node);
    this.channels.set(node, MODE.down, "receiver-down");
    this.turn(node, STATE.off);
    this.forget(node);
  }

  /** Switches the receiver of a node that scans on demand; no effect on other nodes. */
  listen(node: number, isOn: boolean): void {
    if (this.spec.scans[node] !== SCAN.told) return;
    this.channels.tell(node, isOn);
    if (this.parts.ledger.radio(node) !== STATE.transmit) this.turn(node, this.restState(node));
  }

  receivingUs(node: number): number {
    return this.channels.lockedUs(node);
  }

  protected rekey(frameError: Keys, backoff: Keys): void {
    this.channels.rekey(frameError);
    this.events.rekey(backoff);
  }

  transmits(node: number, isOn: boolean, isFirst = false): void {
    this.turn(node, isOn ? STATE.transmit : this.restState(node), isFirst);
  }

  packetOnAir(node: number, { to, frame }: Transmission, bytes: number, count: number): void {
    if (count === 0) this.parts.listener.frameOnAir(node, airtimeUs(bytes), bytes, to, frame);
  }

  packetOver(node: number, lastedUs: number, count: number): void {
    if (count > 0) this.parts.listener.copiesOnAir(node, lastedUs, 1, lastedUs);
  }

  /** Reports the last packet's outcome for each intended receiver that missed the whole message. */
  over(node: number, { to }: Transmission): void {
    const { start, split, receiver } = this.heard;
    const { lostAt, lostBy } = this;
    let count = 0;
    for (let link = start[node]; link < split[node]; link++) {
      const outcome = this.outcomes[link];
      if (outcome === NOTHING || outcome === RECEIVED || !this.heeds(receiver[link], to)) continue;
      lostAt[count] = receiver[link];
      lostBy[count++] = outcome;
    }
    this.parts.listener.frameOutcomes(lostAt, node, lostBy, count);
    this.forget(node);
  }

  private forget(node: number): void {
    const { start, split } = this.heard;
    this.outcomes.fill(NOTHING, start[node], split[node]);
  }

  private judged(from: number, { nodes, links, outcomes }: Finished, at: number, to: number): void {
    const addressee = this.events.at(from).to;
    for (let i = at; i < to; i++) {
      if (outcomes[i] === NOT_TOLD || !this.heeds(nodes[i], addressee)) continue;
      const isNew = this.outcomes[links[i]] !== RECEIVED;
      this.note(links[i], outcomes[i]);
      if (!isNew || outcomes[i] !== RECEIVED) continue;
      this.parts.listener.frameOutcome(nodes[i], from, "received");
      this.parts.listener.frameArrived(nodes[i], this.events.at(from).frame, from);
    }
  }

  /** A node that scans on demand is waiting for a reply and ignores broadcasts. */
  private heeds(node: number, to: number): boolean {
    return to !== TO_ALL || this.spec.scans[node] !== SCAN.told;
  }

  /** Records a packet's outcome unless the message was already received. */
  private note(link: number, outcome: number): void {
    if (this.outcomes[link] !== RECEIVED) this.outcomes[link] = outcome;
  }

  private restState(node: number): State {
    const { scans, scanIntervalUs, scanWindowUs } = this.spec;
    if (!this.channels.listens(node)) return STATE.off;
    return scanWindowUs < scanIntervalUs && scans[node] === SCAN.always ? STATE.sample : STATE.listen;
  }
}

/**
 * Drops links to nodes that never scan (most nodes): neither signal nor interference matters to them.
 * @param scans per node, 0 if it never scans
 */
function heardRows(rows: RadioRows, scans: Uint8Array): RadioRows {
  const { nodes, start, split, receiver, power } = rows;
  let kept = 0;
  for (const node of receiver) if (scans[node] !== SCAN.never) kept++;
  if (kept === receiver.length) return rows;
  const heard = {
    start: new Int32Array(nodes + 1),
    split: new Int32Array(nodes),
    receiver: new Int32Array(kept),
    power: new Float32Array(kept),
  };
  let end = 0;
  for (let node = 0; node < nodes; node++) {
    heard.split[node] = end;
    for (let link = start[node]; link < start[node + 1]; link++) {
      if (scans[receiver[link]] === SCAN.never) continue;
      heard.receiver[end] = receiver[link];
      heard.power[end++] = power[link];
      if (link < split[node]) heard.split[node] = end;
    }
    heard.start[node + 1] = end;
  }
  return { ...rows, ...heard };
}
