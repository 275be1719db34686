/** What the terminal, Markdown and the page show first of an answer, and how they print a summary's rows. */
import { type Answer, type Column, orderedTables, type Row, type Section, type Table, textColumn } from "./answer.ts";

/** An answer's tables, split into those that open it and the rest. */
export interface ShortForm {
  /** They lack the rows and columns that are details. */
  readonly tables: readonly Table[];
  /** The paragraph below them. */
  readonly footnote: string;
  /** The other tables, and the whole of each one that was abridged. */
  readonly details: readonly Table[];
}

/** Splits an answer's tables. */
export function toShortForm(answer: Answer): ShortForm {
  const all = orderedTables(answer);
  const opening = all.filter(({ followsSummary, isDetail }, i) => (i === 0 || followsSummary) && !isDetail);
  return {
    tables: opening.map((table) => (table.briefNotes ? abridge(table) : table)),
    footnote: [...new Set(all.flatMap(({ briefNotes = [] }) => briefNotes)), answer.footer, answer.basis]
      .filter(Boolean)
      .join(" "),
    details: all
      .filter((table) => !opening.includes(table) || table.briefNotes)
      .map((table) =>
        table.briefNotes
          ? { ...table, caption: `${table.caption || `The ${table.isSummary ? "summary" : table.id}`}, in full` }
          : table,
      ),
  };
}

function abridge(table: Table): Table {
  const shown = table.groups.flatMap(({ rows }) => rows).filter(({ isDetail }) => !isDetail);
  const kept = table.columns.map(({ isDetail }, i) => !isDetail && shown.some(({ cells }) => cells[i] !== ""));
  const isKept = (_: unknown, i: number): boolean => kept[i];
  const groups = table.groups.map(({ heading, rows }) => ({
    heading,
    rows: rows.flatMap((row) => (row.isDetail ? [] : { ...row, cells: row.cells.filter(isKept) })),
  }));
  const keyCount = shown.reduce((most, { keys = [] }) => Math.max(most, keys.length), 1);
  const keys = table.keyTitles && { keyTitles: table.keyTitles.slice(0, keyCount) };
  const hasUnits = shown.some(({ isRatio }) => !isRatio);
  const columns = table.columns.filter(isKept).map((column) => (hasUnits ? column : { ...column, unit: "" }));
  return { ...table, ...keys, columns, groups, notes: [] };
}

/** The rows of a table with keys, each without the leading keys that it shares with the row above. */
export function rowsWithoutRepeats({ groups }: Pick<Table, "groups">): readonly Row[] {
  return groups
    .flatMap(({ rows }) => rows)
    .map((row, at, all) => {
      const firstNew = row.keys!.findIndex((key, i) => key !== all[at - 1]?.keys?.[i]);
      return { ...row, keys: row.keys!.map((key, i) => (i < firstNew ? "" : key)) };
    });
}

/** Turns a table's first key into the rows' labels, and its other keys into columns of words. */
export function withKeyColumns(table: Table): Table {
  if (table.keyTitles === undefined) return table;
  const [labelTitle, ...titles] = table.keyTitles;
  const rows = table.groups
    .flatMap((group) => group.rows)
    .map((row) => ({
      ...row,
      label: row.keys![0],
      cells: [...titles.map((_, i) => row.keys![i + 1] ?? ""), ...row.cells],
    }));
  return {
    ...table,
    labelTitle,
    columns: [...titles.map(textColumn), ...table.columns],
    groups: [{ heading: "", rows }],
  };
}

/** Whether a column shows all digits before the point, instead of three in all. */
export function isPrecise({ isSummary, keyTitles }: Table, column: Column | undefined): boolean {
  return column?.isCount ?? !(isSummary || keyTitles);
}

/** The rows that say what their protocol does, each description once. */
export function describedRows({ groups }: Pick<Table, "groups">): readonly Row[] {
  const rows = groups.flatMap((group) => group.rows).filter(({ description }) => description);
  const runs = Map.groupBy(rows, ({ id }) => id).values();
  return [...runs].flatMap((own) => own.filter((row, i) => row.description !== own[i - 1]?.description));
}

/** Whether a section has the verdicts on a scenario's expectations. They follow the headline, so that all verdicts stand together. */
export const holdsVerdicts = ({ id }: Section): boolean => id === "expectations";

/** The lines of the sections that hold verdicts. */
export function verdictLines({ sections }: Pick<Answer, "sections">): readonly string[] {
  return sections.filter(holdsVerdicts).flatMap(({ lines }) => lines);
}

/** The sentences with which a terminal ends: the comparison, the verdicts, and their reason. */
export function conclusionLines(answer: Answer): {
  readonly [part in "comparison" | "verdicts" | "reason"]: readonly string[];
} {
  const { versus, effects = [], headline, reason = [] } = answer;
  const isByLine = answer.tables.some(({ isSummary }) => isSummary) || answer.footer !== undefined;
  return {
    comparison: [...(versus ? [...versus.briefLines, ...versus.differences] : []), ...effects],
    verdicts: [...(isByLine ? headline : [headline.join(" ")]), ...verdictLines(answer)],
    reason: [reason.join(" ")],
  };
}

/** The lines with which a page or Markdown opens: the headline, and the paragraphs below it. */
export function openingLines(answer: Answer): readonly [readonly string[], readonly string[]] {
  const { headline, reason = [], versus } = answer;
  const { lines = [], notes = [], differences = [], leads } = versus ?? {};
  const qualifiers = [...differences, notes.join(" ")];
  const afterHeadline = [...verdictLines(answer), reason.join(" ")];
  const below = leads ? [...qualifiers, ...headline, ...afterHeadline] : [...afterHeadline, ...lines, ...qualifiers];
  return [leads ? lines : headline, below.filter(Boolean)];
}

/** Whether an opening line is bold. Of a comparison's sentences, only the first is, and only if the seeds support it. */
export function isBoldLine({ versus }: Answer, at: number): boolean {
  return !versus?.leads || (at === 0 && versus.isSupported === true);
}
