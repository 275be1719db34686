/** Resolves `--model`: a catalogue name or a model file. */

import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, extname, join } from "node:path";
import { joinList } from "../../../../models/base/text-format.ts";
import { systemReason } from "../../../platform/node/system-reason.ts";
import { tryRead } from "../../../platform/node/try-read.ts";
import { type LanguageModel, type ModelShape, withWeightBits } from "../protocol/inference/language-model.ts";
import { languageModels } from "../protocol/inference/model-catalogue.ts";
import { readGguf } from "./gguf.ts";
import { type FileBytes, ModelFileError, type ModelInfo, readModelConfig, withBytes } from "./model-config.ts";
import { ClusterError, findNearMatches } from "./name-matching.ts";
import { parseWeightBits, splitQuantization } from "./quantization.ts";

// Resolves language model names such as "llama3.1:8b", "meta-llama/Llama-3.3-70B-Instruct" or "gpt oss".

type ModelId = keyof typeof languageModels;

/**
 * Longer names of catalogue models, and other models of the same shape. Source: the catalogue; for Qwen 2.5 Coder and DeepSeek's distilled
 * models, Lightning-AI/litgpt, config.py.
 */
const ALIASES: { readonly [id in ModelId]?: readonly string[] } = {
  "llama-3-8b": ["Llama 3.1 8B", "DeepSeek R1 Distill Llama 8B"],
  "llama-3-70b": ["Llama 3.1 70B", "Llama 3.3 70B", "DeepSeek R1 Distill Llama 70B"],
  "llama-4-scout": ["Llama 4 Scout 17B 16E"],
  "llama-4-maverick": ["Llama 4 Maverick 17B 128E"],
  "mistral-7b": ["Mistral 7B 0.1", "Mistral 7B 0.2", "Mistral 7B 0.3"],
  "qwen-2.5-7b": ["Qwen 2.5 Coder 7B"],
  "qwen-2.5-14b": ["Qwen 2.5 Coder 14B", "DeepSeek R1 Distill Qwen 14B"],
  "qwen-2.5-32b": ["Qwen 2.5 Coder 32B", "DeepSeek R1 Distill Qwen 32B"],
  "phi-4": ["Phi 4 14B"],
  "deepseek-r1": ["DeepSeek V3 671B"],
};

/**
 * Ollama's default for a name without a size. Source: ollama/ollama, README.md, 2025 (Llama 3.1 to 3.3, Gemma 3); the size of `latest` in
 * lists of installed models: Llama 2, Llama 3 (7B, 8.0B), Qwen 2.5 (7.6B: open-webui/open-webui, pull 12860), Qwen 3 (5.2 GB, as 8B),
 * gpt-oss (14 GB, as 20B).
 */
const OLLAMA_DEFAULTS: { readonly [words: string]: ModelId } = {
  "llama 2": "llama-2-7b",
  "llama 3": "llama-3-8b",
  "llama 3.1": "llama-3-8b",
  "llama 3.2": "llama-3.2-3b",
  "llama 3.3": "llama-3-70b",
  "qwen 2.5": "qwen-2.5-7b",
  "qwen 3": "qwen-3-8b",
  "gemma 3": "gemma-3-4b",
  "gpt oss": "gpt-oss-20b",
};

/** Parts of a name that do not affect the model's shape; four digits are a date. */
const IGNORED_WORDS = /^(?:\d{4}|instruct|chat|it|hf|gguf|mlx|meta|latest|base|text|v|the|model)$/u;

/** Splits a name into words, versions and sizes: "Llama-3.1-8B-Instruct" → llama, 3.1, 8b. */
function splitModelName(name: string): readonly string[] {
  const joined = name.toLowerCase().replaceAll(/(?<=\d)\s+(?=b(?!\p{L}))/gu, "");
  const pieces = joined.match(/\d+(?:\.\d+)?(?:x\d+)?b(?!\p{L})|a\d+b|\d+(?:\.\d+)?|\p{L}+/gu) ?? [];
  return pieces.filter((piece) => !IGNORED_WORDS.test(piece));
}

const catalogue = Object.entries<LanguageModel>(languageModels).map(([id, { name }]) => ({
  id: id as ModelId,
  names: [id, name, ...(ALIASES[id as ModelId] ?? [])].map(splitModelName),
}));

/**
 * Finds the model whose name has all the given words. Of several, prefers an exact match, then Ollama's default.
 * @throws {ClusterError} if the name is unknown or ambiguous
 */
function findModelByName(name: string) {
  const words = splitModelName(name);
  const hasAll = (nameWords: readonly string[]) => words.every((word) => nameWords.includes(word));
  const directMatches = catalogue.filter(({ names }) => names.slice(0, 2).some(hasAll));
  const matches = directMatches.length > 0 ? directMatches : catalogue.filter(({ names }) => names.some(hasAll));
  if (words.length === 0 || matches.length === 0) throw new ClusterError(unknownModelMessage(name));
  const exact = matches.find(({ names }) =>
    names.some((nameWords) => hasAll(nameWords) && nameWords.length === words.length),
  );
  const [only] = matches.length === 1 ? matches : [];
  const id = exact?.id ?? OLLAMA_DEFAULTS[words.join(" ")] ?? only?.id;
  if (id !== undefined) return { id, model: languageModels[id], isGuessed: exact === undefined };
  const ids = matches.map((match) => match.id);
  throw new ClusterError(`--model ${JSON.stringify(name)} is ambiguous: it matches ${joinList(ids)}.`);
}

function unknownModelMessage(name: string): string {
  const all = catalogue.map(({ id }) => ({ id, name: languageModels[id].name }));
  const near = findNearMatches(name, all);
  const names =
    near.length > 0 ? `Near matches: ${near.join(", ")}` : `Known models: ${all.map(({ id }) => id).join(", ")}`;
  return `--model: unknown model ${JSON.stringify(name)}. ${names}. Or pass its file: GGUF, safetensors or config.json.`;
}

export interface ResolvedModel {
  readonly model: LanguageModel;
  /** The scenario's `model` setting. */
  readonly setting: string | (ModelShape & { readonly weightBits: number });
  /** Assumptions made, as phrases that follow "Assumed: ". */
  readonly assumed: readonly string[];
}

const CONFIG = "config.json";
/** Our choice: the largest published ones are about 100 kB. */
const CONFIG_MAX_BYTES = 10e6;
/** ggml's Q4_0: most people run models in 4 bits. */
const DEFAULT_WEIGHT_BITS = 4.5;

/**
 * Resolves the values of `--model` and `--quantization`.
 * @throws {ClusterError}
 */
export function resolveModel(text: string, quantization: string | undefined): ResolvedModel {
  if (existsSync(text)) return loadCustomModel(text, quantization);
  if (/[\\/]$|\.(?:gguf|safetensors|json|bin|pth?)$/iu.test(text))
    throw new ClusterError(`--model ${text}: no such file.`);
  const { name, quantization: inName } = splitQuantization(text.replace(/^.*\//u, ""));
  const bits = quantization ?? inName;
  const { id, model, isGuessed } = findModelByName(name);
  const assumed = isGuessed ? [`${model.name} for ${JSON.stringify(text)}`] : [];
  if (bits === undefined) return { model, setting: id, assumed: [...assumed, ...describeAssumedBits(model)] };
  if (model.isTernary)
    throw new ClusterError(`--quantization: the weights of ${model.name} are −1, 0 or 1 and cannot be requantized.`);
  const weightBits = parseWeightBits(bits);
  if (weightBits === (model.expertBits ?? model.weightBits)) return { model, setting: id, assumed };
  return { ...customModelSetting(withWeightBits(model, weightBits)), assumed };
}

/** Ternary weights and 4-bit experts are used as published, so they need no assumption. */
function describeAssumedBits({ isTernary, expertBits, weightBits }: LanguageModel): readonly string[] {
  return isTernary || expertBits !== undefined ? [] : [`weights in ${Math.floor(weightBits)} bits (--quantization)`];
}

function loadCustomModel(path: string, quantization: string | undefined): ResolvedModel {
  try {
    const file = statSync(path).isDirectory() ? join(path, CONFIG) : path;
    const { shape, weightBits: declared } = readModelFile(file);
    const weightBits = quantization === undefined ? (declared ?? DEFAULT_WEIGHT_BITS) : parseWeightBits(quantization);
    const isAssumed = quantization === undefined && declared === undefined;
    const stem = basename(file) === CONFIG ? basename(dirname(file)) : basename(file, extname(file));
    const name = stem === "." || stem === "" ? "this model" : stem;
    const model = { ...shape, name, source: basename(file), weightBits };
    return { ...customModelSetting(model), assumed: isAssumed ? describeAssumedBits(model) : [] };
  } catch (error) {
    if (error instanceof ModelFileError)
      throw new ClusterError(
        `--model ${path} cannot be read: ${error.message}. Expected GGUF, safetensors or config.json.`,
      );
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    throw new ClusterError(`--model ${path} cannot be read: ${systemReason(error)}.`);
  }
}

/** @throws {ModelFileError} */
function readModelFile(file: string): ModelInfo {
  if (extname(file).toLowerCase() === ".json") return readConfig(file);
  const magic = withBytes(file, (bytes) => bytes.at(0, 4).toString("latin1"));
  if (magic === "GGUF") return withBytes(file, readGguf);
  const stored = withBytes(file, readSafetensorsBits);
  const config = join(dirname(file), CONFIG);
  if (!existsSync(config))
    throw new ModelFileError(`safetensors do not describe the architecture, and there is no ${CONFIG} beside it`);
  const declared = readConfig(config);
  const weightBits = declared.isQuantized ? (declared.weightBits ?? stored) : (stored ?? declared.weightBits);
  return { ...declared, weightBits };
}

function readConfig(file: string): ModelInfo {
  if (statSync(file).size > CONFIG_MAX_BYTES) throw new ModelFileError(`it is too large for a ${CONFIG}`);
  return readModelConfig(readFileSync(file, "utf8"));
}

/** Scenario settings for a model outside the catalogue. All its weights have the same width. */
function customModelSetting({ name, source, ...model }: LanguageModel): Omit<ResolvedModel, "assumed"> {
  const { layers, width, queryWidth, keyWidth, keyHeads, hidden, experts, vocabulary, weightBits } = model;
  const setting = {
    ...{ layers, width, keyWidth, keyHeads, hidden, vocabulary, weightBits },
    ...(queryWidth !== undefined && { queryWidth }),
    ...(experts !== undefined && { experts: { all: Math.round(experts.all), active: experts.active } }),
  };
  return { model: { name, source, ...setting }, setting };
}

// Safetensors layout: the header length in 8 bytes, then up to 100 MB of JSON (huggingface/safetensors, README.md). The model's shape is in
// the adjacent `config.json`.

const HEADER_MAX_BYTES = 100e6;
/** Matches the bit width in a type name: BF16, F8_E4M3, I64. */
const DTYPE_BITS = /^[A-Z]+(\d+)/u;

/**
 * Bit width of most weights; `undefined` if they are packed into integers.
 * @throws {ModelFileError}
 */
function readSafetensorsBits(file: FileBytes): number | undefined {
  const length = Number(file.at(0, 8).readBigUInt64LE());
  if (length < 2 || length > HEADER_MAX_BYTES) throw new ModelFileError("it has no safetensors header");
  const json = file.at(8, length).toString("utf8");
  const header: unknown = tryRead(() => JSON.parse(json));
  if (typeof header !== "object" || header === null)
    throw new ModelFileError("its header is not JSON: it is corrupt or not a safetensors file");
  const bytesByType = new Map<string, number>();
  for (const tensor of Object.values(header)) {
    const { dtype, data_offsets: offsets } = (tensor ?? {}) as { dtype?: unknown; data_offsets?: unknown };
    if (typeof dtype !== "string" || !Array.isArray(offsets)) continue;
    bytesByType.set(dtype, (bytesByType.get(dtype) ?? 0) + Number(offsets[1]) - Number(offsets[0]));
  }
  const [dominant] = [...bytesByType].toSorted(([, bytes], [, other]) => other - bytes);
  if (dominant === undefined) throw new ModelFileError("its header lists no tensors");
  const [dtype] = dominant;
  const bits = DTYPE_BITS.exec(dtype)?.[1];
  return dtype.includes("F") && bits !== undefined ? Number(bits) : undefined;
}
