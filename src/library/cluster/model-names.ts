/** Resolves language model names such as "llama3.1:8b", "meta-llama/Llama-3.3-70B-Instruct" or "gpt oss". */
import { joinList } from "../../../reports/protocols/words.ts";
import type { LanguageModel } from "../../../sim/protocol/resonance/inference/language-model.ts";
import { languageModels } from "../../../sim/protocol/resonance/inference/language-models.ts";
import { ClusterError, findNearMatches } from "./words.ts";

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

export interface ModelMatch {
  readonly id: ModelId;
  readonly model: LanguageModel;
  /** The name was not an exact match. */
  readonly isGuessed: boolean;
}

const catalogue = Object.entries<LanguageModel>(languageModels).map(([id, { name }]) => ({
  id: id as ModelId,
  names: [id, name, ...(ALIASES[id as ModelId] ?? [])].map(splitModelName),
}));

/**
 * Finds the model whose name has all the given words. Of several, prefers an exact match, then Ollama's default.
 * @throws {ClusterError} if the name is unknown or ambiguous
 */
export function findModelByName(name: string): ModelMatch {
  const words = splitModelName(name);
  const hasAll = (own: readonly string[]) => words.every((word) => own.includes(word));
  const ofCatalogue = catalogue.filter(({ names }) => names.slice(0, 2).some(hasAll));
  const found = ofCatalogue.length > 0 ? ofCatalogue : catalogue.filter(({ names }) => names.some(hasAll));
  if (words.length === 0 || found.length === 0) throw new ClusterError(unknownModelMessage(name));
  const exact = found.find(({ names }) => names.some((own) => hasAll(own) && own.length === words.length));
  const [only] = found.length === 1 ? found : [];
  const id = exact?.id ?? OLLAMA_DEFAULTS[words.join(" ")] ?? only?.id;
  if (id !== undefined) return { id, model: languageModels[id], isGuessed: exact === undefined };
  const ids = found.map((one) => one.id);
  throw new ClusterError(`--model ${JSON.stringify(name)}: which one? There are ${joinList(ids)}.`);
}

function unknownModelMessage(name: string): string {
  const all = catalogue.map(({ id }) => ({ id, names: [languageModels[id].name] }));
  const near = findNearMatches(name, all);
  const names =
    near.length > 0 ? `Near matches: ${near.join(", ")}` : `Known are ${all.map(({ id }) => id).join(", ")}`;
  return `--model: no model is called ${JSON.stringify(name)}. ${names}. Or name its file: GGUF, safetensors or config.json.`;
}
