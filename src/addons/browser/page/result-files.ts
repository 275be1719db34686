/** Buttons that save what a page has computed. */
import type { Answer } from "../../../../reports/answer/answer.ts";
import { renderAnswerPage } from "../../../../reports/page/answer-page.ts";
import { saveButton } from "./dom.ts";
import { contentToSave } from "./input-bytes.ts";

/**
 * Offers a result's table as CSV, and all of it as a report.
 * @param source the name of the scenario or log, from which the files take theirs
 */
export function createResultButtons(
  source: string,
  kind: "advice" | "results",
  answer: () => Answer,
  csv: () => string,
): HTMLButtonElement[] {
  const stem = `${source.replace(/\.\w+$/, "")}-${kind}`;
  return [
    saveButton(`${stem}.csv`, csv, "Save the table as CSV"),
    saveButton(`${stem}.html`, () => renderAnswerPage(answer()), "Save a report"),
  ];
}

/** Offers input files, by name. */
export function createFileButtons(files: { readonly [name: string]: string }): HTMLButtonElement[] {
  return Object.entries(files).map(([name, text]) => saveButton(name, () => contentToSave(text)));
}
