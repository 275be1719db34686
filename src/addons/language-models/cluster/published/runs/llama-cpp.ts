/** Published runs of ggml-org/llama.cpp with RPC: layers are spread over computers that work in turn. */
import { MS_PER_S } from "../../../../../../models/base/units.ts";
import type { MachineSpeed } from "../../../../../../sim/protocol/framework/machine.ts";
import { languageModels } from "../../../protocol/inference/model-catalogue.ts";
import { fitBandwidth, fitMachine } from "../machine-fit.ts";
import { fiveGigabit, gb10Cable, gigabit, type PublishedRun } from "../published-run.ts";

const CLUSTER = "geerlingguy/ai-benchmarks, issue 21";

const tinyF16 = { ...languageModels["tinyllama-1.1b"], weightBits: 16, outputBits: 16 };
const gptOss = languageModels["gpt-oss-120b"];
const big = languageModels["llama-3.1-405b"];
/** 227 GB. The experts reportedly have fewer bits than the rest; here they fill the remaining size. */
const r1Q2 = { ...languageModels["deepseek-r1"], expertBits: 2.66 };
/** The source does not name the model; only the single-machine time matters. */
const model27B = { ...languageModels["gemma-3-27b"], name: "27B" };

const cm5 = fitBandwidth({ model: languageModels["llama-3.2-3b"], ms: MS_PER_S / 6.07 });
const gtx1660 = fitBandwidth({ model: tinyF16, ms: MS_PER_S / 74.83 });
const gb10 = fitBandwidth({ model: model27B, ms: MS_PER_S / 12.83 });
const frameworkWithGptOss = fitBandwidth({ model: gptOss, ms: MS_PER_S / 33.12 });
export const framework: MachineSpeed = fitMachine([
  { model: languageModels["llama-3.2-3b"], ms: MS_PER_S / 88.14 },
  { model: languageModels["llama-3-70b"], ms: MS_PER_S / 4.97 },
]);

const unit = "tokens/s";
const splitEvenly = (machines: number, layers: number) =>
  Array.from(
    { length: machines },
    (_, i) => Math.floor(((i + 1) * layers) / machines) - Math.floor((i * layers) / machines),
  );
const pipeline = (machines: number, layers: number) =>
  ({ split: "pipeline", layers: splitEvenly(machines, layers) }) as const;

export const llamaCpp: readonly PublishedRun[] = [
  {
    row: "llama.cpp: Llama 3 70B on 10 Raspberry Pi CM5",
    ...{ published: "0.28", unit, source: "geerlingguy/beowulf-ai-cluster, issue 6", board: "raspberry-pi-cm5" },
    cluster: {
      model: languageModels["llama-3-70b"],
      ...{ machines: Array(10).fill(cm5), network: gigabit, settings: pipeline(10, 80) },
    },
  },
  {
    row: "llama.cpp: TinyLlama 1.1B on another computer's GTX 1660",
    ...{ published: "42", unit, source: "ggml-org/llama.cpp, pull 6829; alone: issue 8832" },
    reason: "the first version sent the model's graph for each token, and awaited the answer to every write",
    cluster: {
      model: tinyF16,
      ...{ machines: [gtx1660, gtx1660], network: gigabit, settings: { split: "pipeline", layers: [1, 21] } },
    },
  },
  {
    row: "llama.cpp: gpt-oss 120B on 4 Framework Desktop",
    reason: "each token goes back to the client between servers, which takes more messages than a pipeline needs",
    ...{ published: "24", unit, source: CLUSTER, board: "framework-desktop" },
    cluster: {
      model: gptOss,
      ...{ machines: Array(4).fill(frameworkWithGptOss), network: fiveGigabit, settings: pipeline(4, gptOss.layers) },
    },
  },
  {
    row: "llama.cpp: Llama 3.1 405B on 4 Framework Desktop",
    ...{ published: "0.71", unit, source: CLUSTER, board: "framework-desktop" },
    reason: "this model is slower than its size predicts, even on a single Mac; the cause is not known",
    cluster: {
      model: big,
      ...{ machines: Array(4).fill(framework), network: fiveGigabit, settings: pipeline(4, big.layers) },
    },
  },
  {
    row: "llama.cpp: DeepSeek R1 in 2 bits on 4 Framework Desktop",
    ...{ published: "8.25", unit, source: CLUSTER, board: "framework-desktop" },
    reason:
      "which parts of the file have more than two bits is assumed, and small experts probably get less of the bandwidth",
    cluster: {
      model: r1Q2,
      ...{ machines: Array(4).fill(framework), network: fiveGigabit, settings: pipeline(4, r1Q2.layers) },
    },
  },
  {
    row: "llama.cpp: a 27B model on 2 GB10",
    ...{ published: "12.42", unit, source: "defilantech/LLMKube, issue 1423" },
    cluster: {
      model: model27B,
      ...{ machines: [gb10, gb10], network: gb10Cable, settings: pipeline(2, model27B.layers) },
    },
  },
];
