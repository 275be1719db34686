/** An answer's tables as LaTeX, to be `\input` into a paper that uses the packages booktabs and graphicx. */
import { printable } from "../terminal-text.ts";
import { type Answer, type Cell, orderedTables, type Table, titleLine } from "./answer.ts";
import { cellText, formatMeasured } from "./cell-text.ts";
import { latexText, substitutionComments } from "./latex-text.ts";

/** One float for each table, ending with a newline. The first caption has the title, the method and the validation. */
export function answerLatex(answer: Answer): string {
  const tables = orderedTables(answer).map((table, i) => {
    const head = i === 0 ? [titleLine(answer), answer.question].flatMap((line) => (line ? `${line}.` : [])) : [];
    const caption = [
      ...head,
      table.caption === "" ? "" : `${table.caption}.`,
      ...table.notes,
      ...(i === 0 ? [answer.method, answer.validation ?? ""] : []),
    ];
    return tableLatex(table, caption.filter((part) => part !== "").join(" "));
  });
  const comments = [...answer.headline, ...answer.warnings.map((one) => `Warning: ${one}`)].map(
    (one) => `% ${printable(one)}`,
  );
  const head = ["% Needs \\usepackage{booktabs,graphicx}", ...substitutionComments(tables.join(""))];
  return `${[...head, ...comments, ...tables].join("\n")}\n`;
}

function tableLatex({ id, columns, groups }: Table, caption: string): string {
  const row = (cells: readonly string[]) => `    ${cells.join(" & ")} \\\\`;
  const hasUnits = columns.some(({ unit }) => unit !== "");
  return [
    "\\begin{table*}",
    "  \\centering",
    `  \\caption{${latexText(caption)}}`,
    `  \\label{tab:${id.replace(/[^\w.-]/g, "-")}}`,
    "  \\resizebox{\\ifdim\\width>\\linewidth\\linewidth\\else\\width\\fi}{!}{%",
    `  \\begin{tabular}{l${"r".repeat(columns.length)}}`,
    "    \\toprule",
    row(["", ...columns.map(({ title }) => latexText(title))]),
    ...(hasUnits ? [row(["", ...columns.map(({ unit }) => (unit === "" ? "" : latexText(`(${unit})`)))])] : []),
    ...groups.flatMap(({ heading, rows }) => [
      "    \\midrule",
      ...(heading === "" ? [] : [row([`\\multicolumn{${columns.length + 1}}{l}{\\emph{${latexText(heading)}}}`])]),
      ...rows.map(({ label, cells }) => row([latexText(label), ...cells.map(cellLatex)])),
    ]),
    "    \\bottomrule",
    "  \\end{tabular}}",
    "\\end{table*}",
  ].join("\n");
}

function cellLatex(cell: Cell): string {
  if (cell === null || typeof cell === "string") return latexText(cellText(cell, "none"));
  const { value, low, high } = formatMeasured(cell);
  return low === undefined ? latexText(value) : `${latexText(value)} {\\scriptsize[${latexText(`${low}, ${high}`)}]}`;
}
