/** Errors for bad input. Their messages name the cause and the remedy, and are shown as they are. */
import { ModelError, SettingError } from "../../models/base/setting-error.ts";

/** Bad input to a command. */
export class InputError extends Error {
  override readonly name = "InputError";
  constructor(...lines: readonly string[]) {
    super(lines.join("\n"));
  }
}

/** Thrown for a question that the run cannot answer. */
export class QuestionError extends Error {
  override readonly name = "QuestionError";
}

/** By name, so that their modules need not be loaded. */
const INPUT_ERROR_NAMES = [
  "InputError",
  "QuestionError",
  "ScenarioError",
  "CheckpointError",
  "ListenError",
  "NoStreamsError",
  "StepError",
  "SweepStoreError",
  "StoreError",
  "FolderError",
  "OptionError",
  "NothingKnownError",
  "ClusterError",
];

/** The lines to show for an error that describes bad input; `undefined` for any other error. */
export function inputErrorLines(error: unknown): readonly string[] | undefined {
  if (error instanceof ModelError) return [error.message, error.hint];
  if (error instanceof SettingError) {
    if ("sentences" in error) return error.sentences as readonly string[];
    return [`Found ${error.found}.`, error.hint ?? `Expected ${error.expected}.`];
  }
  return error instanceof Error && INPUT_ERROR_NAMES.includes(error.name) ? [error.message] : undefined;
}

/** The error for a `--backend` that would have no effect. */
export function noNeuralEncoderError(backend: string): InputError {
  return new InputError(
    `--backend ${backend} applies to neural encoders, and none is selected.`,
    "Select minilm, use-lite or your own network, or omit --backend.",
  );
}

/** Carries an observer's exception out of a run, so that it is not blamed on the scenario's code. */
export class ObserverError extends Error {
  override readonly name = "ObserverError";
  constructor(cause: unknown) {
    super(`An observer failed: ${String(cause)}`, { cause });
  }
}

/** Ends a checked run that exceeded a limit of events or, with a `cause`, threw an exception. */
export class AbortedRunError extends Error {
  override readonly name = "AbortedRunError";
  readonly facts: { readonly atUs: number; readonly limit?: string; readonly node?: string };
  constructor(message: string, facts: AbortedRunError["facts"], cause?: unknown) {
    super(message, { cause });
    this.facts = facts;
  }
}
