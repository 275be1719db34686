/** An answer as text for a terminal. */
import { sequenceText } from "../sequence/text.ts";
import { printable, proseLines, resolveTerminal, type Style, type TableOptions } from "../terminal-text.ts";
import { type Answer, orderedTables, type Section, type Table, titleLine } from "./answer.ts";
import { tableLines } from "./terminal-table.ts";

export interface TerminalOptions extends TableOptions {
  /** Whether details are printed, and all rows. */
  readonly isFull?: boolean;
  /** Text that goes before the closing lines. */
  readonly appendix?: string;
}

/** The answer, ending with a newline. Its warnings are included. */
export function answerText(
  answer: Answer,
  { isFull = false, appendix = "", ...options }: TerminalOptions = {},
): string {
  const { width, style, prose } = resolveTerminal(options);
  const isShown = ({ isDetail }: { readonly isDetail?: true }) => isFull || isDetail !== true;
  const [main, ...others] = orderedTables(answer).filter(isShown);
  const table = (one: Table) => tableLines(one, width, style, isFull);
  const isBrief = !isFull && answer.footer !== undefined;
  const title = [...prose(titleLine(answer)).map(style.bold), ...prose(answer.question ?? "")];
  const headline = main?.isSummary ? answer.headline : [answer.headline.join(" ")];
  const paragraphs = [
    ...(main?.isSummary ? [title, table(main)] : [[...title, ...(main === undefined ? [] : table(main))]]),
    [...headline.flatMap(prose).map(style.bold), ...prose(isBrief ? "" : answer.method).map(style.dim)],
    ...others.map(table),
    ...answer.sections.filter(isShown).map((section) => sectionLines(section, width, style)),
    answer.warnings.flatMap((one) => prose(`Warning: ${one}`)),
  ].filter((paragraph) => paragraph.length > 0);
  const lines = [
    ...paragraphs.flatMap((paragraph, i) => (i === 0 ? paragraph : ["", ...paragraph])),
    ...answer.figures.map(({ title, path }) => printable(`${title}: ${path}`)),
    // Commands are not wrapped, so that they can be copied.
    ...(isBrief ? [] : answer.next).map(({ purpose, command }) => printable(`${purpose}: ${command}`)),
  ];
  const closing = isBrief
    ? ["", ...prose(answer.footer!).map(style.dim)]
    : prose(answer.validation ?? "").map(style.dim);
  return [lines, closing].map((part) => part.map((line) => `${line}\n`).join("")).join(appendix);
}

/** Lines are indented below a title. */
function sectionLines(section: Section, width: number, style: Style): readonly string[] {
  const { title, lines, isPreformatted, diagram } = section;
  const body = (diagram ? sequenceText(diagram) : lines).flatMap((line) =>
    isPreformatted ? line.replace(/\p{Cc}+/gu, " ") : proseLines(line, "  ", Math.min(width, 100) - 2),
  );
  return title === "" ? body : [style.bold(printable(title)), ...body.map((line) => `  ${line}`.trimEnd())];
}
