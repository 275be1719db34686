/** Charge needed to wake a sleeping board's IEEE 802.15.4 radio. */

import { US_PER_S } from "../../../models/base/units.ts";
import { type Board, boardRadio } from "../../../models/board/board.ts";

/** A channel check is two clear-channel assessments (A. Dunkels, SICS T2011:13). */
const CCAS_PER_CHECK = 2;

/** CPU time of a TSCH slot in which the radio stays off, measured on a CC2538 (G. Daneels et al., Sensors 18(2), 2018: SleepStart). */
export const UNUSED_CELL_US = 57;

/**
 * A TSCH receiver is turned on this long before each window (Contiki-NG: RADIO_DELAY_BEFORE_RX in nrf52840-def.h and cc2538-def.h). That
 * time is reserved for its start, so it adds no tolerance for drift.
 */
export const EARLY_START_US = 250;

/** Receiver on-time of an idle channel check. ContikiMAC assesses the channel as soon as the radio is ready, so it has no early start. */
export function checkOnUs(board: Board): number {
  const { rampUpUs, assessmentUs } = boardRadio(board, "ieee802154");
  return CCAS_PER_CHECK * (rampUpUs + assessmentUs);
}

/** Charge of an idle channel check, above sleep: crystal start-up, the CCAs, the pause between them with the crystal on, and CPU time. */
export function checkC(board: Board, pauseUs: number, receiverOnUs: number = checkOnUs(board)): number {
  const { sleepA, cpuA } = board;
  const { crystalA, receiveA, crystalStartUs, assessmentWorkUs } = boardRadio(board, "ieee802154");
  const crystalUs = crystalStartUs + pauseUs;
  const workUs = CCAS_PER_CHECK * assessmentWorkUs;
  return (crystalUs * (crystalA - sleepA) + receiverOnUs * (receiveA - sleepA) + workUs * (cpuA - sleepA)) / US_PER_S;
}

/**
 * Charge of an empty TSCH cell, above sleep. The radio ramps up during its early start. We have no measurement of the cell's CPU time, so
 * it takes that of a channel check.
 */
export function emptyCellC(board: Board, windowUs: number): number {
  return checkC(board, 0, Math.max(EARLY_START_US, boardRadio(board, "ieee802154").rampUpUs) + windowUs);
}

/** Charge of an empty CSL window, above sleep. It takes a frame's CPU time, which is fitted to Nordic's measurement of such a window. */
export function emptyWindowC(board: Board, receiverOnUs: number): number {
  return frameWakeC(board, 0) + (receiverOnUs * (boardRadio(board, "ieee802154").receiveA - board.sleepA)) / US_PER_S;
}

/**
 * Charge of waking for a frame, above sleep: crystal start-up, ramp-up and CPU time. Excludes listening and transmitting.
 * @param backoffUs how long the crystal runs before the CCA
 */
export function frameWakeC(board: Board, backoffUs: number): number {
  const { sleepA, cpuA } = board;
  const { crystalA, receiveA, rampUpUs, frameWorkUs, crystalStartUs } = boardRadio(board, "ieee802154");
  const crystalUs = crystalStartUs + backoffUs;
  return (crystalUs * (crystalA - sleepA) + rampUpUs * (receiveA - sleepA) + frameWorkUs * (cpuA - sleepA)) / US_PER_S;
}
