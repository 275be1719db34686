/** Collects from a finished run what its metrics are computed from. */
import type { World } from "../../../sim/world.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { memberCount, NOT_A_MEMBER } from "../build/audience.ts";
import { type Anomalies, anomaliesOf, samplesTaken } from "./anomalies.ts";
import { type ChannelLoad, channelLoadOf } from "./channel-load.ts";
import { type LifeSource, lifeDays } from "./life.ts";
import { acceleratorJ, type Baseline, energyOfNode, lifeSourceOf, worstLifeSourceOf } from "./node-energy.ts";
import type { EnergyByState, Life } from "./quantities.ts";
import type { RunRecord } from "./record.ts";
import type { Traffic } from "./traffic.ts";

const STATES = ["sleep", "cpu", "transmit", "receive", "idleListening"] as const satisfies (keyof EnergyByState)[];

/** What was seen of a protocol's run after the warm-up, added up over its nodes. */
export interface SeenRun {
  readonly world: World;
  readonly record: RunRecord;
  readonly traffic: Traffic;
  /** Taken by all nodes. */
  readonly samples: number;
  /** `undefined` where transmissions take no time. */
  readonly load: ChannelLoad | undefined;
  /** Of the audience. */
  readonly members: number;
  readonly expectedDeliveries: number;
  /** Of all battery-powered nodes, J at each board's supply voltage. */
  readonly energyByStateJ: EnergyByState;
  readonly energyJ: number;
  /** Of this, what accelerators drew; `null` where no battery-powered node has one. */
  readonly acceleratorJ: number | null;
  /** Of all nodes that computed, those on the mains included. */
  readonly computingJ: number;
  readonly lifeDays: Life | null;
  /** Were idle listening free. */
  readonly lifeWithoutIdleListeningDays: Life | null;
  /** Were all that the scenario leaves open unfavourable. */
  readonly lifeAtWorstDays: Life | null;
  /** For how long battery-powered nodes lived, summed over them. */
  readonly aliveUs: number;
  /** What panels gave, J, and for how long their nodes were down, summed over them; `null` without panels. */
  readonly harvestedJ: number | null;
  readonly downUs: number | null;
  /** The lowest charge of any battery with a panel, as a share of its capacity; `null` without panels. */
  readonly lowestCharge: number | null;
  /** `undefined` where no truth is known. */
  readonly anomalies: Anomalies | undefined;
  /** `undefined` where samples are readings, or nobody said what texts are about. */
  readonly repeats: number | undefined;
}

/** @param members the audience member that each node stands for, or −1 */
export function seenRun(world: World, record: RunRecord, members: Int32Array): SeenRun {
  const { traffic, baseline } = record;
  const { nodes, durationUs, warmupUs = 0 } = world.spec;
  const { mortality } = world;
  const energy = energyByState(world, baseline);
  const sources = lifeSources(world, true, baseline);
  return {
    world,
    record,
    traffic,
    samples: world.spec.nodes.reduce((sum, _, node) => sum + samplesTaken(world, node), 0),
    load: channelLoadOf(world.spec, traffic),
    members: memberCount(members),
    expectedDeliveries: expectedDeliveries(record, members),
    energyByStateJ: energy,
    energyJ: energy.sleep + energy.cpu + energy.transmit + energy.receive + energy.idleListening + (energy.parts ?? 0),
    acceleratorJ: acceleratorsJ(world, baseline),
    computingJ: world.spec.nodes.reduce((sum, _, node) => sum + computingJ(energyOfNode(world, node, baseline)), 0),
    lifeDays: lifeDays(sources),
    lifeWithoutIdleListeningDays: lifeDays(lifeSources(world, false, baseline)),
    lifeAtWorstDays: lifeDays(worstLifeSources(world, record)),
    aliveUs: sources.reduce((sum, { aliveUs }) => sum + Math.max(0, aliveUs), 0),
    harvestedJ: sumOverPanels(
      world,
      (node) => (mortality.harvestedC(node) - (baseline[node]?.harvestedC ?? 0)) * nodes[node].board.supplyV,
    ),
    downUs: sumOverPanels(
      world,
      (node) => mortality.outages.lastedUs(node, durationUs) - mortality.outages.lastedUs(node, warmupUs),
    ),
    lowestCharge: lowestCharge(world),
    anomalies: anomaliesOf(world, record),
    repeats: repeatsOf(world.spec.nodes, record),
  };
}

function acceleratorsJ(world: World, baseline: Baseline): number | null {
  const fitted = world.spec.nodes.flatMap(({ battery, accelerator }, node) => (battery && accelerator ? [node] : []));
  return fitted.length === 0 ? null : fitted.reduce((sum, node) => sum + acceleratorJ(world, node, baseline), 0);
}

function sumOverPanels({ spec }: World, amount: (node: number) => number): number | null {
  const lit = spec.nodes.flatMap(({ panel }, node) => (panel === undefined ? [] : [node]));
  return lit.length === 0 ? null : lit.reduce((sum, node) => sum + amount(node), 0);
}

function lowestCharge({ spec, mortality }: World): number | null {
  const shares = spec.nodes.flatMap(({ battery, panel }, node) =>
    battery === undefined || panel === undefined ? [] : [mortality.lowestC(node) / battery.capacityC],
  );
  return shares.length === 0 ? null : shares.reduce((least, share) => Math.min(least, share));
}

function energyByState(world: World, baseline: Baseline): EnergyByState {
  const sum = { sleep: 0, cpu: 0, transmit: 0, receive: 0, idleListening: 0 };
  let partsJ: number | undefined;
  world.spec.nodes.forEach(({ battery }, node) => {
    if (battery === undefined) return;
    const energy = energyOfNode(world, node, baseline);
    for (const state of STATES) sum[state] += energy[state];
    if (energy.parts !== undefined) partsJ = (partsJ ?? 0) + energy.parts;
  });
  return partsJ === undefined ? sum : { ...sum, parts: partsJ };
}

function computingJ({ sleep, cpu, transmit, receive, idleListening, parts = 0 }: EnergyByState): number {
  return cpu === 0 ? 0 : sleep + cpu + transmit + receive + idleListening + parts;
}

/** Every message should reach every member but its origin, and so should what its origin had no room to send. */
function expectedDeliveries(record: RunRecord, members: Int32Array): number {
  const all = memberCount(members);
  let expected = 0;
  record.droppedAtSource.forEach((dropped, node) => {
    expected += dropped * (all - (members[node] === NOT_A_MEMBER ? 0 : 1));
  });
  for (let message = record.warmupMessages; message < record.origin.length; message++) {
    expected += all - (members[record.origin.at(message)] === NOT_A_MEMBER ? 0 : 1);
  }
  return expected;
}

function worstLifeSources(world: World, { origin, warmupMessages, baseline }: RunRecord): LifeSource[] {
  const messages = new Float64Array(world.spec.nodes.length);
  for (const node of origin.values().subarray(warmupMessages)) messages[node]++;
  return world.spec.nodes.flatMap((_, node) => worstLifeSourceOf(world, node, messages[node], baseline) ?? []);
}

function lifeSources(world: World, withIdleListening: boolean, baseline: Baseline): LifeSource[] {
  return world.spec.nodes.flatMap((_, node) => lifeSourceOf(world, node, withIdleListening, baseline) ?? []);
}

/**
 * Messages about the same as the one that their node sent before; `undefined` where samples are readings, or nobody said what
 * texts are about.
 */
function repeatsOf(nodes: readonly NodeSpec[], { origin, ordinal, warmupMessages }: RunRecord): number | undefined {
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
