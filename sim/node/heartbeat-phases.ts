/**
 * Spreads the first heartbeats of nodes that boot together. Real nodes are installed over hours, whereas heartbeats that start in step would
 * come in bursts for many intervals. A node has the same phase under every protocol.
 */

import { deriveKeyFrom, type RngKey, type RngKeyArray, streamKey, uniform } from "../../models/base/random.ts";
import type { Kernel } from "../kernel/kernel.ts";
import type { NodeSpec, WorldSpec } from "../world-spec.ts";
import type { Clocks } from "./clocks.ts";

/** Covers the error of converting a node's idle time, so that the sample of its last message counts as past. */
const ROUNDING_US = 10_000;

/** Draws the point of its first interval at which a node's first heartbeat falls, in [0, 1). */
export function drawHeartbeatPhase(key: RngKey, nodeKey: RngKey): number {
  return uniform(deriveKeyFrom(key, nodeKey), 0);
}

/** The time from a message to the next heartbeat of a node that booted at `bootUs`. All times are those of the run. */
export function spreadDelayUs(
  { bootUs, sensor }: Pick<NodeSpec, "bootUs" | "sensor">,
  phase: number,
  intervalUs: number,
  sentUs: number,
): number {
  const firstUs = bootUs + Math.ceil(phase * intervalUs);
  // A message that is nearer to the first heartbeat than to the boot replaces it. Earlier ones belong to the common start-up.
  if (firstUs - sentUs <= sentUs - bootUs) return intervalUs;
  // The next sample may make any heartbeat needless, so a node that reports periodically sends nothing extra.
  const isSampledBefore = (timeUs: number): boolean =>
    sensor !== undefined && sensor.countBefore(timeUs) > sensor.countBefore(sentUs + ROUNDING_US);
  if (!isSampledBefore(firstUs) && isSampledBefore(sentUs + intervalUs)) return intervalUs;
  return Math.min(intervalUs, firstUs - sentUs);
}

export class HeartbeatPhases {
  private readonly world: Readonly<{ spec: WorldSpec; kernel: Kernel; clocks: Clocks }>;
  private readonly nodeKeys: RngKeyArray;
  private readonly key: RngKey;
  private readonly bootUs: Float64Array;

  constructor(world: HeartbeatPhases["world"], nodeKeys: RngKeyArray) {
    this.world = world;
    this.nodeKeys = nodeKeys;
    this.key = streamKey(world.spec.seed, "heartbeat-phase");
    this.bootUs = new Float64Array(nodeKeys.length);
  }

  /** Starts a node's first interval. */
  powerUp(node: number): void {
    this.bootUs[node] = this.world.kernel.nowUs;
  }

  /** See {@link Host.heartbeatDelayUs}. */
  delayUs(node: number, intervalUs: number, idleUs: number): number {
    const { kernel, spec, clocks } = this.world;
    const bootUs = this.bootUs[node];
    const sentUs = kernel.nowUs - Math.round(idleUs / clocks.rate(node));
    if (sentUs - bootUs >= intervalUs) return intervalUs;
    const phase = drawHeartbeatPhase(this.key, this.nodeKeys.at(node));
    return spreadDelayUs({ bootUs, sensor: spec.nodes[node].sensor }, phase, intervalUs, sentUs);
  }
}
