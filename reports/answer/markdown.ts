/** An answer as Markdown, with GitHub's tables. */
import { sequenceMermaid } from "../sequence/mermaid.ts";
import { printable } from "../terminal-text.ts";
import { type Answer, orderedTables, type Table } from "./answer.ts";
import { cellText, columnTitle } from "./cell-text.ts";

/** Escapes text for Markdown. */
export function markdownText(text: string): string {
  return printable(text).replace(/[\\`*_[\]<>|#~&$]/g, "\\$&");
}

/** The whole answer, ending with a newline. */
export function answerMarkdown(answer: Answer): string {
  const [main, ...others] = orderedTables(answer);
  const list = (lines: readonly string[]) => lines.map((line) => `- ${markdownText(line)}`).join("\n");
  const blocks = [
    `# ${markdownText(answer.title)}`,
    markdownText(answer.facts.join(", ")),
    markdownText(answer.question ?? ""),
    main === undefined ? "" : tableMarkdown(main),
    markdownText([...answer.headline, ...(answer.reason ?? [])].join(" ")),
    markdownText(answer.method),
    ...others.map(tableMarkdown),
    ...answer.figures.map(
      ({ title, path }) => `![${markdownText(title)}](${encodeURI(path).replace(/[()]/g, "\\$&")})`,
    ),
    ...answer.sections.map(({ title, lines, isPreformatted, diagram }) => {
      if (diagram) return ["```mermaid", ...sequenceMermaid(diagram), "```"].join("\n");
      const body = isPreformatted
        ? lines.map((line) => `    ${line.replace(/\p{Cc}+/gu, " ")}`).join("\n")
        : list(lines);
      return title === "" ? body : `## ${markdownText(title)}\n\n${body}`;
    }),
    answer.warnings.length === 0 ? "" : `## Warnings\n\n${list(answer.warnings)}`,
    ...answer.next.map(({ purpose, command }) => `${markdownText(purpose)}:\n\n    ${printable(command)}`),
    markdownText(answer.validation ?? ""),
  ];
  return `${blocks.filter((block) => block !== "").join("\n\n")}\n`;
}

function tableMarkdown({ caption, labelTitle = "", columns, groups, notes, isSummary }: Table): string {
  const rows = groups.flatMap(({ heading, rows }) => [
    ...(heading === "" ? [] : [[`**${markdownText(heading)}**`, ...columns.map(() => "")]]),
    ...rows.map(({ label, cells }) => [
      markdownText(label),
      ...cells.map((cell) => (typeof cell === "string" ? markdownText(cell) : cellText(cell, "full", !isSummary))),
    ]),
  ]);
  const lines = [
    [labelTitle, ...columns.map(columnTitle)].map(markdownText),
    ["---", ...columns.map(({ isText }) => (isText ? "---" : "---:"))],
    ...rows,
  ];
  const table = lines.map((line) => `| ${line.join(" | ")} |`).join("\n");
  return [caption === "" ? "" : `## ${markdownText(caption)}`, table, markdownText(notes.join(" "))]
    .filter((block) => block !== "")
    .join("\n\n");
}
