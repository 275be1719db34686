/** Resolves `--model`: a catalogue name or a model file. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, extname, join } from "node:path";
import {
  type LanguageModel,
  type ModelShape,
  withWeightBits,
} from "../../../sim/protocol/resonance/inference/language-model.ts";
import { systemReason } from "../system-reason.ts";
import { tryRead } from "../unless-failing.ts";
import { readGguf } from "./gguf.ts";
import { type FileBytes, readModelConfig, ModelFileError, type ModelInfo, withBytes } from "./model-config.ts";
import { findModelByName } from "./model-names.ts";
import { splitQuantization, parseWeightBits } from "./weight-bits.ts";
import { ClusterError } from "./words.ts";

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
    throw new ClusterError(`--model ${text}: there is no such file.`);
  const { name, quantization: inName } = splitQuantization(text.replace(/^.*\//u, ""));
  const bits = quantization ?? inName;
  const { id, model, isGuessed: isChosen } = findModelByName(name);
  const assumed = isChosen ? [`${model.name} for ${JSON.stringify(text)}`] : [];
  if (bits === undefined) return { model, setting: id, assumed: [...assumed, ...describeAssumedBits(model)] };
  if (model.isTernary)
    throw new ClusterError(`--quantization: the weights of ${model.name} are −1, 0 or 1, and have no other form.`);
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
  const begin = withBytes(file, (bytes) => bytes.at(0, 4).toString("latin1"));
  if (begin === "GGUF") return withBytes(file, readGguf);
  const stored = withBytes(file, readSafetensorsBits);
  const config = join(dirname(file), CONFIG);
  if (!existsSync(config))
    throw new ModelFileError(`safetensors do not say what a model is like, and there is no ${CONFIG} beside it`);
  const declared = readConfig(config);
  return { ...declared, weightBits: declared.isQuantized ? (declared.weightBits ?? stored) : (stored ?? declared.weightBits) };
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
  if (length < 2 || length > HEADER_MAX_BYTES) throw new ModelFileError("it does not begin as safetensors do");
  const bytesBy = new Map<string, number>();
  for (const tensor of Object.values(parseHeader(file.at(8, length).toString("utf8")))) {
    const { dtype, data_offsets: offsets } = (tensor ?? {}) as { dtype?: unknown; data_offsets?: unknown };
    if (typeof dtype !== "string" || !Array.isArray(offsets)) continue;
    bytesBy.set(dtype, (bytesBy.get(dtype) ?? 0) + Number(offsets[1]) - Number(offsets[0]));
  }
  const [most] = [...bytesBy].toSorted(([, one], [, other]) => other - one);
  if (most === undefined) throw new ModelFileError("its header names no tensors");
  const [dtype] = most;
  const bits = DTYPE_BITS.exec(dtype)?.[1];
  return dtype.includes("F") && bits !== undefined ? Number(bits) : undefined;
}

function parseHeader(text: string): object {
  const header: unknown = tryRead(() => JSON.parse(text));
  if (typeof header === "object" && header !== null) return header;
  throw new ModelFileError("its header is not JSON: it is damaged, or no safetensors file");
}
