/** RPL's settings. The defaults are Contiki-NG's (9f80681d3, os/net/routing/rpl-lite/rpl-conf.h). */

import { MRHOF, type Objective } from "./objective.ts";

/** The parameters of RFC 6206 §4.1. */
export interface TrickleSettings {
  readonly minIntervalUs: number;
  /** At most 30. */
  readonly doublings: number;
  /** 0 disables suppression. */
  readonly redundancy: number;
  /** Whether a timer falls silent after its longest interval, instead of repeating it. */
  readonly rests?: true;
}

export interface RplSettings {
  readonly objective: Objective;
  /** Whether nodes boot without a parent, instead of with their precomputed one. */
  readonly isColdStart: boolean;
  readonly trickle: TrickleSettings;
  /** Mean time between probes (RPL_PROBING_INTERVAL). `undefined`: none, and no preference for fresh links (RPL_WITH_PROBING 0). */
  readonly probeIntervalUs: number | undefined;
  /** After this long without a parent, a node forgets its neighbours and link estimates (RPL_DELAY_BEFORE_LEAVING). */
  readonly leaveDelayUs: number;
  /** Mean time before each DIS of a node without a parent (RPL_DIS_INTERVAL). */
  readonly disIntervalUs: number;
  /** How often that time doubles, once per DIS; at most 30. Contiki-NG has no such back-off. */
  readonly disDoublings: number;
  /** A node renews its downward route before it is this old (RPL_DEFAULT_LIFETIME). `undefined`: routes never expire. */
  readonly routeLifetimeUs: number | undefined;
}

export const RPL_DEFAULTS: RplSettings = {
  objective: MRHOF,
  isColdStart: false,
  trickle: { minIntervalUs: 4_096_000, doublings: 8, redundancy: 0 },
  probeIntervalUs: 90_000_000,
  leaveDelayUs: 300_000_000,
  disIntervalUs: 30_000_000,
  disDoublings: 0,
  routeLifetimeUs: 1_800_000_000,
};

/**
 * For moving relays under `routing: repaired`, and a step of `tune`: slow timers that spare batteries, all within Contiki-NG's ranges. Our
 * choice. Rarer probes lose readings: see docs/models/network.md#routes-among-moving-nodes.
 */
export const BATTERY_SETTINGS: RplSettings = {
  ...RPL_DEFAULTS,
  trickle: { minIntervalUs: 16_384_000, doublings: 10, redundancy: 1 },
  probeIntervalUs: 512_000_000,
  disIntervalUs: 128_000_000,
  routeLifetimeUs: 15_240_000_000,
};

/** For fixed nodes under `routing: repaired`. Nothing is periodic, so that a repair ends. Our choice. */
export const REPAIR_SETTINGS: RplSettings = {
  ...BATTERY_SETTINGS,
  trickle: { ...BATTERY_SETTINGS.trickle, doublings: 4, rests: true },
  probeIntervalUs: undefined,
  disDoublings: 4,
  routeLifetimeUs: undefined,
};
