/** Collects the totals from which a finished run's metrics are computed. */

import { sumOf } from "../../../models/base/sums.ts";
import type { World } from "../../../sim/world.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { EnergyByState } from "../base/metric-types.ts";
import {
  firstDeadCurrentA,
  type LifetimeInput,
  networkLife,
  networkLifetimeDays,
  steadyCurrentA,
} from "../energy/battery-lifetime.ts";
import {
  acceleratorJ,
  lifetimeInput,
  measuredUptimeUs,
  nodeEnergyByState,
  projectLifetimes,
  type WarmupTotals,
  worstCaseLifetimeInput,
} from "../energy/node-energy.ts";
import { computeChannelLoad } from "../recorders/channel-load.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import { subscriberCount } from "../site/subscribers.ts";
import { countMissedAnomalies, samplesTaken } from "./missed-anomalies.ts";
import { countInFlight, countSettledFlows } from "./settling.ts";
import { findWorstNode, withUnheardNodes } from "./worst-node.ts";

const STATES = ["sleep", "cpu", "transmit", "receive", "idleListening"] as const satisfies (keyof EnergyByState)[];

/** Measurements after the warm-up, summed over nodes. The metrics of the same names define them. */
export type RunTotals = Readonly<ReturnType<typeof collectRunTotals>>;

/** A finished run. */
export interface RecordedWorld {
  readonly world: World;
  readonly record: RunRecord;
}

/** What became of the messages of one record. */
export type MessageTotals = Readonly<ReturnType<typeof collectMessageTotals>>;

function collectMessageTotals(world: World, record: RunRecord) {
  const inFlight = countInFlight(record, world);
  const { sent, addressed } = countSettledFlows(record, world.spec, inFlight.settlingUs);
  const originated = withUnheardNodes(sent, record);
  const expectedDeliveries = sumOf(record.expectedByNode());
  const settled = expectedDeliveries - inFlight.expected;
  return {
    record,
    expectedDeliveries,
    inFlight,
    settledDeliveryRatio: settled === 0 ? null : (record.deliveries - inFlight.delivered) / settled,
    settledByNode: sent,
    /** By direction and node. */
    flows: [addressed, originated],
    worstNode: findWorstNode([...addressed, ...originated]),
  };
}

/**
 * Collects the totals of a finished run.
 * @param members subscriber index of each node, or −1
 * @param steady the run from which currents and lifetimes are projected
 * @param commands their record, if it is not `record`
 */
export function collectRunTotals(
  world: World,
  record: RunRecord,
  members: Int32Array,
  steady: RecordedWorld = { world, record },
  lifetimes = projectLifetimes(steady.world, steady.record),
  commands?: RunRecord,
) {
  const { traffic, baseline } = record;
  const { nodes, durationUs, warmupUs = 0 } = world.spec;
  const { depletion } = world;
  const accelerated = nodes.flatMap(({ battery, accelerator }, node) => (battery && accelerator ? [node] : []));
  const solar = nodes.flatMap(({ panel }, node) => (panel === undefined ? [] : [node]));
  const energy = energyByState(world, baseline);
  const onBattery = nodes.flatMap((_, node) => lifetimeInput(steady.world, node, true, steady.record) ?? []);
  const worstCases = worstCaseInputs(steady);
  return {
    ...collectMessageTotals(world, record),
    commands: commands && collectMessageTotals(world, commands),
    world,
    steady,
    /** By node. */
    worstCases,
    traffic,
    samples: world.spec.nodes.reduce(
      (sum, _, node) => sum + (record.includes(node) ? samplesTaken(world, node) : 0),
      0,
    ),
    load: computeChannelLoad(world.spec, traffic),
    subscribers: record.addressingNodes.size === 0 ? subscriberCount(members) : record.countReceivers(),
    energyByStateJ: energy,
    energyJ: totalJ(energy),
    acceleratorJ: sumOver(accelerated, (node) => acceleratorJ(world, node, baseline)),
    // Of all nodes that computed, including mains-powered ones.
    computingJ: sumOf(
      nodes
        .map((_, node) => nodeEnergyByState(world, node, baseline))
        .filter(({ cpu }) => cpu !== 0)
        .map(totalJ),
    ),
    lifeDays: networkLife(lifetimes),
    lifeWithoutIdleListeningDays: networkLifetimeDays(nonIdleInputs(steady)),
    lifeAtWorstDays: networkLifetimeDays(worstCases.filter((source) => source !== undefined)),
    meanCurrentA: firstDeadCurrentA(onBattery),
    highestCurrentA: extremeOf(Math.max, onBattery.map(steadyCurrentA)),
    solarLoadCycles: extremeOf(
      Math.min,
      solar
        .flatMap((node) => lifetimeInput(world, node, true, record) ?? [])
        .map(({ battery, drawnC, warmup }) => (drawnC + (warmup?.drawnC ?? 0)) / battery.capacityC),
    ),
    aliveUs: nodes.reduce((sum, { battery }, node) => sum + (battery ? measuredUptimeUs(world, node, baseline) : 0), 0),
    harvestedJ: sumOver(
      solar,
      (node) => (depletion.harvestedC(node) - (baseline[node]?.harvestedC ?? 0)) * nodes[node].board.supplyV,
    ),
    downUs: sumOver(
      solar,
      (node) => world.power.downtimeUs(node, durationUs, "empty") - world.power.downtimeUs(node, warmupUs, "empty"),
    ),
    lowestCharge: lowestCharge(world),
    anomalies: countMissedAnomalies(world, record),
    repeats: countRepeats(world.spec.nodes, record),
  };
}

/** `null` without nodes. */
function sumOver(nodes: readonly number[], amount: (node: number) => number): number | null {
  return nodes.length === 0 ? null : sumOf(nodes.map(amount));
}

function extremeOf(pick: (a: number, b: number) => number, values: readonly number[]): number | null {
  return values.length === 0 ? null : values.reduce((a, b) => pick(a, b));
}

function lowestCharge({ spec, depletion }: World): number | null {
  const shares = spec.nodes.flatMap(({ battery, panel }, node) =>
    battery === undefined || panel === undefined ? [] : [depletion.lowestC(node) / battery.capacityC],
  );
  return shares.length === 0 ? null : shares.reduce((min, share) => Math.min(min, share));
}

function energyByState(world: World, baseline: WarmupTotals): EnergyByState {
  const sum = { sleep: 0, cpu: 0, transmit: 0, receive: 0, idleListening: 0 };
  let partsJ: number | undefined;
  world.spec.nodes.forEach(({ battery }, node) => {
    if (battery === undefined) return;
    const energy = nodeEnergyByState(world, node, baseline);
    for (const state of STATES) sum[state] += energy[state];
    if (energy.parts !== undefined) partsJ = (partsJ ?? 0) + energy.parts;
  });
  return partsJ === undefined ? sum : { ...sum, parts: partsJ };
}

function totalJ({ sleep, cpu, transmit, receive, idleListening, parts = 0 }: EnergyByState): number {
  return sleep + cpu + transmit + receive + idleListening + parts;
}

function worstCaseInputs({ world, record }: RecordedWorld): (LifetimeInput | undefined)[] {
  return world.spec.nodes.map((_, node) => worstCaseLifetimeInput(world, node, record.publishedByNode[node], record));
}

function nonIdleInputs({ world, record }: RecordedWorld): LifetimeInput[] {
  return world.spec.nodes.flatMap((_, node) => lifetimeInput(world, node, false, record) ?? []);
}

/** Counts messages with the same subject as their node's previous one; `undefined` unless texts have labelled subjects. */
function countRepeats(nodes: readonly NodeSpec[], { origin, ordinal, warmupMessages }: RunRecord): number | undefined {
  if (nodes.every(({ sensor }) => sensor?.texts === undefined || sensor.subjects === undefined)) return undefined;
  const last = new Int32Array(nodes.length).fill(-1);
  let repeats = 0;
  for (let message = 0; message < origin.length; message++) {
    const node = origin.at(message);
    const subject = nodes[node].sensor?.subjects?.at(ordinal.at(message)) ?? 0;
    if (subject === last[node] && message >= warmupMessages) repeats++;
    last[node] = subject;
  }
  return repeats;
}
