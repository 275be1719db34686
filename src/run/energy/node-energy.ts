/** Energy drawn by a node, by hardware state. */

import { US_PER_S } from "../../../models/base/units.ts";
import { POWER_STATE, type PowerState } from "../../../sim/energy/ledger.ts";
import type { WorldFault } from "../../../sim/faults/fault.ts";
import type { World } from "../../../sim/world.ts";
import type { EnergyByState } from "../base/metric-types.ts";
import {
  applyWorstCase,
  type Consumption,
  excessChargeC,
  type LifetimeInput,
  type NodeLifetimes,
  nodeLifetime,
  type PastLife,
  worstCaseAssumptions,
} from "./battery-lifetime.ts";
import { estimateChanceC, type HalfCharges } from "./chance-charge.ts";

/** A node's totals since the start. Metrics subtract those at the end of the warm-up. */
export interface NodeTotals extends Consumption {
  readonly energyJ: EnergyByState;
  readonly acceleratorJ: number;
  readonly harvestedC: number;
}

/** Totals of all nodes at the end of the warm-up; empty without one. */
export type WarmupTotals = readonly NodeTotals[];

/** What a projection leaves out of a node's consumption. */
export interface LifetimeBasis {
  readonly baseline: WarmupTotals;
  /** By node, the charge that it drew by chance, C. It is negative for a node that had luck. */
  readonly chanceC?: ReadonlyMap<number, number> | undefined;
  /** By node, the life before the measured time, if that is another run's. */
  readonly earlier?: readonly EarlierLife[] | undefined;
}

/** A node in the run with single faults, and until those have ended. */
export interface EarlierLife {
  readonly past: PastLife;
  /** Present if its battery ran empty in that run. */
  readonly observed: LifetimeInput | undefined;
}

/** Describes the life of each node up to the end of a run. */
export function describeEarlierLives(world: World, basis: LifetimeBasis): EarlierLife[] {
  return world.spec.nodes.map(({ battery, panel, bootUs }, node) => ({
    past: {
      aliveUs: Math.max(0, world.kernel.nowUs - bootUs),
      drawnC: totalConsumption(world, node).drawnC,
      lacksC: battery && panel ? battery.capacityC - world.depletion.remainingC(node)! : 0,
      isEmptied: false,
    },
    observed: world.power.firstEmptyUs(node) < Infinity ? lifetimeInput(world, node, true, basis) : undefined,
  }));
}

/** Estimates {@link LifetimeBasis.chanceC} among the batteries that were up for all of the measured time. */
export function findChanceC(
  world: World,
  baseline: WarmupTotals,
  halvesOf: (node: number) => HalfCharges | undefined,
): ReadonlyMap<number, number> {
  const steady = world.spec.nodes.flatMap(({ battery }, node) => {
    const isUp = world.power.firstEmptyUs(node) === Infinity && uptimeShareUnderFaults(world, node, baseline) === 1;
    const halves = battery && isUp ? halvesOf(node) : undefined;
    return halves ? { node, halves } : [];
  });
  const chanceC = estimateChanceC(steady.map(({ halves }) => halves));
  return new Map(steady.map(({ node }, i) => [node, chanceC[i]]));
}

/** Returns the current totals of all nodes. No side effects. */
export function snapshotNodeTotals(world: World): WarmupTotals {
  return world.spec.nodes.map(({ panel }, node) => {
    const { aliveUs, drawnC } = totalConsumption(world, node);
    return {
      aliveUs,
      drawnC,
      energyJ: nodeEnergyByState(world, node),
      acceleratorJ: acceleratorJ(world, node),
      harvestedC: panel === undefined ? 0 : world.depletion.harvestedC(node),
    };
  });
}

/** Energy drawn since the baseline, in J at the board's supply voltage. No side effects. */
export function nodeEnergyByState(world: World, node: number, baseline: WarmupTotals = []): EnergyByState {
  const energy = energySinceStart(world, node);
  const before = baseline[node]?.energyJ;
  if (before === undefined) return energy;
  const states = Object.keys(energy) as (keyof EnergyByState)[];
  // Radios account for some time retroactively, so a state's total may fall slightly.
  return {
    ...energy,
    ...Object.fromEntries(states.map((state) => [state, Math.max(0, energy[state]! - before[state]!)])),
  };
}

/** Energy drawn by the node's accelerator, active and asleep, J. No side effects. */
export function acceleratorJ(world: World, node: number, baseline: WarmupTotals = []): number {
  const { accelerator, board } = world.spec.nodes[node];
  if (accelerator === undefined) return 0;
  const { nowUs } = world.kernel;
  const upUs = world.ledger.residency(node, POWER_STATE.sleep, nowUs);
  const drawnC = world.processors.acceleratorC(node, nowUs) + (upUs * accelerator.sleepA) / US_PER_S;
  return drawnC * board.supplyV - (baseline[node]?.acceleratorJ ?? 0);
}

function energySinceStart(world: World, node: number): EnergyByState {
  const { supplyV } = world.spec.nodes[node].board;
  const { nowUs } = world.kernel;
  const stateJ = (state: PowerState) => world.stateChargeC(node, state, nowUs) * supplyV;
  const idleC = idleListeningC(world, node);
  const trafficC = listeningC(world, node) - idleC;
  const startC = transmitterStartC(world, node, trafficC);
  const { parts = [] } = world.spec.nodes[node];
  const bootsC = world.bootsChargeC(node);
  return {
    sleep: stateJ(POWER_STATE.sleep),
    cpu: stateJ(POWER_STATE.cpu) + bootsC * supplyV,
    transmit: stateJ(POWER_STATE.transmit) + startC * supplyV,
    receive: (trafficC - startC) * supplyV,
    idleListening: idleC * supplyV,
    ...(parts.length > 0 && { parts: (world.partsChargeC(node) - bootsC) * supplyV }),
  };
}

/** A node that is up for less than this share of the measured time shows its start-up or a few messages, not its mean current. Our choice. */
export const MIN_UPTIME_SHARE = 0.1;

/** Whether faults destroyed a node, or left it too little uptime to project its lifetime. A battery that ran empty always counts. */
export function isTooBrieflyUp(world: World, node: number, baseline: WarmupTotals): boolean {
  const { battery, destroyedUs = Infinity } = world.spec.nodes[node];
  if (battery !== undefined && destroyedUs < world.kernel.nowUs) return world.power.firstEmptyUs(node) === Infinity;
  return uptimeShareUnderFaults(world, node, baseline) < MIN_UPTIME_SHARE;
}

/** The share of the measured time for which faults left a node up. It is 1 for a battery that ran empty, whose lifetime was observed. */
export function uptimeShareUnderFaults(world: World, node: number, baseline: WarmupTotals): number {
  const { nodes, faults = [], warmupUs = 0 } = world.spec;
  if (faults.length === 0 || nodes[node].battery === undefined) return 1;
  if (world.power.firstEmptyUs(node) !== Number.POSITIVE_INFINITY) return 1;
  const share = measuredUptimeUs(world, node, baseline) / (world.kernel.nowUs - warmupUs);
  const isHit = (fault: WorldFault): boolean =>
    (fault.kind === "down" && fault.node === node) || (fault.kind === "join" && fault.nodes.includes(node));
  return share < 1 && faults.some(isHit) ? share : 1;
}

/** A node's uptime after the warm-up, µs. */
export function measuredUptimeUs(world: World, node: number, baseline: WarmupTotals): number {
  return totalConsumption(world, node).aliveUs - (baseline[node]?.aliveUs ?? 0);
}

/** Collects the input for a node's lifetime projection; `undefined` if it is mains-powered, or {@link isTooBrieflyUp}. */
export function lifetimeInput(
  world: World,
  node: number,
  withIdleListening: boolean,
  basis: LifetimeBasis = { baseline: [] },
): LifetimeInput | undefined {
  const source = measureConsumption(world, node, withIdleListening, basis);
  if (basis.earlier === undefined || !withIdleListening) return source;
  const { past, observed } = basis.earlier[node];
  if (source === undefined || observed !== undefined) return observed;
  // The repair of a permanent fault may outlast the earlier run. This run's warm-up holds all of it.
  const repairC = Math.max(0, excessChargeC(source, source.warmup) - excessChargeC(source, past));
  return { ...source, diedUs: Infinity, past: { ...past, drawnC: past.drawnC + repairC } };
}

function measureConsumption(
  world: World,
  node: number,
  withIdleListening: boolean,
  { baseline, chanceC }: LifetimeBasis,
): LifetimeInput | undefined {
  const { battery, board, panel, bootUs } = world.spec.nodes[node];
  if (battery === undefined || isTooBrieflyUp(world, node, baseline)) return undefined;
  const diedUs = withIdleListening ? world.power.firstEmptyUs(node) : Number.POSITIVE_INFINITY;
  const { aliveUs, drawnC: totalC } = totalConsumption(world, node);
  const drawnC = totalC - (chanceC?.get(node) ?? 0) - (withIdleListening ? 0 : idleListeningC(world, node));
  const before = baseline[node];
  // Exclude the hours of data-rate adaptation, which would distort a projection over years.
  if (before === undefined) return { battery, panel, diedUs, bootUs, aliveUs, drawnC: drawnC - settlingC(world, node) };
  const warmupC = before.drawnC - (withIdleListening ? 0 : before.energyJ.idleListening / board.supplyV);
  // Subtract only what cannot have been in the warm-up, which is already excluded.
  const laterSettlingC = Math.max(0, settlingC(world, node) - before.energyJ.transmit / board.supplyV);
  return {
    ...{ battery, panel, diedUs, bootUs },
    aliveUs: aliveUs - before.aliveUs,
    drawnC: drawnC - warmupC - laterSettlingC,
    warmup: { aliveUs: before.aliveUs, drawnC: warmupC },
  };
}

/** Each node's lifetime as the run observed it, or else as it projects it. */
export function projectLifetimes(world: World, basis: LifetimeBasis): NodeLifetimes {
  return world.spec.nodes.map((_, node) => {
    const source = lifetimeInput(world, node, true, basis);
    return source && nodeLifetime(source);
  });
}

/** Since the start of the run. */
function totalConsumption(world: World, node: number): Consumption {
  const endUs = Math.min(world.diedUs[node], world.kernel.nowUs);
  return {
    aliveUs: world.ledger.residency(node, POWER_STATE.sleep, endUs),
    drawnC: world.chargeC(node, endUs),
  };
}

/** Extra charge due to starting at a slow data rate, C. */
function settlingC({ ledger, linkLayer }: World, node: number): number {
  return ledger.chargeOfC(node, POWER_STATE.transmit, linkLayer.settlingUs?.(node) ?? 0);
}

/**
 * Like {@link lifetimeInput}, with worst-case values from published nodes for unspecified parameters. Also `undefined` with a panel, whose
 * compensation is unknown.
 * @param messages number originated by the node
 */
export function worstCaseLifetimeInput(
  world: World,
  node: number,
  messages: number,
  basis?: LifetimeBasis,
): LifetimeInput | undefined {
  const spec = world.spec.nodes[node];
  const source = spec.panel === undefined ? lifetimeInput(world, node, true, basis) : undefined;
  return source && applyWorstCase(source, worstCaseAssumptions(spec, world.linkLayer.rx2DelayUs?.(node)), messages);
}

/** Charge for all receiver-on time, C. */
function listeningC(world: World, node: number): number {
  const { nowUs } = world.kernel;
  return world.stateChargeC(node, POWER_STATE.listen, nowUs) + world.stateChargeC(node, POWER_STATE.sample, nowUs);
}

/**
 * Charge for waking the radio to transmit and for the transmitter's ramp-up, C.
 * @param trafficC the receiver's charge without idle listening, of which this is a part
 */
function transmitterStartC({ medium, ledger, kernel }: World, node: number, trafficC: number): number {
  // Without a duty cycle, all but the frames themselves is already counted as idle listening.
  if (medium.isAlwaysOn(node)) return 0;
  const startC = ledger.transmitterStartC(node, kernel.nowUs);
  // Rounding must not show as reception.
  return trafficC > startC * (1 + 1e-9) ? startC : trafficC;
}

/**
 * Charge for idle listening, C: a duty-cycled radio's channel checks or sample windows, or else the receiver's time without a frame.
 */
function idleListeningC(world: World, node: number): number {
  if (!world.medium.isAlwaysOn(node) && world.linkLayer.phy === undefined) return world.samplingChargeC(node);
  const idleC = listeningC(world, node) - world.receivingChargeC(node);
  const overheadC = world.linkLayer.sendOverheadC?.(node);
  // The overhead is a running sum, whose rounding must not show as idle listening.
  return overheadC === undefined ? idleC : idleC > overheadC * (1 + 1e-9) ? idleC - overheadC : 0;
}
