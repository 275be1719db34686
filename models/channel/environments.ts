/**
 * Named environments: typical channels for sites that have not been measured, in scenario syntax.
 * All exponents count from free-space loss at 1 m, so they apply to any radio's frequency. Values after 3GPP TR 38.901 are assumptions:
 * they come from QuaDRiGa and other simulators, and were not checked against the report.
 * K-factors are 3GPP's means with line of sight. Using them on all links is our choice: between fixed nodes most paths are constant, and
 * shadowing already accounts for those.
 */

/** Defaults for the `channel` section. */
export interface Environment {
  readonly pathLoss: { readonly exponent: number; readonly shadowing: string };
  readonly fading: { readonly kind: "rician"; readonly kFactor: string };
  readonly slowFading: { readonly deviation: string; readonly correlationTime: string };
  /** Of the path loss. */
  readonly source: string;
}

/** Variogram of the RSSI of 4,384 links and channels over a day at IoT-LAB Grenoble (K. Brun-Laguna, dense_connectivity_datasets). */
const INDOOR_DRIFT = { deviation: "1 dB", correlationTime: "5 h" };
/** Medians over the hourly RSSI of the vineyard's 8 links, in 12 weeks. */
const OUTDOOR_DRIFT = { deviation: "2.6 dB", correlationTime: "21 h" };

/** Environments available to a scenario. Factories and towns borrow the drift of the nearest measured site, by our choice. */
export const environments = {
  office: {
    pathLoss: { exponent: 3, shadowing: "7 dB" },
    fading: { kind: "rician", kFactor: "7 dB" },
    slowFading: INDOOR_DRIFT,
    source: "our assumption for an office with hard partitions",
  },
  factory: {
    // 3GPP has 35.7 dB per decade from a lower intercept; this is within 2.5 dB of it from 50 to 250 m.
    pathLoss: { exponent: 2.9, shadowing: "7.2 dB" },
    fading: { kind: "rician", kFactor: "7 dB" },
    slowFading: INDOOR_DRIFT,
    source: "our assumption, after 3GPP TR 38.901, InF-DL: dense clutter and low antennas, matched at 100 m",
  },
  urban: {
    pathLoss: { exponent: 3.19, shadowing: "8.2 dB" },
    fading: { kind: "rician", kFactor: "9 dB" },
    slowFading: OUTDOOR_DRIFT,
    source: "our assumption, after 3GPP TR 38.901, UMi street canyon without line of sight, optional model",
  },
  "open-field": {
    pathLoss: { exponent: 2.46, shadowing: "7.4 dB" },
    fading: { kind: "rician", kFactor: "7 dB" },
    slowFading: OUTDOOR_DRIFT,
    source: "our fit to 8 links in a vineyard, assuming 14 dBm; data of E. Goldoni et al., Computer Networks 202, 2022",
  },
} as const satisfies { readonly [name: string]: Environment };

export type EnvironmentName = keyof typeof environments;

/** The name of the channel that has nothing but the defaults of its settings: no obstacles, and no fading. */
export const IDEAL_ENVIRONMENT = "ideal";

/** The environment of that name, if there is one. */
export function findEnvironment(name: unknown): Environment | undefined {
  return typeof name === "string" && Object.hasOwn(environments, name)
    ? environments[name as EnvironmentName]
    : undefined;
}

/** Path-loss exponents of real sites: IoT-LAB Lille, a step between, and IoT-LAB Grenoble (fitted to OpenWSN's Mercator data). */
export const SITE_EXPONENTS = [1.7, 4, 5.5] as const;
