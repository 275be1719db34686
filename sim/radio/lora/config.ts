/** Resolves LoRa settings into a full configuration, with defaults from the preset and the region. */

import type { Values } from "../../../models/base/parameters.ts";
import { US_PER_MS } from "../../../models/base/units.ts";
import { type Board, boardRadio } from "../../../models/board/board.ts";
import { RadioError } from "../radio-site.ts";
import { airtimeUs, MAX_PAYLOAD_BYTES } from "./airtime.ts";
import type { DownlinkConfig } from "./class-a-timing.ts";
import type { DutyRule } from "./duty-cycle.ts";
import { BANDWIDTHS_HZ, type Modulation } from "./modulation.ts";
import { findPreset, type Preset, presetsByRegion } from "./presets.ts";
import { findBand, type Region, regions, type SubBand } from "./regions.ts";
import { GATEWAY_DEMODULATORS, LORAWAN_HEADER_BYTES, MESH_HEADER_BYTES, type parameters } from "./settings.ts";

type Settings = Values<typeof parameters>;

/** Resolved configuration of a LoRa network. */
export interface LoraConfig {
  readonly network: Preset["network"];
  readonly modulation: Modulation;
  /** Channel frequencies and their band indices; with region `none`, all share one unlimited band. */
  readonly channelsHz: readonly number[];
  readonly channelBands: readonly number[];
  /** Permitted duty cycle per band. */
  readonly dutyCycles: readonly number[];
  readonly dutyRule: DutyRule;
  /** Highest power allowed on all channels. */
  readonly maxDbm: number;
  readonly waitsForBudget: boolean;
  readonly access: "aloha" | "cad";
  /** LoRaWAN only. */
  readonly downlink: DownlinkConfig | undefined;
  /** How many frames a gateway can receive at once. */
  readonly gatewayDemodulators: number;
  readonly headerBytes: number;
  /** Header plus payload. */
  readonly longestFrameBytes: number;
}

const NO_LIMIT: SubBand = { fromHz: 0, toHz: Number.POSITIVE_INFINITY, share: 1, maxDbm: Number.POSITIVE_INFINITY };
const KHZ = 1000;
/** From this bandwidth on, frequency hopping is not required (47 CFR 15.247 (a)(2)). */
const WIDE_HZ = 500_000;
const MHZ = 1e6;

/**
 * Resolves the settings.
 * @throws RadioError if the region lacks the preset or forbids the settings
 */
export function resolveLoraConfig(settings: Settings): LoraConfig {
  const { region: name } = settings;
  const regionName = name === "none" ? "eu868" : name;
  const region: Region = regions[regionName];
  const preset = findPreset(regionName, settings.preset);
  if (preset === undefined) {
    const choices = Object.keys(presetsByRegion[regionName]).join(", ");
    throw new RadioError(["preset"], `${settings.preset} in ${regionName}`, `one of ${choices}`);
  }
  const modulation = resolveModulation(settings, preset);
  const isMesh = preset.network === "mesh";
  if (isMesh && settings.listening === "windows") {
    const hint = "use a LoRaWAN preset, such as DR3";
    throw new RadioError(["listening"], "windows in a mesh", "always-on, since nodes relay for others", hint);
  }
  if (!isMesh && settings.retries > 0) {
    const hint = "set confirmed: true on the lorawan protocol";
    const found = `${settings.retries} in LoRaWAN`;
    throw new RadioError(["retries"], found, "0, since its network server acknowledges", hint);
  }
  const usualHz = isMesh ? [region.meshHz] : region.lorawanHz;
  const channelsHz = settings.frequency === undefined ? usualHz : [settings.frequency];
  const bands = channelsHz.map((hertz) =>
    name === "none" ? NO_LIMIT : requireBand(region, hertz, modulation, settings),
  );
  const { secondWindow: rx2 } = region;
  const rx2Band = name === "none" ? NO_LIMIT : findBand(region, rx2.frequencyHz, rx2.bandwidthHz)!;
  const distinct = [...new Set(isMesh ? bands : [...bands, rx2Band])];
  const headerBytes = isMesh ? MESH_HEADER_BYTES : LORAWAN_HEADER_BYTES;
  const longestFrameBytes = preset.payloadBytes === undefined ? MAX_PAYLOAD_BYTES : preset.payloadBytes + headerBytes;
  if (!isMesh && name !== "none") checkDwell(region, modulation, longestFrameBytes);
  return {
    network: preset.network,
    modulation,
    channelsHz,
    channelBands: bands.map((band) => distinct.indexOf(band)),
    dutyCycles: distinct.map(({ share }) => share),
    maxDbm: Math.min(...bands.map(({ maxDbm }) => maxDbm)),
    dutyRule: settings.dutyCycle ?? (isMesh ? "hour" : "allowance"),
    waitsForBudget: (settings.overLimit ?? (isMesh ? "drop" : "wait")) === "wait",
    access: settings.access ?? (isMesh ? "cad" : "aloha"),
    downlink: isMesh
      ? undefined
      : {
          deviceClass: settings.listening === "always-on" ? "C" : "A",
          joinChannels: region.joinChannels,
          first: region.firstWindow,
          second: { ...rx2, band: distinct.indexOf(rx2Band) },
        },
    gatewayDemodulators: isMesh ? 1 : GATEWAY_DEMODULATORS,
    headerBytes,
    longestFrameBytes,
  };
}

/** Presets respect the dwell time, but overrides may not. */
function checkDwell({ dwellUs }: Region, modulation: Modulation, frameBytes: number): void {
  if (dwellUs === undefined || modulation.bandwidthHz >= WIDE_HZ) return;
  const durationUs = airtimeUs(modulation, frameBytes);
  if (durationUs <= dwellUs) return;
  const { spreadingFactor } = modulation;
  throw new RadioError(
    ["spreadingFactor"],
    `${spreadingFactor}, at which ${frameBytes} bytes last ${Math.round(durationUs / US_PER_MS)} ms`,
    `frames of at most ${dwellUs / US_PER_MS} ms, the region's limit on narrow channels`,
    "use an unmodified preset, or write region: none",
  );
}

function resolveModulation(settings: Settings, preset: Preset): Modulation {
  const { spreadingFactor, bandwidth, codingRate, preamble } = settings;
  if (bandwidth !== undefined && !BANDWIDTHS_HZ.includes(bandwidth)) {
    const choices = BANDWIDTHS_HZ.map((hertz) => hertz / KHZ).join(", ");
    throw new RadioError(["bandwidth"], `${bandwidth / KHZ} kHz`, `one of ${choices} kHz`);
  }
  return {
    spreadingFactor: spreadingFactor ?? preset.spreadingFactor,
    bandwidthHz: bandwidth ?? preset.bandwidthHz,
    codingRate: codingRate ?? preset.codingRate,
    preambleSymbols: preamble ?? preset.preambleSymbols,
  };
}

function requireBand(region: Region, hertz: number, { bandwidthHz }: Modulation, settings: Settings): SubBand {
  const band = findBand(region, hertz, bandwidthHz);
  const channel = `${bandwidthHz / KHZ} kHz around ${hertz / MHZ} MHz`;
  if (band === undefined) {
    const bands = region.bands.map(({ fromHz, toHz }) => `${fromHz / MHZ} to ${toHz / MHZ}`).join(", ");
    const hint = "use a narrower preset or another frequency, or write region: none";
    throw new RadioError(
      [settings.frequency === undefined ? "preset" : "frequency"],
      `${channel}, which no band of ${settings.region} holds`,
      `a channel within ${bands} MHz`,
      hint,
    );
  }
  if (settings.txPower === undefined || settings.txPower <= band.maxDbm) return band;
  throw new RadioError(
    ["txPower"],
    `${settings.txPower} dBm`,
    `at most ${band.maxDbm} dBm, which ${settings.region} allows on ${channel}`,
    "lower the power, or write region: none",
  );
}

/** Default LoRaWAN power. ETSI EN 300 220-2 allows 25 mW in all bands. */
export const LORAWAN_DBM = 14;

/**
 * Default transmit power. Meshes use the maximum that region and radio allow (Meshtastic 2.7, RadioInterface.cpp: `limitPower`; MeshCore
 * 1.17 uses each board's maximum, `LORA_TX_POWER`). All nodes use the same power, so the weakest board sets it.
 * @param boards of all nodes, each with a LoRa radio
 */
export function defaultPowerDbm({ network, maxDbm }: LoraConfig, boards: readonly Board[]): number {
  if (network === "lorawan") return LORAWAN_DBM;
  let powerDbm = maxDbm;
  for (const board of new Set(boards)) {
    const { transmitA } = boardRadio(board, "lora");
    powerDbm = Math.min(powerDbm, transmitA[transmitA.length - 1][0]);
  }
  return powerDbm;
}
