/** Derives a recommendation from a study, by the same criteria as a sweep of its scenario. */

import type { Parameters } from "../../scenario/sweep/axis.ts";
import type { Answer } from "../../study/conclusion/claims.ts";
import { buildAnswer } from "../../study/conclusion/claims.ts";
import { concludeStudy } from "../../study/conclusion/conclusion.ts";
import { sideOf } from "../../study/conclusion/contestants.ts";
import { aggregateLoggedAlarms, type LoggedAlarm } from "../../study/conclusion/missed-alarms.ts";
import type { Arm, Study } from "../../study/study.ts";
import type { ArmSummary } from "../../views/protocols/arm-summary.ts";
import { primaryMetric } from "../../views/protocols/primary-metric.ts";
import { factorGroups } from "../../views/study/factor-groups.ts";
import { type Choice, thresholdChoice } from "./choice.ts";
import { pickProtocol, type Ranking } from "./equals.ts";
import type { Question } from "./question.ts";

/** Recommended settings of one protocol. */
export interface Advice {
  /** Duty cycling: "listen every 500 ms". */
  readonly radio: string;
  /** Further settings, in words: "at QoS −1". */
  readonly further: readonly string[];
  /** Reporting threshold in the sensor's unit; `undefined`: report every reading. */
  readonly change: number | undefined;
}

export interface Recommendation extends Ranking {
  readonly study: Study;
  readonly answer: Answer;
  readonly adviceFor: (one: ArmSummary) => Advice;
  /** The recommended protocol; `undefined` if there are no results. */
  readonly taken: ArmSummary | undefined;
  /** Outcome of the log's alarms with that protocol. */
  readonly alarms: readonly LoggedAlarm[];
}

export interface RecommendOptions {
  readonly question: Question;
  /** Settings common to all arms. */
  readonly fixed: Parameters;
  /** Whether no more seeds will be run. */
  readonly isSpent: boolean;
}

export function recommend(study: Study, { question, fixed, isSpent }: RecommendOptions): Recommendation {
  const conclusion = concludeStudy(study, { isSpent });
  const gauge = primaryMetric(study);

  const group = factorGroups(study, conclusion, gauge)[0]!;
  const answer = buildAnswer(group.finding);
  const taken = pickProtocol({ ...group, gauge });
  return {
    ...group,
    // Tables, animations and files list the recommended protocol first.
    best: taken === undefined ? group.best : [taken, ...group.best.filter((one) => one !== taken)],
    gauge,
    study,
    answer,
    adviceFor: ({ arm }) => armAdvice(arm, fixed, question),
    taken,
    alarms: taken === undefined ? [] : aggregateLoggedAlarms(taken.arm),
  };
}

function armAdvice({ protocol, choices }: Arm, fixed: Parameters, question: Question): Advice {
  const settings = { ...fixed, ...choices };
  const { radio } = question.power;
  const protocolChoices = question.choices.filter(({ path }) => path.startsWith(`protocols.${protocol}.`));
  const threshold = thresholdChoice(question, protocol);
  const wordsOf = ({ path, values, words }: Choice) => words?.[values.indexOf(settings[path]!)] ?? "";
  return {
    radio: wordsOf(radio),
    further: [
      ...protocolChoices.map(wordsOf).filter((words) => words !== ""),
      ...(question.over === undefined ? [] : [`over ${question.over[protocol]}`]),
    ],
    change: threshold?.changes?.[threshold.values.indexOf(settings[threshold.path]!)],
  };
}

/** The protocols shown in the table, best first. */
export function tableColumns({ best, answer }: Pick<Recommendation, "best" | "answer">): readonly ArmSummary[] {
  return best.filter(({ arm }) => sideOf(arm) !== "other" || answer.recommended.includes(arm.id));
}

/** Counts the seeds simulated for all arms. */
export function completedSeeds({ arms, seeds }: Study): number {
  return seeds.filter((_, position) => arms.every(({ worlds }) => worlds[position] !== undefined)).length;
}
