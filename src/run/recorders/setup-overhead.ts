/** Measures overhead: the bytes on air by purpose, among them set-up traffic, and the outcome of alignments and joins. */

import { sumBy } from "../../../models/base/sums.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { Fact } from "../../../sim/host.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import { BYTE_PURPOSES, type BytePurpose } from "../base/metric-types.ts";
import { NumberColumn } from "../base/number-column.ts";
import { type FramePurpose, type PacketReaders, PurposeReader } from "./frame-purpose.ts";

const NOT_BEGUN = -1;
/** In TSCH, an ACK begins within this time of its frame's end: twice `macTsTxAckDelay`, and well before the next slot. Our choice. */
const TSCH_ACK_WITHIN_US = 2000;
const INDEX_OF = new Map(BYTE_PURPOSES.map((purpose, index) => [purpose, index]));

export class SetUpRecord implements Observer {
  /** The frames and airtime of set-up traffic. */
  frames = 0;
  airtimeUs = 0;
  /** Duration and residual of each alignment. */
  readonly alignmentS = new NumberColumn();
  readonly residuals = new NumberColumn();
  /** Duration of each network join. */
  readonly joinS = new NumberColumn();
  /** By index in {@link BYTE_PURPOSES}. */
  private readonly purposeBytes = new Float64Array(BYTE_PURPOSES.length);
  /** Per node: the purpose and the end of its last frame other than an ACK. */
  private readonly lastPurpose: FramePurpose[];
  private readonly lastEndUs: Float64Array;
  /** Per node: the size of its last measured frame, by which `bytesOnAir` counts copies too. */
  private readonly lastBytes: Float64Array;
  private readonly alignStartUs: Float64Array;
  private readonly joinStartUs: Float64Array;

  private readonly reader: PurposeReader;
  private usesTsch = false;
  /** Per node: 1 for an end device of a LoRa star. */
  private isDevice: ArrayLike<number> | undefined;
  private readonly warmupUs: number;

  /**
   * @param nodes node count, including gateways
   * @param protocol classifies its packets; with `drivesRadio` or `usesPhy`, frames have no network headers
   * @param warmupUs earlier frames are not counted; alignment and join times always are
   */
  constructor(nodes: number, protocol: PacketReaders = {}, warmupUs = 0) {
    this.warmupUs = warmupUs;
    this.reader = new PurposeReader(nodes, protocol);
    this.lastPurpose = new Array<FramePurpose>(nodes).fill("messages");
    this.lastEndUs = new Float64Array(nodes);
    this.lastBytes = new Float64Array(nodes);
    this.alignStartUs = new Float64Array(nodes).fill(NOT_BEGUN);
    this.joinStartUs = new Float64Array(nodes).fill(NOT_BEGUN);
  }

  begin(world: World): void {
    this.reader.followLayoutOf(world);
    const medium = world.spec.medium as { listening?: readonly { kind: string }[]; isDevice?: ArrayLike<number> };
    this.usesTsch = medium.listening?.some(({ kind }) => kind === "tsch") === true;
    this.isDevice = medium.isDevice;
  }

  /** The bytes of set-up traffic. */
  get bytes(): number {
    return this.bytesByPurpose.setUp;
  }

  /** The parts add up to `bytesOnAir`. */
  get bytesByPurpose(): Record<BytePurpose, number> {
    const entries = BYTE_PURPOSES.map((purpose, index) => [purpose, this.purposeBytes[index]]);
    return Object.fromEntries(entries);
  }

  frameOnAir(
    node: number,
    startUs: number,
    airtimeUs: number,
    onAirBytes: number,
    to: number,
    frame: Uint8Array,
  ): void {
    const isEmpty = frame.length === 0;
    const isAck = isEmpty && this.isAck(node, to, startUs);
    if (!isAck) {
      this.lastPurpose[node] = isEmpty ? "linkControl" : this.reader.read(node, to, frame);
      this.lastEndUs[node] = startUs + airtimeUs;
    }
    if (startUs < this.warmupUs) return;
    this.lastBytes[node] = onAirBytes;
    // An acknowledgement counts like the frame it acknowledges. That of a protocol's own MAC may name no receiver.
    const purpose = isAck && to < 0 ? "linkControl" : this.lastPurpose[isAck ? to : node];
    if (purpose !== "messages") {
      this.add(purpose, 1, onAirBytes, airtimeUs);
      return;
    }
    const payloadBytes = isAck ? 0 : this.reader.payloadBytes;
    this.add("payloads", 1, payloadBytes, 0);
    this.add("headers", 1, onAirBytes - payloadBytes, airtimeUs);
  }

  copiesOnAir(node: number, startUs: number, copies: number, airtimeUs: number): void {
    if (startUs < this.warmupUs) return;
    const purpose = this.lastPurpose[node];
    this.add(purpose === "messages" ? "copies" : purpose, copies, copies * this.lastBytes[node], airtimeUs);
  }

  noted(node: number, fact: Fact, atUs: number, amount?: number): void {
    if (fact === "aligning" && this.alignStartUs[node] === NOT_BEGUN) this.alignStartUs[node] = atUs;
    if (fact === "joining") this.joinStartUs[node] = atUs;
    if (fact === "joined") {
      this.joinS.push((atUs - this.joinStartUs[node]) / US_PER_S);
      this.joinStartUs[node] = NOT_BEGUN;
    }
    if (fact !== "aligned") return;
    if (amount !== undefined) this.residuals.push(amount);
    if (this.alignStartUs[node] !== NOT_BEGUN) this.alignmentS.push((atUs - this.alignStartUs[node]) / US_PER_S);
    this.alignStartUs[node] = NOT_BEGUN;
  }

  /** Devices still trying to join; `undefined` if none ever tried. */
  get unjoined(): number | undefined {
    const pending = sumBy(this.joinStartUs, (sinceUs) => (sinceUs === NOT_BEGUN ? 0 : 1));
    return pending === 0 && this.joinS.length === 0 ? undefined : pending;
  }

  /** Whether an empty frame is an ACK. TSCH's keep-alives and the uplinks that poll a LoRa gateway are empty too. */
  private isAck(node: number, to: number, startUs: number): boolean {
    if (!this.usesTsch) return this.isDevice?.[node] !== 1;
    const gapUs = startUs - this.lastEndUs[to];
    return gapUs >= 0 && gapUs <= TSCH_ACK_WITHIN_US;
  }

  private add(purpose: BytePurpose, frames: number, bytes: number, airtimeUs: number): void {
    this.purposeBytes[INDEX_OF.get(purpose)!] += bytes;
    if (purpose !== "setUp") return;
    this.frames += frames;
    this.airtimeUs += airtimeUs;
  }
}
