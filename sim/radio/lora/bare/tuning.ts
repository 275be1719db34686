/** The settings of a bare LoRa transceiver, and which of them a receiver must share with a frame. */

import type { PhyConfig } from "../../../phy.ts";
import { BANDWIDTHS_HZ } from "../modulation.ts";
import { parameters } from "../settings.ts";
import type { LoraSpec } from "../spec.ts";

export type Tuning = Required<Omit<PhyConfig, "powerDbm">>;

/** Of private networks; LoRaWAN has 0x34 (Semtech's SX1276 driver, sx1276.h: LORA_MAC_PRIVATE_SYNCWORD). */
const PRIVATE_SYNC_WORD = 0x12;
const SYNC_WORD_BITS = 8;
const BANDWIDTH_BITS = 3;

export function bootTuning({ modulation, channels }: LoraSpec): Tuning {
  const frequencyKhz = Math.round(channels[0].frequencyHz / 1000);
  return { ...modulation, frequencyKhz, syncWord: PRIVATE_SYNC_WORD, isIqInverted: false };
}

type Range = { readonly minimum?: number | undefined; readonly maximum?: number | undefined };

/** Names a part that is outside the ranges that a scenario may set. */
export function findUnsupported(config: Required<PhyConfig>): "frequency" | "power" | "modulation" | undefined {
  const isIn = (value: number, { minimum = 0, maximum = 0 }: Range, scale = 1) =>
    Number.isInteger(value) && value * scale >= minimum && value * scale <= maximum;
  if (!isIn(config.frequencyKhz, parameters.frequency, 1000)) return "frequency";
  if (!isIn(Math.floor(config.powerDbm), parameters.txPower)) return "power";
  const hasModulation =
    isIn(config.spreadingFactor, parameters.spreadingFactor) &&
    isIn(config.codingRate, parameters.codingRate) &&
    isIn(config.preambleSymbols, parameters.preamble) &&
    isIn(config.syncWord, { maximum: (1 << SYNC_WORD_BITS) - 1 }) &&
    BANDWIDTHS_HZ.includes(config.bandwidthHz);
  return hasModulation ? undefined : "modulation";
}

/**
 * Packs into 32 bits what must match besides the spreading factor. The coding rate is in each frame's header, and any preamble is accepted.
 */
export function channelOf({ frequencyKhz, bandwidthHz, isIqInverted, syncWord }: Tuning): number {
  const band = (frequencyKhz << BANDWIDTH_BITS) | BANDWIDTHS_HZ.indexOf(bandwidthHz);
  return (((band << 1) | Number(isIqInverted)) << SYNC_WORD_BITS) | syncWord;
}

/** Whether two channels differ at most in the sync word, which follows the preamble. */
export function haveSameChirps(tuning: number, other: number): boolean {
  return tuning >> SYNC_WORD_BITS === other >> SYNC_WORD_BITS;
}
