/** A LoRa transmission: its parameters, timing and locked receivers. */
import { airtimeUs } from "./airtime.ts";
import type { Modulation } from "./modulation.ts";

/** Radio parameters of one transmission. */
export interface LoraTxParameters {
  readonly spreadingFactor: number;
  readonly bandwidthHz: number;
  /** Receivers must be tuned to the same number. */
  readonly channel: number;
  /** LoRaWAN downlinks use inverted chirps, so gateways do not receive each other, nor do devices. */
  readonly isDownlink: boolean;
  /** Transmit power, relative to that of the rows. Only a LoRaWAN gateway's exceeds 1. Default: 1. */
  readonly strength?: number;
  /** If set, frames interfere where their spectra overlap, rather than where their channels are equal. */
  readonly frequencyKhz?: number;
  /** Default: the network's. */
  readonly preambleSymbols?: number;
}

/** Time on air, µs. Downlinks carry no payload CRC (LoRaMac-node v4.7.0, RegionEU868.c: `RegionEU868RxConfig` turns `crcOn` off). */
export function transmissionUs(modulation: Modulation, params: LoraTxParameters, bytes: number): number {
  return airtimeUs({ ...modulation, ...params }, bytes, { hasChecksum: !params.isDownlink });
}

/** The fraction of a frame's power that falls into a receiver's band. A chirp's spectrum is taken as flat, and filters as ideal. */
export function spectralShare(tx: LoraTransmission, frequencyKhz: number, bandwidthHz: number): number {
  const overlapHz = (tx.bandwidthHz + bandwidthHz) / 2 - 1000 * Math.abs(tx.frequencyKhz - frequencyKhz);
  return Math.max(0, Math.min(overlapHz, bandwidthHz, tx.bandwidthHz)) / tx.bandwidthHz;
}

const NONE: Int32Array = new Int32Array(0);
const NO_POWERS: Float64Array = new Float64Array(0);

export class LoraTransmission implements LoraTxParameters {
  transmitter = -1;
  /** The destination, or −1 for broadcast. */
  to = -1;
  /** Index of the frame in the sender's pool. */
  frame = -1;
  spreadingFactor = 0;
  bandwidthHz = 0;
  channel = 0;
  isDownlink = false;
  strength = 0.5;
  /** 0 if channels are only numbered. */
  frequencyKhz = 0;
  startUs = 0.5;
  /** Last moment that leaves enough preamble to lock on. */
  lockUs = 0.5;
  endUs = 0.5;
  isOver = true;
  /** Links to the locked receivers, and each receiver's epoch at lock time. */
  links: Int32Array = NONE;
  epochs: Int32Array = NONE;
  /** This frame's power at each of them, at full transmit power. */
  powers: Float64Array = NO_POWERS;
  lockedCount = 0;
}

/** Pool of the transmissions that are on the air or overlap one that is. Allocation-free once warm. */
export class LoraTransmissionPool {
  /** In order of start time. */
  readonly active: LoraTransmission[] = [];
  private readonly free: LoraTransmission[] = [];

  /**
   * Returns a transmission to fill in.
   * @param receivers maximum number of locked receivers
   */
  allocate(receivers: number): LoraTransmission {
    const tx = this.free.pop() ?? new LoraTransmission();
    if (tx.links.length < receivers) {
      tx.links = new Int32Array(receivers);
      tx.epochs = new Int32Array(receivers);
      tx.powers = new Float64Array(receivers);
    }
    tx.lockedCount = 0;
    tx.isOver = false;
    this.active.push(tx);
    return tx;
  }

  /** Recycles finished transmissions that overlap no ongoing one. */
  prune(): void {
    const { active, free } = this;
    let firstUs = Number.POSITIVE_INFINITY;
    for (let i = 0; i < active.length; i++) if (!active[i].isOver) firstUs = Math.min(firstUs, active[i].startUs);
    let count = 0;
    for (let i = 0; i < active.length; i++) {
      const tx = active[i];
      if (tx.isOver && tx.endUs <= firstUs) free.push(tx);
      else active[count++] = tx;
    }
    active.length = count;
  }
}
