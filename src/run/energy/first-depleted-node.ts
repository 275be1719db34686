/** Finds the node that sets the network lifetime, and what drains its battery. */

import { sumOf } from "../../../models/base/sums.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { World } from "../../../sim/world.ts";
import type { EnergyByState } from "../base/metric-types.ts";
import type { GroupRole } from "../site/node-groups.ts";
import { type LifetimeInput, type NodeLifetimes, steadyCurrentA } from "./battery-lifetime.ts";
import { type LifetimeBasis, lifetimeInput, nodeEnergyByState, type WarmupTotals } from "./node-energy.ts";

/** All that drains a battery, J. */
export interface BatteryDrain extends EnergyByState {
  readonly selfDischarge: number;
}

/** The first node to die. Stored results may have only `node` and `among`. */
export interface FirstBattery {
  readonly node: string;
  /** The node's role group; absent if it is in neither. */
  readonly among?: GroupRole;
  /** Whether it forwarded a message, or is on another node's route. */
  readonly isRelay?: boolean;
  /** Whether its charge would outlast the battery. */
  readonly isAtShelfLife?: boolean;
  /** Over the part of the ordinary run that gives its mean current. */
  readonly drainJ?: BatteryDrain;
  /** With a solar panel, what that supplied, as a share of what the node needs to stay up. The surplus of a full battery is left out. */
  readonly solarShare?: number;
}

/**
 * Returns the node with the shortest lifetime, and of several the one with the highest current; `undefined` without batteries.
 * @param groups role of each node
 */
export function findFirstDepleted(
  world: World,
  basis: LifetimeBasis,
  lifetimes: NodeLifetimes,
  relays: ReadonlySet<number>,
  groups: readonly (GroupRole | undefined)[] = [],
): FirstBattery | undefined {
  const { baseline } = basis;
  const shortest = lifetimes.reduce((min, lifetime) => Math.min(min, lifetime?.days ?? min), Number.POSITIVE_INFINITY);
  const candidates = lifetimes.flatMap((lifetime, node) => {
    const source = lifetime?.days === shortest && lifetimeInput(world, node, true, basis);
    return source ? { node, source, isAtShelfLife: lifetime.isAtShelfLife } : [];
  });
  if (candidates.length === 0) return undefined;
  const { node, source, isAtShelfLife } = candidates.reduce((a, b) =>
    steadyCurrentA(b.source) > steadyCurrentA(a.source) ? b : a,
  );
  const among = groups[node];
  const drainJ = measureDrain(world, node, source, baseline);
  const { name, panel } = world.spec.nodes[node];
  return {
    node: name,
    ...(among && { among }),
    isRelay: relays.has(node),
    isAtShelfLife,
    drainJ,
    ...(panel && { solarShare: measureSolarShare(world, node, source, baseline) }),
  };
}

function measureSolarShare(world: World, node: number, source: LifetimeInput, baseline: WarmupTotals): number {
  const harvestedC = world.depletion.harvestedC(node) - (baseline[node]?.harvestedC ?? 0);
  const measuredS = (world.kernel.nowUs - (world.spec.warmupUs ?? 0)) / US_PER_S;
  return harvestedC / ((steadyCurrentA(source) + source.battery.leakA) * measuredS);
}

function measureDrain(world: World, node: number, source: LifetimeInput, baseline: WarmupTotals): BatteryDrain {
  const { supplyV } = world.spec.nodes[node].board;
  // A node that died in the warm-up has drawn nothing since.
  const warmup = source.aliveUs > 0 ? undefined : source.warmup;
  const { aliveUs, drawnC } = warmup ?? source;
  const energy = nodeEnergyByState(world, node, warmup ? [] : baseline);
  // The lifetime leaves out the slow transmissions before the data rate has adapted.
  const settlingJ = sumOf(Object.values(energy)) - drawnC * supplyV;
  const selfDischarge = (source.battery.leakA * supplyV * aliveUs) / US_PER_S;
  return { ...energy, transmit: Math.max(0, energy.transmit - settlingJ), selfDischarge };
}
