/** Variations: changes to one setting each, which are simulated one at a time on the same seeds. */

import { findEnvironment, SITE_EXPONENTS } from "../../../models/channel/environments.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import { type Arm, parametersOf, type Study, type SweptValue } from "../../study/study.ts";

export interface Variation {
  readonly path: string;
  /** The value while other variations are simulated. Not needed if all vary the same setting, as faults do. */
  readonly usual?: SweptValue;
  readonly value: SweptValue;
}

/** A variation with a clause that describes it: "with nodes 50 m apart". */
export interface DescribedVariation extends Variation {
  readonly words: string;
  /** Set if it changes only the range, so that it fails only where nodes are out of reach. */
  readonly changesRange?: true;
}

/** One axis per varied setting, with its usual value first. */
function toAxes(variations: readonly Variation[]) {
  return [...Map.groupBy(variations, ({ path }) => path)].map(([path, group]) => {
    const { usual } = group[0]!;
    return { path, values: [...(usual === undefined ? [] : [usual]), ...group.map(({ value }) => value)] };
  });
}

/**
 * Returns the axes and exclusions of a sweep that applies one variation at a time.
 * @param needsBaseline whether the unchanged scenario must be simulated too
 */
export function oneAtATime(variations: readonly Variation[], needsBaseline = false) {
  const varied = toAxes(variations);
  const changed = varied.map(({ path, values }) => `${path} != ${values[0]}`);
  const twoAtOnce = changed.flatMap((a, i) => changed.slice(i + 1).map((b) => `${a} and ${b}`));
  const baseline = varied.map(({ path, values }) => `${path} = ${values[0]}`).join(" and ");
  return { varied, except: needsBaseline || varied.length < 2 ? twoAtOnce : [baseline, ...twoAtOnce] };
}

/**
 * Returns the arms that ran under one variation, or under none.
 * @param study the results of the sweep from {@link oneAtATime}
 */
export function armsUnder(study: Study, variations: readonly Variation[], variation?: Variation): readonly Arm[] {
  // Values are found by position, since the sweep may spell them differently.
  const required = toAxes(variations).map(({ path, values }) => {
    const steps = study.axes.find(({ paths }) => paths[0] === path)?.steps;
    return [path, steps?.[path === variation?.path ? values.lastIndexOf(variation.value) : 0]?.[0]] as const;
  });
  return study.arms.filter((arm) => required.every(([path, value]) => parametersOf(arm)[path] === value));
}

/** Twice the distance between nodes; empty if their placement has no spacing. */
export function doubleSpacing(scenario: FreeSettings): readonly DescribedVariation[] {
  const { placement } = scenario.nodes as { readonly placement?: FreeSettings };
  const usual = String(placement?.spacing);
  const spacing = parseQuantity("length", usual);
  if (!spacing.ok) return [];
  const value = `${2 * spacing.value} m`;
  return [{ path: "nodes.placement.spacing", usual, value, words: `with nodes ${value} apart`, changesRange: true }];
}

/** The path-loss exponents of real sites; empty if the scenario names neither an exponent nor an environment. */
export function siteExponents({ channel }: FreeSettings): readonly DescribedVariation[] {
  const { environment, pathLoss } = (channel ?? {}) as { environment?: string; pathLoss?: { exponent?: number } };
  const usual = pathLoss?.exponent ?? findEnvironment(environment)?.pathLoss.exponent;
  if (usual === undefined) return [];
  const common = { path: "channel.pathLoss.exponent", usual, changesRange: true } as const;
  const others = SITE_EXPONENTS.filter((value) => value !== usual);
  return others.map((value) => ({ ...common, value, words: `at path-loss exponent ${value}` }));
}
