/** LoRaWAN data rates, and conversion of mesh settings to a LoRaWAN network. */
import type { Values } from "../../../models/base/parameters.ts";
import type { NetworkServer } from "../radio-model.ts";
import { LORAWAN_DBM } from "./config.ts";
import { findPreset, type Preset, type PresetName, presetsByRegion } from "./presets.ts";
import { findBand, type RegionName, regions } from "./regions.ts";
import type { parameters } from "./settings.ts";
import type { LoraSpec } from "./spec.ts";

type Settings = Values<typeof parameters>;

/** The fastest data rate that devices take on channels of 125 kHz (LoRaMac-node, RegionEU868.h and RegionUS915.h). */
export const FASTEST = { eu868: "DR5", us915: "DR3" } as const satisfies {
  readonly [region in RegionName]: PresetName;
};

/** Whether a preset is a data rate of LoRaWAN. */
export function isLorawan(preset: PresetName): boolean {
  return preset.startsWith("DR");
}

/**
 * The LoRaWAN network server. Its devices sleep while mesh nodes always listen, which would dominate any comparison. Unless the scenario
 * asks for a mesh, all protocols therefore run on LoRaWAN devices, each at its fastest usable data rate, or at a written one.
 */
export const lorawanServer: NetworkServer<LoraSpec> = {
  mediumOf: (spec) => spec.lorawan?.() ?? spec,
  settingsFor: (raw, hasOtherProtocols) => {
    const region = raw.region === "us915" ? "us915" : "eu868";
    if (raw.preset !== undefined) return raw;
    if ((raw.spreadingFactor ?? raw.bandwidth) === undefined)
      return { adaptive: true, ...raw, preset: FASTEST[region] };
    // Alone, LoRaWAN finds this data rate itself, and falls back to ADR where that cannot work.
    const preset = hasOtherProtocols ? findDataRate(region, raw as Partial<Settings>) : undefined;
    return preset === undefined ? raw : { ...raw, preset };
  },
  isSelected: (raw) => isLorawan(String(raw.preset) as PresetName),
};

/** Maximum application payload in bytes, by spreading factor, for a bandwidth. */
export function payloadsByFactor(region: RegionName, bandwidthHz: number): ReadonlyMap<number, number> {
  const presets: readonly Preset[] = Object.values(presetsByRegion[region]);
  return new Map(
    presets.flatMap((preset) =>
      preset.payloadBytes !== undefined && preset.bandwidthHz === bandwidthHz
        ? [[preset.spreadingFactor, preset.payloadBytes] as const]
        : [],
    ),
  );
}

/** The region's data rate with this spreading factor, preferably at this bandwidth. */
function findDataRate(region: RegionName, { spreadingFactor, bandwidth }: Partial<Settings>): PresetName | undefined {
  const presets = Object.entries(presetsByRegion[region]) as [PresetName, Preset][];
  const rates = presets.filter(([name, preset]) => isLorawan(name) && preset.spreadingFactor === spreadingFactor);
  return (rates.find(([, { bandwidthHz }]) => bandwidthHz === bandwidth) ?? rates.at(0))?.[0];
}

/**
 * Converts mesh settings to LoRaWAN: at the data rate of `spreadingFactor` if the region has one, otherwise with ADR. Region, receivers and
 * transmit power are kept, the last up to the legal limit.
 */
export function toLorawanSettings(settings: Settings & { readonly isFactorForMeshOnly?: boolean }): Settings {
  const name = settings.region === "none" ? "eu868" : settings.region;
  const { bandwidthHz } = presetsByRegion[name].DR0;
  const allowedDbm =
    settings.region === "none"
      ? Number.POSITIVE_INFINITY
      : findBand(regions[name], regions[name].lorawanHz[0], bandwidthHz)!.maxDbm;
  const fixed = settings.isFactorForMeshOnly === true ? undefined : findDataRate(name, settings);
  const preset = fixed ?? FASTEST[name];
  const rate = findPreset(name, preset)!;
  return {
    ...settings,
    preset,
    adaptive: fixed === undefined || settings.adaptive,
    retries: 0,
    txPower: Math.min(settings.txPower ?? LORAWAN_DBM, allowedDbm),
    spreadingFactor: rate.spreadingFactor,
    bandwidth: rate.bandwidthHz,
    codingRate: rate.codingRate,
    preamble: rate.preambleSymbols,
    frequency: undefined,
    access: "aloha",
    overLimit: "wait",
    listening: "windows",
    dutyCycle: settings.dutyCycle === "none" ? "none" : "allowance",
  };
}
