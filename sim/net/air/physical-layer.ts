/** Interface of a radio's physical layer (PHY). */
import type { SuccessTable } from "./success-table.ts";

/** Properties fixed by the standard or chip; currents belong to the board. Frame lengths include the MAC header and FCS. */
export interface PhysicalLayer {
  /** Carrier frequency, for free-space loss. */
  readonly frequencyHz: number;
  readonly longestFrameBytes: number;
  /** Airtime of a frame, including preamble and PHY header. */
  airtimeUs(frameBytes: number): number;
  /** Probability of receiving a frame at a given SNR, without interference. */
  chanceInNoise(frameBytes: number, signalToNoiseDb: number): number;
  /** Capture threshold: SIR against concurrent frames above which a receiver follows a frame. */
  readonly captureDb: number;
  /** Thermal noise in the channel bandwidth. */
  readonly thermalNoiseDbm: number;
  /** Sensitivity, by the data sheets' definition, of a receiver with a noise figure of 0 dB. */
  readonly idealSensitivityDbm: number;
}

/**
 * A PHY that treats interference as noise, so that each part of a frame survives according to its SINR. Used by {@link WirelessChannel}.
 */
export interface SinrPhy extends PhysicalLayer {
  /** Success probability of parts of a frame, by SINR. */
  readonly success: SuccessTable;
}

type Levels = Pick<PhysicalLayer, "thermalNoiseDbm" | "idealSensitivityDbm">;

/** Returns the noise floor of a receiver with this sensitivity. */
export function noiseFloorDbm(layer: Levels, sensitivityDbm: number): number {
  return layer.thermalNoiseDbm + noiseFigureDb(layer, sensitivityDbm);
}

/** Returns the noise figure of a receiver with this sensitivity. */
export function noiseFigureDb({ idealSensitivityDbm }: Levels, sensitivityDbm: number): number {
  return sensitivityDbm - idealSensitivityDbm;
}

/** Converts a level above a receiver's sensitivity to a level above its noise floor. */
export function aboveNoiseDb(layer: Levels, aboveSensitivityDb: number): number {
  return layer.idealSensitivityDbm - layer.thermalNoiseDbm + aboveSensitivityDb;
}
