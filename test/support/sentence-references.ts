/** The models whose vectors for `SENTENCE_TEXTS` are stored as Python computed them, and the comparison with those. */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { SENTENCE_TEXTS } from "./sentence-texts.ts";
import { writeTinyModel } from "./tiny-sentence-model.ts";

/** For each JSON file, the keys to set, or a function that changes its content in place. */
export type Edits = { readonly [file: string]: object };

interface Variant {
  readonly architecture?: "mpnet";
  readonly edits?: Edits;
  readonly prompt?: string;
}

type Encoded = readonly { vector: Float32Array }[];

const PROMPTS = {
  "config_sentence_transformers.json": { prompts: { a: "valve: ", b: "Hot " }, default_prompt_name: "b" },
};
const CASED = { "tokenizer_config.json": { do_lower_case: false } };

export const TINY_VARIANTS: { readonly [name: string]: Variant } = {
  bert: {},
  mpnet: { architecture: "mpnet" },
  "CLS by flag, not normalised": {
    edits: {
      "1_Pooling/config.json": { pooling_mode_mean_tokens: false, pooling_mode_cls_token: true },
      "modules.json": (modules: object[]) => modules.pop(),
    },
  },
  "the newer keys for pooling and length": {
    edits: {
      "1_Pooling/config.json": { pooling_mode_mean_tokens: undefined, pooling_mode: "cls" },
      "sentence_bert_config.json": { max_seq_length: undefined },
      "tokenizer_config.json": { model_max_length: 20 },
    },
  },
  "a unigram tokeniser": {
    edits: {
      "tokenizer_config.json": { tokenizer_class: "PreTrainedTokenizerFast", pad_token: "[PAD]" },
      "tokenizer.json": (file: { model: { vocab: Record<string, number> } }) => {
        const vocab = Object.keys(file.model.vocab).sort((a, b) => file.model.vocab[a] - file.model.vocab[b]);
        const pretokenizers = [
          { type: "WhitespaceSplit" },
          { type: "Metaspace", replacement: "_", prepend_scheme: "always" },
        ];
        Object.assign(file, {
          normalizer: null,
          pre_tokenizer: { type: "Sequence", pretokenizers },
          model: { type: "Unigram", unk_id: 3, vocab: vocab.map((token) => [token, -1]) },
        });
      },
    },
  },
  "a default prompt, cased": { edits: { ...PROMPTS, ...CASED } },
  "a given prompt, in lower case": {
    edits: { ...PROMPTS, ...CASED, "sentence_bert_config.json": { do_lower_case: true } },
    prompt: "Query: ",
  },
};

/** A line for each model and text, with the vector as float32 in Base64. */
export const REFERENCES_FILE = join(import.meta.dirname, "sentence-vectors.jsonl");

/** Writes a variant of the tiny model, and returns its folder. */
export function writeVariant(folder: string, { architecture, edits = {} }: Variant): string {
  writeTinyModel(folder, 1, architecture);
  for (const [file, edit] of Object.entries(edits)) {
    const path = join(folder, file);
    const content = existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : {};
    if (typeof edit === "function") edit(content);
    else Object.assign(content, edit);
    writeFileSync(path, JSON.stringify(content));
  }
  return folder;
}

/** Returns the names of the texts on which a component is not within 10⁻⁵ of Python's. */
export function textsUnlikePython(model: string, encoded: Encoded): string[] {
  const rows = readFileSync(REFERENCES_FILE, "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  return Object.keys(SENTENCE_TEXTS).filter((text, index) => {
    const stored = rows.find((row) => row.model === model && row.text === text);
    const expected = new Float32Array(Uint8Array.from(Buffer.from(stored.vector, "base64")).buffer);
    const { vector } = encoded[index];
    return vector.length !== expected.length || !expected.every((value, at) => Math.abs(value - vector[at]) < 1e-5);
  });
}

/** The truncated SHA-256 of all components. */
export function digestOf(encoded: Encoded): string {
  return encoded
    .reduce((hash, { vector }) => hash.update(vector), createHash("sha256"))
    .digest("hex")
    .slice(0, 16);
}
