/** Whole battery-powered nodes: their mean current, and the range of lifetimes that a result would print for them. */
import { US_PER_S } from "../../../models/base/units.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { builtInScenario } from "../../loader/load.ts";
import { applyWorstCase, nodeLifetimeDays } from "../../run/energy/battery-lifetime.ts";
import { listeningModesOf } from "../../run/validation/statement.ts";
import { type LifetimeRange, once, type PublishedRow, type Tags } from "./published.ts";
import { nodesOf, simulated } from "./simulated.ts";

export interface SimulatedNode {
  readonly spec: NodeSpec;
  readonly meanA: number;
  readonly nominalDays: number;
  readonly worstDays: number;
}

/** A node that is simulated on first use. */
export interface WholeNode {
  readonly tags: Tags;
  readonly simulate: () => SimulatedNode;
}

/** The tags of a scenario with one board, MAC mode and protocol. */
export function tagsOf(text: string, set: readonly string[] = []): Tags {
  const { radio, nodes, protocols } = builtInScenario(text, set).settings;
  const [listening] = listeningModesOf(radio);
  const protocol = Object.values(protocols)[0].kind;
  return { radio: radio.kind, ...(listening !== undefined && { listening }), board: nodes.board, protocol };
}

/** The only sensing node of a scenario with one protocol. */
export function wholeNode(text: string, set: readonly string[] = []): WholeNode {
  const simulate = once(() => {
    const { energyJ, aliveS, lifeDays, lifeAtWorstDays } = Object.values(simulated(text, set).protocols)[0].metrics;
    const spec = nodesOf(text, set).find(({ isGateway }) => !isGateway)!;
    const meanA = energyJ / spec.board.supplyV / aliveS;
    return { spec, meanA, nominalDays: lifeDays!.firstDead, worstDays: lifeAtWorstDays!.firstDead };
  });
  return { tags: tagsOf(text, set), simulate };
}

type RowOfNode = Omit<PublishedRow, "ours">;

/** A row for a node's mean current. @param perA the row's unit per ampere */
export function currentRow({ tags, simulate }: WholeNode, perA: number, row: RowOfNode): PublishedRow {
  const range = (): LifetimeRange => {
    const { spec, nominalDays, worstDays } = simulate();
    const battery = spec.battery!;
    const drawnC = Number(row.published) / perA;
    const source = { battery, diedUs: Number.POSITIVE_INFINITY, bootUs: 0, aliveUs: US_PER_S, drawnC };
    const onWorstCell = applyWorstCase(source, { share: battery.leastShare, restA: 0, awakeA: 0, awakeS: 0 }, 0);
    const [measuredDays, measuredOnWorstCellDays] = [source, onWorstCell].map(nodeLifetimeDays);
    return { nominalDays, worstDays, measuredDays, measuredOnWorstCellDays };
  };
  return { tags, outcome: "current", range, ...row, ours: () => simulate().meanA * perA };
}

/** A row for a node's lifetime. @param perDay the row's unit per day */
export function lifetimeRow({ tags, simulate }: WholeNode, perDay: number, row: RowOfNode): PublishedRow {
  const range = (): LifetimeRange => {
    const { nominalDays, worstDays } = simulate();
    const measuredDays = Number(row.published) / perDay;
    return { nominalDays, worstDays, measuredDays, measuredOnWorstCellDays: measuredDays };
  };
  return { tags, outcome: "lifetime", range, ...row, ours: () => simulate().nominalDays * perDay };
}
