/** The catalogue of language models, against published file sizes and parameter counts. */
import { describe, expect, it } from "vitest";
import {
  type LanguageModel,
  layerCost,
  outputCost,
} from "../../../../../src/addons/language-models/protocol/inference/language-model.ts";
import { languageModels } from "../../../../../src/addons/language-models/protocol/inference/model-catalogue.ts";
import { parseScenario } from "../../../../../src/loader/load.ts";

type Name = keyof typeof languageModels;

const GIB = 2 ** 30;
/** At 8 bits per weight, bytes equal weights. */
const EIGHT_BITS = { weightBits: 8, expertBits: 8, outputBits: 8 } as const;
/** Bytes that the whole model takes in memory. */
const heldBytes = (model: LanguageModel) =>
  model.layers * layerCost(model).residentBytes + outputCost(model).residentBytes;
/** Billions of weights: all, and those that a token uses. */
const weightsOf = (model: LanguageModel) => {
  const bytePerWeight: LanguageModel = { ...model, ...EIGHT_BITS };
  const activeBytes = model.layers * layerCost(bytePerWeight).readBytes + outputCost(bytePerWeight).readBytes;
  return { all: heldBytes(bytePerWeight) / 1e9, active: activeBytes / 1e9 };
};

describe("language models", () => {
  it.each<[Name, bytes: number, source: string]>([
    ["tinyllama-1.1b", 636.18 * 2 ** 20, "geerlingguy/ai-benchmarks, issue 43"],
    ["llama-3.2-3b", 1.87 * GIB, "the same"],
    ["llama-3-8b", 4.58 * GIB, "XiongjieDai/GPU-Benchmarks-on-LLM-Inference, README"],
    ["llama-3-70b", 39.59 * GIB, "geerlingguy/beowulf-ai-cluster, issue 17"],
    ["llama-3.1-405b", 244e9, "geerlingguy/ai-benchmarks, issue 21"],
    ["deepseek-r1", 376.65 * GIB, "geerlingguy/beowulf-ai-cluster, issue 17"],
    ["qwen-3-30b-a3b", 17.2 * GIB, "ollama/ollama, issue 10458"],
    ["gpt-oss-20b", 12.1e9, "AlexsJones/llmfit, pull 1059"],
    ["gpt-oss-120b", 63.4e9, "the same"],
  ])("%s takes as much memory as its published file, within 4 %%", (name, bytes) => {
    expect(Math.abs(heldBytes(languageModels[name]) / bytes - 1)).toBeLessThan(0.04);
  });

  it.each<[Name, all: number, active: number]>([
    ["mixtral-8x7b", 46.7, 12.9],
    ["qwen-3-30b-a3b", 30.5, 3.3],
    ["qwen-3-235b-a22b", 235, 22],
    ["llama-4-scout", 109, 17],
    ["llama-4-maverick", 400, 17],
    ["gpt-oss-120b", 116.8, 5.1],
    ["deepseek-r1", 671, 37],
  ])("%s has the published %d billion parameters, of which %d billion are active per token", (name, all, active) => {
    const ours = weightsOf(languageModels[name]);
    expect(Math.abs(ours.all / all - 1)).toBeLessThan(0.02);
    // Publishers differ on whether the input embeddings count as active.
    expect(Math.abs(ours.active / active - 1)).toBeLessThan(0.1);
  });

  it.each(Object.entries<LanguageModel>(languageModels))("%s can be specified inline in a scenario", (_, model) => {
    const { name: _name, source: _source, isTernary: _isTernary, ...shape } = model;
    const text = `
title: A model of one's own
duration: 1 min
nodes: { count: 2, gateways: 0, board: mac-studio-m3-ultra, mains: [node-1, node-2] }
topology: { kind: complete, link: { kind: switched, network: gigabit } }
protocols: { inference: { model: ${JSON.stringify(shape)} } }
`;
    const loaded = parseScenario(text, { file: "own.yaml" });
    expect(loaded.ok ? [] : loaded.problems).toEqual([]);
  });

  it("have a key width that is divisible by the number of key heads", () => {
    // DeepSeek compresses keys of all heads into one.
    for (const { keyWidth, keyHeads } of Object.values<LanguageModel>(languageModels))
      if (keyHeads < 128) expect(keyWidth % keyHeads).toBe(0);
  });
});
