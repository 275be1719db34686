/** Checks a scenario and the files that it names, without running it. */

import { createAnswer, listing } from "../../../reports/answer/answer.ts";
import { formatCountWithNoun } from "../../../reports/number-format.ts";
import { checkScenario, problemLines, sweepOnlyKeys } from "../../platform/node/scenario-file.ts";
import { formatProblem } from "../../scenario/problem.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import { countCells } from "../../scenario/sweep/cells.ts";
import { type LoadSweepOptions, loadSweep } from "../../scenario/sweep/load-sweep.ts";
import type { CommandResult } from "../command-result.ts";
import { formatLogSummary } from "../draft/log-summary.ts";
import { summariseCsvSensor, summariseMessageSensor } from "../draft/sensor-log-summary.ts";
import { formatMessageSummary } from "../draft/text-log-summary.ts";
import { ignoredSectionNotes } from "../run/opened-run.ts";

/** The notes repeat the data's problems and warnings. `scenario` is absent if the file is invalid. */
export function validateScenario(
  file: string,
  set: readonly string[],
  warnEarly?: (warning: string) => void,
): CommandResult & { readonly scenario?: Scenario } {
  const checked = checkScenario({ file, set, seed: undefined }, warnEarly);
  if (!checked.ok) {
    const { problems } = checked;
    return { data: { file, valid: false, problems, warnings: [], leftAside: [] }, notes: problemLines(problems) };
  }
  const { scenario, text, warnings, site } = checked;
  const readings = summariseCsvSensor(scenario, text);
  const messages = summariseMessageSensor(scenario, text);
  const study = studySize(scenario, { file, set });
  const lines = [
    site,
    readings && formatLogSummary(readings),
    messages && formatMessageSummary(messages),
    `${file} can be run.`,
    study && "runs" in study ? formatStudySize(study) : undefined,
  ].filter((line) => line !== undefined);
  const studyNotes =
    study && ("runs" in study ? study.notes : study.problems.map((one) => `Warning: a sweep cannot start. ${one}`));
  return {
    scenario,
    data: {
      file,
      valid: true,
      problems: [],
      warnings,
      leftAside: sweepOnlyKeys(scenario),
      site,
      readings,
      messages,
      study,
    },
    answer: createAnswer({ sections: [listing("scenario", "", lines)] }),
    notes: [
      ...warnings.map((warning) => `Warning: ${warning}`),
      ...(studyNotes ?? []),
      ...ignoredSectionNotes(scenario),
    ],
  };
}

/** The size of a study, or why it cannot start. */
type StudySize =
  | { readonly combinations: number; readonly seeds: number; readonly runs: number; readonly notes: readonly string[] }
  | { readonly problems: readonly string[] };

/** The size of a scenario's study; `undefined` without `sweep` or `repeat`. */
function studySize({ text, sweep, repeat }: Scenario, options: LoadSweepOptions): StudySize | undefined {
  if (sweep === undefined && repeat === undefined) return undefined;
  const study = loadSweep(text, options);
  if (!study.ok) return { problems: study.problems.map(formatProblem) };
  const combinations = countCells(study.axes, study.except);
  const seeds = study.seeds.length;
  return { combinations, seeds, runs: combinations * seeds, notes: study.notes };
}

/** The size as a sentence. */
function formatStudySize({ combinations, seeds, runs }: Extract<StudySize, { readonly runs: number }>): string {
  return `A sweep has ${formatCountWithNoun(combinations, "combination")} of settings and ${formatCountWithNoun(seeds, "seed")}: ${formatCountWithNoun(runs, "run")}.`;
}
