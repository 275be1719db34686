/** Fits the six networks of a model file on the training groups: the node's on the states that it knows, the receivers' on all. */
import { setupStream } from "../../../models/base/random.ts";
import type { WeightFormat } from "../../../models/base/work.ts";
import { quantiseToInt8 } from "../../../models/encoder/quantise.ts";
import { resolveFeatures } from "../../../models/encoder/trained/feature-settings.ts";
import { featureSet } from "../../../models/encoder/trained/features.ts";
import { isWaveform, normaliseInto, scaleInto } from "../../../models/encoder/trained/inputs.ts";
import type { ModelFile, ModelNetwork } from "../../../models/encoder/trained/model-file.ts";
import {
  createInference,
  type LayerShape,
  type NetworkShape,
  networkWork,
} from "../../../models/encoder/trained/network.ts";
import {
  type Architecture,
  denseLayers,
  knownStateIndices,
  resolveArchitecture,
  trainedSettings,
} from "../../../models/encoder/trained/settings.ts";
import { ternarise } from "../../../models/encoder/trained/trained-model.ts";
import type { TensorFlow } from "../../platform/node/tensorflow.ts";
import { holdWithin, remount } from "./augment.ts";
import { type Example, measureScalings, readExamples, sampleWindows } from "./examples.ts";
import { fitLayers } from "./fit.ts";
import type { ModelPlan } from "./plan.ts";
import { toNetwork } from "./quantise.ts";

export type NetworkName = keyof ModelFile["networks"];

/** Our choices, on the training groups of HAPT and of the sensor `bearing`. */
export const DEFAULT_STEPS = 3000;
const BATCH = 64;
/** A large network gets a smaller batch, so that the operations of its inference, and so its memory, stay near this. */
const BATCH_OPERATIONS = 1e8;
const MIN_BATCH = 8;
/** Without `steps`, a network gets as many as fit this many operations of inference, two to three minutes; but no fewer than the minimum. */
const OPERATIONS_BUDGET = 2.5e10;
const MIN_STEPS = 200;
/** The hidden layer of every receiver, of the classifier of features, and of the decoder that reconstructs features. */
const HEAD_WIDTH = 32;
/** The value of a vector's typical component, whose largest is 127. */
const VECTOR_UNIT = 64;
/** The receiver of samples also learns from windows that passed a deadband up to this wide, in standard deviations. */
const MAX_DELTA = 0.5;
/** Activations are scaled by the examples of this many batches. */
const CALIBRATION_BATCHES = 16;
/** Varying one value of a window costs about as much as this many operations of inference. */
const PREPARATION_OPERATIONS = 14;
/** An FFT costs far more than a step of a small network, so the features of about this many varied waveforms are computed once. */
const POOLED_WINDOWS = 30_000;
const POOL_OPERATIONS = 2e9;

/** One network's part of the training. */
interface Lesson<T> {
  readonly shape: NetworkShape & Pick<ModelNetwork, "reads">;
  readonly format?: WeightFormat;
  readonly head?: readonly LayerShape[];
  readonly examples: readonly T[];
  /** The value of 1 in the input. */
  readonly unit: number;
  inputOf(example: NoInfer<T>, random: () => number): Int8Array | Float64Array;
  /** A class, or values to reconstruct. */
  targetOf(example: NoInfer<T>): number | Int8Array;
}

/** The parts of a training that need nothing from each other, the longest first. `encoder` includes the networks that read its vectors. */
export const JOBS = ["encoder", "channels", "features"] as const;
export type JobName = (typeof JOBS)[number];

/** All that the jobs read. Plain data, which can be sent to a thread. */
export type TrainingSet = ReturnType<typeof readTrainingSet>;

/** The networks of one job, and their steps. */
export interface FittedNetworks {
  readonly networks: Partial<ModelFile["networks"]>;
  readonly steps: { readonly [name in NetworkName]?: number };
}

function readTrainingSet(plan: ModelPlan) {
  const { settings, table } = plan;
  const { channels, rateHz, length, states } = plan.signal;
  // A table's rivals are those of the default encoder.
  const outputs = table ? trainedSettings.dimensions.default : settings.dimensions;
  const shape = resolveArchitecture(settings, plan.signal, outputs);
  const windows = sampleWindows(plan, "training", operationsOf(shape));
  const layout = resolveFeatures(settings.features, plan.signal);
  const scaling = measureScalings(plan, featureSet(plan.signal, layout));
  return {
    settings,
    signal: { channels, rateHz, length, states },
    known: knownStateIndices(settings, plan.signal),
    shape,
    receiverShape: samplesReceiver(plan, shape),
    layout,
    scaling,
    examples: readExamples(plan, scaling.samples, windows),
    /** Those of the examples, if a table gives them. */
    givenVectors: table && windows.map((window) => table.vectors[window]),
  };
}

/**
 * Fits a model. The result depends on the plan's settings and training groups alone.
 * @param runJob calls {@link fitJob}, in any thread and order
 */
export async function fitModel(plan: ModelPlan, runJob: (set: TrainingSet, job: JobName) => Promise<FittedNetworks>) {
  const set = readTrainingSet(plan);
  const parts = await Promise.all(JOBS.map((job) => runJob(set, job)));
  const networks: ModelFile["networks"] = Object.assign({}, ...parts.map((part) => part.networks));
  const steps: Required<FittedNetworks["steps"]> = Object.assign({}, ...parts.map((part) => part.steps));
  const file: ModelFile = { ...plan.provenance, features: set.layout, scaling: set.scaling, networks };
  return { file, windows: set.examples.length, steps };
}

/**
 * Fits the networks of one job. Each has its own random stream.
 * @param onStep awaited before each step of each network
 */
export async function fitJob(
  tf: TensorFlow,
  { settings, signal, known, shape, receiverShape, layout, scaling, examples, givenVectors }: TrainingSet,
  job: JobName,
  onStep: (network: NetworkName, done: number) => Promise<void>,
): Promise<FittedNetworks> {
  const { dimensions, objective, weights } = settings;
  const states = signal.states.length;
  const steps: { [name in NetworkName]?: number } = {};

  async function teach<T>(name: NetworkName, lesson: Lesson<T>): Promise<ModelNetwork> {
    const { shape, format = "float", head = [], examples, unit, inputOf, targetOf } = lesson;
    const random = setupStream(`${settings.seed}/${name}`, "encoder");
    const pick = () => examples[Math.floor(random() * examples.length)];
    const draw = (input: Float32Array, target: Float32Array) => {
      const example = pick();
      const values = inputOf(example, random);
      const goal = targetOf(example);
      for (let i = 0; i < input.length; i++) input[i] = values[i] / unit;
      if (typeof goal === "number") target[goal] = 1;
      else for (let i = 0; i < target.length; i++) target[i] = goal[i] / scaling.features.unit;
    };
    const isPrepared = shape.reads === "vector" || (shape.reads === "features" && isWaveform(signal));
    const operations = operationsOf(shape) + (isPrepared ? 0 : PREPARATION_OPERATIONS * signal.length * channels);
    const batch = Math.max(MIN_BATCH, Math.min(BATCH, Math.floor(BATCH_OPERATIONS / operations)));
    const affordable = Math.floor(OPERATIONS_BUDGET / batch / operations);
    steps[name] = settings.steps ?? Math.max(MIN_STEPS, Math.min(DEFAULT_STEPS, affordable));
    const loss = typeof targetOf(examples[0]) === "number" ? "softmax" : "huber";
    const task = { shape, format, head, steps: steps[name], batch, loss, draw } as const;
    const layers = await fitLayers(tf, task, random, (done) => onStep(name, done));
    const calibration = Array.from(
      { length: format === "float" ? 0 : CALIBRATION_BATCHES * batch },
      () => inputOf(pick(), random) as Int8Array,
    );
    return { reads: shape.reads, ...toNetwork(layers, shape.input, format, unit, calibration) };
  }
  const dense = (reads: "vector" | "features", inputs: number, widths: readonly number[]) =>
    ({ reads, input: { length: 1, channels: inputs }, layers: denseLayers(widths) }) as const;
  const isKnown = ({ state }: Pick<Example, "state">) => known.includes(state);
  const knownClass = ({ state }: Pick<Example, "state">) => known.indexOf(state);
  const features = featureSet(signal, layout);
  const unscaled = new Float64Array(features.count);
  const channels = signal.channels.length;
  const featuresOf = (samples: Int8Array): Int8Array => {
    const scaled = new Int8Array(features.count);
    features.compute(samples, unscaled);
    scaleInto(scaling.features, unscaled, scaled);
    return scaled;
  };
  const vary = ({ samples }: Example, random: () => number) =>
    isWaveform(signal) ? remount(samples, channels, scaling.samples.unit, random) : samples;
  const pooled = Math.min(POOLED_WINDOWS, POOL_OPERATIONS / features.operations);
  const variants = isWaveform(signal) ? Math.ceil(pooled / examples.length) : 1;
  const pool = new Map(examples.map((example): [Example, Int8Array[]] => [example, []]));
  const variedFeatures = (example: Example, random: () => number): Int8Array => {
    const rows = pool.get(example)!;
    const variant = Math.floor(random() * variants);
    rows[variant] ??= featuresOf(vary(example, random));
    return rows[variant];
  };
  /** The input of a network that reads windows. */
  const windowInput = ({ reads }: Pick<ModelNetwork, "reads">) =>
    reads === "waveform"
      ? { unit: scaling.samples.unit, inputOf: vary }
      : { unit: scaling.features.unit, inputOf: variedFeatures };

  // Half of a receiver's examples have the loss that its messages may have: ternary components, or samples held by a deadband.
  const targetOf = ({ state }: Pick<Example, "state">) => state;

  async function encoderJob() {
    const goals = new Map(
      objective === "labels" ? [] : examples.map((example) => [example, featuresOf(example.samples)]),
    );
    const encoder = await teach("encoder", {
      shape,
      format: weights,
      head: denseLayers(objective === "labels" ? [known.length] : [HEAD_WIDTH, features.count]),
      examples: examples.filter(isKnown),
      ...windowInput(shape),
      targetOf: objective === "labels" ? knownClass : (example) => goals.get(example)!,
    });
    const encode = createInference(encoder);
    const vectors = examples.map(({ samples }) =>
      quantiseToInt8(encode(shape.reads === "waveform" ? samples : featuresOf(samples))),
    );
    // A vector that was trained on the labels separates them linearly.
    return { encoder, ...(await vectorsJob(vectors, objective === "labels")) };
  }
  async function vectorsJob(vectors: readonly Int8Array[], isLinear: boolean) {
    const encoded = examples.map(({ state }, at) => ({ state, vector: vectors[at] }));
    const classifier = await teach("classifier", {
      shape: dense("vector", dimensions, isLinear ? [known.length] : [HEAD_WIDTH, known.length]),
      format: weights === "float" ? "float" : "int8",
      examples: encoded.filter(isKnown),
      unit: VECTOR_UNIT,
      inputOf: ({ vector }) => vector,
      targetOf: knownClass,
    });
    const direction = new Float64Array(dimensions);
    const vector = await teach("vector", {
      shape: dense("vector", dimensions, [HEAD_WIDTH, states]),
      examples: encoded,
      unit: 1,
      inputOf: ({ vector }, random) => {
        normaliseInto(random() < 0.5 ? vector : ternarise(vector), direction);
        return direction;
      },
      targetOf,
    });
    return { classifier, vector };
  }
  const featuresJob = async () => ({
    // It draws from the pool first, so that the states that the node does not know cannot affect it.
    featureClassifier: await teach("featureClassifier", {
      shape: dense("features", features.count, [HEAD_WIDTH, known.length]),
      format: "int8",
      examples: examples.filter(isKnown),
      ...windowInput({ reads: "features" }),
      targetOf: knownClass,
    }),
    features: await teach("features", {
      shape: dense("features", features.count, [HEAD_WIDTH, states]),
      examples,
      ...windowInput({ reads: "features" }),
      targetOf,
    }),
  });
  const channelsJob = async () => ({
    channels: await teach("channels", {
      shape: receiverShape,
      examples,
      unit: windowInput(receiverShape).unit,
      inputOf: (example, random) => {
        const varied = vary(example, random);
        const held = holdWithin(varied, channels, Math.max(0, 2 * random() - 1) * MAX_DELTA * scaling.samples.unit);
        return receiverShape.reads === "waveform" ? held : featuresOf(held);
      },
      targetOf,
    }),
  });
  const jobs = {
    encoder: givenVectors ? () => vectorsJob(givenVectors, false) : encoderJob,
    channels: channelsJob,
    features: featuresJob,
  };
  return { networks: await jobs[job](), steps };
}

/** The operations of one inference. */
export function operationsOf(shape: NetworkShape): number {
  return networkWork(shape, "float").operations;
}

/** The default network for the sensor, or the encoder's if that is a larger one of the same kind: a small encoder weakens no rival. */
function samplesReceiver({ settings, signal }: ModelPlan, encoder: Architecture): Architecture {
  const defaults = {
    input: "auto",
    features: settings.features,
    filters: undefined,
    hidden: trainedSettings.hidden.default,
  } as const;
  const usual = resolveArchitecture(defaults, signal, trainedSettings.dimensions.default);
  const isLarger = encoder.reads === usual.reads && operationsOf(encoder) > operationsOf(usual);
  return resolveArchitecture(isLarger ? settings : defaults, signal, signal.states.length);
}
