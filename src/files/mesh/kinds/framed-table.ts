/** Cell borders in tables printed by command-line tools. */

const BARS = /[|│┃║]/u;

/** Parses a table with cell borders into rows keyed by lower-case heading. */
export function framedRows(text: string): readonly { readonly [column: string]: string }[] {
  const lines = text.split(/\r\n|\r|\n/u).flatMap((line) => {
    const [, ...cells] = line.trim().split(BARS);
    return cells.length > 1 ? [cells.slice(0, -1).map((cell) => cell.trim())] : [];
  });
  const [names = [], ...rows] = lines;
  return rows.map((cells) => Object.fromEntries(names.map((name, i) => [name.toLowerCase(), cells[i] ?? ""])));
}
