/** LoRa modulation parameters, which sender and receiver must share. */
import { US_PER_S } from "../../../models/base/units.ts";

export interface Modulation {
  /** 5 to 12: a symbol is one of 2^SF chirps, and takes 2^SF / bandwidth. */
  readonly spreadingFactor: number;
  readonly bandwidthHz: number;
  /** 5 to 8: coded bits per four data bits. */
  readonly codingRate: number;
  /** Programmed preamble length; the radio adds the synchronisation symbols. */
  readonly preambleSymbols: number;
}

/** Range of spreading factors (Semtech's SX126x driver, `sx126x_lora_sf_t`); the SX127x start at 6. */
export const SPREADING_FACTORS = { least: 5, most: 12 } as const;
/** The bandwidths of the SX126x at which a symbol lasts whole µs, Hz (Semtech's SX126x driver, `sx126x_get_lora_bw_in_hz`). */
export const BANDWIDTHS_HZ: readonly number[] = [31_250, 62_500, 125_000, 250_000, 500_000];

/** Duration of one symbol. */
export function symbolUs({ spreadingFactor, bandwidthHz }: Modulation): number {
  return ((1 << spreadingFactor) * US_PER_S) / bandwidthHz;
}
