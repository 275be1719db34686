/** Settings of the trained encoder, and the network that they describe. */
import { choice, describe, integer, type Values } from "../../base/parameters.ts";
import { SettingError } from "../../base/setting-error.ts";
import type { SignalWindows } from "../../base/signal-windows.ts";
import { WEIGHT_FORMATS } from "../../base/work.ts";
import { featuresParameter, resolveFeatures } from "./feature-settings.ts";
import { featureSet } from "./features.ts";
import { isWaveform, type WindowFormat } from "./inputs.ts";
import { type Extent, type LayerShape, type NetworkShape, networkWork, outputExtent } from "./network.ts";

/** For hints. SCENARIO is replaced by the file's path when the error is shown. */
export const TRAIN_COMMAND = "npx resonance train SCENARIO";

const width = integer({ minimum: 1, maximum: 1024, doc: "Outputs of the layer." });

export const trainedSettings = describe({
  model: { type: "file", doc: "The model file, which resonance train writes.", remedy: `create it: ${TRAIN_COMMAND}` },
  dimensions: integer({ minimum: 2, maximum: 1024, default: 16, doc: "Vector dimension.", source: "own choice" }),
  weights: choice(WEIGHT_FORMATS, {
    default: "ternary",
    doc: "Format of the weights. Ternary and int8 networks run in integer arithmetic; accelerators for ternary weights run only the first.",
    source: "S. Ma et al., The Era of 1-bit LLMs, arXiv 2402.17764, 2024",
  }),
  objective: choice(["labels", "reconstruction"], {
    default: "labels",
    doc: "What the vector is trained for: to distinguish the states, or to reconstruct the window's hand-made features.",
    source: "own choice",
  }),
  knownStates: {
    type: "list",
    of: { type: "text", doc: "A state of the sensor." },
    minimumLength: 1,
    optional: true,
    doc: "The states on whose windows the encoder and the node's classifier are trained. Receivers know all states. Default: all.",
  },
  seed: integer({
    minimum: 0,
    default: 1,
    doc: "Seed of the training, which the scenario's seed does not affect.",
    source: "own choice",
  }),
  input: choice(["auto", "waveform", "features"], {
    default: "auto",
    doc: "What the network reads. auto: the waveform if filters is given, or if a window has at least 32 samples at 10 Hz or more; otherwise hand-made features.",
    source: "own choice",
  }),
  features: featuresParameter,
  filters: {
    type: "list",
    of: width,
    minimumLength: 1,
    maximumLength: 4,
    optional: true,
    doc: "Filters of each convolution over the waveform. Default: [16, 16], or [8, 16] for windows of 256 samples or more.",
  },
  hidden: {
    type: "list",
    of: width,
    maximumLength: 4,
    default: [32],
    doc: "Widths of the dense layers before the vector.",
    source: "own choice",
  },
  steps: integer({
    minimum: 1,
    maximum: 1_000_000,
    optional: true,
    doc: "Training steps for each network. Default: 3,000, and fewer for networks so large that they would take more than a few minutes.",
  }),
});

export type TrainedSettings = Values<typeof trainedSettings>;
export type ArchitectureSettings = Pick<TrainedSettings, "input" | "features" | "filters" | "hidden">;

/** A network's shape, and whether it reads samples or features. */
export interface Architecture extends NetworkShape {
  readonly reads: "waveform" | "features";
}

/** Our limits, far above what a microcontroller holds: a window of 256 kB, and 0.1 s of this simulator's time for each window. */
const MAX_WINDOW_VALUES = 1 << 18;
export const MAX_OPERATIONS = 100_000_000;

/** Our choices, made on the training groups of HAPT and of the sensor `bearing`. */
const KERNEL = 8;
const LONG_WINDOW = 256;
/** Pooling between convolutions leaves about this many positions, and at most half. */
const POOLED_LENGTH = 32;

/** Dense layers of these widths. */
export function denseLayers(widths: readonly number[]): LayerShape[] {
  return widths.map((outputs) => ({ kernel: 1, stride: 1, outputs, pool: 1 }));
}

/**
 * The network that the settings describe for a sensor's windows.
 * @throws SettingError if there is none, or it is too large
 */
export function resolveArchitecture(
  settings: ArchitectureSettings,
  format: WindowFormat,
  outputs: number,
): Architecture {
  const { input, filters, hidden } = settings;
  const window: Extent = { length: format.length, channels: format.channels.length };
  if (window.length * window.channels > MAX_WINDOW_VALUES) {
    const found = `windows of ${window.length} samples in ${window.channels} channels`;
    const expected = `at most ${MAX_WINDOW_VALUES} values in a window`;
    throw new SettingError({ path: "kind", found, expected, hint: "shorten sensor.window" });
  }
  if (input === "features" && filters !== undefined)
    throw new SettingError({ path: "filters", found: "filters", expected: "none, since input is features" });
  const { count } = featureSet(format, resolveFeatures(settings.features, format));
  const dense = denseLayers([...hidden, outputs]);
  if (input === "features" || (input === "auto" && filters === undefined && !isWaveform(format)))
    return { reads: "features", input: { length: 1, channels: count }, layers: dense };
  let extent = window;
  const convolutions = (filters ?? (window.length < LONG_WINDOW ? [16, 16] : [8, 16])).map((width, at, all) => {
    const unpooled = {
      kernel: Math.min(KERNEL, Math.ceil(extent.length / 3)),
      stride: at === 0 ? 2 : 1,
      outputs: width,
      pool: 1,
    };
    const { length } = outputExtent(extent, unpooled);
    const pool = at === all.length - 1 ? length : Math.min(length, Math.max(2, Math.floor(length / POOLED_LENGTH)));
    extent = outputExtent(extent, { ...unpooled, pool });
    return { ...unpooled, pool };
  });
  const architecture = { reads: "waveform", input: window, layers: [...convolutions, ...dense] } as const;
  const { operations } = networkWork(architecture, "int8");
  if (operations <= MAX_OPERATIONS) return architecture;
  const found = `a network of ${operations} operations`;
  const hint = "use fewer filters, or shorten sensor.window";
  throw new SettingError({ path: "filters", found, expected: `at most ${MAX_OPERATIONS}`, hint });
}

/** @throws SettingError if `model` names a file of another framework */
export function refuseForeignModel(model: string): void {
  if (/\.(tflite|onnx|keras|h5|pth?|safetensors)$/i.test(model))
    throw new SettingError({
      path: "model",
      found: `${model}, a model of another framework`,
      expected: "a file that resonance train writes",
      hint: "save its outputs, and write encoder: { kind: table, file: vectors.csv, operations: … }; see src/addons/recordings/README.md#bring-your-own-model",
    });
}

/**
 * The indices of the states that the node knows, ascending.
 * @throws SettingError for a name that the sensor lacks
 */
export function knownStateIndices(
  { knownStates }: Pick<TrainedSettings, "knownStates">,
  { states }: Pick<SignalWindows, "states">,
): readonly number[] {
  const unknown = knownStates?.find((name) => !states.includes(name));
  if (unknown !== undefined) {
    const expected = `states of the sensor: ${states.join(", ")}`;
    throw new SettingError({ path: "knownStates", found: JSON.stringify(unknown), expected });
  }
  return [...states.keys()].filter((state) => knownStates?.includes(states[state]) ?? true);
}
