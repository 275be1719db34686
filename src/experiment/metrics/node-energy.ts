/** What a node drew, by state of its chip. */
import { US_PER_S } from "../../../sim/base/units.ts";
import { STATE, type State } from "../../../sim/energy/ledger.ts";
import type { World } from "../../../sim/world.ts";
import type { Consumption, LifeSource } from "./life.ts";
import { atWorst, leftOpen } from "./life-at-worst.ts";
import type { EnergyByState } from "./quantities.ts";

/** A node's totals since the start of the run. Taken at the end of the warm-up, they are what metrics leave out. */
export interface NodeTotals extends Consumption {
  readonly energyJ: EnergyByState;
  readonly acceleratorJ: number;
  readonly harvestedC: number;
}

/** The totals of all nodes at the end of the warm-up; empty where there is none. */
export type Baseline = readonly NodeTotals[];

/** The totals of all nodes at present. Pure. */
export function baselineOf(world: World): Baseline {
  return world.spec.nodes.map(({ panel }, node) => {
    const { aliveUs, drawnC } = consumptionOf(world, node);
    return {
      aliveUs: Math.max(0, aliveUs),
      drawnC,
      energyJ: energyOfNode(world, node),
      acceleratorJ: acceleratorJ(world, node),
      harvestedC: panel === undefined ? 0 : world.mortality.harvestedC(node),
    };
  });
}

/** The energy that a node drew since the baseline, in J at its board's supply voltage. Pure. */
export function energyOfNode(world: World, node: number, baseline: Baseline = []): EnergyByState {
  const energy = energySinceStart(world, node);
  const before = baseline[node]?.energyJ;
  if (before === undefined) return energy;
  const states = Object.keys(energy) as (keyof EnergyByState)[];
  // Radios book some of their time afterwards, so a state's total may fall by a little.
  return { ...energy, ...Object.fromEntries(states.map((one) => [one, Math.max(0, energy[one]! - before[one]!)])) };
}

/** The part of it that the node's accelerator drew, at work and asleep, J. Pure. */
export function acceleratorJ(world: World, node: number, baseline: Baseline = []): number {
  const { accelerator, board } = world.spec.nodes[node];
  if (accelerator === undefined) return 0;
  const { nowUs } = world.kernel;
  const busyUs = world.processors.of(node) === accelerator ? world.processors.busyUs(node, nowUs) : 0;
  const upUs = world.ledger.residency(node, STATE.sleep, nowUs);
  const drawnC = (busyUs * accelerator.activeA + upUs * accelerator.sleepA) / US_PER_S;
  return drawnC * board.supplyV - (baseline[node]?.acceleratorJ ?? 0);
}

function energySinceStart(world: World, node: number): EnergyByState {
  const { supplyV } = world.spec.nodes[node].board;
  const { nowUs } = world.kernel;
  const of = (state: State) => world.stateChargeC(node, state, nowUs) * supplyV;
  const idleC = idleListeningC(world, node);
  const { parts = [] } = world.spec.nodes[node];
  return {
    sleep: of(STATE.sleep),
    cpu: of(STATE.cpu),
    transmit: of(STATE.transmit),
    receive: (listeningC(world, node) - idleC) * supplyV,
    idleListening: idleC * supplyV,
    ...(parts.length > 0 && { parts: world.partsChargeC(node) * supplyV }),
  };
}

/** What a battery-powered node's life is told from; `undefined` on the mains. */
export function lifeSourceOf(
  world: World,
  node: number,
  withIdleListening: boolean,
  baseline: Baseline = [],
): LifeSource | undefined {
  const { battery, board, panel, bootUs } = world.spec.nodes[node];
  if (battery === undefined) return undefined;
  const diedUs = withIdleListening ? emptiedUs(world, node) : Number.POSITIVE_INFINITY;
  const { aliveUs, drawnC: allC } = consumptionOf(world, node);
  const drawnC = allC - (withIdleListening ? 0 : idleListeningC(world, node));
  const before = baseline[node];
  // A battery lasts for years: hours in which the node finds its data rate do not count.
  if (before === undefined) return { battery, panel, diedUs, bootUs, aliveUs, drawnC: drawnC - settlingC(world, node) };
  const warmupC = before.drawnC - (withIdleListening ? 0 : before.energyJ.idleListening / board.supplyV);
  // Only what cannot have been in the warm-up is taken off: that part is left out already.
  const laterSettlingC = Math.max(0, settlingC(world, node) - before.energyJ.transmit / board.supplyV);
  return {
    ...{ battery, panel, diedUs, bootUs },
    aliveUs: aliveUs - before.aliveUs,
    drawnC: drawnC - warmupC - laterSettlingC,
    warmup: { aliveUs: before.aliveUs, drawnC: warmupC },
  };
}

/** Since the start of the run; the time is negative where the node has still to boot. */
function consumptionOf(world: World, node: number): Consumption {
  const endUs = Math.min(world.diedUs[node], world.kernel.nowUs);
  return {
    aliveUs: endUs - world.spec.nodes[node].bootUs - world.mortality.outages.lastedUs(node, endUs),
    drawnC: world.chargeC(node, endUs),
  };
}

/** What a node drew more since it had to begin at a slow data rate, in C. */
function settlingC({ ledger, carrier }: World, node: number): number {
  return ledger.chargeOfC(node, STATE.transmit, carrier.settlingUs?.(node) ?? 0);
}

/** When a node's battery was empty for the first time, µs of the run, or `Infinity`: a fault empties none. */
function emptiedUs({ mortality, diedUs }: World, node: number): number {
  const outages = mortality.outages.of(node);
  const first = outages.find(({ isEmpty }) => isEmpty);
  if (first !== undefined) return first.fromUs;
  return outages.at(-1)?.fromUs === diedUs[node] ? Number.POSITIVE_INFINITY : diedUs[node];
}

/**
 * The same where all that the scenario leaves open is as unfavourable as in published nodes. `undefined` also with a panel: how much
 * of the sun would make up for it is not known.
 * @param messages of the node's own
 */
export function worstLifeSourceOf(
  world: World,
  node: number,
  messages: number,
  baseline: Baseline,
): LifeSource | undefined {
  const spec = world.spec.nodes[node];
  const source = spec.panel === undefined ? lifeSourceOf(world, node, true, baseline) : undefined;
  return source && atWorst(source, leftOpen(spec, world.spec.medium.kind), messages);
}

/** What a node drew for its receiver being on, whatever for, in C. */
function listeningC(world: World, node: number): number {
  const { nowUs } = world.kernel;
  return world.stateChargeC(node, STATE.listen, nowUs) + world.stateChargeC(node, STATE.sample, nowUs);
}

/**
 * What a node drew for listening that no traffic asked for, in C: the periodic channel checks of a duty-cycled radio, or its
 * sample windows; of a receiver that is always on, all the time in which it received no frame.
 */
function idleListeningC(world: World, node: number): number {
  if (!world.medium.isAlwaysOn(node)) return world.samplingChargeC(node);
  return listeningC(world, node) - world.receivingChargeC(node);
}
