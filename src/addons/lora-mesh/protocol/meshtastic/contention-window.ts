/**
 * Meshtastic back-off: a random number of slots from a contention window that depends on role, SNR and channel utilisation.
 * Source: meshtastic/firmware v2.7.26 (commit 54e0d8d), src/mesh/RadioInterface.cpp and RadioInterface.h.
 */
import { US_PER_MS } from "../../../../../models/base/units.ts";

/** Channel activity detection takes 2.5 symbols (`computeSlotTimeMsec`); propagation, turnaround and processing the rest. */
const CAD_SYMBOLS = 2.5;
const TURNAROUND_US = 7600;
/** Bounds of the window exponent (`CWmin`, `CWmax`). */
const CW_MIN = 3;
const CW_MAX = 8;
/** SNR range that LoRa radios report, dB (`getCWsize`). */
const SNR_MIN_DB = -20;
const SNR_MAX_DB = 10;
/** Used without an SNR model, as on point-to-point links: mid-range. */
const UNKNOWN_SNR_DB = (SNR_MIN_DB + SNR_MAX_DB) / 2;
/** Time to build and parse a packet (`PROCESSING_TIME_MSEC`). */
const PROCESSING_US = 4_500_000;

/** Slot time for a symbol time, truncated to whole ms as in the firmware. */
export function slotUs(symbolUs: number): number {
  return Math.floor((CAD_SYMBOLS * symbolUs + TURNAROUND_US) / US_PER_MS) * US_PER_MS;
}

/** Window exponent for originated packets; grows with channel utilisation (0 to 1). */
function windowForUtilisation(utilisation: number): number {
  return CW_MIN + Math.floor(utilisation * (CW_MAX - CW_MIN));
}

/** Window exponent for relayed packets; smaller at low SNR, so that distant nodes relay first. */
function windowForSnr(signalToNoiseDb: number | undefined): number {
  const snrDb = Math.min(SNR_MAX_DB, Math.max(SNR_MIN_DB, Math.trunc(signalToNoiseDb ?? UNKNOWN_SNR_DB)));
  const fraction = (snrDb - SNR_MIN_DB) / (SNR_MAX_DB - SNR_MIN_DB);
  return CW_MIN + Math.floor(fraction * (CW_MAX - CW_MIN));
}

/**
 * Back-off before an originated packet, in slots.
 * @param draw in [0, 1)
 */
export function originBackoffSlots(utilisation: number, draw: number): number {
  return Math.floor(draw * (1 << windowForUtilisation(utilisation)));
}

/** Back-off before a relayed packet, in slots. Other roles wait out the routers' longest window. */
export function relayBackoffSlots(signalToNoiseDb: number | undefined, isEarly: boolean, draw: number): number {
  const window = windowForSnr(signalToNoiseDb);
  return isEarly ? Math.floor(draw * 2 * window) : 2 * CW_MAX + Math.floor(draw * (1 << window));
}

/** Slots after which all other nodes with this SNR have relayed. */
export function lateRelaySlots(signalToNoiseDb: number | undefined): number {
  return 2 * CW_MAX + (1 << windowForSnr(signalToNoiseDb));
}

/** Time to wait for an implicit ACK before retransmitting (`getRetransmissionMsec`). */
export function retransmissionTimeoutUs(airtimeUs: number, slot: number, utilisation: number): number {
  const slots = (1 << windowForUtilisation(utilisation)) + 2 * CW_MAX + (1 << Math.floor((CW_MAX + CW_MIN) / 2));
  return 2 * airtimeUs + slots * slot + PROCESSING_US;
}
