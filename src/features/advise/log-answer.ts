/** Produces a recommendation or radio comparison for a log file, storing the simulations in a folder. */
import { relative, resolve, sep } from "node:path";
import { printable } from "../../../reports/terminal-text.ts";
import { isModulePath } from "../../../sim/protocol/custom/custom-kind.ts";
import { codeIdentity } from "../../bundle/code-identity.ts";
import type { LogHints } from "../../input/log/log-hints.ts";
import { openLog } from "../../platform/node/open-log.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import type { StudyAdvice } from "../../views/study/advice.ts";
import { draftScenario } from "../draft/draft-scenario.ts";
import { type Assumption, listAssumptions } from "./assumptions.ts";
import { FolderRunner, type FolderRunnerOptions } from "./folder-runner.ts";
import { columnsAsNodesNote, type LogDraft, type LogQuestion, type Notify, parseDraft } from "./log-draft.ts";
import { type AdviceRequest, type AdviceResult, computeAdvice } from "./pipeline.ts";
import { type ComparisonOptions, compareRadios, type RadioRanking } from "./radios/comparison.ts";
import { comparisonJson, exclusionLines } from "./radios/comparison-text.ts";
import { buildPageAdvice, previewText } from "./recommendation-text.ts";
import type { StageRunner } from "./stages.ts";

export interface AnswerOptions extends Omit<FolderRunnerOptions, "code"> {
  /** Receives interim results. */
  readonly tell: Notify;
}

/** A recommendation, in full and as plain data. */
export interface LogRecommendation {
  readonly advised: AdviceResult;
  /** Defaults that were applied. */
  readonly assumed: readonly Assumption[];
  readonly advice: StudyAdvice;
}

/**
 * Recommends a protocol for a log.
 * @throws {ScenarioError | SweepStoreError | NothingKnownError}
 */
export async function recommendForLog(
  question: LogQuestion,
  { tell, ...options }: AnswerOptions,
): Promise<LogRecommendation> {
  const { drafted, deployment, mayMiss, alike } = rebaseBoardPath(options.folder, question);
  const onFirst = (first: AdviceResult) => tell(previewText(first));
  const code = await codeIdentity();
  const advised = await advise(drafted, { ...options, deployment, mayMiss, onFirst, code });
  const assumed = listAssumptions(advised.question, deployment, alike);
  // The page omits command-line flags.
  return { advised, assumed, advice: buildPageAdvice(advised, phrases(assumed)) };
}

/** A radio comparison, in full and as plain data. */
export interface LogComparison {
  readonly compared: RadioRanking;
  readonly assumed: readonly Assumption[];
  readonly document: ReturnType<typeof comparisonJson>;
}

/**
 * Compares all radios on a log.
 * @throws {ScenarioError | SweepStoreError}
 */
export async function compareForLog(
  question: LogQuestion,
  { tell, ...options }: AnswerOptions,
): Promise<LogComparison> {
  const { drafted, deployment, mayMiss, alike } = rebaseBoardPath(options.folder, question);
  const compared = await adviseRadios(drafted, {
    ...{ ...options, deployment, mayMiss, code: await codeIdentity() },
    onLeftOut: (leftOut) => exclusionLines(leftOut).map(printable).forEach(tell),
  });
  const [first] = compared.ways;
  // The table already lists the boards.
  const all = first === undefined ? [] : listAssumptions(first.question, deployment, alike);
  const assumed = all.filter(([, flag]) => flag !== "--board");
  return { compared, assumed, document: comparisonJson(compared, phrases(assumed)) };
}

/** Users give a board module relative to the working directory; a scenario needs it relative to its own folder. */
function rebaseBoardPath(folder: string, question: LogQuestion): LogQuestion {
  const { deployment } = question;
  if (!isModulePath(deployment.board)) return question;
  return { ...question, deployment: { ...deployment, board: pathFrom(folder, deployment.board) } };
}

function pathFrom(folder: string, file: string): string {
  return relative(resolve(folder), resolve(file)).split(sep).join("/");
}

function phrases(assumed: readonly Assumption[]): readonly string[] {
  return assumed.map(([words]) => words);
}

export interface AdviseOptions extends FolderRunnerOptions, AdviceRequest {}

/**
 * Runs {@link computeAdvice} in a result folder, to which the scenario's paths are relative.
 * @throws {ScenarioError | SweepStoreError | NothingKnownError}
 */
export function advise(drafted: FreeSettings, options: AdviseOptions): Promise<AdviceResult> {
  return withRunner(options, (runs) => computeAdvice(drafted, options, runs));
}

/**
 * Runs {@link compareRadios} in a result folder.
 * @throws {ScenarioError | SweepStoreError}
 */
export function adviseRadios(
  drafted: FreeSettings,
  options: FolderRunnerOptions & ComparisonOptions,
): Promise<RadioRanking> {
  return withRunner(options, (runs) => compareRadios(drafted, options, runs));
}

async function withRunner<A>(options: FolderRunnerOptions, work: (runs: StageRunner) => Promise<A>): Promise<A> {
  const runs = new FolderRunner(options);
  try {
    return await work(runs);
  } finally {
    await runs.close();
  }
}

export interface LogRequest {
  readonly log: string;
  /** The scenario's folder. */
  readonly folder: string;
  readonly wishes: LogHints;
  /** Unit of the readings. */
  readonly unit: string | undefined;
  /** The user's node count, if given. */
  readonly nodes: number | undefined;
}

/**
 * Drafts a scenario for a log, and reports how the log was parsed.
 * @throws {SettingError} if the file is not a log
 */
export function readLog(
  { log, folder, wishes, unit, nodes }: LogRequest,
  tell: Notify,
  value = wishes.value,
): LogDraft {
  const readsAll = (alike: readonly string[]) => columnsAsNodesNote({ alike }, nodes) !== undefined;
  const draft = draftScenario(log, openLog(log), { wishes: { ...wishes, value }, unit, folder, readsAll });
  const drafted = parseDraft(draft, pathFrom(folder, log));
  draft.sentences.forEach(tell);
  return drafted;
}
