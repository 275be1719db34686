/** Turns a text into the token ids that Python gives, by correcting `@huggingface/tokenizers` where it differs. */
import { Tokenizer } from "@huggingface/tokenizers";
import { characterMap } from "./character-map.ts";
import { damagedModel, unsupportedModel } from "./model-errors.ts";
import {
  isJsonObject,
  type JsonObject,
  MODEL_FILES,
  type ModelSettings,
  type ReadJson,
  SettingsFile,
} from "./model-settings.ts";

type Normalise = (text: string) => string;

/** One of the library's normalisers, with the members that its declarations leave out. */
interface Normaliser extends Normalise {
  readonly config: JsonObject;
  readonly normalizers: readonly Normaliser[];
}

/** The Chinese characters above U+FFFF that BERT sets apart. The library reads UTF-16 units, and so misses them. */
const SUPPLEMENTARY_HAN = /[\u{20000}-\u{2A6DF}\u{2A700}-\u{2B81F}\u{2B920}-\u{2CEAF}\u{2F800}-\u{2FA1F}]/gu;

/**
 * Returns the function from a text to its tokens, which are cut at the model's limit.
 * @throws EncoderError
 */
export function createTokeniser(
  read: ReadJson,
  { isLowerCased, maxTokens }: ModelSettings,
): (text: string) => number[] {
  const { name, values } = new SettingsFile(MODEL_FILES.tokeniser, read(MODEL_FILES.tokeniser));
  const options = new SettingsFile(MODEL_FILES.tokeniserOptions, read(MODEL_FILES.tokeniserOptions) ?? {}).values;
  const normalizers = [isLowerCased ? { type: "Lowercase" } : null, withOptions(values.normalizer, options)];
  const normalizer = { type: "Sequence", normalizers: normalizers.filter(Boolean) };
  const pre_tokenizer = withUnicodeSpaces(values.pre_tokenizer);
  const tokeniser = blamingFile(() => new Tokenizer({ ...values, normalizer, pre_tokenizer }, {}));
  // The library only calls its normaliser, so a function can replace it.
  const parts = tokeniser as { normalizer: unknown };
  parts.normalizer = blamingFile(() => corrected(parts.normalizer as Normaliser));
  const encode = (text: string): number[] => blamingFile(() => tokeniser.encode(text).ids);

  if (encode("").length !== 2)
    throw unsupportedModel(`post_processor in ${name} does not add an opening and a closing token`);
  // The library would find such a token inside words too.
  if ((values.added_tokens as JsonObject[]).some((token) => token.single_word))
    throw unsupportedModel(`a token in ${name} has single_word`);
  return (text) => {
    const ids = encode(text);
    // The library does not truncate. The closing token stays.
    return ids.length > maxTokens ? [...ids.slice(0, maxTokens - 1), ids.at(-1)!] : ids;
  };
}

/** Python's classes for BERT and MPNet build their normaliser from tokenizer_config.json, whatever tokenizer.json has. */
function withOptions(normaliser: unknown, options: JsonObject): unknown {
  const isRebuilt = /^(Bert|MPNet)Tokenizer/u.test(String(options.tokenizer_class ?? "BertTokenizer"));
  if (!isRebuilt || !isJsonObject(normaliser) || normaliser.type !== "BertNormalizer") return normaliser;
  const { do_lower_case = true, tokenize_chinese_chars = true, strip_accents = null } = options;
  return {
    ...normaliser,
    clean_text: true,
    lowercase: do_lower_case,
    handle_chinese_chars: tokenize_chinese_chars,
    strip_accents,
  };
}

/** The library splits at JavaScript's white space, which lacks U+0085 and includes U+FEFF. */
function withUnicodeSpaces(splitter: unknown): unknown {
  if (!isJsonObject(splitter)) return splitter;
  if (Array.isArray(splitter.pretokenizers))
    return { ...splitter, pretokenizers: splitter.pretokenizers.map(withUnicodeSpaces) };
  if (splitter.type !== "WhitespaceSplit") return splitter;
  return { type: "Split", pattern: { Regex: "[\t-\r\u0085\\p{Z}]+" }, behavior: "Removed", invert: false };
}

function corrected(normaliser: Normaliser): Normalise {
  const { type, lowercase, handle_chinese_chars, precompiled_charsmap } = normaliser.config;
  if (type === "Precompiled") return characterMap(String(precompiled_charsmap));
  const steps: Normalise[] = type === "Sequence" ? normaliser.normalizers.map(corrected) : [normaliser];
  // JavaScript writes ς at the end of a word, and Python's tokeniser does not.
  if (type === "Lowercase" || lowercase) steps.unshift((text) => text.replaceAll("Σ", "σ"));
  if (handle_chinese_chars) steps.unshift((text) => text.replace(SUPPLEMENTARY_HAN, " $& "));
  return (text) => steps.reduce((result, step) => step(result), text);
}

/** The library checks little of its file, and fails with any kind of error. */
function blamingFile<T>(use: () => T): T {
  try {
    return use();
  } catch (error) {
    throw damagedModel(`the tokeniser in ${MODEL_FILES.tokeniser} fails (${(error as Error).message})`);
  }
}
