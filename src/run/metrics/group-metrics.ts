/** Computes the metrics of the named groups of `nodes.groups`. A message belongs to the groups of its origin. */

import { sumOf } from "../../../models/base/sums.ts";
import type { World } from "../../../sim/world.ts";
import type { GroupMetrics, MetricValueTypes } from "../base/metric-types.ts";
import { computeQuantiles } from "../base/number-column.ts";
import {
  type LifetimeInput,
  type NodeLifetimes,
  networkLife,
  networkLifetimeDays,
} from "../energy/battery-lifetime.ts";
import { nodeEnergyByState } from "../energy/node-energy.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import type { NamedGroups } from "../site/node-groups.ts";
import type { MessageTotals } from "./run-totals.ts";
import type { SettledFlow } from "./settling.ts";
import { type Credit, measureRates } from "./throughput.ts";

export interface GroupInput {
  readonly groups: NamedGroups;
  readonly world: World;
  /** With `latencyOrigins`, if there are groups. */
  readonly record: RunRecord;
  /** `undefined` if nodes have sensors. */
  readonly credit: Credit | undefined;
  readonly lifetimes: NodeLifetimes;
  readonly worstCases: readonly (LifetimeInput | undefined)[];
  readonly settledByNode: readonly SettledFlow[];
  /** A group whose nodes send nothing else has the figures of its commands. */
  readonly commands?: MessageTotals | undefined;
}

/** One node's messages after the warm-up. */
interface NodeMessages {
  published: number;
  readonly expected: number;
  /** One for each delivery. */
  readonly latenciesS: number[];
  readonly updateLatenciesS: number[];
}

/** Each group's metrics, by name. */
export function computeGroupMetrics(input: GroupInput): MetricValueTypes["byGroup"] {
  const { groups, world, record, commands } = input;
  if (groups.size === 0) return {};
  const ofReadings = { messages: listByNode(record), settled: input.settledByNode };
  const ofCommands = commands && { messages: listByNode(commands.record), settled: commands.settledByNode };
  const hasReadings = (node: number): boolean => world.spec.nodes[node].sensor !== undefined && record.includes(node);
  return Object.fromEntries(
    Array.from(groups, ([name, members]) => {
      const own = ofCommands && !members.some(hasReadings) ? ofCommands : ofReadings;
      return [name, measureGroup(members, own.messages, { ...input, settledByNode: own.settled })];
    }),
  );
}

function listByNode(record: RunRecord): readonly NodeMessages[] {
  const messages = record
    .expectedByNode()
    .map((expected): NodeMessages => ({ published: 0, expected, latenciesS: [], updateLatenciesS: [] }));
  for (const node of record.origin.values().subarray(record.warmupMessages)) messages[node].published++;
  for (const [i, node] of record.latencyOrigins!.values().entries())
    messages[node].latenciesS.push(record.latencyS.at(i));
  const updateLatenciesS = record.ofUpdates(record.latencyS);
  for (const [i, node] of record.ofUpdates(record.latencyOrigins!).entries())
    messages[node].updateLatenciesS.push(updateLatenciesS[i]);
  return messages;
}

function measureGroup(members: readonly number[], messages: readonly NodeMessages[], input: GroupInput): GroupMetrics {
  const { world, record } = input;
  const { baseline } = record;
  const total = (of: (node: number) => number) => sumOf(members.map(of));
  const latenciesS = Float64Array.from(members.flatMap((node) => messages[node].latenciesS));
  const expected = total((node) => messages[node].expected);
  const settled = total((node) => input.settledByNode[node].expected);
  const onBattery = members.filter((node) => world.spec.nodes[node].battery !== undefined);
  return {
    nodes: members.length,
    transmissions: total((node) => messages[node].published),
    deliveries: latenciesS.length,
    expectedDeliveries: expected,
    deliveryRatio: expected === 0 ? null : latenciesS.length / expected,
    latencyS: computeQuantiles(latenciesS),
    ...measureRates(world, record, input.credit, members),
    energyJ: sumOf(onBattery.flatMap((node) => Object.values(nodeEnergyByState(world, node, baseline)))),
    lifeDays: networkLife(members.map((node) => input.lifetimes[node])),
    lifeAtWorstDays: networkLifetimeDays(members.flatMap((node) => input.worstCases[node] ?? [])),
    updateLatencyS: computeQuantiles(Float64Array.from(members.flatMap((node) => messages[node].updateLatenciesS))),
    settledDeliveryRatio: settled === 0 ? null : total((node) => input.settledByNode[node].delivered) / settled,
    ...(world.observers.publishedValues.isAmbiguous && { latencyS: null, updateLatencyS: null }),
  };
}
