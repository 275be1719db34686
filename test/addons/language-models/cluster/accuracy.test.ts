/** `predictionErrors` compares predicted with published token rates: an error of 0.5 means that the prediction was 50 % too fast. */
import { expect, it } from "vitest";
import { predictionErrors } from "../../../../src/addons/language-models/cluster/accuracy.ts";
import { parseCluster } from "../../../../src/addons/language-models/cluster/index.ts";
import { publishedRuns } from "../../../../src/addons/language-models/cluster/published/published-runs.ts";

it("prediction errors are computed with the catalogue's machines, as the command's estimates are", () => {
  const publishedRun = publishedRuns.find(
    ({ row }) => row.includes("Llama 3 8B on 4 Raspberry Pi 5") && row.includes("0.16"),
  )!;
  const { strategies } = parseCluster({ model: "llama-3-8b", machines: "4 raspberry-pi-5", prompt: 1, answer: 100 });
  const tensorParallel = strategies.find(({ kind }) => kind === "tensor")!;
  const estimate = tensorParallel.parts[0]!.expected.tokensPerS;
  // One of the errors belongs to this run, so the prediction that it implies must be near the command's estimate.
  const impliedPredictions = predictionErrors("tensor").map((error) => (1 + error) * Number(publishedRun.published));
  const deviations = impliedPredictions.map((prediction) => Math.abs(prediction - estimate) / estimate);
  // The published run used 4.5-bit weights; the estimate uses 4.8.
  expect(Math.min(...deviations)).toBeLessThan(0.08);
});

it("tensor parallelism on eight or more machines was always slower than predicted", () => {
  const minMachines = 8;
  const errors = predictionErrors("tensor", minMachines);
  expect(errors.length).toBeGreaterThan(2);
  expect(Math.min(...errors)).toBeGreaterThan(0.5);
});
