/**
 * `resolveModel(path, quantization)` reads a language model's shape from a GGUF, safetensors or config.json file.
 * All fixtures describe Llama 3 8B; `gguf()` builds a header with 4.5 bits per weight.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { resolveModel } from "../../../../src/addons/language-models/cluster/model-option.ts";
import { languageModels } from "../../../../src/addons/language-models/protocol/inference/model-catalogue.ts";
import { gguf, nestedGguf, u64 } from "./gguf-example.ts";

const folder = mkdtempSync(join(tmpdir(), "resonance-models-"));
afterAll(() => rmSync(folder, { recursive: true }));
const file = (name: string, content: string | Uint8Array) => {
  const path = join(folder, name);
  mkdirSync(join(path, ".."), { recursive: true });
  writeFileSync(path, content);
  return path;
};

const { layers, width, keyWidth, keyHeads, hidden, vocabulary } = languageModels["llama-3-8b"];
const LLAMA = { layers, width, keyWidth, keyHeads, hidden, vocabulary };
const CONFIG = {
  ...{ hidden_size: 4096, num_hidden_layers: 32, num_attention_heads: 32, num_key_value_heads: 8 },
  ...{ intermediate_size: 14_336, vocab_size: 128_256 },
};

describe("a model file", () => {
  it("gives the shape and weight bits from a GGUF header", () => {
    const { model, setting } = resolveModel(file("own.gguf", gguf()), undefined);
    expect(model).toMatchObject({ ...LLAMA, name: "own", weightBits: 4.5 });
    expect(setting).toMatchObject(LLAMA);
  });

  it("gives them from a safetensors header with its config.json", () => {
    const header = JSON.stringify({ __metadata__: {}, a: { dtype: "BF16", shape: [8], data_offsets: [0, 16] } });
    const path = file("tuned/model.safetensors", Buffer.concat([u64(header.length), Buffer.from(header)]));
    expect(() => resolveModel(path, undefined)).toThrow("no config.json beside it");
    file("tuned/config.json", JSON.stringify(CONFIG));
    expect(resolveModel(path, undefined).model).toMatchObject({ ...LLAMA, weightBits: 16 });
    expect(resolveModel(path, "q4").model.weightBits).toBe(4.5);
  });

  it("gives them from config.json alone, or from its folder", () => {
    // 4 bits per weight, plus a 16-bit scale per group of 32, make 4.5 bits.
    const quantized = { ...CONFIG, quantization_config: { bits: 4, group_size: 32 } };
    const path = file("four/config.json", JSON.stringify(quantized));
    expect(resolveModel(path, undefined).model).toMatchObject({ ...LLAMA, name: "four", weightBits: 4.5 });
    expect(resolveModel(join(folder, "four"), undefined).model.name).toBe("four");
    const mixture = { ...CONFIG, num_local_experts: 8, num_experts_per_tok: 2 };
    const experts = resolveModel(file("moe/config.json", JSON.stringify({ text_config: mixture })), undefined);
    expect(experts.model.experts).toEqual({ all: 8, active: 2 });
  });

  it("gives the weight bits from the dtype if the model is not quantized", () => {
    const resolveConfig = (name: string, more: object) =>
      resolveModel(file(`${name}/config.json`, JSON.stringify({ ...CONFIG, ...more })), undefined);
    expect(resolveConfig("brain", { torch_dtype: "bfloat16" })).toMatchObject({
      model: { weightBits: 16 },
      assumed: [],
    });
    expect(resolveConfig("new", { dtype: "float32" }).model.weightBits).toBe(32);
    const quantized = { torch_dtype: "bfloat16", quantization_config: { quant_method: "fp8" } };
    expect(resolveConfig("eight", quantized).model.weightBits).toBe(8);
    const withAssumedBits = { model: { weightBits: 4.5 }, assumed: ["weights in 4 bits (--quantization)"] };
    expect(resolveConfig("silent", {})).toMatchObject(withAssumedBits);
  });

  it.each([
    ["cut.gguf", gguf().subarray(0, 1000), "truncated after 1000 bytes"],
    ["old.gguf", gguf({ version: 1 }), "GGUF version 1;"],
    ["many.gguf", gguf({ pairs: 1e9 }), "1000000000 settings"],
    ["nested.gguf", nestedGguf(50_000), "nested more than 16 deep"],
    ["some.gguf", "no model at all, but a text", "no safetensors header"],
    ["empty.gguf", "", "truncated after 0 bytes"],
    ["a/config.json", "{", "not a JSON document"],
    ["b/config.json", '{"model":"x"}', "lacks hidden_size"],
    ["c/config.json", JSON.stringify({ ...CONFIG, vocab_size: -1 }), "vocab_size in config.json is -1"],
  ])("is rejected if invalid: %s", (name, content, message) => {
    expect(() => resolveModel(file(name, content), undefined)).toThrow(message);
  });
});
