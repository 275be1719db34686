/** The language models that a scenario can name. */
import type { LanguageModel } from "./language-model.ts";

/**
 * Q4_K_M, the default of llama.cpp and Ollama. Embedding tables are Q6_K (ggml); the rest averages 4.8 bits, derived from Llama 3 70B's
 * file size (39.59 GiB).
 */
const Q4_K_M = { weightBits: 4.8, outputBits: 6.5625 } as const;
/** Experts in their native MXFP4, with one scale per 32 weights; the rest is Q8_0 in ggml's files. */
const MXFP4 = { weightBits: 8.5, expertBits: 4.25, outputBits: 8.5 } as const;

/** Source string for shapes taken from Lightning-AI's litgpt. */
const litgpt = (configuration: string) => `${configuration}, config.json, by Lightning-AI/litgpt, config.py`;

const LLAMA_3_VOCABULARY = 128_256;

const llama2 = { ...Q4_K_M, vocabulary: 32_000 } as const;
const llama3 = { ...Q4_K_M, keyWidth: 1024, keyHeads: 8, vocabulary: LLAMA_3_VOCABULARY } as const;
const llama4 = { ...llama3, layers: 48, width: 5120, vocabulary: 202_048 } as const;
const qwen2 = { ...Q4_K_M, keyWidth: 1024, keyHeads: 8, vocabulary: 152_064 } as const;
const qwen3 = { ...qwen2, vocabulary: 151_936 } as const;
/** Five of six layers use a 1024-token sliding window, so memory for long contexts is overestimated. */
const gemma3 = { ...Q4_K_M, vocabulary: 262_144, tables: 1 } as const;
/** Every second layer uses a 128-token sliding window, so memory for long contexts is overestimated. */
const gptOss = {
  ...MXFP4,
  width: 2880,
  queryWidth: 4096,
  keyWidth: 512,
  keyHeads: 8,
  hidden: 2880,
  vocabulary: 201_088,
} as const;

const model = (name: string, source: string, shape: Omit<LanguageModel, "name" | "source">): LanguageModel => ({
  name,
  source,
  ...shape,
});

export const languageModels = {
  "tinyllama-1.1b": model("TinyLlama 1.1B", litgpt("TinyLlama/TinyLlama-1.1B"), {
    ...llama2,
    layers: 22,
    width: 2048,
    keyWidth: 256,
    keyHeads: 4,
    hidden: 5632,
  }),
  "llama-2-7b": model("Llama 2 7B", litgpt("meta-llama/Llama-2-7b-hf"), {
    ...llama2,
    layers: 32,
    width: 4096,
    keyWidth: 4096,
    keyHeads: 32,
    hidden: 11_008,
  }),
  "llama-2-13b": model("Llama 2 13B", litgpt("meta-llama/Llama-2-13b-hf"), {
    ...llama2,
    layers: 40,
    width: 5120,
    keyWidth: 5120,
    keyHeads: 40,
    hidden: 13_824,
  }),
  "llama-2-70b": model("Llama 2 70B", litgpt("meta-llama/Llama-2-70b-hf"), {
    ...llama2,
    layers: 80,
    width: 8192,
    keyWidth: 1024,
    keyHeads: 8,
    hidden: 28_672,
  }),
  "llama-3-8b": model(
    "Llama 3 8B",
    `${litgpt("meta-llama/Meta-Llama-3-8B")}; 3.1 and the R1 distillation have the same shape`,
    { ...llama3, layers: 32, width: 4096, hidden: 14_336 },
  ),
  "llama-3-70b": model("Llama 3 70B", `${litgpt("meta-llama/Meta-Llama-3-70B")}; 3.1 and 3.3 have its shape`, {
    ...llama3,
    layers: 80,
    width: 8192,
    hidden: 28_672,
  }),
  "llama-3.1-405b": model("Llama 3.1 405B", litgpt("meta-llama/Meta-Llama-3.1-405B"), {
    ...llama3,
    layers: 126,
    width: 16_384,
    hidden: 53_248,
  }),
  "llama-3.2-1b": model("Llama 3.2 1B", litgpt("meta-llama/Llama-3.2-1B"), {
    ...llama3,
    layers: 16,
    width: 2048,
    keyWidth: 512,
    hidden: 8192,
    tables: 1,
  }),
  "llama-3.2-3b": model("Llama 3.2 3B", litgpt("meta-llama/Llama-3.2-3B"), {
    ...llama3,
    layers: 28,
    width: 3072,
    hidden: 8192,
    tables: 1,
  }),
  // Each layer uses one of 16 experts plus a shared one.
  "llama-4-scout": model(
    "Llama 4 Scout",
    "meta-llama/Llama-4-Scout-17B-16E, by huggingface/transformers, Llama4TextConfig",
    { ...llama4, hidden: 8192, experts: { all: 17, active: 2 } },
  ),
  // Every second layer has 128 experts plus a shared one; the others are dense, at twice an expert's size.
  "llama-4-maverick": model(
    "Llama 4 Maverick",
    "meta-llama/Llama-4-Maverick-17B-128E, by NVIDIA's arguments for Megatron-LM",
    { ...llama4, hidden: 8192, experts: { all: (129 + 2) / 2, active: 2 } },
  ),
  "mistral-7b": model("Mistral 7B", litgpt("mistralai/Mistral-7B-v0.3"), {
    ...Q4_K_M,
    layers: 32,
    width: 4096,
    keyWidth: 1024,
    keyHeads: 8,
    hidden: 14_336,
    vocabulary: 32_768,
  }),
  "mixtral-8x7b": model("Mixtral 8x7B", litgpt("mistralai/Mixtral-8x7B-v0.1"), {
    ...llama2,
    layers: 32,
    width: 4096,
    keyWidth: 1024,
    keyHeads: 8,
    hidden: 14_336,
    experts: { all: 8, active: 2 },
  }),
  "qwen-2.5-7b": model("Qwen 2.5 7B", litgpt("Qwen/Qwen2.5-7B"), {
    ...qwen2,
    layers: 28,
    width: 3584,
    keyWidth: 512,
    keyHeads: 4,
    hidden: 18_944,
  }),
  "qwen-2.5-14b": model("Qwen 2.5 14B", `${litgpt("Qwen/Qwen2.5-14B")}; R1's copy has its shape`, {
    ...qwen2,
    layers: 48,
    width: 5120,
    hidden: 13_824,
  }),
  "qwen-2.5-32b": model("Qwen 2.5 32B", `${litgpt("Qwen/Qwen2.5-32B")}; R1's copy has its shape`, {
    ...qwen2,
    layers: 64,
    width: 5120,
    hidden: 27_648,
  }),
  "qwen-2.5-72b": model("Qwen 2.5 72B", litgpt("Qwen/Qwen2.5-72B"), {
    ...qwen2,
    layers: 80,
    width: 8192,
    hidden: 29_568,
  }),
  "qwen-3-8b": model("Qwen 3 8B", litgpt("Qwen/Qwen3-8B"), {
    ...qwen3,
    layers: 36,
    width: 4096,
    hidden: 12_288,
  }),
  "qwen-3-32b": model("Qwen 3 32B", litgpt("Qwen/Qwen3-32B"), {
    ...qwen3,
    layers: 64,
    width: 5120,
    queryWidth: 8192,
    hidden: 25_600,
  }),
  "qwen-3-30b-a3b": model("Qwen 3 30B-A3B", litgpt("Qwen/Qwen3-30B-A3B"), {
    ...qwen3,
    layers: 48,
    width: 2048,
    queryWidth: 4096,
    keyWidth: 512,
    keyHeads: 4,
    hidden: 768,
    experts: { all: 128, active: 8 },
  }),
  "qwen-3-235b-a22b": model("Qwen 3 235B-A22B", litgpt("Qwen/Qwen3-235B-A22B"), {
    ...qwen3,
    layers: 94,
    width: 4096,
    queryWidth: 8192,
    keyWidth: 512,
    keyHeads: 4,
    hidden: 1536,
    experts: { all: 128, active: 8 },
  }),
  "gemma-3-4b": model("Gemma 3 4B", litgpt("google/gemma-3-4b-it"), {
    ...gemma3,
    layers: 34,
    width: 2560,
    queryWidth: 2048,
    keyWidth: 1024,
    keyHeads: 4,
    hidden: 10_240,
  }),
  "gemma-3-12b": model("Gemma 3 12B", litgpt("google/gemma-3-12b-it"), {
    ...gemma3,
    layers: 48,
    width: 3840,
    queryWidth: 4096,
    keyWidth: 2048,
    keyHeads: 8,
    hidden: 15_360,
  }),
  "gemma-3-27b": model("Gemma 3 27B", litgpt("google/gemma-3-27b-it"), {
    ...gemma3,
    layers: 62,
    width: 5376,
    queryWidth: 4096,
    keyWidth: 2048,
    keyHeads: 16,
    hidden: 21_504,
  }),
  "phi-4": model("Phi 4", litgpt("microsoft/phi-4"), {
    ...Q4_K_M,
    layers: 40,
    width: 5120,
    keyWidth: 1280,
    keyHeads: 10,
    hidden: 17_920,
    vocabulary: 100_352,
  }),
  "gpt-oss-20b": model("gpt-oss 20B", "openai/gpt-oss-20b, config.json, by EchoCog/gpt-oss-20b", {
    ...gptOss,
    layers: 24,
    experts: { all: 32, active: 4 },
  }),
  "gpt-oss-120b": model("gpt-oss 120B", "openai/gpt-oss-120b, by huggingface/transformers, GptOssConfig", {
    ...gptOss,
    layers: 36,
    experts: { all: 128, active: 4 },
  }),
  // `queryWidth` is fitted to give 187 million attention weights per layer with 576 cached values per token. 58 layers use 8 of 256 experts
  // plus a shared one; the first three are dense, at nine times an expert's size.
  "deepseek-r1": model("DeepSeek R1 671B", "deepseek-ai/DeepSeek-R1, config.json; DeepSeek V3 has its shape", {
    ...Q4_K_M,
    layers: 61,
    width: 7168,
    queryWidth: 12_763,
    keyWidth: 288,
    keyHeads: 128,
    hidden: 2048,
    experts: { all: (58 * 257 + 3 * 9) / 61, active: 9 },
    vocabulary: 129_280,
  }),
  // Two-bit weights and a 16-bit embedding table (microsoft/BitNet, I2_S).
  "bitnet-2b": model("BitNet b1.58 2B4T", "microsoft/bitnet-b1.58-2B-4T, by ikawrakow/ik_llama.cpp, pull 337", {
    layers: 30,
    width: 2560,
    keyWidth: 640,
    keyHeads: 5,
    hidden: 6912,
    vocabulary: LLAMA_3_VOCABULARY,
    weightBits: 2,
    outputBits: 16,
    tables: 1,
    isTernary: true,
  }),
} satisfies Readonly<Record<string, LanguageModel>>;
