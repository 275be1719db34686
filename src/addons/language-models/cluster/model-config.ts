/** Reads a model's shape and weight format from a Hugging Face transformers `config.json`. */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { tryRead } from "../../../platform/node/try-read.ts";
import type { ModelShape } from "../protocol/inference/language-model.ts";

/** Metadata from a model file. The weight format may be missing. */
export interface ModelInfo {
  readonly shape: ModelShape;
  readonly weightBits?: number | undefined;
  /** Weights are stored in another format than the one used for computing. */
  readonly isQuantized?: boolean;
}

/** An invalid model file. The message is a phrase: "its header ends after 12 bytes". */
export class ModelFileError extends Error {
  override readonly name = "ModelFileError";
}

type Json = { readonly [key: string]: unknown };

/** Our choice: ten times the largest published vocabulary. */
const FIELD_MAX = 10_000_000;

/** Looks up integer fields under the alternative names that vendors use. Throws a {@link ModelFileError} for an invalid or missing one. */
export function modelFields(source: string, lookup: (key: string) => unknown) {
  const optional = (...keys: readonly string[]): number | undefined => {
    for (const key of keys) {
      const value = lookup(key);
      if (value === undefined || value === null) continue;
      // Some models give one value per layer; the largest determines the memory needed.
      const figure = Array.isArray(value) ? value.reduce((max, item) => Math.max(max, Number(item)), 0) : value;
      if (typeof figure !== "number" || !Number.isInteger(figure) || figure < 0 || figure > FIELD_MAX)
        throw new ModelFileError(`${key} in ${source} is ${JSON.stringify(value)?.slice(0, 40)}, not a valid number`);
      if (figure > 0) return figure;
    }
    return undefined;
  };
  const required = (...keys: readonly string[]): number => {
    const found = optional(...keys);
    if (found !== undefined) return found;
    throw new ModelFileError(`${source} lacks ${keys[0]}, so it does not describe a language model`);
  };
  return { optional, required };
}

/**
 * Parses the text of a `config.json`.
 * @throws {ModelFileError}
 */
export function readModelConfig(text: string): ModelInfo {
  const root = parseObject(text);
  // Multimodal models nest the language model's settings.
  const config = (root.text_config ?? root.llm_config ?? root) as Json;
  const fields = modelFields("config.json", (key) => config[key]);
  const width = fields.required("hidden_size", "n_embd", "d_model");
  const heads = fields.required("num_attention_heads", "n_head", "n_heads");
  const keyHeads = fields.optional("num_key_value_heads", "n_head_kv", "num_kv_heads") ?? heads;
  const headWidth = fields.optional("head_dim") ?? Math.floor(width / heads);
  const all = fields.optional("num_local_experts", "num_experts", "n_routed_experts");
  const active = fields.optional("num_experts_per_tok", "num_experts_per_token", "experts_per_token");
  const quantization = root.quantization_config ?? root.quantization ?? config.quantization_config;
  const isQuantized = typeof quantization === "object" && quantization !== null;
  return {
    shape: {
      ...{ width, keyHeads, keyWidth: keyHeads * headWidth, queryWidth: heads * headWidth },
      layers: fields.required("num_hidden_layers", "n_layer", "n_layers"),
      hidden:
        (all && fields.optional("moe_intermediate_size")) ??
        fields.optional("intermediate_size", "ffn_dim", "n_inner") ??
        4 * width, // GPT-2 and related models omit it.
      vocabulary: fields.required("vocab_size"),
      ...(all !== undefined && active !== undefined && { experts: { all, active } }),
    },
    weightBits: isQuantized
      ? quantizedBits(quantization as Json)
      : numberBits(config.torch_dtype ?? config.dtype ?? root.torch_dtype ?? root.dtype),
    isQuantized,
  };
}

/** "bfloat16" → 16; `undefined` for other types. */
function numberBits(type: unknown): number | undefined {
  const [, bits] = /^(?:torch\.)?b?float(8|16|32)(?:_|$)/u.exec(String(type)) ?? [];
  return bits === undefined ? undefined : Number(bits);
}

function parseObject(text: string): Json {
  const value: unknown = tryRead(() => JSON.parse(text));
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return value as Json;
  throw new ModelFileError("it is not a JSON document with settings");
}

/** One 16-bit scale per group of weights, as in AWQ, GPTQ and MLX. The default group size is 64. */
const SCALE_BITS = 16;

function quantizedBits(config: Json): number | undefined {
  if (config.quant_method === "mxfp4") return 4.25;
  if (config.quant_method === "fp8" || config.load_in_8bit === true) return 8;
  if (config.load_in_4bit === true) return 4.5;
  const { bits, group_size: group } = config;
  if (typeof bits !== "number" || !(bits > 0 && bits <= 32)) return undefined;
  return bits + SCALE_BITS / (typeof group === "number" && group > 0 ? group : 64);
}

export interface FileBytes {
  /** @throws {ModelFileError} if the range is past the end of the file */
  at(from: number, length: number): Buffer;
}

/** Header values are small and contiguous, so reads are buffered. */
const CHUNK_BYTES = 2 ** 20;

/** Opens a file, runs `work` on it and closes it. File system errors propagate. */
export function withBytes<A>(path: string, work: (file: FileBytes) => A): A {
  const file = openSync(path, "r");
  let chunkOffset = 0;
  let chunk: Buffer = Buffer.alloc(0);
  try {
    return work({
      at(from, length) {
        if (from < chunkOffset || from + length > chunkOffset + chunk.length) {
          const bytes = Buffer.alloc(Math.max(length, CHUNK_BYTES));
          chunk = bytes.subarray(0, readSync(file, bytes, 0, bytes.length, from));
          chunkOffset = from;
        }
        if (chunk.length - (from - chunkOffset) >= length)
          return chunk.subarray(from - chunkOffset, from - chunkOffset + length);
        throw new ModelFileError(`its header is truncated after ${fstatSync(file).size} bytes`);
      },
    });
  } finally {
    closeSync(file);
  }
}
