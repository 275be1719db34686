/** Produces a recommendation or radio comparison for a log file, storing the simulations in a folder. */
import { relative, resolve, sep } from "node:path";
import type { StudyAdvice } from "../../../reports/study/advice.ts";
import { printable } from "../../../reports/text.ts";
import { isModulePath } from "../../../sim/protocol/own/kind.ts";
import { codeIdentity } from "../../bundle/code-identity.ts";
import type { Wishes } from "../../files/log/wishes.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { draftScenario } from "../draft/draft.ts";
import { openLog } from "../open-log.ts";
import { type AdviceAsked, type Advised, advised } from "./advised.ts";
import { type Assumed, assumedOf } from "./assumed.ts";
import { type Drafted, draftedWith, type LogQuestion, ownColumnsIn, type Tell } from "./drafted.ts";
import { type Compared, type ComparisonAsked, comparedRadios } from "./radios/compared.ts";
import { comparedDocument, leftOutWords } from "./radios/text.ts";
import type { Rounds } from "./rounds.ts";
import { Runs, type RunsOptions } from "./runs.ts";
import { firstWords, pageAdviceOf } from "./words.ts";

export interface AnswerOptions extends Omit<RunsOptions, "code"> {
  /** Receives interim results. */
  readonly tell: Tell;
}

/** A recommendation, in full and as plain data. */
export interface Recommended {
  readonly advised: Advised;
  /** Defaults that were applied. */
  readonly assumed: readonly Assumed[];
  readonly advice: StudyAdvice;
}

/**
 * Recommends a protocol for a log.
 * @throws {ScenarioError | SweepStoreError | NothingKnownError}
 */
export async function recommended(question: LogQuestion, { tell, ...options }: AnswerOptions): Promise<Recommended> {
  const { drafted, deployment, mayMiss, alike } = seenFrom(options.folder, question);
  const onFirst = (first: Advised) => tell(firstWords(first));
  const code = await codeIdentity();
  const advised = await advise(drafted, { ...options, deployment, mayMiss, onFirst, code });
  const assumed = assumedOf(advised.question, deployment, alike);
  // The page omits command-line flags.
  return { advised, assumed, advice: pageAdviceOf(advised, wordsOf(assumed)) };
}

/** A radio comparison, in full and as plain data. */
export interface RadiosCompared {
  readonly compared: Compared;
  readonly assumed: readonly Assumed[];
  readonly document: ReturnType<typeof comparedDocument>;
}

/**
 * Compares all radios on a log.
 * @throws {ScenarioError | SweepStoreError}
 */
export async function radiosCompared(
  question: LogQuestion,
  { tell, ...options }: AnswerOptions,
): Promise<RadiosCompared> {
  const { drafted, deployment, mayMiss, alike } = seenFrom(options.folder, question);
  const compared = await adviseRadios(drafted, {
    ...{ ...options, deployment, mayMiss, code: await codeIdentity() },
    onLeftOut: (leftOut) => leftOutWords(leftOut).map(printable).forEach(tell),
  });
  const [first] = compared.ways;
  // The table already lists the boards.
  const all = first === undefined ? [] : assumedOf(first.question, deployment, alike);
  const assumed = all.filter(([, flag]) => flag !== "--board");
  return { compared, assumed, document: comparedDocument(compared, wordsOf(assumed)) };
}

/** Users give a board module relative to the working directory; a scenario needs it relative to its own folder. */
function seenFrom(folder: string, question: LogQuestion): LogQuestion {
  const { deployment } = question;
  if (!isModulePath(deployment.board)) return question;
  return { ...question, deployment: { ...deployment, board: pathFrom(folder, deployment.board) } };
}

function pathFrom(folder: string, file: string): string {
  return relative(resolve(folder), resolve(file)).split(sep).join("/");
}

function wordsOf(assumed: readonly Assumed[]): readonly string[] {
  return assumed.map(([words]) => words);
}

export interface AdviseOptions extends RunsOptions, AdviceAsked {}

/**
 * Runs {@link advised} in a result folder, to which the scenario's paths are relative.
 * @throws {ScenarioError | SweepStoreError | NothingKnownError}
 */
export function advise(drafted: FreeSettings, options: AdviseOptions): Promise<Advised> {
  return keptIn(options, (runs) => advised(drafted, options, runs));
}

/**
 * Runs {@link comparedRadios} in a result folder.
 * @throws {ScenarioError | SweepStoreError}
 */
export function adviseRadios(drafted: FreeSettings, options: RunsOptions & ComparisonAsked): Promise<Compared> {
  return keptIn(options, (runs) => comparedRadios(drafted, options, runs));
}

async function keptIn<A>(options: RunsOptions, work: (runs: Rounds) => Promise<A>): Promise<A> {
  const runs = new Runs(options);
  try {
    return await work(runs);
  } finally {
    await runs.close();
  }
}

export interface LogAsked {
  readonly log: string;
  /** The scenario's folder. */
  readonly folder: string;
  readonly wishes: Wishes;
  /** Unit of the readings. */
  readonly unit: string | undefined;
  /** The user's node count, if given. */
  readonly nodes: number | undefined;
}

/**
 * Drafts a scenario for a log, and reports how the log was parsed.
 * @throws {SettingError} if the file is not a log
 */
export function readLog({ log, folder, wishes, unit, nodes }: LogAsked, tell: Tell, value = wishes.value): Drafted {
  const readsAll = (alike: readonly string[]) => ownColumnsIn({ alike }, nodes) !== undefined;
  const draft = draftScenario(log, openLog(log), { wishes: { ...wishes, value }, unit, folder, readsAll });
  const drafted = draftedWith(draft, pathFrom(folder, log));
  draft.sentences.forEach(tell);
  return drafted;
}
