/** An answer's tables as LaTeX, to be `\input` into a paper that uses the packages booktabs and graphicx. */

import { printable } from "../terminal-text.ts";
import { type Answer, type Cell, orderedTables, type Row, type Table, titleLine, withImplied } from "./answer.ts";
import { cellText, formatMeasured } from "./cell-text.ts";
import { latexText, substitutionComments } from "./latex-text.ts";
import { isPrecise, withKeyColumns } from "./short-form.ts";

/**
 * One float for each table but the details, ending with a newline. A caption has at most three sentences: the title and the question, for
 * the first table, and the table's own. Footnotes, method and validation stand below the table.
 */
export function answerLatex(answer: Answer): string {
  const shown = orderedTables(answer).filter(
    ({ isDetail, followsSummary }, i) => i === 0 || !isDetail || followsSummary,
  );
  const tables = shown
    .map(withKeyColumns)
    .flatMap(splitIntoPages)
    .map((table, i) => {
      const caption = [...(i === 0 ? [titleLine(answer), answer.question] : []), table.caption].filter(Boolean);
      const notes = [...table.notes, ...(i === 0 ? [answer.method, answer.validation] : [])].filter(Boolean);
      return tableLatex(table, caption.map((part) => `${part}.`).join(" "), notes.join(" "));
    });
  const comments = [...withImplied(answer).headline, ...answer.warnings.map((warning) => `Warning: ${warning}`)].map(
    (line) => `% ${printable(line)}`,
  );
  const head = ["% Needs \\usepackage{booktabs,graphicx}", ...substitutionComments(tables.join(""))];
  return `${[...head, ...comments, ...tables].join("\n")}\n`;
}

/** A float cannot break, so a long grid continues in further ones. */
function splitIntoPages(table: Table): readonly Table[] {
  if (table.keyTitles === undefined) return [table];
  const pages = Map.groupBy(table.groups[0].rows, (_, i) => Math.floor(i / PAGE_LINES));
  return Array.from(pages, ([page, rows]) => ({
    ...table,
    groups: [{ heading: "", rows }],
    ...(page > 0 && { id: `${table.id}-${page + 1}`, caption: "Continued", notes: [] }),
  }));
}

function tableLatex(table: Table, caption: string, notes: string): string {
  const { id, labelTitle = "", columns, groups } = table;
  const row = (cells: readonly string[]) => `    ${cells.join(" & ")} \\\\`;
  const stackedLines = groups.reduce((sum, { rows }) => sum + 1 + 2 * rows.length, 0);
  const isStacked = stackedLines <= PAGE_LINES && isTooWide(table);
  const linesOf = ({ label, cells }: Row) => {
    const values = cells.map((cell, i) => latexText(cellParts(cell, table, i)[0]));
    const intervals = cells.map((cell, i) => intervalLatex(cellParts(cell, table, i)[1]));
    if (isStacked && intervals.some((interval) => interval !== ""))
      return [row([latexText(label), ...values]), row(["", ...intervals])];
    return [row([latexText(label), ...values.map((value, i) => `${value} ${intervals[i]}`.trimEnd())])];
  };
  const hasUnits = columns.some(({ unit }) => unit !== "");
  return [
    "\\begin{table*}",
    "  \\centering",
    `  \\caption{${latexText(caption)}}`,
    `  \\label{tab:${id.replace(/[^\w.-]/g, "-")}}`,
    "  \\smallskip\\footnotesize\\setlength{\\tabcolsep}{4pt}",
    "  \\resizebox{\\ifdim\\width>\\linewidth\\linewidth\\else\\width\\fi}{!}{%",
    `  \\begin{tabular}{l${columns.map(({ isText }) => (isText ? "l" : "r")).join("")}}`,
    "    \\toprule",
    row([latexText(labelTitle), ...columns.map(({ title }) => latexText(title))]),
    ...(hasUnits ? [row(["", ...columns.map(({ unit }) => (unit === "" ? "" : latexText(`(${unit})`)))])] : []),
    ...groups.flatMap(({ heading, rows }) => [
      "    \\midrule",
      ...(heading === "" ? [] : [row([`\\multicolumn{${columns.length + 1}}{l}{\\emph{${latexText(heading)}}}`])]),
      ...rows.flatMap(linesOf),
    ]),
    "    \\bottomrule",
    "  \\end{tabular}}",
    ...(notes === "" ? [] : [`  \\par\\smallskip\\parbox{\\linewidth}{${latexText(notes)}}`]),
    "\\end{table*}",
  ].join("\n");
}

/** A cell's value, and its interval or "". */
function cellParts(cell: Cell, table: Table, column: number): readonly [value: string, interval: string] {
  if (cell === null || typeof cell === "string") return [cellText(cell, "none"), ""];
  const { value, low, high } = formatMeasured(cell, isPrecise(table, table.columns[column]));
  return [value, low === undefined ? "" : `${low}, ${high}`];
}

function intervalLatex(interval: string): string {
  return interval === "" ? "" : `{\\scriptsize[${latexText(interval)}]}`;
}

/** About the characters that fit across two columns at the table's size. Our choice. */
const LINE_CHARACTERS = 130;
/** Likewise the lines that fit on a page, beside caption and notes; a float cannot break. */
const PAGE_LINES = 56;

/** Whether a table would have to shrink if its intervals stood beside their values. */
function isTooWide(table: Table): boolean {
  const { columns, groups } = table;
  const rows = groups.flatMap((group) => group.rows);
  const longest = (texts: readonly string[]) => texts.reduce((most, { length }) => Math.max(most, length), 0) + 2;
  const widths = columns.map(({ title }, i) =>
    longest([title, ...rows.map(({ cells }) => cellParts(cells[i], table, i).join("  "))]),
  );
  return widths.reduce((sum, width) => sum + width, longest(rows.map(({ label }) => label))) > LINE_CHARACTERS;
}
