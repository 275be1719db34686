/** Trains the models whose files a run or a sweep lacks. */

import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { type LoadResult, parseScenario } from "../../loader/load.ts";
import { sampleCells } from "../../loader/sweep/cells.ts";
import { loadSweep } from "../../loader/sweep/load-sweep.ts";
import { formatCommand, type Request } from "../../platform/node/command.ts";
import { displayPath } from "../../platform/node/display-path.ts";
import { inputReader, readScenario } from "../../platform/node/scenario-file.ts";
import { InputError } from "../../run/input-error.ts";
import { distilledEncoders, trainedEncoders } from "../../scenario/trained-encoders.ts";
import { selectInSweep } from "../../study/protocol-selection.ts";
import type { OnStage } from "../command-result.ts";
import { checkDistilledAreCurrent } from "./distil/plan.ts";
import { writeModelFiles } from "./model-files.ts";
import type { FitOptions } from "./train-threads.ts";

/** A command that is about to simulate. */
export interface ModelNeed extends Omit<FitOptions, "backend"> {
  readonly request: Request & { readonly only?: readonly string[] | undefined };
  readonly command: "run" | "sweep" | "shard";
}

/**
 * The absolute paths of the missing models, and the scenarios that will be simulated. Invalid input is left for the command to report.
 * @throws {InputError | ScenarioError} if a shard lacks a model, or a distilled model is out of date
 */
export function findMissingModels(need: ModelNeed) {
  const { request, command } = need;
  const loaded = loadSimulated(need);
  const scenarios = loaded.every((result) => result.ok) ? loaded.map(({ scenario }) => scenario) : [];
  checkDistilledAreCurrent(request, scenarios);
  const encoders = scenarios.flatMap(({ settings }) => [...trainedEncoders(settings), ...distilledEncoders(settings)]);
  const named = new Set(encoders.map(({ settings }) => resolve(dirname(request.file), settings.model!)));
  const paths = [...named].filter((path) => !existsSync(path));
  if (command === "shard" && paths.length > 0)
    throw new InputError(
      `--shard does not train the missing ${paths.map((path) => displayPath(path)).join(", ")}: all shards must use the same model.`,
      `Train it once, before the shards start: npx ${formatCommand({ ...request, seed: undefined }, "train")}`,
    );
  return { paths, scenarios };
}

function loadSimulated({ request: { file, text, set, only }, command }: ModelNeed): readonly LoadResult[] {
  const read = text === undefined ? readScenario(file) : ({ ok: true, bytes: text } as const);
  // Most scenarios need not be parsed twice.
  if (!read.ok || ![read.bytes, ...set].some((source) => /\b(model|table|distilled)\b/.test(String(source)))) return [];
  if (command === "run") return [parseScenario(read.bytes, { file, set, read: inputReader() })];
  const whole = loadSweep(read.bytes, { file, set, read: inputReader() });
  if (!whole.ok) return [];
  const sweep = selectInSweep(whole, only);
  return [...sampleCells(sweep.axes, sweep.except)].map(({ parameters }) => sweep.scenario(parameters));
}

/**
 * Trains and writes the missing models. A file that exists stays as it is, even if it has appeared during the training.
 * @throws {ScenarioError | InputError | FolderError} or the signal's reason
 */
export async function trainMissingModels(need: ModelNeed, onStage: OnStage): Promise<void> {
  const only = findMissingModels(need);
  if (only.paths.length === 0) return;
  const { trainModels } = await import("./train-job.ts");
  const { data, files } = await trainModels({ ...need, backend: "wasm", only }, onStage);
  need.signal?.throwIfAborted();
  const absent = files.filter(({ path }) => !existsSync(path));
  await writeModelFiles(absent);
  const wrote = absent.map(({ path }) => `Wrote the missing model ${displayPath(path)}; later runs reuse it.`);
  // The simulation raises the other diagnostics itself.
  const cautions = data.diagnostics
    .filter(({ code }) => ["few-training-steps", "texts-sampled"].includes(code))
    .map(({ text }) => text);
  if (absent.length > 0) onStage({ name: "trained", notes: [...wrote, ...cautions] });
}

/** Reports a training to a caller without a progress line: the start of each step, and the files that were written. */
export function asTrainingNotes(onNote: ((sentence: string) => void) | undefined): OnStage {
  return (stage) => {
    if (stage.name === "training" && stage.done === 0) onNote?.(`Training ${stage.network}.`);
    if (stage.name === "preparing" && !stage.done) onNote?.(`${stage.task}.`);
    if (stage.name === "trained") for (const note of stage.notes) onNote?.(note);
  };
}
