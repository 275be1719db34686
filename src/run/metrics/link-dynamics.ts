/** Surveys how the links of moving nodes change. It uses rows of its own, so traffic and faults play no part. */
import { streamKey, uniform } from "../../../models/base/random.ts";
import { US_PER_MIN } from "../../../models/base/units.ts";
import type { Movement, Waypoint } from "../../../models/mobility/track.ts";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";

/** The metrics define these. */
export interface LinkDynamics {
  readonly changesPerMin: number;
  readonly outOfRangeShare: number;
  readonly steps: number;
}

/** Links and nodes surveyed over all steps, and the fewest steps. Own choices: a fraction of a second. */
const SURVEYED_MAX = 100_000;
const STEPS_MIN = 2;

type Neighbours = readonly (readonly number[])[];

/** By medium, which most protocols of a run share. */
const surveys = { mesh: new WeakMap<object, LinkDynamics | null>(), star: new WeakMap<object, LinkDynamics | null>() };

/** Surveys the time after the warm-up; `null` if no node moves. */
export function surveyLinks(spec: WorldSpec): LinkDynamics | null {
  const known = surveys[spec.usesAccessPoints ? "star" : "mesh"];
  return known.getOrInsertComputed(spec.medium, () => survey(spec));
}

function survey(spec: WorldSpec): LinkDynamics | null {
  const { medium, movement, nodes, durationUs, warmupUs = 0 } = spec;
  if (movement === undefined || medium.kind === "links") return null;
  const clock = { nowUs: 0 };
  // Which nodes made do with weak links at time 0 says nothing later.
  const { usesWeakLinks: _, ...rows } = { ...medium.rows, ...medium.rows.follow!(clock) };
  const { reachability } = createMedium({ ...medium, rows });
  let last: { readonly step: number; readonly neighbours: Neighbours } | undefined;
  const neighboursAt = (step: number): Neighbours => {
    if (last?.step === step) return last.neighbours;
    clock.nowUs = step * movement.stepUs;
    for (const node of nodes.keys()) rows.refresh(node);
    last = { step, neighbours: reachability().graph.neighbours };
    return last.neighbours;
  };
  const first = Math.floor(warmupUs / movement.stepUs);
  const end = Math.ceil(durationUs / movement.stepUs);
  const size = rows.split.reduce((sum, split, node) => sum + 1 + split - rows.start[node], 0);
  const sampled = Math.max(STEPS_MIN, Math.floor(SURVEYED_MAX / size));
  // Consecutive steps share a graph, so they cost half as much.
  const moves = findMoves(movement, first, end, 2 * sampled);
  const steps = moves === undefined ? sampled : end - first;
  // Evenly spaced from a random offset, every step is equally likely, so means over seeds are unbiased.
  const offset = uniform(streamKey(spec.seed, "mobility"), 0);
  const chosen =
    moves ?? Array.from({ length: sampled }, (_, i) => first + Math.floor(((i + offset) * (end - first)) / sampled));
  let changes = 0;
  let outOfRange = 0;
  for (const [i, step] of chosen.entries()) {
    const before = neighboursAt(step);
    const after = neighboursAt(step + 1);
    outOfRange += countOutOfRange(spec, before) * (moves === undefined ? 1 : step - (moves[i - 1] ?? first - 1));
    for (const [node, { isGateway }] of nodes.entries())
      if (!isGateway) changes += countDifferences(before[node], after[node]);
  }
  const nodeSteps = steps * nodes.filter(({ isGateway }) => !isGateway).length;
  return {
    changesPerMin: (changes * US_PER_MIN) / (nodeSteps * movement.stepUs),
    outOfRangeShare: outOfRange / nodeSteps,
    steps,
  };
}

/** The steps in which any node moves, and the last step, ascending; `undefined` if there are more than `countMax`. */
function findMoves({ tracks, stepUs }: Movement, first: number, end: number, countMax: number): number[] | undefined {
  const moves = new Set([end - 1]);
  for (const track of tracks) {
    const points = track?.waypoints();
    let from: Waypoint | undefined = points?.next().value;
    while (from !== undefined && from.atUs < end * stepUs) {
      const to: Waypoint | undefined = points!.next().value;
      const until = to === undefined || (to.x === from.x && to.y === from.y) ? 0 : Math.min(end, to.atUs / stepUs);
      for (let step = Math.max(first, Math.floor(from.atUs / stepUs)); step < until; step++)
        if (moves.add(step).size > countMax) return undefined;
      from = to;
    }
  }
  return [...moves].sort((a, b) => a - b);
}

function countDifferences(neighbours: readonly number[], other: readonly number[]): number {
  return 2 * new Set([...neighbours, ...other]).size - neighbours.length - other.length;
}

function countOutOfRange({ nodes, usesAccessPoints }: WorldSpec, neighbours: Neighbours): number {
  const reached = new Set([...nodes.keys()].filter((node) => nodes[node].isGateway));
  if (reached.size === 0) return neighbours.filter(({ length }) => length === 0).length;
  for (const node of reached)
    if (nodes[node].isGateway || !(usesAccessPoints || nodes[node].isLeaf))
      for (const next of neighbours[node]) reached.add(next);
  return nodes.length - reached.size;
}
