/** Channel activity detection (CAD): detects LoRa chirps, even below the noise floor, where energy detection fails. */
import { type Modulation, symbolUs } from "./modulation.ts";

/**
 * CAD duration: two symbols of listening and half a symbol of processing (Semtech AN1200.48; Meshtastic, RadioInterface.cpp:
 * `computeSlotTimeMsec`).
 */
export const DETECTION_SYMBOLS = 2.5;
/**
 * From a clear CAD until others can detect the frame: a 30 km round trip, radio turnaround and firmware (Meshtastic, RadioInterface.cpp:
 * 0.2 + 0.4 + 7 ms).
 */
export const REACTION_US = 7600;

/** Duration of one CAD. */
export function detectionUs(modulation: Modulation): number {
  return DETECTION_SYMBOLS * symbolUs(modulation);
}

/** Back-off slot: the time that others need to detect a new frame. */
export function slotUs(modulation: Modulation): number {
  return detectionUs(modulation) + REACTION_US;
}

/** Sizes of the contention window, as powers of two slots (Meshtastic, RadioInterface.h: `CWmin`, `CWmax`). */
const WINDOW = { least: 3, most: 8 } as const;

/** Contention window exponent for a channel utilisation (Meshtastic, `getTxDelayMsec`). */
export function backoffExponentByUtilisation(channelUtilisation: number): number {
  return WINDOW.least + Math.floor((WINDOW.most - WINDOW.least) * Math.min(1, channelUtilisation));
}

/**
 * Contention window exponent when all neighbours may send at once, as in flooding. Our choice: about one slot per node, which avoids most
 * collisions with little delay.
 */
export function backoffExponentByNodes(nodes: number): number {
  return Math.min(WINDOW.most, Math.max(WINDOW.least, Math.ceil(log2(nodes))));
}

function log2(count: number): number {
  return 32 - Math.clz32(Math.max(0, count - 1));
}
