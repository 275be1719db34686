/** Assembles everything stored for a run: results, tables, checkpoint and the inputs needed to repeat it. */
import { resolve } from "node:path";
import { stringify } from "yaml";
import type { RunArtifacts } from "../experiment/store/folder-files.ts";
import { traceFile } from "../experiment/store/layout.ts";
import type { RunTables } from "../experiment/tables/description.ts";
import { withFilePaths } from "../scenario/files.ts";
import { formatSettingPath } from "../scenario/problem.ts";
import { copyInputs } from "./inputs.ts";
import { buildCheckpoint, rerunCommands, displayRequest } from "./kept-checkpoint.ts";
import { buildManifest } from "./manifest.ts";
import { runInputFiles, type OpenedRun, runFileTexts } from "./opened-run.ts";
import { displayPath } from "./shown-path.ts";
import type { SimulationOutput } from "./simulation.ts";

/** The data for a report page, from a fresh run or a result folder. */
export type PageSource = Pick<RunArtifacts, "result" | "tables" | "resolvedText" | "manifest"> &
  Partial<Pick<RunArtifacts, "scenarioText" | "inputs">>;

/** Builds a run's record from the simulation's output, which must include tables. */
export function recordRun(run: OpenedRun, { result, tables, saved, traces }: SimulationOutput): RunArtifacts {
  const { request } = run.asked;
  const { scenario, files } = run.parts.at(-1)!.opened;
  const inputs = copyInputs(runInputFiles(run), runFileTexts(run));
  const { copies, copyOf } = inputs;
  const resolved = withFilePaths(
    scenario.readable,
    files.map((file) => ({ path: file.path, place: copyOf(file) ?? file.absolute })),
  );
  const read = files.map((file) => ({
    setting: formatSettingPath(file.path),
    path: copyOf(file) === null ? file.absolute : displayPath(file.absolute),
    sha256: file.sha256,
    copy: copyOf(file),
  }));
  const path = displayPath(resolve(request.file));
  return {
    result,
    tables: tables as RunTables,
    scenarioText: scenario.text,
    resolvedText: stringify(resolved),
    inputs: copies,
    traces: Object.fromEntries(traces.map(({ protocol, bytes }) => [traceFile(protocol), bytes])),
    checkpointText: buildCheckpoint(run, inputs, saved),
    manifest: buildManifest({
      request: displayRequest(run),
      path,
      sha256: scenario.sha256,
      files: read,
      result,
      ...rerunCommands(run),
    }),
  };
}
