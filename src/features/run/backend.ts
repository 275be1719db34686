/** `--backend`: selects the back end of every neural encoder in a scenario, as `--set` does for one. */

import type { Backend } from "../../../models/encoder/text-encoder.ts";
import { type LoadResult, parseScenario } from "../../loader/load.ts";
import { sampleCells } from "../../loader/sweep/cells.ts";
import { loadSweep } from "../../loader/sweep/load-sweep.ts";
import type { Request } from "../../platform/node/command.ts";
import { inputReader, readScenario } from "../../platform/node/scenario-file.ts";
import { tryRead } from "../../platform/node/try-read.ts";
import { noNeuralEncoderError } from "../../run/input-error.ts";
import { formatSettingPath } from "../../scenario/problem.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import { neuralEncoders } from "../../scenario/trained-encoders.ts";
import { openRun } from "../simulation/index.ts";

type Source = Pick<Request, "file" | "set">;

/** Scenario loaders by command. They return nothing for invalid input, which the command itself reports. */
const SCENARIO_LOADERS = {
  file: ({ file, set }: Source): readonly Scenario[] => {
    const read = readScenario(file);
    return read.ok ? valid(parseScenario(read.bytes, { file, set, read: inputReader() })) : [];
  },
  /** Also a result folder or a checkpoint. */
  run: ({ file, set }: Source): readonly Scenario[] => {
    const last = tryRead(() => openRun(file, set))?.parts.at(-1);
    return last === undefined ? [] : [last.opened.scenario];
  },
  /** One scenario for each swept value. */
  sweep: ({ file, set }: Source): readonly Scenario[] => {
    const read = readScenario(file);
    const study = read.ok ? loadSweep(read.bytes, { file, set, read: inputReader() }) : read;
    if (!study.ok) return [];
    return [...sampleCells(study.axes, study.except)].flatMap(({ parameters }) => valid(study.scenario(parameters)));
  },
};

export type SourceKind = keyof typeof SCENARIO_LOADERS;

const valid = (loaded: LoadResult): readonly Scenario[] => (loaded.ok ? [loaded.scenario] : []);

/**
 * The `--set` arguments that select a back end.
 * @throws InputError if no encoder is neural
 */
export function backendChanges(backend: Backend, source: Source, kind: SourceKind): readonly string[] {
  const scenarios = SCENARIO_LOADERS[kind](source);
  const paths = new Set(
    scenarios.flatMap(({ settings }) => neuralEncoders(settings)).map(({ path }) => formatSettingPath(path)),
  );
  if (scenarios.length > 0 && paths.size === 0) throw noNeuralEncoderError(backend);
  return [...paths].map((path) => `${path}.backend=${backend}`);
}
