/** Catalogue entry of the encoder `table`: the outputs of a user's model, which was run beforehand. */
import { type Diagnostic, diagnose } from "../../base/diagnostics/diagnostic.ts";
import type { Encoder } from "../../base/encoder.ts";
import { defineModel } from "../../base/parameters.ts";
import { type EncoderContext, EncoderError } from "../encoder-model.ts";
import { TextCodebook } from "../text-codebook.ts";
import { loadTrainedEncoder } from "../trained/trained.ts";
import { columnDiagnostics } from "./component-columns.ts";
import { checkSettingsApply, tableSettings, tableWork } from "./settings.ts";
import { readTextVectors } from "./text-vectors.ts";
import { openWindowTable } from "./window-vectors.ts";

/** Accompanies every result that rests on a table. */
export const UNCHECKED_TRAINING_DATA = diagnose(
  "unchecked-training-data",
  "The vectors come from your own model, whose training data could not be checked. If it has seen what the nodes replay, its results are too good.",
  { path: "encoder.file" },
);

/** How an encoder's table was read, with a note on the rows that the sensor does not need. */
export function tableDiagnostics({ surplusRows: count, columnDiagnostics = [] }: Encoder): Diagnostic[] {
  const text = `Vectors that match none of the sensor's samples are left out (${count}).`;
  const surplus = count
    ? [diagnose("rows-skipped", text, { level: "note", path: "encoder.file", values: { count } })]
    : [];
  return [...columnDiagnostics, ...surplus];
}

export const table = defineModel({
  summary: "Reads your own model's vector for each window or text from a table, and charges the cost that you state",
  source: "own definition",
  parameters: tableSettings,
  build(written, context: EncoderContext): Encoder {
    const { signal, texts } = context;
    if (signal !== undefined) {
      const { settings, table, surplusRows } = openWindowTable(written, signal, context);
      return Object.assign(loadTrainedEncoder(settings, context, table), {
        surplusRows,
        columnDiagnostics: table.diagnostics,
      });
    }
    if (texts === undefined)
      throw new EncoderError(
        "This encoder takes windows or texts, but the sensor produces readings.",
        ["kind"],
        "Use a sensor of kind windows, bearing or text.",
      );
    checkSettingsApply(written, "texts");
    const work = tableWork(written);
    const { vectors, surplusRows, columns } = readTextVectors(texts, written, context);
    const codebook = new TextCodebook(vectors, written.form, [work]);
    return Object.assign(codebook, {
      isTable: true,
      surplusRows,
      columnDiagnostics: columnDiagnostics(written.file, columns),
    });
  },
});
