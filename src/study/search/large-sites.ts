/** Plans the stages of a search. A large site is first searched on a part that is cut out around one of its gateways. */

import { sumOf } from "../../../models/base/sums.ts";
import { distanceM, type Position } from "../../../models/placement/placement.ts";
import { writtenConditions } from "../../loader/sweep/check-conditions.ts";
import type { BuiltScenario } from "../../run/setup/build.ts";
import { namesAnyNode } from "../../run/site/node-names.ts";
import { toSweptValue } from "../../scenario/sweep/format-value.ts";
import { MAX_SEED_MULTIPLE } from "../conclusion/index.ts";
import type { Parameters } from "../study.ts";

// All constants are our choice. One run of a large site holds as many messages as all seeds of a small one.

/** A site with more sensing nodes is large. */
export const SMALL_NODES_MAX = 120;
/** The seeds of a search on many nodes. */
export const FEW_SEEDS = 2;
/** The seeds that decide between the stages' choices. */
export const FINAL_SEEDS = 1;
/** The default number of confirming seeds on many nodes. */
export const LARGE_FRESH_SEEDS = 3;
/** A cell gets its neighbours until they have this many nodes together. */
const NEIGHBOURHOOD_NODES = 100;

/** A site, or a part of it. */
export interface SitePart {
  /** The changes that cut it out; `{}` for the whole site. */
  readonly cutOut: Parameters;
  readonly nodes: number;
}

export interface Stage extends SitePart {
  /** The number of choosing seeds. */
  readonly seeds: number;
  /** Whether its runs are so costly that it has few seeds. */
  readonly isLarge: boolean;
}

/** A site, and the parts that stand for a large one. */
export interface SiteParts {
  readonly whole: SitePart;
  readonly cell?: SitePart;
  readonly neighbourhood?: SitePart;
}

/** A gateway with the nodes to which it is the nearest. */
interface Cell {
  readonly gateway: Position;
  readonly nodes: Position[];
}

/** Cuts the heaviest cell out of a large site, alone and with its neighbours, if the site has cells. */
export function cutSite(built: BuiltScenario): SiteParts {
  const { world, positions } = built;
  const whole = { cutOut: {}, nodes: world.nodes.filter(({ isGateway }) => !isGateway).length };
  if (whole.nodes <= SMALL_NODES_MAX || world.nodes.length - whole.nodes < 2 || !canRenumber(built)) return { whole };
  const all = positions!.flatMap((gateway, at): Cell | Cell[] =>
    world.nodes[at].isGateway ? { gateway, nodes: [] } : [],
  );
  for (const [at, position] of positions!.entries())
    if (!world.nodes[at].isGateway) leastOf(all, ({ gateway }) => distanceM(gateway, position)).nodes.push(position);
  // A cell's load grows with its nodes and with their hops, for which the distances stand. Among equals, an inner cell has more neighbours.
  const spreadM = (cell: Cell, others: readonly Cell[]) =>
    sumOf(others.map(({ gateway }) => distanceM(gateway, cell.gateway)));
  const innerFirst = all
    .map((cell) => ({ cell, spread: spreadM(cell, all) }))
    .sort((a, b) => a.spread - b.spread)
    .map(({ cell }) => cell);
  const taken = [
    leastOf(innerFirst, ({ gateway, nodes }) => -Math.round(sumOf(nodes.map((node) => distanceM(node, gateway))))),
  ];
  const cell = toPart(taken, built);
  if (cell.nodes === whole.nodes) return { whole };
  while (taken.length < 2 || sumOf(taken.map(({ nodes }) => nodes.length)) < NEIGHBOURHOOD_NODES)
    taken.push(
      leastOf(
        all.filter((cell) => !taken.includes(cell)),
        (cell) => spreadM(cell, taken),
      ),
    );
  return { whole, cell, neighbourhood: taken.length === all.length ? whole : toPart(taken, built) };
}

/** A cut-out places other nodes under the first names, so nothing may depend on a node's name or on the whole layout. */
function canRenumber({ scenario: { settings }, positions, world, givenLinks }: BuiltScenario): boolean {
  const changesNodes = writtenConditions(settings).some(([, changes]) =>
    Object.keys(changes).some((path) => /^(nodes|faults|topology|channel\.(gains|links))\b/u.test(path)),
  );
  const isPlaced = positions !== undefined && settings.topology === undefined && givenLinks === undefined;
  return (
    isPlaced &&
    world.movement === undefined &&
    !world.nodes.some(({ sensor }) => sensor?.log) &&
    !namesAnyNode(settings) &&
    !changesNodes
  );
}

function leastOf(cells: readonly Cell[], costOf: (cell: Cell) => number): Cell {
  const costs = cells.map(costOf);
  return cells[costs.indexOf(Math.min(...costs))];
}

function toPart(cells: readonly Cell[], { floorHeightM }: BuiltScenario): SitePart {
  // Heights are rounded less, since that could change a node's floor.
  const toPoint = ({ x, y, z }: Position) =>
    [x.toFixed(2), y.toFixed(2), ...(z === undefined ? [] : [z.toFixed(6)])].map(
      (coordinate) => `${Number(coordinate)} m`,
    );
  const nodes = cells.flatMap((cell) => cell.nodes.map(toPoint));
  const placement = { kind: "points", nodes, gateways: cells.map(({ gateway }) => toPoint(gateway)) };
  return {
    cutOut: {
      "nodes.count": nodes.length,
      "nodes.gateways": cells.length,
      "nodes.placement": toSweptValue(placement),
      ...(floorHeightM !== undefined && { "channel.pathLoss.floorHeight": `${floorHeightM} m` }),
    },
    nodes: nodes.length,
  };
}

/**
 * Plans one protocol's stages. A flood costs too much on the whole site, and reaches no further than the neighbouring cells.
 * @param seeds `tune.seeds`, which the first stage uses if it is small or they are written
 */
export function planStages(
  { whole, cell, neighbourhood }: SiteParts,
  floods: boolean,
  seeds: { readonly count: number; readonly isWritten: boolean },
): readonly Stage[] {
  const part = cell ?? whole;
  const isLarge = part.nodes > SMALL_NODES_MAX;
  const first = { ...part, isLarge, seeds: isLarge && !seeds.isWritten ? FEW_SEEDS : seeds.count };
  return cell === undefined
    ? [first]
    : [first, { ...(floods ? neighbourhood! : whole), isLarge: true, seeds: FEW_SEEDS }];
}

/** The most seeds of a stage's candidates. A large stage adds none: its runs are costly, and the next seed decides between the stages. */
export function mostSeeds({ seeds, isLarge }: Stage): number {
  return isLarge ? seeds : MAX_SEED_MULTIPLE * seeds;
}
