// The networks that read features, and the scaling of their samples, on the 540 windows of `madeUpSensor`.
import { describe, expect, it } from "vitest";
import { normal, streamKey } from "../../../models/base/random.ts";
import { argmax, TrainedModel } from "../../../models/encoder/trained/trained-model.ts";
import { measureScalings, sampleWindows } from "../../../src/features/train/examples.ts";
import { fitJob, fitModel } from "../../../src/features/train/fit-model.ts";
import { planModel } from "../../../src/features/train/plan.ts";
import { onBackend } from "../../../src/platform/node/tensorflow.ts";
import { madeUpSensor, SETTINGS } from "../../support/made-up-models.ts";

const key = streamKey("feature training", "sensor");
const noise = (window, time, channel) => normal(key, 2 * (100 * window + time) + channel);

describe("states that differ in spectrum only", () => {
  const value = (window, time, channel) =>
    noise(window, time, channel) + (window % 2 || -1) * noise(window, time + 2, channel);

  /** Of the receiver of features, and of the node's classifier of features. */
  async function accuracies(features) {
    const sensor = madeUpSensor({ value, stateOf: (window) => window % 2, length: 50 });
    const plan = planModel({ ...SETTINGS, filters: [1], steps: 60, features }, sensor);
    const { file } = await onBackend("js", (tf) => fitModel(plan, (set, job) => fitJob(tf, set, job, async () => {})));
    const model = new TrainedModel(file, sensor.signal);
    const windows = sampleWindows(plan, "held-out", 0);
    return [
      (window) => model.features(0).classify(model.features(0).describe(window)),
      (window) => argmax(model.featureClassifier(0).probabilities(window)),
    ].map((classify) => windows.filter((window) => classify(window) === window % 2).length / windows.length);
  }

  it("are separated by the default features, and not by statistics alone", async () => {
    expect(Math.min(...(await accuracies(undefined)))).toBeGreaterThan(0.95);
    expect(Math.max(...(await accuracies({ bands: 0 })))).toBeLessThan(0.8);
  });
});

describe("the scaling of samples", () => {
  /** The deviation of a signal in which the first sample of every `period`th window is `outlier`. */
  function deviationWith(outlier, period, usual = noise) {
    const value = (window, time, channel) =>
      time === 0 && window % period === 0 ? outlier : usual(window, time, channel);
    return measureScalings(planModel(SETTINGS, madeUpSensor({ value })), { count: 0, compute() {} }).samples
      .deviations[0];
  }

  it.each([
    [999_999, 400],
    [3e38, 400],
    [200, 100],
    [-9999, 3],
  ])("ignores a value of %d in one window of %d", (outlier, period) => {
    expect(deviationWith(outlier, period)).toBeCloseTo(1, 1);
  });

  it("counts recurring impacts, and rare events in a constant channel", () => {
    expect(deviationWith(200, 10)).toBeGreaterThan(10);
    expect(deviationWith(999_999, 400, () => 0)).toBeGreaterThan(1000);
  });
});
