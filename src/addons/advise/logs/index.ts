/**
 * Advice on a sensor log, shared by the command, the library and the page: {@link openLogQuestion} → {@link recommendProtocol}, which
 * searches settings and confirms them on fresh seeds → findings, which `answer.ts` presents. The caller supplies the runner.
 */

import { parse } from "yaml";
import { sumBy } from "../../../../models/base/sums.ts";
import type { LogText } from "../../../../models/data/table/sample.ts";
import { ScenarioError } from "../../../platform/node/load-scenario.ts";
import type { FaultImpactReport } from "../../../run/result/fault-impact.ts";
import { completedRuns } from "../../../study/study.ts";
import type { LogHints } from "../../importers/api.ts";
import { constantAlarmWarning, unreachedAlarmWarning } from "../draft/alarm-coverage.ts";
import { checkAlarmFits, fitAlarmToLog } from "../draft/alarm-option.ts";
import { draftScenario, type ScenarioDraft } from "../draft/draft-scenario.ts";
import { OptionError, type ParsedOptions, problemSentences } from "./advice-options.ts";
import { type Assumption, listAssumptions } from "./assumptions.ts";
import { type AdviceEvaluation, evaluateQuestion, type InterimListeners, NothingKnownError } from "./evaluation.ts";
import { runFaultStage } from "./fault-stage.ts";
import { BATTERIES } from "./power-plan.ts";
import { buildQuestion, type LogQuestion, withPowerPlan } from "./question.ts";
import { compareRadios, type RadioListeners, type RadioRanking } from "./radios/comparison.ts";
import { type AdviceVariation, testSensitivity } from "./sensitivity.ts";
import type { StageRunner } from "./stages.ts";

/** Receives a status message for the user. */
export type Notify = (sentence: string) => void;

export interface LogSource {
  readonly path: string;
  readonly text: LogText | string;
  readonly hints: LogHints;
  /** Unit of the readings. */
  readonly unit: string | undefined;
  /** The folder of the scenarios, to which their paths are relative. */
  readonly folder: string;
}

/**
 * Drafts a scenario for a log, and reports how the log was parsed.
 * @throws {SettingError} if the file is not a log, or leaves questions open
 */
export function readLog({ path, text, hints, unit, folder }: LogSource, notify: Notify): ScenarioDraft {
  const draft = draftScenario(path, text, { hints, unit, folder });
  draft.sentences.forEach(notify);
  return draft;
}

/**
 * Joins the user's options to a log, and warns of an alarm that the log does not test.
 * @param draft the result of {@link readLog}
 * @throws {SettingError} if they contradict each other
 */
export function openLogQuestion(
  draft: ScenarioDraft,
  { alarm, deployment, mayMiss }: ParsedOptions,
  notify: Notify,
): LogQuestion {
  checkAlarmFits(alarm, draft, "the log");
  const fitted = alarm && fitAlarmToLog(alarm, draft.readings!);
  const warnings = [
    ...(fitted?.notes ?? []),
    unreachedAlarmWarning(fitted?.rule, draft.readings),
    constantAlarmWarning(fitted?.rule, draft.ranges),
  ];
  for (const warning of warnings) if (warning !== undefined) notify(warning);
  return { deployment: { ...deployment, alarm: fitted?.rule }, mayMiss, drafted: parse(draft.text) };
}

/**
 * Runs the user's encoder on the log, which caches its vectors, so that the search keeps its whole time.
 * @param file the scenario's future path
 * @throws {OptionError} if the encoder fails, or would have no effect
 */
export function prepareEncoder({ drafted, deployment: { encoder }, mayMiss }: LogQuestion, file: string): void {
  if (encoder === undefined) return;
  try {
    const { isTextLog, isWithoutEvents } = buildQuestion(drafted, { encoder }, file, mayMiss);
    if (!isTextLog)
      throw new OptionError("--encoder is for a log of messages, but this one has readings. Leave it out.");
    if (isWithoutEvents)
      throw new OptionError(
        "--encoder has no effect: without events, no filter is tried. Name their column with --event.",
      );
  } catch (error) {
    blameOptions(error);
  }
}

/**
 * Compares all radios.
 * @throws {OptionError}, and errors of the runner
 */
export function rankRadios(log: LogQuestion, runner: StageRunner, listeners?: RadioListeners): Promise<RadioRanking> {
  return compareRadios(log, runner, listeners).catch(blameOptions);
}

/** The user has not seen the generated scenario, so errors in it refer to options. */
/** Rethrows a problem of a drafted scenario as one of the options that caused it. */
export function blameOptions(error: unknown): never {
  throw error instanceof ScenarioError ? new OptionError(problemSentences(error.problems).join("\n")) : error;
}

/** A recommendation with its supporting analyses. */
export interface AdviceResult extends AdviceEvaluation {
  /**
   * The result with battery-powered relays, if mains power was unspecified. `unknown` if time ran out; `undefined` if not requested or
   * irrelevant.
   */
  readonly onBatteries: AdviceEvaluation | "unknown" | undefined;
  /** Results of the sensitivity analysis. */
  readonly variations: readonly AdviceVariation[];
  /** Results under faults; absent if time ran out. */
  readonly broken?: FaultImpactReport | undefined;
  /** The defaults that the result rests on. */
  readonly assumed: readonly Assumption[];
  /** Marks an interim result. */
  readonly isInterim?: true;
}

/** Base name of the scenario and results for battery-powered relays. */
const NO_MAINS_NAME = "without-sockets";

/**
 * Finds the best protocol for a log. The simulations depend only on the log and the deployment, so a final answer is the same on every
 * machine.
 * @throws {OptionError | NothingKnownError}, and errors of the runner
 */
export function recommendProtocol(
  log: LogQuestion,
  runner: StageRunner,
  listeners: InterimListeners<AdviceResult> = {},
): Promise<AdviceResult> {
  return computeAdvice(log, runner, listeners).catch(blameOptions);
}

async function computeAdvice(
  { drafted, deployment, mayMiss }: LogQuestion,
  runner: StageRunner,
  { onFirst, onSoFar }: InterimListeners<AdviceResult>,
): Promise<AdviceResult> {
  const question = buildQuestion(drafted, deployment, runner.scenarioPath("judge"), mayMiss);
  const assumed = listAssumptions(question, deployment);
  // A planned network often leaves the relays' power supply open, so both cases are covered.
  const isPowerOpen = deployment.sockets === undefined && question.power.kind === "mains";
  const pending = { onBatteries: isPowerOpen ? "unknown" : undefined, variations: [], isInterim: true } as const;
  const toInterim = (evaluation: AdviceEvaluation): AdviceResult => ({ ...evaluation, assumed, ...pending });
  const first = await evaluateQuestion(question, runner, {
    onFirst: (evaluation) => onFirst?.(toInterim(evaluation)),
    ...(onSoFar && { onSoFar: (evaluation) => onSoFar(toInterim(evaluation)) }),
  });
  onSoFar?.(toInterim(first));
  const onBatteries = isPowerOpen ? await evaluateOnBatteries(first, runner) : undefined;
  const isFinal = first.missing === undefined && !runner.isExpired;
  const variations = isFinal ? await testSensitivity(first, deployment, runner) : [];
  const broken =
    isFinal && !runner.isExpired ? await runFaultStage(first, estimateEffort(first, variations), runner) : undefined;
  return { ...first, assumed, onBatteries, variations, broken };
}

/** Lower bound on the work so far, in units of one confirmation run. */
function estimateEffort(
  { armCount, searchDurationS, study, best }: AdviceEvaluation,
  variations: readonly AdviceVariation[],
) {
  const confirmationRuns = sumBy(study.arms, (arm) => completedRuns(arm).length);
  return (armCount * searchDurationS) / study.durationS + confirmationRuns + variations.length * best.length;
}

/** Repeats the evaluation with battery-powered relays in the remaining time. */
async function evaluateOnBatteries(
  { question }: AdviceEvaluation,
  runner: StageRunner,
): Promise<AdviceEvaluation | "unknown"> {
  if (runner.isExpired) return "unknown";
  try {
    return await evaluateQuestion(withPowerPlan(question, BATTERIES), runner.subRunner(NO_MAINS_NAME));
  } catch (error) {
    if (error instanceof NothingKnownError) return "unknown";
    throw error;
  }
}
