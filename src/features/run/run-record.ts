/** Assembles everything stored for a run: results, tables, checkpoint and the inputs needed to repeat it. */

import { resolve } from "node:path";
import { stringify } from "yaml";
import { formatCommand, type Request } from "../../platform/node/command.ts";
import { displayPath, withDisplayPaths } from "../../platform/node/display-path.ts";
import { copyInputs, type InputCopies } from "../../platform/node/input-copies.ts";
import { checkpointDocument } from "../../run/checkpoint/checkpoint.ts";
import type { DerivedValues } from "../../run/result/result.ts";
import { withHopLimits } from "../../run/setup/derived-values.ts";
import { type Manifest, RESULT_FOLDER_FORMAT } from "../../run/store/manifest.ts";
import { CHECKPOINT_FILE, RESOLVED_FILE, SCENARIO_FILE, traceFile } from "../../run/store/result-folder.ts";
import type { RunArtifacts } from "../../run/store/serialize-run.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";
import { VERSION } from "../../run/version.ts";
import { withFilePaths } from "../../scenario/file-references.ts";
import { formatSettingPath } from "../../scenario/problem.ts";
import { type Conclusion, concludeRun } from "../../study/conclusion/index.ts";
import {
  type OpenedRun,
  runFileTexts,
  runInputFiles,
  type SavedState,
  type SimulationOutput,
} from "../simulation/index.ts";

/**
 * The checkpoint document for the requested instant, or else for the one resumed from, since a fork is repeated from there. `undefined` if
 * there is neither.
 */
function buildCheckpoint(
  run: OpenedRun,
  { copyOf }: InputCopies,
  saved: SavedState | undefined,
  derived: readonly DerivedValues[] | undefined,
): string | undefined {
  const state = saved ?? run.checkpoint;
  if (state === undefined) return undefined;
  const filePaths = run.parts.map(({ opened }) =>
    opened.files.map((file) => ({ path: file.path, place: copyOf(file) ?? file.absolute, sha256: file.sha256 })),
  );
  return checkpointDocument({
    version: VERSION,
    atUs: state.atUs,
    history: run.parts.flatMap(({ fromUs, opened }, i) =>
      fromUs > state.atUs
        ? []
        : [
            {
              fromUs,
              scenario: stringify(withFilePaths(withHopLimits(opened.scenario.readable, derived), filePaths[i])),
            },
          ],
    ),
    files: Object.fromEntries(filePaths.flat().map(({ place, sha256 }) => [place, sha256])),
    digests: state.digests,
  });
}

/** The run's request without machine-specific paths. */
function displayRequest(run: OpenedRun): Request {
  const { file, seed, set } = run.invocation.request;
  const absolute = runInputFiles(run).map((file) => file.absolute);
  return { file: displayPath(file), seed, set: set.map((assignment) => withDisplayPaths(assignment, absolute)) };
}

/** The command that made a run, and the one that repeats it from its folder. */
function rerunCommands(run: OpenedRun): Pick<Manifest, "command" | "repeat"> {
  const { invocation, parts } = run;
  const { verb, isFresh } = invocation;
  const plain = { seed: undefined, set: [] };
  const repeat =
    parts.length === 1
      ? formatCommand({ ...plain, file: RESOLVED_FILE })
      : formatCommand({ ...plain, file: CHECKPOINT_FILE }, "resume");
  // A scenario in memory has no file but the stored one.
  if (invocation.request.text !== undefined) return { command: repeat, repeat };
  return { command: `${formatCommand(displayRequest(run), verb)}${isFresh ? " --fresh" : ""}`, repeat };
}

/** The data for a report page, from a fresh run or a result folder. */
export type PageSource = Pick<RunArtifacts, "result" | "tables" | "resolvedText" | "manifest"> &
  Partial<Pick<RunArtifacts, "scenarioText" | "inputs">>;

/** The files that a run's sensors replay. */
export function listLogs({ files }: Pick<Manifest, "files">): Manifest["files"] {
  return files.filter(({ setting }) => /\bsensor\.file\b/.test(setting));
}

/** A run that has just ended. Folders of earlier versions lack the conclusion. */
export type ConcludedRun = RunArtifacts & { readonly result: { readonly conclusion: Conclusion } };

/** Builds a run's record from the simulation's output, which must include tables. */
export function recordRun(run: OpenedRun, { result, tables, saved, traces }: SimulationOutput): ConcludedRun {
  const { scenario, files } = run.parts.at(-1)!.opened;
  const vectors = run.parts.flatMap(({ opened }) => opened.text.usedVectors ?? []);
  const inputs = copyInputs(runInputFiles(run), runFileTexts(run), vectors);
  const { copies, copyOf } = inputs;
  const resolved = withFilePaths(
    withHopLimits(scenario.readable, result.derived),
    files.map((file) => ({ path: file.path, place: copyOf(file) ?? file.absolute })),
  );
  const manifestFiles = files.map((file) => ({
    setting: formatSettingPath(file.path),
    path: copyOf(file) === null ? file.absolute : displayPath(file.absolute),
    sha256: file.sha256,
    copy: copyOf(file),
  }));
  return {
    result: { ...result, conclusion: concludeRun(result) },
    tables: tables as RunTables,
    scenarioText: scenario.text,
    resolvedText: stringify(resolved),
    inputs: copies,
    traces: Object.fromEntries(traces.map(({ protocol, bytes }) => [traceFile(protocol), bytes])),
    checkpointText: buildCheckpoint(run, inputs, saved, result.derived),
    // No timestamp, so that equal runs have equal manifests.
    manifest: {
      kind: "run",
      format: RESULT_FOLDER_FORMAT,
      version: result.version,
      node: process.version,
      platform: `${process.platform}-${process.arch}`,
      scenario: {
        path: displayPath(resolve(run.invocation.request.file)),
        sha256: scenario.sha256,
        copy: SCENARIO_FILE,
      },
      overrides: displayRequest(run).set,
      seed: result.seed,
      resolved: RESOLVED_FILE,
      ...rerunCommands(run),
      files: manifestFiles,
      digests: Object.fromEntries(Object.entries(result.protocols).map(([name, { digest }]) => [name, digest])),
    },
  };
}
