/** Named LoRa presets of Meshtastic, MeshCore and LoRaWAN. */
import type { Modulation } from "./modulation.ts";
import type { RegionName } from "./regions.ts";

/** Modulation and network type of a preset. */
export interface Preset extends Modulation {
  readonly network: "mesh" | "lorawan";
  /** Maximum LoRaWAN application payload. Default: the limit of a LoRa frame. */
  readonly payloadBytes?: number;
}

const KHZ = 1000;

/** Meshtastic's preamble is longer than usual, so that receivers may sleep longer (RadioInterface.h). */
const MESH_PREAMBLE = 16;
/** LoRaWAN Regional Parameters, 2.4.1 and 2.5.1. */
const LORAWAN_PREAMBLE = 8;

function mesh(spreadingFactor: number, bandwidthKhz: number, codingRate: number): Preset {
  const bandwidthHz = bandwidthKhz * KHZ;
  return { network: "mesh", spreadingFactor, bandwidthHz, codingRate, preambleSymbols: MESH_PREAMBLE };
}

/** MeshCore's preamble is longer still where symbols are short (RadioLibWrappers.h, 1.17: `preambleLengthForSF`). */
const MESHCORE_PREAMBLE = { spreadingFactorMost: 8, symbols: 32 } as const;

function meshcore(spreadingFactor: number, codingRate: number): Preset {
  const preset = mesh(spreadingFactor, 62.5, codingRate);
  const isLong = spreadingFactor <= MESHCORE_PREAMBLE.spreadingFactorMost;
  return isLong ? { ...preset, preambleSymbols: MESHCORE_PREAMBLE.symbols } : preset;
}

function lorawan(spreadingFactor: number, bandwidthKhz: number, payloadBytes: number): Preset {
  return {
    ...mesh(spreadingFactor, bandwidthKhz, 5),
    network: "lorawan",
    preambleSymbols: LORAWAN_PREAMBLE,
    payloadBytes,
  };
}

/** Meshtastic, MeshRadio.h: `modemPresetToParams`. */
const meshtastic = {
  ShortTurbo: mesh(7, 500, 5),
  ShortFast: mesh(7, 250, 5),
  ShortSlow: mesh(8, 250, 5),
  MediumFast: mesh(9, 250, 5),
  MediumSlow: mesh(10, 250, 5),
  LongTurbo: mesh(11, 500, 8),
  LongFast: mesh(11, 250, 5),
  LongModerate: mesh(11, 125, 8),
  LongSlow: mesh(12, 125, 8),
} as const;

/**
 * By region, where that makes a difference. MeshCore: its documentation, faq.md, 2.3 (USA); ZephCore, LoRaConfig (Europe).
 * LoRaWAN: LoRaMac-node, RegionEU868.h and RegionUS915.h (uplinks; `MaxPayloadOfDatarate`).
 */
export const presetsByRegion = {
  eu868: {
    ...meshtastic,
    MeshCore: meshcore(8, 8),
    DR0: lorawan(12, 125, 51),
    DR1: lorawan(11, 125, 51),
    DR2: lorawan(10, 125, 51),
    DR3: lorawan(9, 125, 115),
    DR4: lorawan(8, 125, 242),
    DR5: lorawan(7, 125, 242),
  },
  us915: {
    ...meshtastic,
    MeshCore: meshcore(7, 5),
    DR0: lorawan(10, 125, 11),
    DR1: lorawan(9, 125, 53),
    DR2: lorawan(8, 125, 125),
    DR3: lorawan(7, 125, 242),
    DR4: lorawan(8, 500, 242),
  },
} as const satisfies { readonly [region in RegionName]: { readonly [name: string]: Preset } };

/** The names of all presets, the fastest of each kind first. */
export const PRESET_NAMES = [
  "ShortTurbo",
  "ShortFast",
  "ShortSlow",
  "MediumFast",
  "MediumSlow",
  "LongTurbo",
  "LongFast",
  "LongModerate",
  "LongSlow",
  "MeshCore",
  "DR5",
  "DR4",
  "DR3",
  "DR2",
  "DR1",
  "DR0",
] as const;
export type PresetName = (typeof PRESET_NAMES)[number];

/** Looks up a preset; `undefined` if the region lacks it. */
export function findPreset(region: RegionName, name: PresetName): Preset | undefined {
  const presets: { readonly [name in PresetName]?: Preset } = presetsByRegion[region];
  return presets[name];
}
