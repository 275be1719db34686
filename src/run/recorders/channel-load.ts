/** Offered load on the channel around each node. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { TrafficCounters } from "./traffic-counters.ts";

/** Contention dominates above this load (pure ALOHA peaks at 0.5; Abramson 1970). */
export const CONGESTION_LOAD = 0.5;

export interface ChannelLoad {
  readonly mean: number;
  readonly max: number;
  /** Index of the node with the highest load. */
  readonly busiest: number;
}

/**
 * Computes the offered load per collision domain, as a share of the time after the warm-up; `undefined` if transmissions take no time.
 * A node's domain is itself plus every transmitter it can receive without interference (radio), its neighbours (shared medium) or nothing
 * (dedicated links). The load sums each transmitter's channel time (frames, ACKs, retries, strobes with gaps) and the time its dropped
 * frames (queue full, channel access failure) would have taken, at that node's mean frame time including copies, or the network's mean if
 * it sent none. Hidden terminals add up, so the load may exceed 1.
 */
export function computeChannelLoad(spec: WorldSpec, traffic: TrafficCounters): ChannelLoad | undefined {
  const { nodes, durationUs, warmupUs = 0 } = spec;
  const measuredUs = durationUs - warmupUs;
  const medium = createMedium(spec.medium);
  if (!medium.takesTime) return undefined;
  const offeredUs = nodes.map((_, node) => traffic.occupiedUs[node] + droppedUs(traffic, node));
  const loadUs = Float64Array.from(offeredUs);
  for (let transmitter = 0; medium.isShared && transmitter < nodes.length; transmitter++) {
    medium.eachReceiver(transmitter, (receiver) => {
      loadUs[receiver] += offeredUs[transmitter];
    });
  }
  let sum = 0;
  let busiest = 0;
  for (let node = 0; node < nodes.length; node++) {
    sum += loadUs[node];
    if (loadUs[node] > loadUs[busiest]) busiest = node;
  }
  return { mean: sum / nodes.length / measuredUs, max: loadUs[busiest] / measuredUs, busiest };
}

/**
 * Returns a warning if congestion, not the protocol, dominates the result.
 * @param cause the setting responsible and a sentence on what fills the channel, if they are known
 */
export function loadWarnings(
  spec: WorldSpec,
  load: ChannelLoad | undefined,
  cause?: { readonly path: string; readonly fact: string },
): Diagnostic[] {
  if (load === undefined || load.max <= CONGESTION_LOAD) return [];
  if (hasGeneratedTraffic(spec)) return [];
  const { name } = spec.nodes[load.busiest];
  const percent = Math.floor(load.max * 100);
  const text = `it needs ${percent} % of the channel around ${name}: above 50 % this compares congestion, not protocols.${cause ? ` ${cause.fact}.` : ""}`;
  return [diagnose("congestion", text, { path: cause?.path ?? null, values: { load: load.max, node: name } })];
}

/** With generated traffic, the load is the subject of the study. */
export function hasGeneratedTraffic({ nodes }: WorldSpec): boolean {
  return nodes.some(({ sensor }) => sensor?.traffic !== undefined);
}

function droppedUs(traffic: TrafficCounters, node: number): number {
  const dropped = traffic.dropped[node];
  if (dropped === 0) return 0;
  const frameUs = (at: number) => traffic.occupiedUs[at] - traffic.ackUs[at];
  if (traffic.framesStarted[node] > 0) return (dropped * frameUs(node)) / traffic.framesStarted[node];
  let totalUs = 0;
  let begun = 0;
  for (let at = 0; at < traffic.framesStarted.length; at++) {
    totalUs += frameUs(at);
    begun += traffic.framesStarted[at];
  }
  return begun === 0 ? 0 : (dropped * totalUs) / begun;
}
