/** The model file of a trained encoder (../README.md): writes it, and reads it without trusting it. */

import { WEIGHT_FORMATS, type WeightFormat } from "../../base/work.ts";
import {
  check,
  formatTrits,
  isCount,
  isInt32,
  isPositive,
  isText,
  type Json,
  list,
  MODEL_FORMATS,
  parseTrits,
  parseVersioned,
  record,
} from "../model-format.ts";
import { type Band, type FeatureLayout, featureSet, MAX_BANDS, MIN_SEGMENT_LENGTH } from "./features.ts";
import type { Scaling } from "./inputs.ts";
import { type Extent, type Network, networkWork, outputExtent } from "./network.ts";
import type { Provenance } from "./provenance.ts";
import { MAX_OPERATIONS } from "./settings.ts";
import { fftSize } from "./spectrum.ts";

const VERSION = 2;
/** Files of version 1 do not name their features, and lack `featureClassifier`. */
const VERSION_1_FEATURES: FeatureLayout = { statistics: true, segments: 1, bands: [], envelope: [] };

/** A network and its input: a window's scaled samples, their scaled features, or a vector. */
export type ModelNetwork = Network & { readonly reads: "waveform" | "features" | "vector" };

export interface ModelFile extends Provenance {
  readonly features: FeatureLayout;
  readonly scaling: { readonly samples: Scaling; readonly features: Scaling };
  readonly networks: {
    /** On the node: window → vector, and int8 vector → the logits of the known states. A table replaces the first. */
    readonly encoder?: ModelNetwork;
    readonly classifier: ModelNetwork;
    /** On the node, instead of both: features → the same logits. */
    readonly featureClassifier?: ModelNetwork;
    /** At the receiver, one for each kind of message: → the logits of all states. */
    readonly vector: ModelNetwork;
    readonly features: ModelNetwork;
    readonly channels: ModelNetwork;
  };
}

const FLOAT_BYTES = 4;

/** The text of a model file, with one line for each part. */
export function formatModelFile({ networks, ...header }: ModelFile): string {
  const stored = Object.entries(networks).map(([name, { reads, format, layers }]) => {
    const pack = (_: string, value: unknown) => {
      if (value instanceof Int32Array) return [...value];
      if (value instanceof Int8Array && format === "ternary") return formatTrits(value);
      if (!(value instanceof Int8Array || value instanceof Float32Array)) return value;
      return new Uint8Array(value.slice().buffer).toBase64();
    };
    return `    "${name}": ${JSON.stringify({ reads, format, layers }, pack)}`;
  });
  const lines = Object.entries({ format: MODEL_FORMATS.trained, version: VERSION, ...header }).map(
    ([name, value]) => `  "${name}": ${JSON.stringify(value)},\n`,
  );
  return `{\n${lines.join("")}  "networks": {\n${stored.join(",\n")}\n  }\n}\n`;
}

/** The deepest setting is a frequency in `features.bands`. */
const SETTINGS_DEPTH = 4;
const isShallow = (value: unknown, depth: number): boolean =>
  value === null ||
  typeof value !== "object" ||
  (depth > 0 && Object.values(value).every((item) => isShallow(item, depth - 1)));

/**
 * Reads a model file. Every network of the result can be run on the inputs that the file's sensor gives.
 * @throws ModelFileError
 */
export function parseModelFile(text: string): ModelFile {
  const file = parseVersioned(text, "trained", VERSION);
  const sensor = record(file.sensor, "sensor") as unknown as Provenance["sensor"];
  const settings = record(file.settings, "settings") as unknown as Provenance["settings"];
  const fingerprint = record(file.fingerprint, "fingerprint") as unknown as Provenance["fingerprint"];
  const channels = list(sensor.channels, "sensor.channels", isText).length;
  const states = list(sensor.states, "sensor.states", isText);
  check(isCount(sensor.length) && isPositive(sensor.rateHz) && channels > 0, "sensor");
  check(isShallow(settings, SETTINGS_DEPTH) && isCount(settings.dimensions), "settings");
  check(isText(fingerprint.starts) && isText(fingerprint.windows) && isCount(fingerprint.hop), "fingerprint");
  const known = list(settings.knownStates ?? states, "settings.knownStates", (name) => states.includes(name));
  const { dimensions, weights } = settings;
  const layout = file.version === 1 ? VERSION_1_FEATURES : readLayout(file.features, sensor.length);
  const { count } = featureSet(sensor, layout);
  const scaling = record(file.scaling, "scaling");
  const stored = record(file.networks, "networks");
  const features = { features: { length: 1, channels: count } };
  const window = { waveform: { length: sensor.length, channels }, ...features };
  const vector = { vector: { length: 1, channels: dimensions! } };
  check(WEIGHT_FORMATS.includes(weights!), "settings.weights");
  const network = (name: string, inputs: { readonly [reads: string]: Extent }, format: WeightFormat, outputs: number) =>
    readNetwork(record(stored[name], `networks.${name}`), `networks.${name}`, inputs, format, outputs);
  return {
    sensor,
    settings,
    trainingGroups: list(file.trainingGroups, "trainingGroups", isText),
    fingerprint,
    features: layout,
    scaling: {
      samples: readScaling(scaling.samples, "scaling.samples", channels),
      features: readScaling(scaling.features, "scaling.features", count),
    },
    networks: {
      ...(fingerprint.vectors === undefined && { encoder: network("encoder", window, weights!, dimensions!) }),
      classifier: network("classifier", vector, weights === "float" ? "float" : "int8", known.length),
      vector: network("vector", vector, "float", states.length),
      features: network("features", features, "float", states.length),
      channels: network("channels", window, "float", states.length),
      ...(file.version !== 1 && { featureClassifier: network("featureClassifier", features, "int8", known.length) }),
    },
  };
}

function readLayout(value: unknown, windowLength: number): FeatureLayout {
  const { statistics, segments, bands, envelope } = record(value, "features");
  check(typeof statistics === "boolean" && isCount(segments), "features");
  const length = Math.floor(windowLength / (segments as number));
  const isBand = (band: unknown) => {
    const [first, last] = list<number>(band, "features", isCount, 2);
    return first <= last && last <= fftSize(length) / 2 && length >= MIN_SEGMENT_LENGTH;
  };
  for (const bandList of [bands, envelope])
    check(list<Band>(bandList, "features", isBand).length <= MAX_BANDS, "features");
  return { statistics, segments, bands, envelope } as FeatureLayout;
}

function readScaling(value: unknown, part: string, columns: number): Scaling {
  const { means, deviations, unit } = record(value, part);
  check(isPositive(unit), part);
  return {
    means: list(means, part, Number.isFinite, columns),
    deviations: list(deviations, part, isPositive, columns),
    unit: unit as number,
  };
}

/** A product of 64 bits. */
const MAX_SHIFT = 62;

function readNetwork(
  stored: Json,
  part: string,
  inputs: { readonly [reads: string]: Extent },
  format: WeightFormat,
  finalOutputs: number,
): ModelNetwork {
  const { reads } = stored;
  check(typeof reads === "string" && Object.hasOwn(inputs, reads) && stored.format === format, part);
  const input = inputs[reads as string];
  let extent = input;
  const layers = list(stored.layers, part, () => true).map((value, at) => {
    const where = `${part}.layers[${at}]`;
    const layer = record(value, where);
    const [kernel, stride, outputs, pool] = list<number>(
      [layer.kernel, layer.stride, layer.outputs, layer.pool],
      where,
      isCount,
    );
    const shape = { kernel, stride, outputs, pool };
    const count = kernel * extent.channels * outputs;
    extent = outputExtent(extent, shape);
    check(extent.length > 0, where);
    if (format === "float")
      return {
        ...shape,
        weights: readFloats(layer.weights, where, count),
        biases: readFloats(layer.biases, where, outputs),
      };
    const [biases, multipliers] = [layer.biases, layer.multipliers].map((numbers) =>
      Int32Array.from(list<number>(numbers, where, isInt32, outputs)),
    );
    const shift = layer.shift as number;
    check(
      isInt32(shift) && shift >= 0 && shift <= MAX_SHIFT && multipliers.every((multiplier) => multiplier >= 0),
      where,
    );
    return { ...shape, weights: readIntegers(layer.weights, where, count, format), biases, multipliers, shift };
  });
  check(layers.length > 0 && extent.length === 1 && extent.channels === finalOutputs, part);
  check(networkWork({ input, layers }, format).operations <= MAX_OPERATIONS, part);
  return { reads, format, input, layers } as ModelNetwork;
}

function readBase64(value: unknown, part: string, bytes: number): ArrayBuffer {
  const isBase64 =
    typeof value === "string" && value.length === 4 * Math.ceil(bytes / 3) && /^[A-Za-z0-9+/]*={0,2}$/.test(value);
  const decoded = Uint8Array.fromBase64(isBase64 ? value : "");
  check(decoded.length === bytes, part);
  return decoded.buffer;
}

function readFloats(value: unknown, part: string, count: number): Float32Array {
  const floats = new Float32Array(readBase64(value, part, count * FLOAT_BYTES));
  check(floats.every(Number.isFinite), part);
  return floats;
}

function readIntegers(value: unknown, part: string, count: number, format: WeightFormat): Int8Array {
  if (format === "int8") return new Int8Array(readBase64(value, part, count));
  check(typeof value === "string" && value.length === count, part);
  return parseTrits(value as string, part);
}
