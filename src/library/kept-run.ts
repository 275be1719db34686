/** Assembles everything stored for a run: results, tables, checkpoint and the inputs needed to repeat it. */
import { resolve } from "node:path";
import { stringify } from "yaml";
import type { Kept } from "../experiment/store/folder-files.ts";
import { traceFile } from "../experiment/store/layout.ts";
import type { RunTables } from "../experiment/tables/description.ts";
import { withFilesAt } from "../scenario/files.ts";
import { pathInWords } from "../scenario/problem.ts";
import { inputsOf } from "./inputs.ts";
import { keptCheckpoint, repeatOf, shownRequest } from "./kept-checkpoint.ts";
import { manifestOf } from "./manifest.ts";
import { filesOfRun, type OpenedRun, textOf } from "./opened-run.ts";
import { shownPath } from "./shown-path.ts";
import type { Simulated } from "./simulation.ts";

/** The data for a report page, from a fresh run or a result folder. */
export type PageSource = Pick<Kept, "result" | "tables" | "resolvedText" | "manifest"> &
  Partial<Pick<Kept, "scenarioText" | "inputs">>;

/** Builds a run's record from the simulation's output, which must include tables. */
export function keptRun(run: OpenedRun, { result, tables, saved, traces }: Simulated): Kept {
  const { request } = run.asked;
  const { scenario, files } = run.parts.at(-1)!.opened;
  const inputs = inputsOf(filesOfRun(run), textOf(run));
  const { copies, copyOf } = inputs;
  const resolved = withFilesAt(
    scenario.readable,
    files.map((file) => ({ path: file.path, place: copyOf(file) ?? file.absolute })),
  );
  const read = files.map((file) => ({
    setting: pathInWords(file.path),
    path: copyOf(file) === null ? file.absolute : shownPath(file.absolute),
    sha256: file.sha256,
    copy: copyOf(file),
  }));
  const path = shownPath(resolve(request.file));
  return {
    result,
    tables: tables as RunTables,
    scenarioText: scenario.text,
    resolvedText: stringify(resolved),
    inputs: copies,
    traces: Object.fromEntries(traces.map(({ protocol, bytes }) => [traceFile(protocol), bytes])),
    checkpointText: keptCheckpoint(run, inputs, saved),
    manifest: manifestOf({
      request: shownRequest(run),
      path,
      sha256: scenario.sha256,
      files: read,
      result,
      ...repeatOf(run),
    }),
  };
}
