/** The warm-up in which nodes boot and start their protocols. */

import { US_PER_DAY, US_PER_MIN } from "../../../models/base/units.ts";
import { USUAL_BOOT_SPREAD_US } from "../../scenario/describe-nodes.ts";

/** Until a heartbeat has replaced the first readings, which the full stack loses while it starts. */
const WARMUP_US = 70 * US_PER_MIN;
/** LoRaWAN's data rates settle within 20 uplinks, and a node with a filter may send only its hourly heartbeat. */
const ADAPTIVE_WARMUP_US = US_PER_DAY;

interface Booting {
  readonly bootSpread: number;
}

/** The time within which the nodes boot, µs; 0 if that is no longer than usual, and so part of any start-up. */
export function lateBootsUs({ bootSpread }: Booting): number {
  return bootSpread > USUAL_BOOT_SPREAD_US ? bootSpread : 0;
}

/**
 * Returns the end of the start-up, and the longest warm-up that leaves half of the time after the boots to be measured.
 * @param isAdaptive whether a radio adapts its data rate
 */
export function findWarmupBounds(nodes: Booting, runUs: number, isAdaptive: boolean) {
  const bootsUs = lateBootsUs(nodes) < runUs ? lateBootsUs(nodes) : 0;
  return {
    hasLateBoots: bootsUs > 0,
    startUpUs: bootsUs + (isAdaptive ? ADAPTIVE_WARMUP_US : WARMUP_US),
    halfUs: Math.floor((bootsUs + runUs) / 2),
  };
}
