/**
 * Timing of LoRaWAN's two receive windows (RX1, RX2) after each class A uplink.
 * A window covers six preamble symbols despite a 10 ms timing error (LoRaMac-node, RegionCommon.c: `RegionCommonComputeRxWindowParameters`;
 * MinRxSymbols and SystemMaxRxError).
 */

import type { FirstWindow, SecondWindow } from "./regions.ts";

/** LoRaWAN downlink parameters. */
export interface DownlinkConfig {
  /** `A`: devices listen only in RX1 and RX2. `C`: always, with RX2 parameters. */
  readonly deviceClass: "A" | "C";
  /** Channels that a device uses before joining. Default: all. */
  readonly joinChannels?: number;
  readonly first: FirstWindow;
  readonly second: SecondWindow & { readonly band: number };
}

const MIN_RX_SYMBOLS = 6;
const PREAMBLE_SYMBOLS = 8;
const MAX_RX_ERROR_US = 10_000;

/** A receive window, relative to the start of the downlink. */
export interface ReceiveWindow {
  readonly opensAfterUs: number;
  readonly lengthUs: number;
}

/** The receive window for a symbol duration. */
export function receiveWindow(symbolUs: number): ReceiveWindow {
  const symbols = Math.ceil(2 * MIN_RX_SYMBOLS - PREAMBLE_SYMBOLS + (2 * MAX_RX_ERROR_US) / symbolUs);
  const lengthUs = Math.max(symbols, MIN_RX_SYMBOLS) * symbolUs;
  return { opensAfterUs: Math.floor((PREAMBLE_SYMBOLS / 2) * symbolUs - lengthUs / 2), lengthUs: Math.ceil(lengthUs) };
}
