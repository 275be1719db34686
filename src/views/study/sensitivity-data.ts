/** The sensitivity analysis as JSON and CSV. Beside each value's decision, they keep the released fields on MQTT against Resonance. */

import { type CsvTable, csvTable } from "../../../reports/csv.ts";
import { type Side, sideOf } from "../../study/candidates.ts";
import type { DecisionEntry } from "../../study/conclusion/index.ts";
import { type GroupFinding, toFinding } from "../../study/conclusion/released/verdict.ts";
import {
  changesResult,
  hasCertainLeaders,
  type RangeEffect,
  type Sensitivity,
  type VariedResult,
} from "../../study/sensitivity-analysis.ts";
import type { FlipRange, SweptValue } from "../../study/study.ts";
import { sweptCell, toCommonUnit } from "../../study/swept-values.ts";

/** The side of the leaders; `equal` for a tie; `none` if no protocol is eligible. */
type VariationWinner = Side | "equal" | "none";

export interface SensitivityText {
  /** Whether anything changes the result. */
  readonly headline: string;
  /** One for each setting that changes it or may, the nearest value first. */
  readonly turning: readonly string[];
  /** A sentence or two on the settings that do not change it. */
  readonly others: readonly string[];
  /** A note on the method; "" if there is no result. */
  readonly confidence: string;
}

/** The sensitivity analysis as plain data. */
export interface SensitivityData extends SensitivityText {
  /** The protocol that wins, or those that tie, by the seeds so far. */
  readonly leaders: readonly string[] | undefined;
  readonly winner: VariationWinner | undefined;
  readonly isCertain: boolean;
  readonly comparisons: number;
  readonly ranges: (Pick<FlipRange, "name" | "source" | "isOrdered" | "own"> & {
    readonly turn: RangeEffect;
    readonly steps: (Pick<GroupFinding, "outcome" | "kind" | "comparison"> & {
      readonly value: SweptValue;
      readonly isOwn: boolean;
      readonly turn: RangeEffect;
      readonly leaders: readonly string[] | undefined;
      readonly winner: VariationWinner | undefined;
      readonly rivals: (Pick<GroupFinding["rivals"][number], "side" | "state"> & { id: string; protocol: string })[];
    })[];
  })[];
}

/** The key `flip` of a sweep's JSON. */
export function sensitivityData(
  { baseline, ranges, comparisons }: Sensitivity,
  words: SensitivityText,
): SensitivityData {
  return {
    ...words,
    leaders: leadingProtocols(baseline),
    winner: leadingSide(baseline),
    isCertain: hasCertainLeaders(baseline),
    comparisons,
    ranges: ranges.map(({ steps, ...range }) => ({
      ...range,
      steps: steps.map((step) => {
        const { outcome, kind, rivals, comparison } = toFinding(step.group);
        return {
          value: step.value,
          isOwn: step.isOwn,
          turn: step.effect,
          leaders: leadingProtocols(step),
          winner: hasCertainLeaders(step) ? leadingSide(step) : undefined,
          outcome,
          kind,
          rivals: rivals.map(({ side, state, arm: { id, protocol } }) => ({ side, state, id, protocol })),
          comparison,
        };
      }),
    })),
  };
}

/** A row for each value of each setting. */
export function sensitivityCsv({ ranges }: Sensitivity): CsvTable {
  const all = ranges.flatMap(({ name, steps }) => {
    const { unit, values = [] } = toCommonUnit(steps.map(({ value }) => value)) ?? {};
    return steps.map((step, i) => ({ name, step, number: values[i], unit, ...toFinding(step.group) }));
  });
  const bound = (value: number | undefined) => (Number.isFinite(value) ? Math.exp(value!) : undefined);
  return csvTable(all, {
    setting: ({ name }) => name,
    value: ({ step }) => sweptCell(step.value),
    isOwn: ({ step }) => step.isOwn,
    turns: ({ step }) => changesResult(step, true),
    outcome: ({ outcome }) => outcome,
    first: ({ rivals }) => rivals[0]?.arm.protocol,
    second: ({ rivals }) => rivals[1]?.arm.protocol,
    quotient: ({ comparison }) => bound(comparison?.mean),
    quotientLow: ({ comparison }) => bound(comparison?.interval.low),
    quotientHigh: ({ comparison }) => bound(comparison?.interval.high),
    worlds: ({ comparison }) => comparison?.worlds,
    number: ({ number }) => number,
    unit: ({ unit }) => unit,
    leaders: ({ step }) => leadingProtocols(step)?.join(" "),
  });
}

function leadingProtocols({ leaders }: VariedResult): readonly string[] | undefined {
  return leaders && [...new Set(leaders.map(({ arm }) => arm.protocol))];
}

function leadingSide({ leaders, group }: VariedResult): VariationWinner | undefined {
  if (leaders === undefined) return undefined;
  if (leaders.length === 0) return "none";
  const side = sideOf(leaders[0].arm);
  const isOfSide = ({ arm }: DecisionEntry): boolean => sideOf(arm) === side;
  // A tie within one side is a win only against another side.
  return leaders.length === 1 || (leaders.every(isOfSide) && !group.entries.every(isOfSide)) ? side : "equal";
}
