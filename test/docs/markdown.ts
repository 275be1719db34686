/** Markdown for the generated reference pages. */

/** A code span. */
export const code = (text: string): string => `\`${text}\``;

/** Keeps `<`, `*` and `~` outside code spans from being read as markup. */
export const escaped = (text: string): string =>
  text.replaceAll(/`[^`]*`|[<*~]/g, (part) => (part.length > 1 ? part : `\\${part}`));

/** A Markdown table; empty without rows. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell) => escaped(cell).replaceAll("|", "\\|").replaceAll("\n", " ")).join(" | ")} |`;
  return rows.length === 0 ? "" : [head, head.map(() => "---"), ...rows].map(line).join("\n");
}
