/** One node's LoRa transceiver: its tuning, the detection of chirps, and signal levels. */

import { toDecibel } from "../../../../models/base/maths.ts";
import { NOISE_UNITS } from "../../../net/air/power-rows.ts";
import type { Phy, PhyConfig, PhyFrame } from "../../../phy.ts";
import { type AbortReason, type Activity, type BasePort, BaseTransceiver } from "../../base-transceiver.ts";
import type { LoraAir } from "../air.ts";
import { airtimeUs, MAX_PAYLOAD_BYTES } from "../airtime.ts";
import { symbolUs } from "../modulation.ts";
import { MODE } from "../receivers.ts";
import { type LoraTransmission, spectralShare } from "../transmission.ts";
import { channelOf, findUnsupported, haveSameChirps, type Tuning } from "./tuning.ts";

/** The longer of the SX126x's and the SX127x's (Meshtastic, RadioInterface.cpp: `computeSlotTimeMsec`). */
const TURNAROUND_US = 400;
/** Channel activity detection listens for this long (Semtech AN1200.48). */
const LISTENING_SYMBOLS = 2;

const ABORT_MODE = { "not-listening": MODE.asleep, "half-duplex": MODE.transmitting, "receiver-down": MODE.down };

const REMEDIES = {
  frequency: "Use 150000 to 960000 kHz",
  power: "Use from −9 dBm to the node's txPower, or raise radio.txPower",
  modulation: "Keep to the ranges in docs/models/radios.md#a-bare-lora-radio",
  addresses: "LoRa has no filter: check addresses in the MAC",
};

export interface LoraPort extends BasePort {
  readonly air: LoraAir;
  readonly bootTuning: Tuning;
}

export class LoraTransceiver extends BaseTransceiver<LoraPort> implements Phy {
  readonly radio = "lora";
  readonly maxFrameBytes = MAX_PAYLOAD_BYTES;
  tuning = this.port.bootTuning;
  /** The intact frame whose reception is ending. */
  arrival: PhyFrame | undefined = undefined;
  readonly turnaroundUs = TURNAROUND_US;
  protected readonly remedies = REMEDIES;
  /** Since when the demodulator has been searching for a preamble; `undefined` unless the receiver is on. */
  private searchUs: number | undefined = undefined;

  configure({ powerDbm, ...changes }: Partial<PhyConfig>): boolean {
    const given = Object.entries(changes).filter(([, value]) => value !== undefined);
    const tuning: Tuning = { ...this.tuning, ...Object.fromEntries(given) };
    if (!this.isFree()) return this.refuse("configure", "busy");
    const unsupported = findUnsupported({ ...tuning, powerDbm: powerDbm ?? 0 });
    if (unsupported !== undefined) return this.refuse("configure", unsupported);
    if (!this.setPower(powerDbm)) return this.refuse("configure", "power");
    if (this.isSensing()) this.measure();
    this.tune(tuning);
    this.refresh();
    if (this.isSensing()) this.measure();
    return true;
  }

  airtimeUs(frameBytes: number): number {
    return airtimeUs(this.tuning, frameBytes);
  }

  filter(): boolean {
    return this.refuse("filter", "addresses");
  }

  override powerUp(): void {
    super.powerUp();
    this.tune(this.port.bootTuning);
  }

  endReception(tx: LoraTransmission): void {
    this.hasReceivedSinceWakeUp = true;
    if (this.isSensing()) this.notice(tx);
    this.searchUs = this.port.parts.kernel.nowUs;
    this.refresh();
  }

  /** Adds the present to a measurement. The level rises only when a frame begins. */
  measure(): void {
    const { air } = this.port;
    const { frequencyKhz, bandwidthHz } = this.tuning;
    let units = air.noiseAt(this.node, bandwidthHz);
    for (const tx of air.active) {
      if (tx.isOver) continue;
      units += air.powerAt(tx, this.node) * spectralShare(tx, frequencyKhz, bandwidthHz);
      this.notice(tx);
    }
    this.peakDbm = Math.max(this.peakDbm, air.rows.noiseDbm[this.node] + toDecibel(units / NOISE_UNITS));
  }

  /** Adds a frame that is on the air, or has just ended, to a measurement. As on the SX126x, its payload is detected too. */
  notice(tx: LoraTransmission): void {
    this.sawPreamble ||= this.canHear(tx) && this.hasDetected(tx);
  }

  protected isReceiving(): boolean {
    return this.isLocked() || this.port.air.active.some((tx) => this.willLock(tx) && this.hasDetected(tx));
  }

  /** The medium locks receivers only near the end of a preamble, so one that began in the window must hold it open until then. */
  protected override isHeld(): boolean {
    const { air, parts } = this.port;
    const hasBegun = ({ startUs }: LoraTransmission) => startUs >= this.searchUs! && startUs < parts.kernel.nowUs;
    return this.isReceiving() || air.active.some((tx) => this.willLock(tx) && hasBegun(tx));
  }

  protected leaveAir(reason: AbortReason): void {
    this.searchUs = undefined;
    this.port.air.setMode(this.node, ABORT_MODE[reason]);
  }

  protected setActivity(activity: Activity): void {
    if (activity === "asleep") this.leaveAir("not-listening");
    if (activity !== "listening" || this.searchUs !== undefined) return;
    this.searchUs = this.port.parts.kernel.nowUs;
    this.port.air.setMode(this.node, MODE.listening);
  }

  protected beginMeasurement(isInstant: boolean): void {
    // A reading during a measurement does not restart it.
    if (!isInstant || !this.isSensing()) {
      this.peakDbm = Number.NEGATIVE_INFINITY;
      this.sawPreamble = false;
    }
    this.measure();
  }

  protected endMeasurement(): void {
    this.measure();
  }

  private tune(tuning: Tuning): void {
    const { receivers } = this.port.air;
    this.leaveAir("not-listening");
    this.tuning = tuning;
    receivers.spreadingFactor[this.node] = tuning.spreadingFactor;
    receivers.channel[this.node] = channelOf(tuning);
  }

  private isLocked(): boolean {
    return this.port.air.receivers.lockCount[this.node] > 0;
  }

  private willLock(tx: LoraTransmission): boolean {
    const { air, parts } = this.port;
    const isAhead = !tx.isOver && tx.lockUs >= parts.kernel.nowUs;
    return isAhead && tx.channel === air.receivers.channel[this.node] && this.canHear(tx);
  }

  private canHear(tx: LoraTransmission): boolean {
    const { air } = this.port;
    if (this.searchUs === undefined || tx.spreadingFactor !== this.tuning.spreadingFactor) return false;
    return haveSameChirps(tx.channel, air.receivers.channel[this.node]) && air.isAudible(tx, this.node);
  }

  /** Symbols are counted on the node's own clock, so that a measurement of exactly that many suffices. */
  private hasDetected({ startUs }: LoraTransmission): boolean {
    const { kernel, clocks } = this.port.parts;
    const neededUs = Math.round((LISTENING_SYMBOLS * symbolUs(this.tuning)) / clocks!.rate(this.node));
    return kernel.nowUs - Math.max(startUs, this.searchUs!) >= neededUs;
  }
}
