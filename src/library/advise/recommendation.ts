/** What a study of the best settings recommends: by the verdict that a sweep of the same scenario gives. */
import { gaugeOf } from "../../../reports/protocols/gauge.ts";
import type { Summary } from "../../../reports/protocols/summary.ts";
import { sitesOf } from "../../../reports/study/sites.ts";
import type { Arm, Study } from "../../experiment/sweep/study.ts";
import type { Parameters } from "../../scenario/sweep/axis.ts";
import { type LoggedAlarm, loggedAlarms } from "../../verdict/alarms.ts";
import { answerOf } from "../../verdict/answer.ts";
import type { Answer } from "../../verdict/claim.ts";
import { sideOf } from "../../verdict/contest.ts";
import { verdictOfStudy } from "../../verdict/verdict.ts";
import { type Choice, thresholdOf } from "./choice.ts";
import { type Ranking, toTake } from "./equals.ts";
import type { Question } from "./question.ts";

/** What a protocol is to do. */
export interface Advice {
  /** What radios do: "listen every 500 ms". */
  readonly radio: string;
  /** Further settings, in words: "at QoS −1". */
  readonly further: readonly string[];
  /** Which changes are reported, in the sensor's unit; `undefined`: every reading is. */
  readonly change: number | undefined;
}

export interface Recommendation extends Ranking {
  readonly study: Study;
  readonly answer: Answer;
  /** How each protocol is to be set. */
  readonly adviceFor: (one: Summary) => Advice;
  /** The protocol that the answer says to take; `undefined` where nothing has a result. */
  readonly taken: Summary | undefined;
  /** What became of the log's alarms with it. */
  readonly alarms: readonly LoggedAlarm[];
}

export interface JudgeOptions {
  readonly question: Question;
  /** Settings that all arms of the study have, beside those that they chose. */
  readonly fixed: Parameters;
  /** Whether no more worlds will come. */
  readonly isSpent: boolean;
}

export function recommendationIn(study: Study, { question, fixed, isSpent }: JudgeOptions): Recommendation {
  const verdict = verdictOfStudy(study, { isSpent });
  const gauge = gaugeOf(study);

  const site = sitesOf(study, verdict, gauge)[0]!;
  const answer = answerOf(site.finding);
  const taken = toTake({ ...site, gauge });
  return {
    ...site,
    // Tables, films and files begin with what the answer says to take.
    best: taken === undefined ? site.best : [taken, ...site.best.filter((one) => one !== taken)],
    gauge,
    study,
    answer,
    adviceFor: ({ arm }) => adviceOf(arm, fixed, question),
    taken,
    alarms: taken === undefined ? [] : loggedAlarms(taken.arm),
  };
}

function adviceOf({ protocol, choices }: Arm, fixed: Parameters, question: Question): Advice {
  const settings = { ...fixed, ...choices };
  const { radio } = question.plant;
  const own = question.choices.filter(({ path }) => path.startsWith(`protocols.${protocol}.`));
  const threshold = thresholdOf(question, protocol);
  const wordsOf = ({ path, values, words }: Choice) => words?.[values.indexOf(settings[path]!)] ?? "";
  return {
    radio: wordsOf(radio),
    further: [
      ...own.map(wordsOf).filter((words) => words !== ""),
      ...(question.over === undefined ? [] : [`over ${question.over[protocol]}`]),
    ],
    change: threshold?.changes?.[threshold.values.indexOf(settings[threshold.path]!)],
  };
}

/** The protocols that the table has a column for, the best first. */
export function tabled({ best, answer }: Pick<Recommendation, "best" | "answer">): readonly Summary[] {
  return best.filter(({ arm }) => sideOf(arm) !== "other" || answer.recommended.includes(arm.id));
}

/** Worlds of which all is simulated. */
export function doneIn({ arms, seeds }: Study): number {
  return seeds.filter((_, position) => arms.every(({ worlds }) => worlds[position] !== undefined)).length;
}
