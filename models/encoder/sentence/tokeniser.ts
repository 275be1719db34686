/** Turns a text into the token ids that Python gives, by correcting `@huggingface/tokenizers` where it differs. */
import { Tokenizer } from "@huggingface/tokenizers";
import { MODEL_FILES, type ModelSettings, type ReadJson, SettingsFile } from "./model-settings.ts";

/** The Chinese characters above U+FFFF that BERT sets apart. The library reads UTF-16 units, and so misses them. */
const SUPPLEMENTARY_HAN = /[\u{20000}-\u{2A6DF}\u{2A700}-\u{2B81F}\u{2B920}-\u{2CEAF}\u{2F800}-\u{2FA1F}]/gu;

/** @throws EncoderError */
export function createTokeniser(read: ReadJson, settings: ModelSettings): (text: string) => number[] {
  const { values } = new SettingsFile(MODEL_FILES.tokeniser, read(MODEL_FILES.tokeniser));
  const tokeniser = new Tokenizer(values, {});
  const normaliser = values.normalizer as { lowercase?: boolean; handle_chinese_chars?: boolean } | null;
  return (written) => {
    let text = settings.isLowerCased || normaliser?.lowercase ? written.replaceAll("Σ", "σ") : written;
    if (normaliser?.handle_chinese_chars) text = text.replace(SUPPLEMENTARY_HAN, " $& ");
    const ids: number[] = tokeniser.encode(settings.isLowerCased ? text.toLowerCase() : text).ids;
    return ids.length > settings.maxTokens ? [...ids.slice(0, settings.maxTokens - 1), ids.at(-1)!] : ids;
  };
}
