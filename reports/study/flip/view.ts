/** Presents the sensitivity analysis as sentences, an HTML section (no script or colour needed), CSV and JSON. */
import type { Study } from "../../../src/experiment/sweep/study.ts";
import type { Verdict } from "../../../src/verdict/verdict.ts";
import { armNames } from "../../protocols/arm-names.ts";
import { type CsvTable, csvTable } from "../csv.ts";
import { type FlipVerdict, flipVerdictOf, isTurned } from "./judge.ts";
import type { FlipView } from "./section.ts";
import { flipWords } from "./words.ts";

/** Builds the view; `undefined` if no setting was varied alone. */
export function flipViewOf(study: Study, verdict: Verdict): FlipView | undefined {
  const found = flipVerdictOf(study, verdict);
  if (found === undefined) return undefined;
  const arms = [...study.arms, ...(study.flip?.arms ?? [])];
  return { verdict: found, words: flipWords(found, armNames({ arms, axes: study.axes })), table: tableOf(found) };
}

/** The view as plain data, for JSON output. */
export function flipData({ verdict, words }: FlipView) {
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

function tableOf({ ranges, winner }: FlipVerdict): CsvTable {
  const all = ranges.flatMap(({ name, steps }) => steps.map((step) => ({ name, step, ...step.finding })));
  const bound = (value: number | undefined) => (Number.isFinite(value) ? Math.exp(value!) : undefined);
  return csvTable(all, {
    setting: ({ name }) => name,
    value: ({ step }) => step.value,
    isOwn: ({ step }) => step.isOwn,
    turns: ({ step }) => isTurned(step, winner, true),
    outcome: ({ outcome }) => outcome,
    first: ({ rivals }) => rivals[0]?.arm.protocol,
    second: ({ rivals }) => rivals[1]?.arm.protocol,
    quotient: ({ comparison }) => bound(comparison?.mean),
    quotientLow: ({ comparison }) => bound(comparison?.interval.low),
    quotientHigh: ({ comparison }) => bound(comparison?.interval.high),
    worlds: ({ comparison }) => comparison?.worlds,
  });
}
