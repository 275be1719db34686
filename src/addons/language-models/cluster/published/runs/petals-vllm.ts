/** Further published runs: Petals over long distances, and tensor parallelism on two GB10 or four Framework Desktops. */
import { MS_PER_S } from "../../../../../../models/base/units.ts";
import type { LanguageModel } from "../../../protocol/inference/language-model.ts";
import { languageModels } from "../../../protocol/inference/model-catalogue.ts";
import { fitBandwidth, fitMachine } from "../machine-fit.ts";
import { fiveGigabit, gb10Cable, type PublishedRun, slowInternet } from "../published-run.ts";
import { framework } from "./llama-cpp.ts";

const unit = "tokens/s";

/** Its feed-forward network has two matrices of four times the width; `hidden` gives three matrices as many weights. */
const bloom: LanguageModel = {
  ...{ name: "BLOOM 176B", source: "bigscience/bloom, config.json, from memory" },
  ...{ layers: 70, width: 14_336, keyWidth: 14_336, keyHeads: 112, hidden: 38_229, vocabulary: 250_880, weightBits: 8 },
};

/** Between nearby servers, message time is negligible. */
const server = (stepsPerS: number) => fitBandwidth({ model: bloom, ms: MS_PER_S / stepsPerS });

const petals = (servers: number, layers: readonly number[], near: number, published: string): PublishedRun => ({
  row: `Petals: BLOOM 176B on ${servers} servers, 100 ms apart`,
  ...{ published, unit, source: "A. Borzunov et al., Petals, arXiv 2209.01188, table 3" },
  reason:
    "the client asks each server in turn, which takes a round trip for each; in a pipeline they hand on to each other",
  cluster: {
    model: bloom,
    machines: Array(servers).fill(server(near)),
    network: slowInternet,
    settings: { split: "pipeline", layers, states: "i8", handling: 0 },
  },
});

const llama8 = { ...languageModels["llama-3-70b"], weightBits: 8, outputBits: 8 };
const llama16 = { ...languageModels["llama-3-70b"], weightBits: 16, outputBits: 16 };
const qwen = { ...languageModels["qwen-3-32b"], weightBits: 8, outputBits: 8 };
const gptOss = languageModels["gpt-oss-120b"];
const gb10 = fitMachine([
  { model: languageModels["llama-3.2-3b"], ms: MS_PER_S / 97.93 },
  { model: languageModels["llama-3-70b"], ms: MS_PER_S / 4.71 },
]);

const pair = (model: LanguageModel, machine: typeof gb10): PublishedRun["cluster"] => ({
  ...{ model, machines: [machine, machine], network: gb10Cable, settings: { split: "tensor" } },
});

export const otherRuns: readonly PublishedRun[] = [
  {
    row: "distributed-llama: Llama 3.1 405B on 4 Framework Desktop",
    ...{ published: "0.45", unit, source: "geerlingguy/ai-benchmarks, issue 21", board: "framework-desktop" },
    reason:
      "no run of one machine with this program is published: the machines are as fast here as with llama.cpp on their graphics, and it may have used their processors",
    cluster: {
      model: languageModels["llama-3.1-405b"],
      ...{ machines: Array(4).fill(framework), network: fiveGigabit, settings: { split: "tensor", states: "i8" } },
    },
  },
  petals(3, [23, 23, 24], 1.71, "1.23"),
  petals(12, [5, 5, 6, 6, 6, 6, 6, 6, 6, 6, 6, 6], 1.24, "0.57"),
  {
    // The source does not name the model; only the single-machine time matters.
    row: "unsloth: a model on 2 GB10",
    ...{ published: "162.4", unit: "ms/token", source: "unslothai/unsloth, pull 10280" },
    cluster: pair(llama8, fitBandwidth({ model: llama8, ms: 332.7 })),
  },
  {
    row: "vLLM: Qwen 3 VL 32B in 8 bits on 2 GB10",
    ...{ published: "12.0", unit, source: "eugr/spark-vllm-docker, issue 8", board: "nvidia-dgx-spark" },
    cluster: pair(qwen, fitBandwidth({ model: qwen, ms: MS_PER_S / 7 })),
  },
  {
    row: "vLLM: Llama 3 70B in 16 bits on 2 GB10",
    ...{ published: "3", unit, source: "mark-ramsey-ri/vllm-dgx-spark, issue 1: about 3", board: "nvidia-dgx-spark" },
    cluster: pair(llama16, gb10),
  },
  {
    row: "vLLM: gpt-oss 120B on 2 GB10",
    source: "kubis.ai, GPT-OSS-120B: Topology Benchmark on DGX Spark (March 2026)",
    ...{ published: "69.0", unit, board: "nvidia-dgx-spark" },
    cluster: pair(gptOss, fitBandwidth({ model: gptOss, ms: MS_PER_S / 57.5 })),
  },
];
