/** The networks of a model file, applied to a sensor's windows: the encoder, the views of its rivals, and their receivers. */
import { BoundedCache } from "../../base/bounded-cache.ts";
import { cosineDistance } from "../../base/cosine-distance.ts";
import type { Codeword, Encoder } from "../../base/encoder.ts";
import { exp, ln } from "../../base/maths.ts";
import { type SignalWindows, stateValue } from "../../base/signal-windows.ts";
import type { NodeClassifier, WindowModel, WindowView } from "../../base/window-model.ts";
import { totalWork, type Work } from "../../base/work.ts";
import { comparisonWork } from "../kernels/counted-kernels.ts";
import { quantiseByDeviation, quantiseToInt8 } from "../quantise.ts";
import { featureSet } from "./features.ts";
import { normaliseInto, SCALING_OPERATIONS, scaleInto } from "./inputs.ts";
import type { ModelFile, ModelNetwork } from "./model-file.ts";
import { createInference, type Inference, networkWork } from "./network.ts";
import type { GivenVectors } from "./provenance.ts";
import { knownStateIndices } from "./settings.ts";
import { byContent, byWindow } from "./window-table.ts";

/** The threshold of the best three-level quantiser for Gaussian values, in standard deviations (J. Max, IRE Trans. Inf. Theory 6, 1960). */
const TERNARY_THRESHOLD = 0.612;

/** Reduces a vector to −1, 0 and 1. */
export function ternarise(vector: ArrayLike<number>): Int8Array {
  return quantiseByDeviation(vector, TERNARY_THRESHOLD);
}

/** An average leaves out the past whose weight is below this, a sixteenth of a step; so any window can be computed first. */
const NEGLIGIBLE_WEIGHT = 1 / 4096;
/** Smoothed forms of each kind that stay cached. Our choice: more than a sweep tries. */
const CACHED_FORMS = 16;
const FLOAT_BYTES = 4;

/** A model file's functions of one sensor's windows. Each window is encoded on first use, once. */
export class TrainedModel implements WindowModel {
  readonly file: ModelFile;
  readonly #signal: SignalWindows;
  readonly #views = new BoundedCache<WindowView>(2 * CACHED_FORMS);
  readonly #classifiers = new BoundedCache<NodeClassifier>(2 * CACHED_FORMS);
  readonly #encoders = new BoundedCache<Encoder>(2 * CACHED_FORMS);
  readonly #work: ReturnType<typeof stageWork>;
  readonly #scaleSamples: (window: number, into: Int8Array) => Int8Array;
  readonly #computeFeatures: (samples: Int8Array, into: Int8Array) => Int8Array;
  readonly #encodeSamples: (samples: Int8Array) => Int8Array;
  /** The unsmoothed forms of each window. */
  readonly #samples: (window: number) => Int8Array;
  readonly #features: (window: number) => Int8Array;
  readonly #vector: (window: number) => Int8Array;
  readonly #receivers: { readonly [Form in "vector" | "features" | "channels"]: (components: Int8Array) => number };

  /** @param table required if the file has no encoder */
  constructor(file: ModelFile, signal: SignalWindows, table?: GivenVectors) {
    const { scaling, networks } = file;
    const features = featureSet(signal, file.features);
    const values = signal.length * signal.channels.length;
    const dimensions = file.settings.dimensions!;
    const raw = new Float32Array(values);
    const unscaled = new Float64Array(features.count);
    const direction = new Float64Array(dimensions);
    const samples = new Int8Array(values);
    const scaled = new Int8Array(features.count);
    this.file = file;
    this.#signal = signal;
    this.#work = stageWork(file, signal, table);
    this.#scaleSamples = (window, into) => {
      signal.read(window, raw);
      scaleInto(scaling.samples, raw, into);
      return into;
    };
    this.#computeFeatures = (from, into) => {
      features.compute(from, unscaled);
      scaleInto(scaling.features, unscaled, into);
      return into;
    };
    const ofSamples = (network: ModelNetwork): ((from: Int8Array) => Float64Array) => {
      const infer = createInference(network);
      return network.reads === "features" ? (from) => infer(this.#computeFeatures(from, scaled)) : infer;
    };
    const encode = networks.encoder && ofSamples(networks.encoder);
    const ofChannels = ofSamples(networks.channels);
    const [ofVector, ofFeatures] = [networks.vector, networks.features].map((modelNetwork) =>
      createInference(modelNetwork),
    );
    this.#encodeSamples = (from) => quantiseToInt8(encode!(from));
    this.#samples = byWindow(values, this.#scaleSamples);
    this.#features = byWindow(features.count, (window, row) =>
      this.#computeFeatures(this.#scaleSamples(window, samples), row),
    );
    this.#vector = table
      ? (window) => table.vectors[window]
      : byWindow(dimensions, (window, row) => filled(row, this.#encodeSamples(this.#scaleSamples(window, samples))));
    this.#receivers = {
      channels: byContent(values, (components) => argmax(ofChannels(fitted(components, values)))),
      features: byContent(features.count, (components) => argmax(ofFeatures(fitted(components, features.count)))),
      vector: byContent(dimensions, (components) => {
        normaliseInto(components, direction);
        return argmax(ofVector(direction));
      }),
    };
  }

  channels(smoothing: number): WindowView {
    return this.#views.get(`channels ${smoothing}`, () => {
      const { length, hop, channels } = this.#signal;
      const average = new Float64Array(channels.length);
      const fresh = Math.min(hop, length);
      const smooth = (window: number, row: Int8Array) => {
        const first = this.#historyStart(window, smoothing, fresh);
        average.set(this.#samples(first).subarray(0, average.length));
        for (let past = first; past <= window; past++) {
          const samples = this.#samples(past);
          for (let i = 0; i < (past < window ? fresh : length) * average.length; i++) {
            const channel = i % average.length;
            average[channel] = smoothing * average[channel] + (1 - smoothing) * samples[i];
            row[i] = Math.round(average[channel]);
          }
        }
        return row;
      };
      return {
        length: length * channels.length,
        unit: this.file.scaling.samples.unit,
        work: totalWork(this.#work.samples, smoothingWork(smoothing, fresh * channels.length)),
        describe: smoothing === 0 ? this.#samples : byWindow(length * channels.length, smooth),
        classify: this.#receivers.channels,
      };
    });
  }

  features(smoothing: number): WindowView {
    return this.#views.get(`features ${smoothing}`, () => {
      const { means, unit } = this.file.scaling.features;
      const smooth = (window: number, row: Int8Array) =>
        filled(row, this.#average(window, smoothing, this.#features).map(Math.round));
      return {
        length: means.length,
        unit,
        work: totalWork(this.#work.features, smoothingWork(smoothing, means.length)),
        describe: smoothing === 0 ? this.#features : byWindow(means.length, smooth),
        classify: this.#receivers.features,
      };
    });
  }

  classifier(smoothing: number): NodeClassifier {
    return this.#classifierOf(this.file.networks.classifier, smoothing);
  }

  featureClassifier(smoothing: number): NodeClassifier | undefined {
    const network = this.file.networks.featureClassifier;
    return network && this.#classifierOf(network, smoothing);
  }

  #classifierOf(network: ModelNetwork, smoothing: number): NodeClassifier {
    return this.#classifiers.get(`${network.reads} ${smoothing}`, () => {
      const readsVector = network.reads === "vector";
      const inputOf = readsVector ? this.#vector : this.#features;
      const { states } = this.#signal;
      const known = knownStateIndices({ knownStates: this.file.settings.knownStates ?? undefined }, this.#signal);
      const infer: Inference = createInference(network);
      const unsmoothed = smoothing === 0 ? undefined : this.#classifierOf(network, 0);
      const probabilities = byWindow(FLOAT_BYTES * states.length, (window, row) => {
        const result = new Float32Array(row.buffer, row.byteOffset, states.length);
        if (unsmoothed !== undefined) return filled(result, this.#average(window, smoothing, unsmoothed.probabilities));
        const logits = infer(inputOf(window));
        const largest = logits[argmax(logits)];
        const odds = logits.map((logit) => exp(logit - largest));
        const sum = odds.reduce((a, b) => a + b);
        for (let at = 0; at < known.length; at++) result[known[at]] = odds[at] / sum;
        return result;
      });
      const own = networkWork(network, network.format);
      // The first network decides the processor.
      const logits = readsVector ? totalWork(this.#work.encoder, own) : totalWork(own, this.#work.features);
      const softmax = elementwiseWork(EXPONENTIAL_PASSES * known.length);
      return { work: totalWork(logits, softmax, smoothingWork(smoothing, known.length)), probabilities };
    });
  }

  encoder(smoothing: number, isTernary: boolean): Encoder {
    return this.#encoders.get(`${smoothing} ${isTernary}`, () => {
      const dimensions = this.file.settings.dimensions!;
      const direction = new Float64Array(dimensions);
      const directionOf = (window: number) => {
        normaliseInto(this.#vector(window), direction);
        return direction;
      };
      // Copied, since the buffer of a message may be reused.
      const intern = byContent(dimensions, (components): Codeword => ({ components: components.slice() }));
      const quantise = (vector: ArrayLike<number>) => intern(isTernary ? ternarise(vector) : quantiseToInt8(vector));
      const encode = byWindow(1, (window) =>
        quantise(smoothing === 0 ? this.#vector(window) : this.#average(window, smoothing, directionOf)),
      );
      // Smoothing normalises first, and both it and ternarising quantise again: each costs about as much as the average.
      const passes = (smoothing > 0 ? 3 : 0) + (isTernary ? 2 : 0);
      return {
        dimensions,
        windowModel: this,
        work: totalWork(this.#work.encoder, elementwiseWork(passes * dimensions), comparisonWork(dimensions)),
        encode,
        quantise,
        ...(this.file.networks.encoder
          ? { encodeSamples: (samples) => quantise(this.#encodeSamples(samples)) }
          : { isTable: true }),
        distance: (a, b) => (a === b ? 0 : cosineDistance(a.components, b.components)),
        decode: (components) =>
          components.length === dimensions ? stateValue(this.#receivers.vector(components)) : Number.NaN,
        recognise: intern,
        distanceInSensorUnits: () => Number.NaN,
      };
    });
  }

  /** The exponential average of `rowOf` over the windows of a recording, up to `window`. */
  #average(window: number, smoothing: number, rowOf: (window: number) => ArrayLike<number>): Float64Array {
    const first = this.#historyStart(window, smoothing, 1);
    const average = Float64Array.from(rowOf(first));
    for (let past = first + 1; past <= window; past++) {
      const row = rowOf(past);
      for (let i = 0; i < average.length; i++) average[i] = smoothing * average[i] + (1 - smoothing) * row[i];
    }
    return average;
  }

  /** The first window that still counts in an average with `stepsPerWindow` updates for each window. */
  #historyStart(window: number, smoothing: number, stepsPerWindow: number): number {
    const { recordings } = this.#signal;
    let low = 0;
    let high = recordings.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (recordings[middle].first <= window) low = middle;
      else high = middle - 1;
    }
    return Math.max(recordings[low].first, window - Math.ceil(ln(NEGLIGIBLE_WEIGHT) / ln(smoothing) / stepsPerWindow));
  }
}

function filled<Row extends Int8Array | Float32Array>(row: Row, values: ArrayLike<number>): Row {
  row.set(values);
  return row;
}

/** Cuts components to a length, or pads them with the mean. */
function fitted(components: Int8Array, length: number): Int8Array {
  return components.length === length ? components : filled(new Int8Array(length), components.subarray(0, length));
}

/** The index of the largest value; the first on ties. */
export function argmax(values: ArrayLike<number>): number {
  let best = 0;
  for (let i = 1; i < values.length; i++) if (values[i] > values[best]) best = i;
  return best;
}

/** The cost on a node of each form of a window, from the sensor's samples on. */
function stageWork({ networks, features: layout }: ModelFile, signal: SignalWindows, table?: GivenVectors) {
  const channels = signal.channels.length;
  const { count, operations, bytes } = featureSet(signal, layout);
  // Each sample is scaled once. Scaling constants count as a model, so processors run features no faster than they run networks.
  const scalingWork = (scaled: number, columns: number): Work => {
    const modelBytes = 2 * FLOAT_BYTES * columns;
    return { operations: SCALING_OPERATIONS * scaled, bytes: modelBytes + (FLOAT_BYTES + 1) * scaled, modelBytes };
  };
  const fresh = Math.min(Math.max(signal.hop, signal.periodSamples ?? 0), signal.length);
  const samples = scalingWork(fresh * channels, channels);
  const features = totalWork(samples, { operations, bytes }, scalingWork(count, count));
  const ofNetwork = (network: ModelNetwork) =>
    totalWork(networkWork(network, network.format), network.reads === "features" ? features : samples);
  const encoder = totalWork(
    table?.work ?? ofNetwork(networks.encoder!),
    elementwiseWork(networks.classifier.input.channels),
  );
  return { samples, features, encoder };
}

/** A probability costs about fifteen operations: a polynomial of degree five, a sum and a division. Our estimate. */
const EXPONENTIAL_PASSES = 5;

/** Three operations on each of so many values, which are read and written: one step of an average, or a quantisation. */
function elementwiseWork(values: number): Work {
  return { operations: 3 * values, bytes: 2 * values };
}

function smoothingWork(smoothing: number, values: number): Work {
  return elementwiseWork(smoothing === 0 ? 0 : values);
}
