/** Presents the sensitivity analysis as sentences, an HTML section (no script or colour needed), CSV and JSON. */
import type { Study } from "../../../src/experiment/sweep/study.ts";
import type { Verdict } from "../../../src/verdict/verdict.ts";
import { armNames } from "../../protocols/arm-names.ts";
import { type CsvTable, csvTable } from "../csv.ts";
import { type Sensitivity, analyseSensitivity, changesResult } from "./judge.ts";
import type { SensitivityView } from "./section.ts";
import { sensitivityText } from "./words.ts";

/** Builds the view; `undefined` if no setting was varied alone. */
export function sensitivityView(study: Study, verdict: Verdict): SensitivityView | undefined {
  const found = analyseSensitivity(study, verdict);
  if (found === undefined) return undefined;
  const arms = [...study.arms, ...(study.flip?.arms ?? [])];
  return { verdict: found, words: sensitivityText(found, armNames({ arms, axes: study.axes })), table: sensitivityCsv(found) };
}

/** The view as plain data, for JSON output. */
export function sensitivityData({ verdict, words }: SensitivityView) {
  const { ranges, winner, isCertain, comparisons } = verdict;
  return {
    ...words,
    winner,
    isCertain,
    comparisons,
    ranges: ranges.map(({ steps, ...range }) => ({
      ...range,
      steps: steps.map(({ value, isOwn, winner, finding: { outcome, kind, rivals, comparison } }) => ({
        value,
        isOwn,
        winner,
        outcome,
        kind,
        rivals: rivals.map(({ side, state, arm: { id, protocol } }) => ({ side, state, id, protocol })),
        comparison,
      })),
    })),
  };
}

function sensitivityCsv({ ranges, winner }: Sensitivity): CsvTable {
  const all = ranges.flatMap(({ name, steps }) => steps.map((step) => ({ name, step, ...step.finding })));
  const bound = (value: number | undefined) => (Number.isFinite(value) ? Math.exp(value!) : undefined);
  return csvTable(all, {
    setting: ({ name }) => name,
    value: ({ step }) => step.value,
    isOwn: ({ step }) => step.isOwn,
    turns: ({ step }) => changesResult(step, winner, true),
    outcome: ({ outcome }) => outcome,
    first: ({ rivals }) => rivals[0]?.arm.protocol,
    second: ({ rivals }) => rivals[1]?.arm.protocol,
    quotient: ({ comparison }) => bound(comparison?.mean),
    quotientLow: ({ comparison }) => bound(comparison?.interval.low),
    quotientHigh: ({ comparison }) => bound(comparison?.interval.high),
    worlds: ({ comparison }) => comparison?.worlds,
  });
}
