/** A small labelled signal in six groups, and models with random weights for it. */
import { streamKey, uniform } from "../../models/base/random.ts";
import { resolveFeatures } from "../../models/encoder/trained/feature-settings.ts";
import { featureSet } from "../../models/encoder/trained/features.ts";
import { formatModelFile } from "../../models/encoder/trained/model-file.ts";
import { layerExtents } from "../../models/encoder/trained/network.ts";
import { provenanceOf, trainingFingerprint } from "../../models/encoder/trained/provenance.ts";
import { denseLayers, resolveArchitecture } from "../../models/encoder/trained/settings.ts";
import { trained } from "../../models/encoder/trained/trained.ts";

const key = streamKey("made-up models", "sensor");
export const STATES = ["fast", "slow", "still"];
/** Periods in samples of the square wave in channel x; channel y is noise. */
const PERIODS = [4, 16, Number.POSITIVE_INFINITY];
const PER_GROUP = 90;

export const SETTINGS = {
  ...{ model: "model.json", dimensions: 8, weights: "ternary", objective: "labels", seed: 1, input: "auto" },
  ...{ filters: [6, 6], hidden: [12], steps: 150, knownStates: undefined },
};

const trueState = (window) => Math.floor(window / 10) % 3;

/** The value of a channel, `time` samples into a window. */
export function sampleOf(window, time, channel) {
  const wave =
    channel === 0 ? ((time + window) % PERIODS[trueState(window)] < PERIODS[trueState(window)] / 2 ? 1 : -1) : 0;
  return 5 + 2 * wave + uniform(key, 2 * (1000 * window + time) + channel);
}

/** Groups a and d are held out. `reads` counts the reads of each window. */
export function madeUpSensor({ value = sampleOf, stateOf = trueState, heldOut = "ad", ...changes } = {}) {
  const reads = new Map();
  const recordings = [..."abcdef"].map((group, at) => ({
    ...{ name: group, group, isHeldOut: heldOut.includes(group) },
    ...{ first: at * PER_GROUP, count: PER_GROUP },
  }));
  const signal = {
    ...{ channels: ["x", "y"], rateHz: 16, length: 32, hop: 32, count: 6 * PER_GROUP, recordings, states: STATES },
    ...changes,
    read(window, into) {
      reads.set(window, (reads.get(window) ?? 0) + 1);
      for (let i = 0; i < 2 * signal.length; i++) into[i] = value(window, i >> 1, i & 1);
    },
  };
  return { signal, signalLabels: { stateOf }, reads };
}

export const isHeldOut = (window) => Math.floor(window / PER_GROUP) % 3 === 0;

/** The same signal as a table, and a scenario that reads it from `signal.csv`. */
export function madeUpTable() {
  const rows = Array.from({ length: 6 * PER_GROUP * 32 }, (_, row) => {
    const [window, time] = [row >> 5, row & 31];
    const values = [0, 1].map((channel) => sampleOf(window, time, channel).toFixed(2));
    return ["abcdef"[Math.floor(window / PER_GROUP)], ...values, STATES[trueState(window)]].join();
  });
  return `group,x,y,state\n${rows.join("\n")}\n`;
}

export const SCENARIO = `title: Waves
seed: a
duration: 3 min
nodes: { count: 2, gateways: 1, placement: { kind: line, spacing: 10 m } }
radio: { kind: ieee802154, listening: lpl }
channel: { pathLoss: { kind: log-distance } }
audience: sink
sensor: { kind: windows, file: signal.csv, channels: [x, y], rate: 16 Hz, window: 2 s, group: group, state: state }
encoder: { kind: trained, model: model.json, dimensions: 8, filters: [6], hidden: [12], steps: 100 }
protocols:
  label-on-change:
  resonance: { threshold: 0.15, vector: i8 }
`;

/** A network with random weights, whose activations use the range of a byte. */
export function randomNetwork({ reads, input, layers }, format, seed = 0) {
  let ordinal = seed * 1e6;
  const draw = (limit) => Math.floor((2 * limit + 1) * uniform(key, ordinal++)) - limit;
  const extents = layerExtents({ input, layers });
  const limit = format === "ternary" ? 1 : 127;
  const filled = layers.map((shape, at) => {
    const fanIn = shape.kernel * extents[at].channels;
    const weights = Int8Array.from({ length: shape.outputs * fanIn }, () => draw(limit));
    const biases = Int32Array.from({ length: shape.outputs }, () => draw(20 * limit));
    const gain = 2.5 / limit / Math.sqrt(fanIn) / shape.pool;
    if (format === "float")
      return {
        ...shape,
        weights: Float32Array.from(weights, (one) => one * gain),
        biases: Float32Array.from(biases, (one) => one * gain),
      };
    const unit = at === layers.length - 1 ? 256 : 1;
    return {
      ...shape,
      weights,
      biases,
      multipliers: biases.map(() => (1 + draw(3) / 8) * gain * unit * 0x10000),
      shift: 16,
    };
  });
  return { reads, format, input, layers: filled };
}

/** The text of a model file that fits a sensor and settings, without any training. */
export function randomModel({ signal, signalLabels }, changes = {}) {
  const settings = { ...SETTINGS, ...changes };
  const { dimensions, weights, knownStates = signal.states } = settings;
  const features = resolveFeatures(settings.features, signal);
  const { count } = featureSet(signal, features);
  const dense = (reads, channels, outputs) => ({
    reads,
    input: { length: 1, channels },
    layers: denseLayers([5, outputs]),
  });
  const scaling = (length, mean, deviation) => ({
    means: Array(length).fill(mean),
    deviations: Array(length).fill(deviation),
    unit: 32,
  });
  return formatModelFile({
    ...provenanceOf(settings, signal, trainingFingerprint(signal, signalLabels)),
    features,
    scaling: { samples: scaling(2, 5.5, 1.5), features: scaling(count, 5, 20) },
    networks: {
      encoder: randomNetwork(resolveArchitecture(settings, signal, dimensions), weights),
      classifier: randomNetwork(
        dense("vector", dimensions, knownStates.length),
        weights === "float" ? weights : "int8",
        1,
      ),
      vector: randomNetwork(dense("vector", dimensions, 3), "float", 2),
      features: randomNetwork(dense("features", count, 3), "float", 3),
      channels: randomNetwork(resolveArchitecture(settings, signal, 3), "float", 4),
      featureClassifier: randomNetwork(dense("features", count, knownStates.length), "int8", 5),
    },
  });
}

/** Builds the encoder as a run does. */
export function buildEncoder({ signal, signalLabels }, text, changes = {}) {
  const fingerprint = () => trainingFingerprint(signal, signalLabels);
  return trained.build(
    { ...SETTINGS, ...changes },
    { key, earlyRange: undefined, signal, fingerprint, text: () => text },
  );
}
