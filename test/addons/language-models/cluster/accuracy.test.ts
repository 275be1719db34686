/** The prediction errors that `resonance cluster` reports. */
import { expect, it } from "vitest";
import { predictionErrors } from "../../../../src/addons/language-models/cluster/accuracy.ts";
import { parseCluster } from "../../../../src/addons/language-models/cluster/index.ts";
import { publishedRuns } from "../../../../src/addons/language-models/cluster/published/published-runs.ts";

it("prediction errors are computed with the catalogue's machines, as the command's estimates are", () => {
  const row = publishedRuns.find(
    (run) => run.row.includes("Llama 3 8B on 4 Raspberry Pi 5") && run.row.includes("0.16"),
  )!;
  const { strategies } = parseCluster({ model: "llama-3-8b", machines: "4 raspberry-pi-5", prompt: 1, answer: 100 });
  const predicted = strategies.find(({ kind }) => kind === "tensor")!.parts[0]!.expected.tokensPerS;
  const closest = predictionErrors("tensor").map(
    (error) => Math.abs((1 + error) * Number(row.published) - predicted) / predicted,
  );
  // The published run used 4.5-bit weights; the estimate uses 4.8.
  expect(Math.min(...closest)).toBeLessThan(0.08);
});

it("tensor parallelism on eight or more machines was always slower than predicted", () => {
  // 8 is the minimum number of machines. An error of 0.5 means that the prediction was 50 % too fast.
  expect(predictionErrors("tensor", 8).length).toBeGreaterThan(2);
  expect(Math.min(...predictionErrors("tensor", 8))).toBeGreaterThan(0.5);
});
