/** Converts errors from opening or simulating a run into worker messages. */

import { type OpenedRun, RunError } from "../features/run/opened-run.ts";
import { problemLines, setupProblem } from "../platform/node/scenario-file.ts";
import { CheckpointError } from "../run/checkpoint/checkpoint.ts";
import { StoreError } from "../run/store/store-error.ts";
import type { WorkerMessage } from "./worker-messages.ts";

/**
 * Converts an input error; other errors are rethrown.
 * @param run the run, if it was opened
 */
export function errorToMessage(error: unknown, run: OpenedRun | undefined): WorkerMessage<never> {
  if (error instanceof RunError) return { kind: "rejected", sentences: error.sentences };
  if (error instanceof StoreError) return { kind: "rejected", sentences: [error.message] };
  if (error instanceof CheckpointError)
    return { kind: error.isDrift ? "drifted" : "rejected", sentences: [error.message] };
  const last = run?.parts.at(-1);
  if (last === undefined) throw error;
  return { kind: "rejected", sentences: problemLines([setupProblem(last.request, last.opened.scenario, error)]) };
}
