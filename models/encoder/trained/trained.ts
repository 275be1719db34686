/** Catalogue entry of the encoder `trained`, which refuses a model file that was not trained for the scenario. */

import { BoundedCache } from "../../base/bounded-cache.ts";
import type { Encoder } from "../../base/encoder.ts";
import { defineModel } from "../../base/parameters.ts";
import { SettingError } from "../../base/setting-error.ts";
import type { SignalWindows } from "../../base/signal-windows.ts";
import type { EncoderContext } from "../encoder-model.ts";
import { ModelFileError } from "../model-format.ts";
import { type ModelFile, parseModelFile } from "./model-file.ts";
import { type GivenVectors, groupsOfSplit, provenanceDifferences, provenanceOf } from "./provenance.ts";
import {
  knownStateIndices,
  refuseForeignModel,
  resolveArchitecture,
  TRAIN_COMMAND,
  type TrainedSettings,
  trainedSettings,
} from "./settings.ts";
import { TrainedModel } from "./trained-model.ts";

interface LoadedFile {
  readonly file: ModelFile;
  /** By the source of the vectors, then by their cost. */
  readonly models: WeakMap<object, BoundedCache<TrainedModel>>;
}

/** By sensor and by the text of the file, so that runs, protocols and seeds share the encoded windows. */
const loaded = new WeakMap<SignalWindows, BoundedCache<LoadedFile>>();
/** Our choice: more than a sweep has. */
const CACHED_MODELS = 32;

/** The error for a sensor without windows. */
export function noWindowsError(): SettingError {
  const hint = "use a sensor of kind windows or bearing, or another encoder";
  return new SettingError({
    path: "kind",
    found: "trained, with a sensor that has no windows",
    expected: "windows of a signal",
    hint,
  });
}

export const trained = defineModel({
  summary: "Encodes windows of a signal with a small neural network, which resonance train fits to the training groups",
  source: "B. Jacob et al., CVPR 2018 (integer inference); S. Ma et al., arXiv 2402.17764, 2024 (ternary weights)",
  parameters: trainedSettings,
  build: (settings, context: EncoderContext) => loadTrainedEncoder(settings, context),
});

/**
 * The encoder of a model file, or a table's with the file's other networks.
 * @throws SettingError unless the file was trained for these settings and data
 */
export function loadTrainedEncoder(
  settings: TrainedSettings,
  { signal, fingerprint, text }: EncoderContext,
  table?: GivenVectors,
): Encoder {
  if (signal === undefined || fingerprint === undefined) throw noWindowsError();
  if (text === undefined) throw new Error("A model file must be loaded before the world is built.");
  // Training would not mend these settings.
  knownStateIndices(settings, signal);
  resolveArchitecture(settings, signal, settings.dimensions);
  const refusal = (reason: string, expected = "a model trained for this scenario", first = "") =>
    new SettingError({
      path: "model",
      found: `${settings.model}, which ${reason}`,
      expected,
      hint: `${first}train it: ${TRAIN_COMMAND}`,
    });
  if (!loaded.has(signal)) loaded.set(signal, new BoundedCache(CACHED_MODELS));
  const content = text(settings.model);
  const entry = loaded.get(signal)!.get(content, () => {
    try {
      return { file: parseModelFile(content), models: new WeakMap() };
    } catch (error) {
      refuseForeignModel(settings.model);
      throw error instanceof ModelFileError ? refusal(error.message) : error;
    }
  });
  const trainedOn = new Set(entry.file.trainingGroups);
  const leaked = groupsOfSplit(signal, "held-out").filter((group) => trainedOn.has(group));
  if (leaked.length > 0) {
    const others = leaked.length === 1 ? "" : ` (and ${leaked.length - 1} more)`;
    throw refusal(
      `was trained on the held-out group ${leaked[0]}${others}`,
      "a model that has not seen what the nodes replay",
    );
  }
  const differences = provenanceDifferences(entry.file, provenanceOf(settings, signal, fingerprint(), table));
  const isOfOtherSensor = entry.file.sensor.channels.join() !== signal.channels.join();
  const first = isOfOtherSensor ? "it belongs to another sensor, so set model to a new path, and " : "";
  if (differences.length > 0) throw refusal(`was trained with ${differences.join("; ")}`, undefined, first);
  // One file serves tables that differ in their cost, or in the held-out groups.
  const source = table?.vectors ?? entry.file;
  const models = entry.models.getOrInsertComputed(source, () => new BoundedCache(CACHED_MODELS));
  const cost = JSON.stringify(table?.work ?? null);
  return models.get(cost, () => new TrainedModel(entry.file, signal, table)).encoder(0, false);
}
