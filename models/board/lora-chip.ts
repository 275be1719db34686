/** LoRa transceivers (SX1262, SX1276) and the boards built on them: Heltec V3, RAK4631 and T-Beam. */
import type { LoraFigures } from "./board.ts";

/** Currents of the transceiver alone, A. */
export interface LoraChip extends LoraFigures {
  /** Sleep with configuration retained. */
  readonly sleepA: number;
}

/**
 * Semtech SX1262 at 3.3 V with its DC/DC converter on, receiving in boosted mode as Meshtastic and MeshCore do.
 * Transmit currents are from Semtech's driver for the high-power amplifier. The data sheet's 45 mA at +14 dBm needs an amplifier configured
 * and matched for that power, which these boards lack.
 * The CAD current is unpublished; the receive current is used, since CAD is mostly reception. A warm start to standby with the crystal on
 * was measured at 340 µs.
 */
export const sx1262: LoraChip = {
  chip: "SX1262",
  sleepA: 600e-9,
  standbyA: 0.8e-3,
  receiveA: 5.3e-3,
  detectA: 5.3e-3,
  transmitA: [
    [-9, 24e-3],
    [0, 40.6e-3],
    [5, 54.1e-3],
    [8, 63.5e-3],
    [10, 70.5e-3],
    [12, 78.4e-3],
    [14, 89.3e-3],
    [17, 95.4e-3],
    [20, 103.8e-3],
    [22, 117.9e-3],
  ],
  wakeUs: 340,
};

export const SX1262_SOURCE =
  "Semtech SX1261/2 data sheet, tables 3-5 and 3-6; Semtech LoRa Basics Modem, ral_sx126x_bsp.c (transmit currents)";

/**
 * Semtech SX1276 on the PA_BOOST output, as on +20 dBm boards. The data sheet lists two power levels; lower levels are assumed to draw the
 * +17 dBm current.
 * CAD spends half of its time receiving and half processing (10.8 and 5.6 mA at 125 kHz in the data sheet of the SX1272, which has the same
 * modem).
 */
export const sx1276: LoraChip = {
  chip: "SX1276",
  sleepA: 200e-9,
  standbyA: 1.6e-3,
  receiveA: 12e-3,
  detectA: 8.2e-3,
  transmitA: [
    [17, 87e-3],
    [20, 120e-3],
  ],
  wakeUs: 1000,
};

export const SX1276_SOURCE =
  "Semtech SX1276 data sheet, table 6; Semtech SX1276Lib, sx1276.h (RADIO_WAKEUP_TIME); Semtech SX1272 data sheet, table 16 (channel activity detection)";

/**
 * Converts transceiver currents to whole-board currents.
 * @param restA sleep current of the rest of the board
 */
export function addBoardCurrent({ sleepA: _, ...chip }: LoraChip, restA: number): LoraFigures {
  return {
    ...chip,
    standbyA: sumA(chip.standbyA, restA),
    receiveA: sumA(chip.receiveA, restA),
    detectA: sumA(chip.detectA, restA),
    transmitA: chip.transmitA.map(([powerDbm, currentA]) => [powerDbm, sumA(currentA, restA)]),
  };
}

/** Sums currents, rounded to 1 nA (the resolution of all inputs). */
export function sumA(...currents: readonly number[]): number {
  return Math.round(currents.reduce((sum, currentA) => sum + currentA, 0) * 1e9) / 1e9;
}
