/** Finds the node that sets the network lifetime, and what drains its battery. */

import { sumOf } from "../../../models/base/sums.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { World } from "../../../sim/world.ts";
import type { EnergyByState } from "../base/metric-types.ts";
import type { GroupRole } from "../site/node-groups.ts";
import { type LifetimeInput, type NodeLifetimes, steadyCurrentA } from "./battery-lifetime.ts";
import {
  acceleratorJ,
  type LifetimeBasis,
  lifetimeInput,
  nodeEnergyByState,
  type WarmupTotals,
} from "./node-energy.ts";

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
  /** Of two states of `drainJ`, what its accelerator drew; absent without one. */
  readonly acceleratorJ?: Pick<EnergyByState, "cpu" | "sleep">;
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
  const { name, panel } = world.spec.nodes[node];
  return {
    node: name,
    ...(among && { among }),
    isRelay: relays.has(node),
    isAtShelfLife,
    ...measureDrain(world, node, source, basis),
    ...(panel && { solarShare: measureSolarShare(world, node, source, baseline) }),
  };
}

function measureSolarShare(world: World, node: number, source: LifetimeInput, baseline: WarmupTotals): number {
  const harvestedC = world.depletion.harvestedC(node) - (baseline[node]?.harvestedC ?? 0);
  const measuredS = (world.kernel.nowUs - (world.spec.warmupUs ?? 0)) / US_PER_S;
  return harvestedC / ((steadyCurrentA(source) + source.battery.leakA) * measuredS);
}

function measureDrain(
  world: World,
  node: number,
  source: LifetimeInput,
  { baseline, chanceC }: LifetimeBasis,
): Pick<FirstBattery, "drainJ" | "acceleratorJ"> {
  const { board, accelerator } = world.spec.nodes[node];
  const { supplyV } = board;
  // A node that died in the warm-up has drawn nothing since.
  const warmup = source.aliveUs > 0 ? undefined : source.warmup;
  const { aliveUs, drawnC } = warmup ?? source;
  const since = warmup ? [] : baseline;
  const energy = nodeEnergyByState(world, node, since);
  // The lifetime leaves out what traffic drew by chance, and the slow transmissions before the data rate has adapted.
  const chanceJ = (chanceC?.get(node) ?? 0) * supplyV;
  const settlingJ = sumOf(Object.values(energy)) - drawnC * supplyV - chanceJ;
  const transmitJ = Math.max(0, energy.transmit - settlingJ);
  const trafficJ = transmitJ + energy.receive;
  const keptShare = trafficJ > 0 ? Math.max(0, 1 - chanceJ / trafficJ) : 1;
  const toEnergyJ = (currentA: number): number => (currentA * supplyV * aliveUs) / US_PER_S;
  const drainJ = {
    ...energy,
    transmit: transmitJ * keptShare,
    receive: energy.receive * keptShare,
    selfDischarge: toEnergyJ(source.battery.leakA),
  };
  if (accelerator === undefined) return { drainJ };
  const sleep = toEnergyJ(accelerator.sleepA);
  return { drainJ, acceleratorJ: { cpu: acceleratorJ(world, node, since) - sleep, sleep } };
}

/** Converts the energies of a first node to die into their parts of its mean current; `undefined` if it drew nothing. */
function findCurrentPerJ({ drainJ }: FirstBattery, meanCurrentA: number | null | undefined): number | undefined {
  const drawnJ = drainJ ? sumOf(Object.values(drainJ)) - drainJ.selfDischarge : 0;
  return drawnJ > 0 && meanCurrentA ? meanCurrentA / drawnJ : undefined;
}

/** A mean current by what draws it, A. `traffic` is sending and receiving. `cpu` and `sleep` leave out the accelerator. */
export type CurrentsByLoad = {
  readonly [load in "traffic" | "idleListening" | "cpu" | "accelerator" | "sleep" | "parts"]: number;
};

/** Splits the mean current of a first node to die; `undefined` if its drain is not known. */
export function splitCurrent(first: FirstBattery, meanCurrentA: number | null | undefined): CurrentsByLoad | undefined {
  const perJ = findCurrentPerJ(first, meanCurrentA);
  if (perJ === undefined) return undefined;
  const { transmit, receive, idleListening, cpu, sleep, parts = 0 } = first.drainJ!;
  const accelerator = first.acceleratorJ ?? { cpu: 0, sleep: 0 };
  return {
    traffic: (transmit + receive) * perJ,
    idleListening: idleListening * perJ,
    cpu: (cpu - accelerator.cpu) * perJ,
    accelerator: (accelerator.cpu + accelerator.sleep) * perJ,
    sleep: (sleep - accelerator.sleep) * perJ,
    parts: parts * perJ,
  };
}
