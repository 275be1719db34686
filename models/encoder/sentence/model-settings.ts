/**
 * The settings of a sentence-transformers model, from its small JSON files. Whatever would make Python compute other vectors than we do is
 * refused by name.
 * Source: sentence-transformers 6.3, which also reads the folders of earlier versions.
 */
import { damagedModel, unsupportedModel } from "./model-errors.ts";

const POOLING_FOLDER = "1_Pooling";

/** All files that are read. No name is taken from a model, so none can lead outside its folder. */
export const MODEL_FILES = {
  modules: "modules.json",
  network: "config.json",
  input: "sentence_bert_config.json",
  pooling: `${POOLING_FOLDER}/config.json`,
  prompts: "config_sentence_transformers.json",
  tokeniserOptions: "tokenizer_config.json",
  tokeniser: "tokenizer.json",
  weights: "model.safetensors",
} as const;

/** Returns a file's parsed content, or `undefined` if the model has no such file. */
export type ReadJson = (file: string) => unknown;

export type JsonObject = { readonly [key: string]: unknown };

export interface NetworkSettings {
  readonly architecture: "bert" | "mpnet";
  readonly layers: number;
  readonly width: number;
  readonly inner: number;
  readonly heads: number;
  /** The rows of the table of positions. */
  readonly positions: number;
  /** Layer normalisation adds it to the variance. */
  readonly epsilon: number;
}

export interface ModelSettings extends NetworkSettings {
  /** It includes the opening and closing tokens. */
  readonly maxTokens: number;
  readonly defaultPrompt: string;
  /** Texts are put in lower case, whatever the tokeniser does. */
  readonly isLowerCased: boolean;
  readonly pooling: "mean" | "cls";
  readonly isNormalised: boolean;
}

/** MPNet's padding token has this id and this position. The other positions follow it. */
export const MPNET_PADDING = 1;

export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Checked access to the keys of one file. As in Python, `null` means that a key is not set. */
export class SettingsFile {
  readonly name: string;
  readonly values: JsonObject;

  constructor(name: string, content: unknown) {
    if (content === undefined) throw damagedModel(`it has no ${name}`);
    if (!isJsonObject(content)) throw damagedModel(`${name} has another value where a JSON object belongs`);
    this.name = name;
    this.values = content;
  }

  /** Returns the key's value, which must be one of `supported`. The first of those is the default. */
  oneOf<const T>(key: string, supported: readonly T[], found: unknown = this.values[key] ?? supported[0]): T {
    if (supported.includes(found as T)) return found as T;
    const expected = supported.map((value) => JSON.stringify(value)).join(" or ");
    throw unsupportedModel(`${key} in ${this.name} is ${JSON.stringify(found)}, not ${expected}`);
  }

  count(key: string, fallback?: number): number {
    const found = this.values[key] ?? fallback;
    if (typeof found === "number" && Number.isInteger(found) && found > 0) return found;
    throw damagedModel(`${key} in ${this.name} is not a positive whole number`);
  }
}

/** @throws EncoderError */
export function readModelSettings(read: ReadJson): ModelSettings {
  const required = (name: string) => new SettingsFile(name, read(name));
  const optional = (name: string) => new SettingsFile(name, read(name) ?? {});
  const modules = readModules(read(MODEL_FILES.modules));
  const network = readNetwork(required(MODEL_FILES.network));
  const input = optional(MODEL_FILES.input);
  const prompts = optional(MODEL_FILES.prompts);
  checkInput(input);
  prompts.oneOf("model_type", ["SentenceTransformer"]);
  prompts.oneOf("truncate_dim", [network.width]);
  return {
    ...network,
    maxTokens: readMaxTokens(network, input, optional(MODEL_FILES.tokeniserOptions)),
    defaultPrompt: readDefaultPrompt(prompts),
    isLowerCased: input.oneOf("do_lower_case", [false, true]),
    pooling: readPooling(required(MODEL_FILES.pooling)),
    isNormalised: modules.includes("Normalize"),
  };
}

function readModules(list: unknown): string[] {
  const file = MODEL_FILES.modules;
  if (list === undefined) throw unsupportedModel(`it has no ${file}, which sentence-transformers writes`);
  if (!Array.isArray(list) || list.length === 0) throw damagedModel(`${file} lists no modules`);
  const modules = list.map((entry) => new SettingsFile(file, entry));
  // The library's classes have moved between its packages. Another package's class keeps its full name, and is refused.
  const names = modules.map(({ values }) => String(values.type).replace(/^sentence_transformers\.(\w+\.)*/u, ""));
  modules[0].oneOf("the list", ["Transformer, Pooling", "Transformer, Pooling, Normalize"], names.join(", "));
  modules[0].oneOf("path", [""]);
  modules[1].oneOf("path", [POOLING_FOLDER]);
  return names;
}

function readNetwork(file: SettingsFile): NetworkSettings {
  const architecture = file.oneOf("model_type", ["bert", "mpnet"], file.values.model_type ?? null);
  file.oneOf("hidden_act", ["gelu"]);
  file.oneOf("position_embedding_type", ["absolute"]);
  file.oneOf("is_decoder", [false]);
  file.oneOf("auto_map", [null]); // it names the model's own Python code
  const width = file.count("hidden_size");
  const heads = file.count("num_attention_heads");
  if (width % heads !== 0) throw damagedModel(`hidden_size in ${file.name} is no multiple of num_attention_heads`);
  const epsilon = file.values.layer_norm_eps ?? 1e-12; // the default of BertConfig and MPNetConfig
  if (typeof epsilon !== "number" || epsilon < 0)
    throw damagedModel(`layer_norm_eps in ${file.name} is not a positive number`);
  return {
    architecture,
    layers: file.count("num_hidden_layers"),
    width,
    inner: file.count("intermediate_size"),
    heads,
    positions: file.count("max_position_embeddings"),
    epsilon,
  };
}

function checkInput(file: SettingsFile): void {
  file.oneOf("transformer_task", ["feature-extraction"]);
  file.oneOf("module_output_name", ["token_embeddings"]);
  const modalities = new SettingsFile(file.name, file.values.modality_config ?? { text: {} }).values;
  file.oneOf("modality_config", ["text"], Object.keys(modalities).join(", "));
  new SettingsFile(file.name, modalities.text).oneOf("method_output_name", ["last_hidden_state"]);
  // Python passes these on to the tokeniser or the network, where they can override any setting.
  for (const [key, value] of Object.entries(file.values))
    if (/_(kw)?args$/u.test(key) && Object.keys(value ?? {}).length > 0) file.oneOf(key, [null]);
}

/** Python overrides the limit in tokenizer.json with this one. */
function readMaxTokens(network: NetworkSettings, input: SettingsFile, tokeniser: SettingsFile): number {
  tokeniser.oneOf("truncation_side", ["right"]);
  const positions = network.positions - (network.architecture === "mpnet" ? MPNET_PADDING + 1 : 0);
  return Math.min(positions, input.count("max_seq_length", tokeniser.count("model_max_length", positions)));
}

function readDefaultPrompt({ name, values }: SettingsFile): string {
  const key = values.default_prompt_name ?? undefined;
  if (key === undefined) return "";
  const prompt = isJsonObject(values.prompts) ? values.prompts[String(key)] : undefined;
  if (typeof prompt !== "string") throw damagedModel(`default_prompt_name in ${name} names none of its prompts`);
  return prompt;
}

function readPooling(file: SettingsFile): ModelSettings["pooling"] {
  file.oneOf("include_prompt", [true]);
  // Older folders have a flag for each mode, such as pooling_mode_cls_token.
  const flags = Object.keys(file.values).filter((key) => key.startsWith("pooling_mode_") && file.values[key]);
  const modes = file.values.pooling_mode ?? flags.map((key) => key.replace(/^pooling_mode_|_tokens?$/gu, ""));
  return file.oneOf("pooling_mode", ["mean", "cls"], String(modes) || "mean");
}
