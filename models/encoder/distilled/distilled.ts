/** Catalogue entry of the encoder `distilled`, which needs only its model file. */
import { BoundedCache } from "../../base/bounded-cache.ts";
import { type Diagnostic, diagnose } from "../../base/diagnostics/diagnostic.ts";
import type { Encoder } from "../../base/encoder.ts";
import { formatShare } from "../../base/number-format.ts";
import { defineModel } from "../../base/parameters.ts";
import { SettingError } from "../../base/setting-error.ts";
import { TextTable } from "../../base/text-table.ts";
import { type EncoderContext, requireTexts } from "../encoder-model.ts";
import { ModelFileError } from "../model-format.ts";
import { wholeWords } from "../sentence/vocabulary.ts";
import { TextCodebook } from "../text-codebook.ts";
import { MINILM } from "../text-network.ts";
import { settingDifferences } from "../trained/provenance.ts";
import { TRAIN_COMMAND } from "../trained/settings.ts";
import { type DistilledModel, hashWords, parseDistilledModel } from "./model-file.ts";
import { PieceTable } from "./piece-table.ts";
import { type DistilledSettings, distilledSettings, maskedFor, requiredSettingsOf } from "./settings.ts";
import { splitWords } from "./word-pieces.ts";

/** The runs of a sweep share the parsed files. Our choice: as many as a list has encoders. */
const parsedModels = new BoundedCache<DistilledModel>(16);

export const distilled = defineModel({
  summary:
    "Encodes texts with a ternary table of word pieces that fits a microcontroller; resonance train fits it to a sentence model's vectors of earlier texts",
  source: "own definition",
  parameters: distilledSettings,
  build(settings, context: EncoderContext): Encoder {
    const sensorTexts = requireTexts(context);
    const model = loadModel(settings, context);
    const table = new PieceTable(model.rows, model.erasesWords);
    const forTable = (unmasked: TextTable): TextCodebook => {
      const texts = maskedFor(model.settings, unmasked);
      return new TextCodebook(
        texts.map((text) => table.vectorOf(text)),
        settings.form,
        texts.map((text) => table.workOf(text)),
        model.settings.teacher === MINILM.model ? "English" : undefined,
      );
    };
    return Object.assign(forTable(sensorTexts), {
      forTexts: (texts: readonly string[]) => forTable(new TextTable(texts)),
      words: () => wholeWords(model.rows.map(({ piece }) => piece)),
      trainingOverlap: trainingOverlap(model, sensorTexts),
      spelling: describeSpelling(table, maskedFor(model.settings, sensorTexts), model.erasesWords),
    });
  },
});

/** @throws SettingError unless the file was fitted with these settings */
function loadModel(settings: DistilledSettings, { text }: EncoderContext): DistilledModel {
  if (settings.model === undefined) throw noTextsError();
  if (text === undefined) throw new Error("A model file must be loaded before the world is built.");
  const content = text(settings.model);
  try {
    const model = parsedModels.get(content, () => parseDistilledModel(content));
    const differences = settingDifferences(model.settings, requiredSettingsOf(settings));
    if (differences.length > 0) throw new ModelFileError(`was trained with ${differences.join("; ")}`);
    return model;
  } catch (error) {
    throw error instanceof ModelFileError ? unsuitableModelError(settings, error.message) : error;
  }
}

/** The error for an encoder that must be trained, and names no texts. */
export function noTextsError(): SettingError {
  return new SettingError({
    path: "texts",
    found: "nothing",
    expected: "a file of the site's earlier texts",
    hint: "add texts: last-year.csv, or name an existing model file as model",
  });
}

/**
 * The error for a model file that must be trained again.
 * @param reason completes "a file that …"
 */
export function unsuitableModelError({ model, texts }: DistilledSettings, reason: string): SettingError {
  return new SettingError({
    path: "model",
    found: `${model}, which ${reason}`,
    expected: "a model distilled for this scenario",
    hint: `${texts === undefined ? "name its texts, and " : ""}train it: ${TRAIN_COMMAND}`,
  });
}

/** Counts the sensor's texts that the table was fitted to, as the encoder sees them. Training texts have no states. */
function trainingOverlap({ textHashes, settings }: DistilledModel, table: TextTable): Diagnostic {
  const trained = new Set(textHashes);
  const stateless = new TextTable(table.texts.map((_, text) => table.withoutState(text)));
  const seen = maskedFor(settings, stateless).filter((text) => trained.has(hashWords(text))).length;
  const total = table.texts.length;
  const text = `Of the sensor's ${total} distinct texts, ${seen} ${seen === 1 ? "was" : "were"} among the distilled table's training texts.`;
  return diagnose("training-texts", text, { path: "encoder.texts", values: { seen, total } });
}

/** From this share of unspelt words on, the note is a warning. Our choice. */
const UNSPELT_SHARE_LIMIT = 0.01;

/** States the share of the words in the sensor's distinct texts that have a character which the table lacks. */
function describeSpelling(table: PieceTable, texts: readonly string[], erasesWords = false): Diagnostic {
  const words = texts.flatMap(splitWords);
  const unspeltWords = new Set([...new Set(words)].filter((word) => !table.spells(word)));
  const unspelt = words.filter((word) => unspeltWords.has(word)).length;
  const share = unspelt / Math.max(1, words.length);
  const effect = erasesWords
    ? " All such words look alike to a table of version 1; train it again."
    : " All characters that it lacks look alike.";
  const text = `The distilled table cannot spell ${formatShare(share)} of the words in the sensor's distinct texts.${unspelt > 0 ? effect : ""}`;
  const level = share < UNSPELT_SHARE_LIMIT ? "note" : "warning";
  return diagnose("unspelt-words", text, {
    level,
    path: "encoder.texts",
    values: { unspelt, words: words.length, share },
  });
}
