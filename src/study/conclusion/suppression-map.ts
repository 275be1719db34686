/** Maps the effect of report-by-exception on network lifetime over two swept settings. */

import { compare, POLICIES } from "../comparison-policies.ts";
import { quartiles } from "../quartiles.ts";
import type { Arm, SilencePair, Study, SweptAxis, SweptValue } from "../study.ts";
import { chooseCostMetric, lifeYears, runCost } from "./cost-metric.ts";
import { bestReliability, checkReliabilityTarget, sumReliability, type TargetFailure } from "./reliability-target.ts";

/** Lifetime is longer, equal within the margin, or shorter. */
export type SuppressionEffect = "pays" | "same" | "costs";

export interface SilenceCell {
  /** Step indices on the two axes. */
  readonly across: number;
  readonly up: number;
  /** Median lifetime ratio of on-change to periodic reporting. Lifetimes are capped at the planning horizon. */
  readonly factor: number;
  readonly effect: SuppressionEffect;
  /** Whether all seeds show this effect. */
  readonly isAgreed: boolean;
  readonly worlds: number;
  /** Median time to first node death. */
  readonly yearsWithAll: number;
  readonly yearsWithChanges: number;
  /** Set if either arm fails the reliability target, so that lifetime alone does not decide. */
  readonly failing?: { readonly isQuiet: boolean; readonly why: TargetFailure };
}

export interface SilenceMap {
  readonly pair: SilencePair;
  /** The sampling interval if it is swept, otherwise the first axis. */
  readonly across: SweptAxis;
  readonly up: SweptAxis;
  readonly cells: readonly SilenceCell[];
}

const SAMPLING_PATH = "sensor.every";

/** Builds the map; `undefined` unless exactly two numeric settings are swept and two protocols differ only in suppression. */
export function buildSuppressionMap(study: Study): SilenceMap | undefined {
  const [pair] = study.silencePairs ?? [];
  const sweptAxes = study.axes.filter(({ steps }) => steps.length > 1);
  if (pair === undefined || sweptAxes.length !== 2 || !sweptAxes.every(isNumeric)) return undefined;
  if (chooseCostMetric(study) !== "firstBattery") return undefined;
  const [across, up] = sweptAxes.toSorted((a, b) => rankOf(a) - rankOf(b)) as [SweptAxis, SweptAxis];
  const cells = across.steps.flatMap((_, i) =>
    up.steps.flatMap((__, j) => {
      const [periodicArm, onChangeArm] = findCellArms(study, { pair, across, up }, { across: i, up: j });
      if (periodicArm === undefined || onChangeArm === undefined) return [];
      const cell = compareArms(periodicArm, onChangeArm, study);
      return cell === undefined ? [] : [{ across: i, up: j, ...cell }];
    }),
  );
  return cells.length === 0 ? undefined : { pair, across, up, cells };
}

/** The arms of a cell that were simulated: the periodic one, and then the one that reports changes. */
export function findCellArms(
  { arms }: Study,
  { pair, across, up }: Omit<SilenceMap, "cells">,
  cell: Pick<SilenceCell, "across" | "up">,
): readonly Arm[] {
  const [x] = across.steps[cell.across];
  const [y] = up.steps[cell.up];
  const inCell = arms.filter((arm) => axisValue(arm, across) === x && axisValue(arm, up) === y);
  return [pair.everyReading, pair.changes].flatMap((name) => inCell.find(({ protocol }) => protocol === name) ?? []);
}

const rankOf = ({ paths }: SweptAxis): number => (paths[0] === SAMPLING_PATH ? 0 : 1);

function axisValue({ choices, circumstances }: Arm, { paths }: SweptAxis): SweptValue | undefined {
  return choices[paths[0]] ?? circumstances[paths[0]];
}

/** A single setting with numeric values, with or without a unit. */
function isNumeric({ paths, steps }: SweptAxis): boolean {
  return paths.length === 1 && steps.every(([value]) => /^-?[\d.]+(e-?\d+)?( \S+)?$/.test(String(value)));
}

/** `undefined` if no seed has both arms. */
function compareArms(periodicArm: Arm, onChangeArm: Arm, { verdict }: Study) {
  const seeds = periodicArm.worlds.flatMap((run, i) => (run && onChangeArm.worlds[i] ? [i] : []));
  if (seeds.length === 0) return undefined;
  const factors = seeds.map(
    (i) => runCost(periodicArm.worlds[i]!, "firstBattery") / runCost(onChangeArm.worlds[i]!, "firstBattery"),
  );
  const years = ({ worlds }: Arm) =>
    quartiles(seeds.map((i) => lifeYears(worlds[i]!) ?? Number.POSITIVE_INFINITY))!.median;
  const factor = quartiles(factors)!.median;
  const totals = [periodicArm, onChangeArm].map((arm) => sumReliability(arm, seeds));
  const [periodic, onChange] = totals.map((own) =>
    checkReliabilityTarget(own, bestReliability(totals), verdict?.mayMiss),
  );
  // A failure of the periodic arm takes precedence: suppression is then more than a saving.
  const why = periodic ?? onChange;
  return {
    factor,
    effect: classifyEffect(factor),
    isAgreed: new Set(factors.map(classifyEffect)).size === 1,
    worlds: seeds.length,
    yearsWithAll: years(periodicArm),
    yearsWithChanges: years(onChangeArm),
    ...(why && { failing: { isQuiet: periodic === undefined, why } }),
  };
}

function classifyEffect(factor: number): SuppressionEffect {
  const sign = compare(factor, 1, POLICIES.conclusion);
  return sign === 0 ? "same" : sign > 0 ? "pays" : "costs";
}
