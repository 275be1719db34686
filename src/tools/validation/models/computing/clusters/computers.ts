/** Language models on one computer: the speed of the catalogue's computers against published measurements. */
import type { Board } from "../../../../../../models/board/board.ts";
import { boardCatalogue } from "../../../../../../models/board/catalogue.ts";
import type { LanguageModel } from "../../../../../addons/language-models/protocol/inference/language-model.ts";
import { languageModels } from "../../../../../addons/language-models/protocol/inference/model-catalogue.ts";
import type { PublishedModel, PublishedRow } from "../../../published.ts";
import { simulatedTokensPerS } from "./simulate-cluster.ts";

type Computer = keyof typeof boardCatalogue;
type Name = keyof typeof languageModels;
/** The format of the weights, if it is not the default. */
type Weights = Partial<Pick<LanguageModel, "weightBits" | "outputBits">> & { readonly labelSuffix: string };

const Q4_0: Weights = { labelSuffix: " in Q4_0", weightBits: 4.5 };
const MLC: Weights = { labelSuffix: " in 4 bits of MLC", weightBits: 4.5, outputBits: 4.5 };
const Q8: Weights = { labelSuffix: " in 8 bits", weightBits: 8.5, outputBits: 8.5 };
const F16: Weights = { labelSuffix: " in 16 bits", weightBits: 16, outputBits: 16 };

/** All but the experts. */
const REST_F16: Weights = { labelSuffix: ", attention in 16 bits", weightBits: 16, outputBits: 16 };
/** The same model from another publisher, or measured by someone else. */
const R1: Weights = { labelSuffix: ", R1's copy" };
const AGAIN: Weights = { labelSuffix: ", another machine" };

type Row = Pick<PublishedRow, "source" | "kind" | "reason">;

const rows = (
  computer: Computer,
  row: Row,
  runs: readonly (readonly [model: Name, published: string, weights?: Weights])[],
): readonly PublishedRow[] =>
  runs.map(([name, published, { labelSuffix, ...weights } = { labelSuffix: "" }]) => ({
    ...row,
    row: `${boardCatalogue[computer].name}: ${languageModels[name].name}${labelSuffix}`,
    ...{ published, unit: "tokens/s" },
    ours: () => tokensPerS(boardCatalogue[computer], { ...languageModels[name], ...weights }),
  }));

/** The throughput that a scenario with one machine would give. */
function tokensPerS({ models, memoryBytesPerS, operationsPerS, layerUs = 0 }: Board, model: LanguageModel): number {
  const machine = { memoryBytes: models.keptBytes, bytesPerS: memoryBytesPerS, operationsPerS, layerUs };
  return simulatedTokensPerS({
    ...{ model, machines: [machine], network: { network: "gigabit" }, settings: { split: "one-machine" } },
  });
}

const GEERLING = "geerlingguy/ai-benchmarks";
const DAI = "XiongjieDai/GPU-Benchmarks-on-LLM-Inference, README";
const BAGDAER = "bagdaer1/mac-llm-calculator: measured with Ollama";
const LLMFIT = "AlexsJones/llmfit, pull";
const SMALL_EXPERTS = "small experts probably get less of the memory's bandwidth than large matrices";
const OTHERS = "programs and people differ by 14 % with one board and one model";

export const computers: PublishedModel = {
  name: "computers",
  title: "Computers: language models on one machine",
  about:
    "The catalogue's computers write for one user. Two figures of each, its bandwidth and the time that a layer takes, were set by the rows marked as fitted; all others are predicted. Weights are those of Q4_K_M where a row says nothing else.",
  rows: [
    ...rows("mac-mini-m4", { source: BAGDAER, kind: "fitted" }, [
      ["llama-3.2-3b", "46.7"],
      ["mistral-7b", "22.8"],
      ["qwen-2.5-7b", "22.3"],
      ["llama-3-8b", "21.2"],
      ["llama-3-8b", "20.0", R1],
      ["qwen-2.5-14b", "11.7"],
    ]),
    ...rows("mac-mini-m4-32gb", { source: `${GEERLING}, issue 2`, kind: "measured", reason: OTHERS }, [
      ["llama-3.2-3b", "41.3", AGAIN],
      ["llama-3-8b", "20.9", AGAIN],
    ]),
    ...rows("mac-mini-m4", { source: `${LLMFIT} 1013`, kind: "measured", reason: OTHERS }, [["qwen-3-8b", "18.8"]]),
    ...rows(
      "macbook-m1-max",
      { source: `${GEERLING}, README and pull 30; brand-o/normiebench, issue 40`, kind: "fitted" },
      [
        ["llama-3.2-3b", "80.2"],
        ["llama-3-8b", "46.2"],
        ["llama-3-70b", "7.25"],
      ],
    ),
    ...rows("mac-mini-m2-pro", { source: `${LLMFIT} 1031`, kind: "fitted" }, [
      ["llama-3-8b", "33.0"],
      ["llama-3-8b", "22.0", Q8],
      ["qwen-2.5-14b", "17.8"],
    ]),
    ...rows("mac-mini-m2-pro", { source: `${DAI}, issue 1`, kind: "fitted" }, [
      ["llama-2-7b", "34.6", Q4_0],
      ["llama-2-13b", "19.7", Q4_0],
      ["llama-2-7b", "10.9", F16],
    ]),
    ...rows("mac-mini-m2-pro", { source: `${LLMFIT} 1031`, kind: "measured", reason: SMALL_EXPERTS }, [
      ["phi-4", "17.2"],
      ["gemma-3-12b", "19.8"],
      ["gpt-oss-20b", "50.4"],
    ]),
    ...rows("mac-studio-m2-ultra", { source: DAI, kind: "fitted" }, [
      ["llama-3-8b", "78.81"],
      ["llama-3-8b", "36.90", F16],
      ["llama-3-70b", "12.48"],
      ["llama-3-70b", "4.76", F16],
    ]),
    ...rows(
      "mac-studio-m3-ultra",
      { source: `geerlingguy/beowulf-ai-cluster, issue 17; ${GEERLING}, issue 42`, kind: "fitted" },
      [
        ["llama-3.2-3b", "171.16"],
        ["llama-3-70b", "14.41"],
        ["qwen-2.5-14b", "51.85"],
      ],
    ),
    ...rows(
      "mac-studio-m3-ultra",
      {
        source: "geerlingguy/beowulf-ai-cluster, issue 17",
        kind: "measured",
        reason: "a model of this size gets less of the memory's bandwidth there; the cause is not known",
      },
      [["llama-3.1-405b", "1.96"]],
    ),
    ...rows("mac-studio-m3-ultra", { source: `${GEERLING}, README`, kind: "measured", reason: SMALL_EXPERTS }, [
      ["deepseek-r1", "19.89"],
      ["gpt-oss-20b", "115.29"],
    ]),
    ...rows("macbook-m3-max", { source: DAI, kind: "fitted" }, [
      ["llama-3-8b", "48.97"],
      ["llama-3-8b", "22.04", F16],
      ["llama-3-70b", "7.65"],
    ]),
    ...rows("macbook-m1", { source: DAI, kind: "measured" }, [["llama-3-8b", "10.20"]]),
    ...rows("raspberry-pi-5-16gb", { source: `${GEERLING}, README: measured with Ollama`, kind: "fitted" }, [
      ["llama-3.2-3b", "4.88"],
      ["llama-3-8b", "2.17"],
      ["llama-2-13b", "1.36", Q4_0],
      ["qwen-2.5-14b", "1.20"],
    ]),
    ...rows(
      "raspberry-pi-cm5",
      {
        source: "geerlingguy/beowulf-ai-cluster, issue 6",
        kind: "measured",
        reason: "llama.cpp is faster there than Ollama, which gave the board its figures",
      },
      [["llama-3.2-3b", "6.07"]],
    ),
    ...rows(
      "raspberry-pi-5",
      {
        source: "miniki.fun: BitNet on a Raspberry Pi 5, with bitnet.cpp",
        kind: "measured",
        reason:
          "its processor unpacks ternary weights more slowly than memory gives them; another program is said to reach 16",
      },
      [["bitnet-2b", "4.64"]],
    ),
    ...rows("framework-desktop", { source: `${GEERLING}, issue 21`, kind: "fitted" }, [
      ["llama-3.2-3b", "88.14"],
      ["llama-3-70b", "4.97"],
    ]),
    ...rows(
      "framework-desktop",
      {
        source: `${GEERLING}, issue 21`,
        kind: "measured",
        reason: "it was measured the day after the model came out, without flash attention",
      },
      [["gpt-oss-120b", "33.1", REST_F16]],
    ),
    ...rows("nvidia-dgx-spark", { source: `${GEERLING}, issue 34`, kind: "fitted" }, [
      ["llama-3.2-3b", "97.93"],
      ["llama-3-70b", "4.71"],
      ["qwen-2.5-14b", "23.92"],
    ]),
    ...rows("nvidia-dgx-spark", { source: `${GEERLING}, issue 34`, kind: "measured", reason: SMALL_EXPERTS }, [
      ["gpt-oss-20b", "87.97"],
    ]),
    ...rows(
      "jetson-orin-nano-super",
      { source: "developer.nvidia.com, Jetson Orin Nano Developer Kit Gets a Super Boost", kind: "fitted" },
      [
        ["llama-3-8b", "19.14", MLC],
        ["llama-3.2-3b", "43.07", MLC],
        ["qwen-2.5-7b", "21.75", MLC],
      ],
    ),
    ...rows("pc-rtx-3090", { source: DAI, kind: "fitted" }, [
      ["llama-3-8b", "115.42"],
      ["llama-3-8b", "47.40", F16],
    ]),
    ...rows("pc-rtx-4090", { source: `${GEERLING}, issue 43`, kind: "fitted" }, [
      ["llama-3.2-3b", "334.67"],
      ["qwen-2.5-14b", "92.49"],
    ]),
    ...rows(
      "pc-rtx-4090",
      {
        source: DAI,
        kind: "measured",
        reason: "it was measured in 2024, with an older llama.cpp than the figures of this card",
      },
      [
        ["llama-3-8b", "130.58"],
        ["llama-3-8b", "54.84", F16],
      ],
    ),
    ...rows("pc-rtx-4090", { source: `${GEERLING}, issue 43`, kind: "measured", reason: SMALL_EXPERTS }, [
      ["gpt-oss-20b", "279.65"],
    ]),
  ],
};
