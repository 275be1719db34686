/** Recognises a collapse of RPL in which nodes without a parent strobe so many DIS that they cannot get one. */

import { sumOf } from "../../../models/base/sums.ts";
import type { World } from "../../../sim/world.ts";
import { CONGESTION_LOAD, computeChannelLoad } from "../recorders/channel-load.ts";
import type { TrafficCounters } from "../recorders/traffic-counters.ts";

/** DIS are blamed once their strobes would take this share of all transmitting time; the DIOs that they trigger come on top. Our choice. */
const DIS_SHARE = 0.25;

/** The setting and the sentence for each warning that such a storm causes. */
export const DIS_STORM = {
  path: "rpl.disInterval",
  fact: "Nodes without a parent fill the channel with strobed DIS (rpl.disInterval)",
} as const;

/** Whether DIS congested the channel after the warm-up. */
export function hasDisStorm({ spec, linkLayer, rplCounters }: World, traffic: TrafficCounters): boolean {
  const disUs = (rplCounters?.counts.dis ?? 0) * (linkLayer.strobeUs ?? 0);
  const occupiedUs = sumOf(traffic.occupiedUs);
  return disUs > DIS_SHARE * occupiedUs && (computeChannelLoad(spec, traffic)?.max ?? 0) > CONGESTION_LOAD;
}
