/** What the readers of a site's files report. */
import { type Diagnostic, diagnose } from "../../base/diagnostics/diagnostic.ts";
import { quotedList, shortList } from "../table/name-text.ts";
import { isGap } from "../table/number.ts";
import type { Mesh, SiteNote } from "./mesh.ts";
import { cellsUnder, type NamedTable, spareHeadings } from "./named-columns.ts";
import { LIKE_FLOOR, LIKE_ROLE } from "./position-headings.ts";
import { namesRole } from "./role-labels.ts";

/** A plain sentence becomes the note `site-reading`. */
export function toDiagnostic(note: SiteNote): Diagnostic {
  return typeof note === "string" ? diagnose("site-reading", note) : note;
}

/** Attributes notes to a file, and to the setting that names it. */
export function fileDiagnostics(file: string, path: string, notes: readonly SiteNote[] = []): Diagnostic[] {
  return notes.map(toDiagnostic).map((diagnostic) => ({
    ...diagnostic,
    path,
    values: { file, ...diagnostic.values },
    text: `${file}: ${diagnostic.text}`,
  }));
}

const LEFT_OUT = {
  "unlinked-nodes": ["for lack of a link", "Add their links to simulate them"],
  "unplaced-nodes": ["for lack of a position", "Add their positions, or a topology with their links"],
  "nodes-unused": [
    "since the scenario has other nodes",
    "Check nodes.count and the names, or remove them from the file",
  ],
} as const;

/** The warning for a file's nodes that are not simulated; none without nodes. */
export function leftOutWarnings(code: keyof typeof LEFT_OUT, nodes: readonly string[]): Diagnostic[] {
  const [cause, remedy] = LEFT_OUT[code];
  return nodes.length === 0
    ? []
    : [diagnose(code, `Left out ${cause}: ${shortList(nodes)}. ${remedy}.`, { values: { nodes } })];
}

/** All that a run would report about a mesh: one over its links if they cover the mesh, or else one over its positions. */
export function meshDiagnostics({ nodes, links, linksOf, linkNotes = [], positionNotes = [] }: Mesh): Diagnostic[] {
  const hasLinks = links.length > 0 && linksOf === undefined;
  const kept = new Set(
    hasLinks
      ? links.flatMap(({ receiver, heard }) => [receiver, heard])
      : nodes.flatMap(({ name, place }) => (place ? name : [])),
  );
  const lost = new Set(nodes.flatMap(({ name }) => (kept.size === 0 || kept.has(name) ? [] : name)));
  return [
    ...leftOutWarnings(hasLinks ? "unlinked-nodes" : "unplaced-nodes", [...lost]),
    ...[...(hasLinks ? linkNotes : []), ...positionNotes].map(toDiagnostic),
  ];
}

/** Under these headings, only the values show whether they are roles. */
const LIKE_TYPE = /(type|typ|kind|class|category|function|mode)$/u;

/** Warns of unread columns that seem to give floors or roles, in a table that has no column for them. */
export function unusedColumnWarnings(table: NamedTable<string>, field: "floor" | "role"): Diagnostic[] {
  if (table.columns.has(field)) return [];
  const find = (like: RegExp, test: (cell: string) => boolean) =>
    spareHeadings(table, [like]).filter((heading) => cellsUnder(table, heading).some(test));
  const isFilled = (cell: string) => !isGap(cell);
  const columns =
    field === "floor" ? find(LIKE_FLOOR, isFilled) : [...find(LIKE_ROLE, isFilled), ...find(LIKE_TYPE, namesRole)];
  if (columns.length === 0) return [];
  const text = `Not used: ${quotedList(columns)}. If that gives the ${field}s, call it ${field} in the file of positions; otherwise remove it.`;
  return [diagnose("unused-columns", text, { level: "warning", values: { columns } })];
}
