/**
 * Advice on a sensor log, shared by the command, the library and the page: {@link openLogQuestion} → {@link recommendProtocol}, which
 * searches settings and confirms them on fresh seeds → findings, which `answer.ts` presents. The caller supplies the runner.
 */
import { parse } from "yaml";
import type { LogText } from "../../../models/data/table/sample.ts";
import { printable } from "../../../reports/terminal-text.ts";
import type { LogHints } from "../../input/log/log-hints.ts";
import { ScenarioError } from "../../platform/node/load-scenario.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { constantAlarmWarning, substituteAlarmNote } from "../draft/alarm-coverage.ts";
import { checkAlarmFits } from "../draft/alarm-option.ts";
import { draftScenario, type ScenarioDraft } from "../draft/draft-scenario.ts";
import { OptionError, type ParsedOptions, problemSentences } from "./advice-options.ts";
import { type Assumption, listAssumptions } from "./assumptions.ts";
import type { InterimListeners } from "./evaluation.ts";
import { type AdviceResult, computeAdvice } from "./pipeline.ts";
import { type ComparisonOptions, compareRadios, type RadioRanking } from "./radios/comparison.ts";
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

/** The user's options, reconciled with the log. */
export interface LogQuestion extends Pick<ParsedOptions, "deployment" | "mayMiss">, Pick<ScenarioDraft, "alike"> {
  /** A scenario for the log, as written. */
  readonly drafted: FreeSettings;
}

/** Findings, with the defaults that they rest on. */
export type WithAssumptions<Findings> = Findings & { readonly assumed: readonly Assumption[] };

/** Fewer columns could be several sensors of one node. Our choice. */
const NUMBERED_MIN = 3;

/** Explains why each column is read as a node; `undefined` if only the first is read. */
function columnsAsNodesNote(alike: readonly string[], nodes: number | undefined): string | undefined {
  if (alike.length > 1 && alike.length === nodes)
    return `${nodes} nodes, and as many columns of readings: each column is read as a node.`;
  const names = new Set(alike.map((name) => name.replace(/\d+/g, "#")));
  if (nodes !== undefined || alike.length < NUMBERED_MIN || names.size !== 1) return undefined;
  return `${alike.length} columns that differ by a number, such as ${printable(alike[0]!)}: each column is read as a node.`;
}

/**
 * Drafts a scenario for a log, and reports how the log was parsed.
 * @param nodes the user's node count, if given
 * @throws {SettingError} if the file is not a log
 */
export function readLog({ path, text, hints, unit, folder }: LogSource, nodes: number | undefined, notify: Notify) {
  const readsAll = (alike: readonly string[]) => columnsAsNodesNote(alike, nodes) !== undefined;
  const draft = draftScenario(path, text, { wishes: hints, unit, folder, readsAll });
  draft.sentences.forEach(notify);
  return draft;
}

/**
 * Reconciles the user's options with a log, and reports any adjustments.
 * @param first the result of {@link readLog}
 * @throws {SettingError} if they contradict each other
 */
export function openLogQuestion(
  log: LogSource,
  first: ScenarioDraft,
  { alarm, deployment, mayMiss }: ParsedOptions,
  notify: Notify,
): LogQuestion {
  const rereading = columnsAsNodesNote(first.alike, deployment.nodes);
  if (rereading !== undefined) notify(rereading);
  const allColumns = { ...log, hints: { ...log.hints, value: "all" } };
  const draft = rereading === undefined ? first : readLog(allColumns, deployment.nodes, notify);
  checkAlarmFits(alarm, draft, "the log");
  const substitute = substituteAlarmNote(draft, alarm);
  const rule = substitute === undefined ? deployment.alarm : undefined;
  for (const note of [substitute, constantAlarmWarning(rule, draft.ranges)]) if (note !== undefined) notify(note);
  return { deployment: { ...deployment, alarm: rule }, mayMiss, drafted: parse(draft.text), alike: draft.alike };
}

/**
 * Recommends a protocol and its settings.
 * @throws {OptionError | NothingKnownError}, and errors of the runner
 */
export async function recommendProtocol(
  { drafted, deployment, mayMiss, alike }: LogQuestion,
  runner: StageRunner,
  { onFirst, onSoFar }: InterimListeners<WithAssumptions<AdviceResult>> = {},
): Promise<WithAssumptions<AdviceResult>> {
  const complete = (result: AdviceResult) => ({
    ...result,
    assumed: listAssumptions(result.question, deployment, alike),
  });
  const listeners = {
    onFirst: onFirst && ((result: AdviceResult) => onFirst(complete(result))),
    onSoFar: onSoFar && ((result: AdviceResult) => onSoFar(complete(result))),
  };
  return complete(await computeAdvice(drafted, { deployment, mayMiss, ...listeners }, runner).catch(blameOptions));
}

/**
 * Compares all radios.
 * @throws {OptionError}, and errors of the runner
 */
export async function rankRadios(
  { drafted, deployment, mayMiss, alike }: LogQuestion,
  runner: StageRunner,
  listeners: Pick<ComparisonOptions, "onLeftOut"> = {},
): Promise<WithAssumptions<RadioRanking>> {
  const ranking = await compareRadios(drafted, { deployment, mayMiss, ...listeners }, runner).catch(blameOptions);
  const [best] = ranking.ways;
  const assumed = best === undefined ? [] : listAssumptions(best.question, deployment, alike);
  // The table already lists the boards.
  return { ...ranking, assumed: assumed.filter(([, flag]) => flag !== "--board") };
}

/** The user has not seen the generated scenario, so errors in it refer to options. */
function blameOptions(error: unknown): never {
  throw error instanceof ScenarioError ? new OptionError(problemSentences(error.problems).join("\n")) : error;
}
