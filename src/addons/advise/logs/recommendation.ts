/** Derives a recommendation from a study, by the same criteria as a sweep of its scenario. */

import type { Parameters } from "../../../scenario/sweep/axis.ts";
import { sideOf } from "../../../study/candidates.ts";
import { concludeStudy, type Decision } from "../../../study/conclusion/index.ts";
import { aggregateLoggedAlarms, type LoggedAlarm } from "../../../study/missed-alarms.ts";
import type { Arm, Study } from "../../../study/study.ts";
import type { ArmSummary } from "../../../views/protocols/arm-summary.ts";
import { primaryMetric } from "../../../views/protocols/primary-metric.ts";
import { ADVICE_RULE } from "../../../views/study/advice.ts";
import { factorGroups } from "../../../views/study/factor-groups.ts";
import type { AdviceQuestion } from "./question.ts";
import { type TunedParameter, thresholdParameter } from "./search-space.ts";
import { pickProtocol, type Ranking, recommendedSummaries } from "./tie-breaking.ts";

/** Recommended settings of one protocol. */
export interface AdvisedSettings {
  /** Duty cycling: "listen every 500 ms". */
  readonly radio: string;
  /** Further settings, in words: "at QoS −1". */
  readonly further: readonly string[];
  /** Reporting threshold in the sensor's unit; `undefined`: report every reading. */
  readonly delta: number | undefined;
}

export interface Recommendation extends Ranking {
  readonly study: Study;
  readonly conclusion: Decision;
  readonly adviceFor: (summary: ArmSummary) => AdvisedSettings;
  /** The recommended protocol; `undefined` if there are no results. */
  readonly selected: ArmSummary | undefined;
  /** Outcome of the log's alarms with that protocol. */
  readonly alarms: readonly LoggedAlarm[];
}

interface RecommendOptions {
  readonly question: AdviceQuestion;
  /** Settings common to all arms. */
  readonly fixed: Parameters;
  /** Whether no more seeds will be run. */
  readonly isSpent: boolean;
}

/** Ranks a study's protocols and selects one. */
export function recommend(study: Study, { question, fixed, isSpent }: RecommendOptions): Recommendation {
  const conclusion = concludeStudy(study, { ...ADVICE_RULE, isSpent });
  const metric = primaryMetric(study);
  // Advice names missed alarms of the log one by one, so the seeds that chose a setting count too.
  const [group] = factorGroups(study, conclusion, metric, ({ arm }) => arm);
  const selected = pickProtocol({ ...group, metric });
  return {
    ...group,
    // Tables, animations and files list the recommended protocol first.
    best: selected === undefined ? group.best : [selected, ...group.best.filter((summary) => summary !== selected)],
    metric,
    study,
    conclusion,
    adviceFor: ({ arm }) => armAdvice(arm, fixed, question),
    selected,
    alarms: selected === undefined ? [] : aggregateLoggedAlarms(selected.arm),
  };
}

function armAdvice({ protocol, choices }: Arm, fixed: Parameters, question: AdviceQuestion): AdvisedSettings {
  const settings = { ...fixed, ...choices };
  const { radio } = question.power;
  const protocolChoices = question.choices.filter(({ path }) => path.startsWith(`protocols.${protocol}.`));
  const threshold = thresholdParameter(question, protocol);
  const labelOf = ({ path, values, labels }: TunedParameter) => labels?.[values.indexOf(settings[path]!)] ?? "";
  return {
    radio: labelOf(radio),
    further: [
      ...protocolChoices.map(labelOf).filter((label) => label !== ""),
      ...(question.over === undefined ? [] : [`over ${question.over[protocol]}`]),
    ],
    delta: threshold?.deltas?.[threshold.values.indexOf(settings[threshold.path]!)],
  };
}

/** The protocols shown in the table, best first. */
export function tableColumns(ranking: Ranking): readonly ArmSummary[] {
  const recommended = recommendedSummaries(ranking);
  return ranking.best.filter((summary) => sideOf(summary.arm) !== "other" || recommended.includes(summary));
}

/** Counts the seeds simulated for all arms. */
export function completedSeeds({ arms, seeds }: Study): number {
  return seeds.filter((_, position) => arms.every(({ worlds }) => worlds[position] !== undefined)).length;
}
