// The fixture is a synthetic two-channel signal in six recordings of 90 windows (blocks of 32 samples, referred to by index), with three
// states, and a model with random weights. Recordings a and d are held out from training. A model offers each window as samples
// (`channels`), features, a vector (`encoder`) or state probabilities (`classifier`); each takes an exponential smoothing factor.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { cosineDistance } from "../../../../models/base/cosine-distance.ts";
import { xxh3Hex } from "../../../../models/base/hashes.ts";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { stateOfValue } from "../../../../models/base/signal-windows.ts";
import { formatModelFile, parseModelFile } from "../../../../models/encoder/trained/model-file.ts";
import { buildEncoder, isHeldOut, madeUpSensor, randomModel, sampleOf } from "../../../support/made-up-models.ts";

const UNSMOOTHED = 0;
const [TERNARY, NOT_TERNARY] = [true, false];
const WINDOWS = Array.from({ length: 120 }, (_, window) => window);

function encoderFor(changes = {}, sensor = madeUpSensor()) {
  return buildEncoder(sensor, randomModel(sensor, changes), changes);
}

/** The encoder of a file of version 1, in a scenario that does not mention features. */
function version1Encoder(changes) {
  const sensor = madeUpSensor();
  const file = JSON.parse(randomModel(sensor, { ...changes, features: { bands: 0 } }));
  file.features = file.settings.features = file.networks.featureClassifier = undefined;
  return buildEncoder(sensor, JSON.stringify({ ...file, version: 1 }), changes);
}

/** Everything that protocols can see of a window. */
function outputsOf({ windowModel: model }, window, smoothing) {
  const views = [model.channels(smoothing), model.features(smoothing)];
  const encoders = [false, true].map((isTernary) => model.encoder(smoothing, isTernary));
  return [
    ...views.flatMap(({ describe, classify }) => [...describe(window), classify(describe(window))]),
    ...encoders.flatMap(({ encode, decode }) => [...encode(window).components, decode(encode(window).components)]),
    ...model.classifier(smoothing).probabilities(window),
    ...(model.featureClassifier(smoothing)?.probabilities(window) ?? []),
  ];
}

describe("a trained encoder", () => {
  it("gives the same bits on every machine, from a file of version 1", () => {
    const cases = [
      { weights: "ternary" },
      { weights: "int8" },
      { weights: "float" },
      { input: "features", filters: undefined },
    ];
    const pinned = cases.map((changes) => {
      const encoder = version1Encoder(changes);
      const all = Float64Array.from(
        [0, 0.6].flatMap((smoothing) => WINDOWS.flatMap((window) => outputsOf(encoder, window, smoothing))),
      );
      return `${encoder.encode(0).components} ${xxh3Hex([new Uint8Array(all.buffer)])}`;
    });
    expect(pinned).toMatchInlineSnapshot(`
      [
        "55,77,-39,127,-20,61,8,29 c0ef51bb4c69d30a",
        "-54,26,-118,127,20,49,-10,108 013bd215c4774110",
        "-63,-51,-113,76,11,99,-1,127 285f2aea6614e48a",
        "9,-9,-58,-91,45,24,-67,-127 8509c27bfccfc73a",
      ]
    `);
  });

  it("reads and encodes each window once for all runs, and only on demand", () => {
    const sensor = madeUpSensor();
    const text = randomModel(sensor);
    sensor.reads.clear();
    // An equal text, but another string.
    const [one, other] = [buildEncoder(sensor, text), buildEncoder(sensor, ` ${text}`.slice(1))];
    expect(other.encode(5)).toBe(one.encode(5));
    other.windowModel.encoder(UNSMOOTHED, TERNARY).encode(5);
    other.windowModel.classifier(UNSMOOTHED).probabilities(5);
    // Window 5 was read once, and no other window was read.
    expect([...sensor.reads]).toEqual([[5, 1]]);
    expect(one.recognise(one.encode(5).components.slice())).toBe(one.encode(5));
  });

  it.each([{}, { input: "features", filters: undefined }])(
    "gives the same encoding from transmitted samples: %j",
    (changes) => {
      const encoder = encoderFor(changes);
      const { describe } = encoder.windowModel.channels(UNSMOOTHED);
      for (const window of WINDOWS)
        expect(encoder.encodeSamples(describe(window).slice())).toBe(encoder.encode(window));
      expect(new Set(WINDOWS.map((window) => encoder.encode(window))).size).toBeGreaterThan(100);
    },
  );

  it("gives results that do not depend on the order of the windows", () => {
    const [forwards, backwards] = [encoderFor(), encoderFor()];
    const expected = WINDOWS.map((window) => outputsOf(forwards, window, 0.8));
    expect(WINDOWS.toReversed().map((window) => outputsOf(backwards, window, 0.8))).toEqual(expected.toReversed());
  });

  it("smooths by an exponential average that starts again with each recording", () => {
    const { windowModel: model } = encoderFor();
    const direction = (components) => [...components].map((one) => one / Math.hypot(...components));
    let [features, vector] = [[], []];
    for (const window of WINDOWS) {
      const mix = (past, now) => now.map((one, i) => (window % 90 === 0 ? one : 0.7 * past[i] + 0.3 * one));
      features = mix(features, [...model.features(UNSMOOTHED).describe(window)]);
      vector = mix(vector, direction(model.encoder(UNSMOOTHED, NOT_TERNARY).encode(window).components));
      // The tolerance is a little above the 0.5 of rounding to integers.
      for (const [i, one] of model.features(0.7).describe(window).entries())
        expect(Math.abs(one - features[i])).toBeLessThan(0.57);
      const expected = Int8Array.from(vector, (one) => Math.round(127 * one));
      expect(cosineDistance(model.encoder(0.7, NOT_TERNARY).encode(window).components, expected)).toBeLessThan(2e-4);
    }
  });

  it.each([8, 32])("smooths samples along the signal, with a hop of %d", (hop) => {
    const value = (window, time, channel) => sampleOf(0, window * hop + time, channel);
    const { windowModel: model } = encoderFor({}, madeUpSensor({ hop, value }));
    const windows = WINDOWS.slice(0, 20);
    const averages = [];
    for (const window of windows)
      for (const [i, sample] of model.channels(UNSMOOTHED).describe(window).entries()) {
        const at = 2 * hop * window + i;
        averages[at] = at < 2 ? sample : 0.9 * averages[at - 2] + 0.1 * sample;
      }
    for (const window of windows)
      for (const [i, one] of model.channels(0.9).describe(window).entries())
        expect(Math.abs(one - averages[2 * hop * window + i])).toBeLessThan(0.57);
  });

  it("assigns probability 0 to states outside knownStates", () => {
    const [fast, slow, still] = encoderFor({ knownStates: ["still", "fast"] })
      .windowModel.classifier(0.5)
      .probabilities(40);
    expect(slow).toBe(0);
    expect(fast + still).toBeCloseTo(1, 5);
  });

  it("decodes any components to a valid state", async () => {
    const { windowModel: model, decode } = encoderFor();
    await fc.assert(
      fc.property(fc.int8Array({ maxLength: 80 }), fc.int8Array({ minLength: 8, maxLength: 8 }), (any, vector) => {
        for (const state of [
          model.channels(UNSMOOTHED).classify(any),
          model.features(UNSMOOTHED).classify(any),
          stateOfValue(decode(vector)),
        ])
          expect([0, 1, 2]).toContain(state);
      }),
    );
    expect(decode(new Int8Array(7))).toBeNaN();
  });

  it("charges a label from features for the spectra, and not for the encoder", () => {
    const operations = (changes) => encoderFor(changes).windowModel.featureClassifier(UNSMOOTHED).work.operations;
    expect(operations({ filters: [32, 32] })).toBe(operations({}));
    // Two real FFTs of 32 points.
    expect(operations({}) - operations({ features: { bands: 0 } })).toBeGreaterThan(2 * 2.5 * 32 * 5);
  });

  it("declares more operations for each further stage, and only the networks' work for an accelerator", () => {
    const { windowModel: model, work } = encoderFor({ input: "features", filters: undefined });
    const stages = [
      model.channels(UNSMOOTHED),
      model.features(UNSMOOTHED),
      { work },
      model.classifier(UNSMOOTHED),
      model.classifier(0.5),
    ];
    const operations = stages.map((stage) => stage.work.operations);
    for (let i = 1; i < operations.length; i++) expect(operations[i]).toBeGreaterThan(operations[i - 1]);
    expect(stages.map((stage) => stage.work.forAccelerator)).toEqual([undefined, undefined, true, true, true]);
  });
});

describe("a model file", () => {
  const text = randomModel(madeUpSensor());
  /** The SettingError with which a model file is refused, or undefined if it is accepted. */
  const refusalOf = (sensor, modelText, settings?) => {
    try {
      buildEncoder(sensor, modelText, settings);
    } catch (error) {
      if (error instanceof SettingError) return error;
      throw error;
    }
  };
  const inTraining = (window) => window === 100;

  it.each(["ternary", "int8", "float"])("with %s weights round-trips", (weights) => {
    const written = randomModel(madeUpSensor(), { weights });
    expect(formatModelFile(parseModelFile(written))).toBe(written);
  });

  it.each([
    { difference: "dimensions 8 instead of 9", settings: { dimensions: 9 } },
    { difference: "weights", settings: { weights: "int8" } },
    { difference: "knownStates", settings: { knownStates: ["fast", "slow"] } },
    { difference: "seed", settings: { seed: 2 } },
    { difference: "features", settings: { features: { bands: 2 } } },
    { difference: "hidden", settings: { hidden: [13] } },
    { difference: "channels", sensor: { channels: ["y", "x"] } },
    { difference: "rate", sensor: { rateHz: 20 } },
    { difference: "window", sensor: { length: 40 } },
    { difference: "states", sensor: { states: ["a", "b", "c"] } },
    { difference: "training groups", sensor: { heldOut: "a" } },
    { difference: "held-out group b", sensor: { heldOut: "abd" } },
    {
      difference: "samples",
      sensor: { value: (window, ...rest) => sampleOf(window, ...rest) + Number(inTraining(window)) },
    },
    { difference: "labels", sensor: { stateOf: (window) => (inTraining(window) ? -1 : Math.floor(window / 10) % 3) } },
  ])("is refused for a difference in $difference", ({ difference, sensor = {}, settings = {} }) => {
    expect(refusalOf(madeUpSensor(sensor), text, settings)).toMatchObject({
      path: "model",
      found: expect.stringContaining(difference),
      hint: expect.stringContaining("npx resonance train"),
    });
  });

  it("stays valid for other held-out data and another hop", () => {
    const value = (window, ...rest) => sampleOf(window, ...rest) * (isHeldOut(window) ? 2 : 1);
    expect(refusalOf(madeUpSensor({ value }), text)).toBeUndefined();
    expect(refusalOf(madeUpSensor({ hop: 64, stateOf: (window) => Math.floor(window / 5) % 3 }), text)).toBeUndefined();
  });

  it.each([
    "",
    "null",
    "[]",
    '{"format":"layers-model"}',
    text.slice(0, 900),
    text.replace('"version": 2', '"version": 3'),
  ])("is rejected if it is malformed, truncated or of a newer version: %#", (garbage) =>
    expect(refusalOf(madeUpSensor(), garbage)?.path).toBe("model"),
  );

  it("with any value replaced is refused, or gives finite results", async () => {
    const pathsOf = (value) =>
      typeof value === "object" && value !== null
        ? Object.entries(value).flatMap(([name, inner]) => [[name], ...pathsOf(inner).map((path) => [name, ...path])])
        : [];
    const sensor = madeUpSensor();
    const values = fc.oneof(
      fc.jsonValue({ maxDepth: 2 }),
      fc.constantFrom(undefined, 0, 1, 2, -1, 2 ** 31 - 1, 1e308, 5e-324, "features", "AAAA"),
    );
    const property = fc.property(fc.constantFrom(...pathsOf(JSON.parse(text))), values, (path, value) => {
      const file = JSON.parse(text);
      const owner = path.slice(0, -1).reduce((object, name) => object[name], file);
      owner[path.at(-1)] = value;
      const damaged = JSON.stringify(file);
      if (refusalOf(sensor, damaged) === undefined)
        expect(outputsOf(buildEncoder(sensor, damaged), 3, 0.5).every(Number.isFinite)).toBe(true);
    });
    await fc.assert(property, { numRuns: 1500 });
  });
});
