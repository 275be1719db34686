/** Board currents under LoRa mesh firmware, which may keep the processor awake in receive mode. */
import type { Board } from "./board.ts";

/**
 * Processor sleep mode. `none`: always awake. `phone`: awake and connected to a phone. `light`: asleep between frames, with the radio in
 * receive mode. `deep`: asleep only while the radio is off.
 */
export type ProcessorSleep = "none" | "phone" | "light" | "deep";

/**
 * Firmware assumed for LoRa mesh protocols that have none of their own. They have no measurements, and a sleeping processor would bias
 * comparisons in their favour. Our choice: the most widely used one.
 */
export const DEFAULT_MESH_FIRMWARE = { name: "meshtastic", sleepOf: (): ProcessorSleep => "none" } as const;

/**
 * Returns the board with a firmware's currents. The processor's extra current applies to both receiving and transmitting.
 * @returns the unchanged board if it has no figures for this firmware
 */
export function withFirmwareCurrents(board: Board, firmware: string, sleep: ProcessorSleep): Board {
  const { lora } = board.radios;
  const listening = lora?.firmwares?.[firmware];
  if (lora === undefined || listening === undefined) return board;
  const { awakeA, savingA, phoneA = awakeA } = listening;
  const receiveA = sleep === "light" ? savingA : sleep === "phone" ? phoneA : awakeA;
  const extraA = receiveA - lora.receiveA;
  const transmitA = lora.transmitA.map(([powerDbm, currentA]) => [powerDbm, currentA + extraA] as const);
  const sleepA = sleep === "deep" ? (listening.deepSleepA ?? board.sleepA) : board.sleepA;
  return { ...board, sleepA, radios: { ...board.radios, lora: { ...lora, receiveA, transmitA } } };
}
