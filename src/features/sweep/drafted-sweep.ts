/** Options for sweeping a generated mesh or cluster scenario. */
import { join } from "node:path";
import { writeManaged } from "../../platform/node/output/managed-files.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";
import type { Study } from "../../study/study.ts";
import { type SweepOptions, sweep } from "./run-sweep.ts";

export interface DraftSweepOptions extends SweepOptions {
  readonly folder: string;
  /** Hash of the simulator's code. */
  readonly code: string;
}

/**
 * Writes a generated scenario into a folder and sweeps it there. The last argument gives the scenario file and results folder, relative to
 * that folder. The caller checks the folder first.
 */
export async function sweepDraft(
  scenario: string,
  { folder, code, ...options }: DraftSweepOptions,
  [file, results]: readonly [string, string] = [SCENARIO_FILE, "."],
): Promise<Study> {
  writeManaged(folder, { [file]: scenario }, { onNote: options.onNote });
  const request = { file: join(folder, file), seed: undefined, set: [], seeds: undefined };
  return (await sweep(request, join(folder, results), code, options)).study;
}
