/**
 * Regional limits on licence-free LoRa: bands, duty cycle and power.
 * Europe: EN 300 220-2, annex B, and ERC Recommendation 70-03, annex 1; the duty cycle applies to any hour ("T_obs is a continuous one hour
 * period"). United States: 47 CFR 15.247.
 */

/** A sub-band with its own limits. */
export interface SubBand {
  readonly fromHz: number;
  readonly toHz: number;
  /** Maximum duty cycle of one device over any hour. */
  readonly share: number;
  /** Maximum power: ERP in Europe, conducted in the United States. */
  readonly maxDbm: number;
}

/** How gateways send in one of LoRaWAN's receive windows. */
export interface DownlinkWindow {
  readonly bandwidthHz: number;
  /**
   * ChirpStack 4.20, lrwn/src/region: `get_downlink_tx_power_eirp`, less the 2 dB by which a device's 14 dBm is 16 dBm EIRP in Europe.
   */
  readonly powerDbm: number;
  /** Maximum application payload, by spreading factor (LoRaMac-node, RegionEU868.h and RegionUS915.h: `MaxPayloadOfDatarate`). */
  readonly payloadBytes: { readonly [spreadingFactor: number]: number };
}

/** RX1, which has the uplink's spreading factor. */
export interface FirstWindow extends DownlinkWindow {
  /** By uplink channel (LoRaMac-node, RegionUS915.h: FIRST_RX1_CHANNEL, STEPWIDTH_RX1_CHANNEL). Default: the uplink's. */
  readonly frequenciesHz?: readonly number[];
  /** The spreading factor that answers an uplink of 500 kHz (LoRaMac-node, RegionUS915.h: DatarateOffsetsUS915, from DR4 to DR13). */
  readonly factorAfterWide?: number;
}

/** RX2. */
export interface SecondWindow extends DownlinkWindow {
  readonly frequencyHz: number;
  readonly spreadingFactor: number;
  /** The spreading factor after joining, for network servers that change it. */
  readonly joinedFactors?: { readonly [server: string]: number };
}

export interface Region {
  readonly summary: string;
  readonly source: string;
  readonly bands: readonly SubBand[];
  /** Maximum dwell time on a narrow hopping channel, if limited. */
  readonly dwellUs?: number;
  /**
   * The eight LoRaWAN channels that The Things Stack assigns at join (TheThingsNetwork/lorawan-frequency-plans: EU_863_870 and
   * US_902_928_FSB_2).
   */
  readonly lorawanHz: readonly number[];
  /**
   * Before joining, a device uses the first n of these (LoRaMac-node, RegionEU868.h: JOIN_CHANNELS). US devices are assumed to be
   * configured with the network's eight; unconfigured ones would try 64.
   */
  readonly joinChannels: number;
  /**
   * The least power that ADR commands. TXPower counts down from the region's maximum, in steps of 2 dB (LoRaMac-node, RegionCommon.c:
   * `RegionCommonComputeTxPower`; RegionEU868.h and RegionUS915.h: MIN_TX_POWER).
   */
  readonly weakestDbm: number;
  readonly firstWindow: FirstWindow;
  readonly secondWindow: SecondWindow;
  /**
   * Join requests out of 20 sent at each data rate (Lora-net/SWL2001 v4.8.0, region_eu_868_defs.h: JOIN_DR_DISTRIBUTION_EU_868). Default:
   * all at the slowest. In the United States half of them use a 500 kHz channel, which is not modelled.
   */
  readonly joinShares?: readonly number[];
  /** The default channel of LoRa meshes, Hz. */
  readonly meshHz: number;
}

const MHZ = 1e6;

/** Observation period of the duty cycle (ERC Recommendation 70-03). */
export const OBSERVATION_US = 3_600_000_000;

const EU868_DOWNLINK_BYTES = { 7: 242, 8: 242, 9: 115, 10: 51, 11: 51, 12: 51 } as const;
const US915_DOWNLINK_BYTES = { 7: 242, 8: 242, 9: 242, 10: 242, 11: 129, 12: 53 } as const;

export const regions = {
  eu868: {
    summary: "Europe, 863 to 870 MHz: duty cycle of 0.1 to 10 % per device in any hour",
    source:
      "ETSI EN 300 220-2, annex B; ERC Recommendation 70-03, annex 1; LoRaMac-node, RegionEU868.h; Meshtastic, " +
      "RadioInterface.cpp: EU_868",
    bands: [
      { fromHz: 863 * MHZ, toHz: 865 * MHZ, share: 0.001, maxDbm: 14 },
      { fromHz: 865 * MHZ, toHz: 868 * MHZ, share: 0.01, maxDbm: 14 },
      { fromHz: 868 * MHZ, toHz: 868.6 * MHZ, share: 0.01, maxDbm: 14 },
      { fromHz: 868.7 * MHZ, toHz: 869.2 * MHZ, share: 0.001, maxDbm: 14 },
      { fromHz: 869.4 * MHZ, toHz: 869.65 * MHZ, share: 0.1, maxDbm: 27 },
      { fromHz: 869.7 * MHZ, toHz: 870 * MHZ, share: 0.01, maxDbm: 14 },
    ],
    lorawanHz: [868.1, 868.3, 868.5, 867.1, 867.3, 867.5, 867.7, 867.9].map((megahertz) => megahertz * MHZ),
    joinChannels: 3,
    weakestDbm: 0,
    firstWindow: { bandwidthHz: 125_000, powerDbm: 14, payloadBytes: EU868_DOWNLINK_BYTES },
    secondWindow: {
      frequencyHz: 869.525 * MHZ,
      spreadingFactor: 12,
      bandwidthHz: 125_000,
      powerDbm: 27,
      payloadBytes: EU868_DOWNLINK_BYTES,
      // TheThingsNetwork/lorawan-frequency-plans, frequency-plans.yml: EU_863_870_TTN, which it recommends.
      joinedFactors: { "the-things-stack": 9 },
    },
    joinShares: [1, 2, 3, 4, 4, 6],
    meshHz: 869.525 * MHZ,
  },
  us915: {
    summary: "United States, 902 to 928 MHz: no duty-cycle limit; 0.4 s dwell time on LoRaWAN's narrow channels",
    source: "47 CFR 15.247 (a)(1)(i), (b)(3); LoRaMac-node, RegionUS915.h; Meshtastic, RadioInterface.cpp: US",
    bands: [{ fromHz: 902 * MHZ, toHz: 928 * MHZ, share: 1, maxDbm: 30 }],
    dwellUs: 400_000,
    lorawanHz: [903.9, 904.1, 904.3, 904.5, 904.7, 904.9, 905.1, 905.3].map((megahertz) => megahertz * MHZ),
    joinChannels: 8,
    weakestDbm: 2,
    firstWindow: {
      frequenciesHz: Array.from({ length: 8 }, (_, channel) => 923_300_000 + channel * 600_000),
      factorAfterWide: 7,
      bandwidthHz: 500_000,
      powerDbm: 19,
      payloadBytes: US915_DOWNLINK_BYTES,
    },
    secondWindow: {
      frequencyHz: 923.3 * MHZ,
      spreadingFactor: 12,
      bandwidthHz: 500_000,
      powerDbm: 19,
      payloadBytes: US915_DOWNLINK_BYTES,
    },
    meshHz: 906.875 * MHZ,
  },
} as const satisfies { readonly [name: string]: Region };

export type RegionName = keyof typeof regions;

/** The sub-band that contains the whole signal, or `undefined`. */
export function findBand(region: Region, frequencyHz: number, bandwidthHz: number): SubBand | undefined {
  const half = bandwidthHz / 2;
  return region.bands.find(({ fromHz, toHz }) => frequencyHz - half >= fromHz && frequencyHz + half <= toHz);
}

/** A LoRaWAN device's off-time in a band after a frame (LoRaMac-node, RegionCommon.c). */
export function offTimeUs(airtimeUs: number, dutyCycle: number): number {
  return Math.ceil(airtimeUs / dutyCycle) - airtimeUs;
}
