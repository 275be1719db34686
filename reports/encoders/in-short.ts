/** What encoders notice, for terminals. */
import type { EncodersResult } from "../../src/experiment/meaning/result.ts";
import { columnLines, type TableOptions, resolveTerminal } from "../text.ts";
import { ENCODER_COLUMNS, encoderConclusion, describeTextPairs, observerColumns, observerSentences } from "./words.ts";

/** Renders the encoder evaluation for terminals, with a final newline. */
export function renderEncoderSummary(result: EncodersResult, options?: TableOptions): string {
  const { style, prose } = resolveTerminal(options);
  const { headline, sentences } = encoderConclusion(result);
  const { observers = [] } = result;
  const lines = [
    ...prose(describeTextPairs(result).join(" · ")),
    "",
    ...prose(headline).map(style.bold),
    ...sentences.flatMap(prose),
    "",
    ...columnLines(ENCODER_COLUMNS, result.encoders, style.bold),
    ...(observers.length === 0
      ? []
      : [
          "",
          ...observerSentences(observers).flatMap(prose),
          "",
          ...columnLines(observerColumns(observers), observers, style.bold),
        ]),
  ];
  return `${lines.join("\n")}\n`;
}
