/** Compares the language of a log's texts with that of its encoder. */

import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Encoder } from "../../../models/base/encoder.ts";
import type { TextTable } from "../../../models/base/text-table.ts";
import type { Remarks } from "../plan/built-protocol.ts";

/** Non-English letters in more than one text in this many suggest another language. Our choice. */
const FOREIGN_TEXT_ONE_IN = 20;

/** Notes the encoder's language, and warns if the texts seem to be in another. */
export function languageNotes({ language }: Pick<Encoder, "language">, { texts }: Pick<TextTable, "texts">): Remarks {
  if (language === undefined) return { notes: [], diagnostics: [] };
  const note = `The encoder supports ${language} only: similarities of texts in other languages are unreliable.`;
  const foreign = texts.filter((text) => /(?![A-Za-zµΩ])\p{L}/u.test(text)).length;
  if (foreign * FOREIGN_TEXT_ONE_IN <= texts.length) return { notes: [note], diagnostics: [] };
  const warning = diagnose(
    "foreign-texts",
    `${foreign} of ${texts.length} texts have letters not used in ${language}, the encoder's only language.`,
    { values: { foreign, total: texts.length, language } },
  );
  return { notes: [note], diagnostics: [warning] };
}
