/**
 * Training of a neural encoder and of the receivers' classifiers, one for each kind of message (vector, label, features, channels).
 * `madeUpSensor` has 540 windows (segments of a signal) in three states, ten windows at a time. A third of them is held out.
 */
import { describe, expect, it } from "vitest";
import { setupStream } from "../../../models/base/random.ts";
import { stateOfValue } from "../../../models/base/signal-windows.ts";
import { formatModelFile } from "../../../models/encoder/trained/model-file.ts";
import { evaluateModel } from "../../../src/features/train/evaluate.ts";
import { sampleWindows } from "../../../src/features/train/examples.ts";
import { fitJob, fitModel } from "../../../src/features/train/fit-model.ts";
import { planModel } from "../../../src/features/train/plan.ts";
import { onBackend } from "../../../src/platform/node/tensorflow.ts";
import { buildEncoder, isHeldOut, madeUpSensor, SETTINGS, sampleOf } from "../../support/made-up-models.ts";

async function trainOn(sensor, changes = {}) {
  const plan = planModel({ ...SETTINGS, ...changes }, sensor);
  const { file } = await onBackend("js", (tf) => fitModel(plan, (set, job) => fitJob(tf, set, job, async () => {})));
  const text = formatModelFile(file);
  const model = buildEncoder(sensor, text, changes).windowModel;
  const { scores } = evaluateModel(model, plan);
  return { text, file, model, scores, accuracies: Object.values(scores).map(({ accuracy }) => accuracy) };
}

const random = setupStream("fit", "encoder");

describe("training", () => {
  it.each([
    { weights: "ternary" },
    { weights: "int8", input: "features", filters: undefined },
    { weights: "float", objective: "reconstruction" },
  ])("learns the states for every kind of message: %j", async (changes) => {
    const { accuracies } = await trainOn(madeUpSensor(), changes);
    expect(Math.min(...accuracies)).toBeGreaterThan(changes.objective === undefined ? 0.95 : 0.8);
  });

  it("gives a receiver that decodes smoothed vectors", async () => {
    const { model } = await trainOn(madeUpSensor());
    // Each state lasts ten windows.
    for (const isTernary of [false, true]) {
      const smoothing = 0.5;
      const { encode, decode } = model.encoder(smoothing, isTernary);
      const decodedState = (window) => stateOfValue(decode(encode(window).components));
      expect([7, 17, 27].map(decodedState)).toEqual([0, 1, 2]);
    }
  });

  it("gives chance accuracy with shuffled labels", async () => {
    const shuffled = Array.from({ length: 540 }, (_, window) => [random(), window % 3]).sort((a, b) => a[0] - b[0]);
    const { accuracies } = await trainOn(madeUpSensor({ stateOf: (window) => shuffled[window][1] }));
    // Three standard deviations for 180 windows.
    for (const accuracy of accuracies) expect(Math.abs(accuracy - 1 / 3)).toBeLessThan(0.105);
  });

  it("depends on the training groups and the seed, and not on held-out samples or labels", async () => {
    const changedWhere = (isChanged) =>
      madeUpSensor({
        value: (window, ...rest) => sampleOf(window, ...rest) * (isChanged(window) ? 50 : 1),
        stateOf: (window) => (isChanged(window) ? -1 + (window % 2) : Math.floor(window / 10) % 3),
      });
    const short = { steps: 10 };
    const { text, file } = await trainOn(madeUpSensor(), short);
    expect((await trainOn(changedWhere(isHeldOut), short)).text).toBe(text);
    const withChangedTrainingWindow = await trainOn(
      changedWhere((window) => window === 101),
      short,
    );
    expect(withChangedTrainingWindow.file.scaling).not.toEqual(file.scaling);
    const reseeded = (await trainOn(madeUpSensor(), { ...short, seed: 2 })).file;
    expect(reseeded.networks.encoder).not.toEqual(file.networks.encoder);
    expect(reseeded.scaling).toEqual(file.scaling);
  });

  it("trains the node's networks on the known states only, and the receivers' on all", async () => {
    const changes = { knownStates: ["fast", "slow"] };
    const { scores, file } = await trainOn(madeUpSensor(), changes);
    // The node never predicts the unknown third state, so at best 2/3 of its labels are right.
    expect(scores.label.confusion.map((row) => row[2])).toEqual([0, 0, 0]);
    expect(scores.label.accuracy).toBeCloseTo(2 / 3, 1);
    for (const method of ["vector", "features", "channels"]) expect(scores[method].accuracy).toBeGreaterThan(0.8);
    // Reversing the unknown state's windows leaves the input scaling unchanged, up to rounding.
    const value = (window, time, channel) =>
      sampleOf(window, Math.floor(window / 10) % 3 === 2 ? 31 - time : time, channel);
    const { networks } = (await trainOn(madeUpSensor({ value }), changes)).file;
    expect(networks.encoder).toEqual(file.networks.encoder);
    expect(file.networks.featureClassifier.layers.at(-1).outputs).toBe(2);
    expect(networks.classifier).toEqual(file.networks.classifier);
    expect(networks.channels).not.toEqual(file.networks.channels);
  });

  it("reads a bounded sample of a long recording, with its rare states", () => {
    const recordings = [{ name: "a", group: "a", isHeldOut: false, first: 0, count: 1e6 }];
    const signal = { recordings, length: 50, channels: Array(64).fill(""), states: ["common", "rare"] };
    const windows = sampleWindows({ signal, labels: { stateOf: (window) => Number(window === 777) } }, "training", 0);
    // Windows × samples × channels; the whole recording has 3.2e9 values.
    expect(windows.length * 50 * 64).toBeLessThan(70e6);
    expect(new Set(windows).size).toEqual(windows.length);
    expect(windows).toContain(777);
    expect(Math.max(...windows)).toBeGreaterThan(999e3);
  });

  it.each([[["fast"]], [["fast", "flying"]]])("refuses the known states %j", (knownStates) => {
    expect(() => planModel({ ...SETTINGS, knownStates }, madeUpSensor())).toThrow(
      expect.objectContaining({ path: "knownStates" }),
    );
  });
});
