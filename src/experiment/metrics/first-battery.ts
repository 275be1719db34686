/** Whose battery is empty first, where nodes are not all built alike. */
import type { World } from "../../../sim/world.ts";
import { lifeOfDays } from "./life.ts";
import { type Baseline, lifeSourceOf } from "./node-energy.ts";

/** A node, and what it is to the others. */
export interface FirstBattery {
  readonly node: string;
  /** Left out where it is in no group of them. */
  readonly among?: "relays" | "leaves";
}

/**
 * The node with the shortest life. `undefined` without batteries, and where nodes of several groups live as long.
 * @param groups of which each node is, by role
 */
export function firstBatteryOf(
  world: World,
  groups: readonly FirstBattery["among"][],
  baseline: Baseline,
): FirstBattery | undefined {
  const lives = world.spec.nodes.flatMap(({ name }, node) => {
    const source = lifeSourceOf(world, node, true, baseline);
    return source === undefined ? [] : [{ name, among: groups[node], days: lifeOfDays(source) }];
  });
  const shortest = lives.reduce((least, { days }) => Math.min(least, days), Number.POSITIVE_INFINITY);
  const [first, ...others] = lives.filter(({ days }) => days === shortest);
  if (first === undefined || others.some(({ among }) => among !== first.among)) return undefined;
  return { node: first.name, ...(first.among && { among: first.among }) };
}
