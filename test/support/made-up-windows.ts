/** A small signal with models that need no training, and offline models of the rules that select windows. */
import { streamKey, uniform } from "../../models/base/random.ts";
import { stateValue } from "../../models/base/signal-windows.ts";

const [LENGTH, HOP, COUNT, UNIT] = [4, 2, 120, 20];
const key = streamKey("windows", "sensor");
/** Channel 0 has the level of the state; both are noisy. */
const sampleAt = (time, channel) =>
  (channel === 0 ? (Math.floor(time / 22) % 3) - 1 : 0) + 1.6 * (uniform(key, 2 * time + channel) - 0.5);

export const SIGNAL = {
  channels: ["x", "y"],
  rateHz: 2,
  length: LENGTH,
  hop: HOP,
  count: COUNT,
  recordings: [{ name: "a", group: "a", isHeldOut: true, first: 0, count: COUNT }],
  states: ["high", "low", "middle"],
  read(window, into) {
    for (let i = 0; i < 2 * LENGTH; i++) into[i] = sampleAt(window * HOP + (i >> 1), i & 1);
  },
};

const meanOf = (components, channel) =>
  components.reduce((sum, one, i) => (i % 2 === channel ? sum + one : sum), 0) / (components.length / 2);
const stateAt = (level) => (level > 0.5 ? 0 : level < -0.5 ? 1 : 2);

/** Mixes in the previous window, which is enough to detect whether a protocol passes on its smoothing setting. */
function samplesOf(window, smoothing) {
  const [now, before] = [window, Math.max(0, window - 1)].map((one) => {
    const samples = new Float32Array(2 * LENGTH);
    SIGNAL.read(one, samples);
    return samples;
  });
  return now.map((sample, i) => sample + smoothing * (before[i] - sample));
}

function viewOf(length, operations, componentsOf) {
  return {
    length,
    unit: UNIT,
    work: { operations, bytes: 0 },
    describe: (window) => Int8Array.from(componentsOf(window), (one) => Math.round(UNIT * one)),
    classify: (components) => stateAt(meanOf(components, 0) / UNIT),
  };
}

/** @param operations the cost of the network */
export function madeUpModel(operations = 1000) {
  const work = { operations, bytes: 0, forAccelerator: true };
  const levelOf = (window, smoothing) => meanOf(samplesOf(window, smoothing), 0);
  const dot = (a, b) => a.components.reduce((sum, one, i) => sum + one * b.components[i], 0);
  return {
    channels: (smoothing) => viewOf(2 * LENGTH, 10, (window) => samplesOf(window, smoothing)),
    features: (smoothing) => viewOf(2, 100, (window) => [0, 1].map((i) => meanOf(samplesOf(window, smoothing), i))),
    classifier: (smoothing) => ({
      work,
      probabilities(window) {
        const weights = [1, -1, 0].map((level) => Math.exp(-3 * (levelOf(window, smoothing) - level) ** 2));
        return Float32Array.from(weights, (one) => one / (weights[0] + weights[1] + weights[2]));
      },
    }),
    encoder(smoothing, isTernary) {
      const scale = isTernary ? 1 : 50;
      return {
        dimensions: 2,
        work,
        encode(window) {
          const level = Math.max(-1, Math.min(1, levelOf(window, smoothing)));
          return { components: Int8Array.of(Math.round(scale * level), scale) };
        },
        distance: (a, b) => 1 - dot(a, b) / Math.sqrt(dot(a, a) * dot(b, b)),
        decode: (components) => stateValue(stateAt(components[0] / scale)),
        recognise: (components) => ({ components }),
        distanceInSensorUnits: () => Number.NaN,
      };
    },
  };
}

/**
 * The messages of a node, as [position in `windows`, delivered value].
 * @param rule `of` is also "vector", with `isTernary`; without `delta`, every window is sent
 */
export function expectedMessages(model, signal, windows, { of = "channels", delta = -1, smoothing = 0, isTernary }) {
  const { describe, change, deliver } = offlineRule(model, signal, of, smoothing, isTernary);
  let sent: unknown;
  return windows.flatMap((window, position) => {
    const description = describe(window);
    if (sent !== undefined && change(description, sent) <= delta) return [];
    sent = description;
    return [[position, deliver(description)]];
  });
}

function offlineRule(model, { channels }, of, smoothing, isTernary) {
  if (of === "vector") {
    const encoder = model.encoder(smoothing, isTernary);
    return {
      describe: (window) => encoder.encode(window, 0),
      change: (a, b) => encoder.distance(a, b),
      deliver: ({ components }) => encoder.decode(components),
    };
  }
  if (of === "label") {
    const best = (probabilities) => probabilities.indexOf(Math.max(...probabilities));
    return {
      describe: (window) => [...model.classifier(smoothing).probabilities(window)],
      change: (a, b) => Math.max(...a) - a[best(b)],
      deliver: (probabilities) => stateValue(best(probabilities)),
    };
  }
  const view = model[of](smoothing);
  const largest = (a, b) =>
    Math.max(...a.map((one, i) => Math.abs(one - b.slice(-channels.length)[i % channels.length])));
  const rms = (a, b) => Math.sqrt(a.reduce((sum, one, i) => sum + (one - b[i]) ** 2, 0) / a.length);
  return {
    describe: (window) => [...view.describe(window)],
    change: (a, b) => (of === "channels" ? largest : rms)(a, b) / view.unit,
    deliver: (components) => stateValue(view.classify(Int8Array.from(components))),
  };
}
