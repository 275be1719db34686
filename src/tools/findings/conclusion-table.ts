/** A stored conclusion as a table of the data page. */
import { cellOverrides } from "../../loader/sweep/cells.ts";
import type { EntrySummary, GroupSummary } from "./conclusion-summary.ts";
import { code, limitName, limitValue, listAll, ratio, table, whole, wholeWithInterval } from "./format.ts";
import { MEDIAN_LIFE } from "./site-summary.ts";

const LIMIT_MARKS = { met: "", borderline: " ~", missed: " †" } as const;

type Namer = (protocol: string) => string;

/** The outcome in a few words. */
export function describeOutcome({ outcome, leaders }: GroupSummary, nameOf: Namer): string {
  const names = listAll(leaders.map(nameOf));
  const texts = { winner: `a win for ${names}`, tie: `a tie of ${names}`, none: "no protocol is eligible" };
  return outcome === "undecided" ? outcome : texts[outcome];
}

/** In a setting, a leading dot stands for `protocols.KEY.`. */
const listSettings = (protocol: string, { settings }: EntrySummary): string =>
  cellOverrides(settings)
    .map((text) => code(text.replace(`protocols.${protocol}.`, ".")))
    .join(", ");

/** Each protocol's lifetime in days, its limits and its chosen settings. */
export function conclusionTable({ protocols }: GroupSummary, nameOf: Namer): string {
  const entries = Object.entries(protocols);
  // Only a protocol that fails the default reliability target lists it.
  const limits = [
    ...new Map(entries.flatMap(([, entry]) => entry.limits.map((limit) => [limit.text, limit]))).values(),
  ];
  const limitCells = (entry: EntrySummary) =>
    limits.map(({ text }) => {
      const own = entry.limits.find((limit) => limit.text === text);
      return own === undefined ? "" : limitValue(own) + LIMIT_MARKS[own.isMeanBeyond ? "missed" : own.status];
    });
  const rows = entries.map(([protocol, entry]) => [
    nameOf(protocol),
    entry.objective === null ? "n/a" : wholeWithInterval(entry.objective),
    entry.ratio === null ? "n/a" : ratio(entry.ratio),
    entry.metrics[MEDIAN_LIFE] ? whole(entry.metrics[MEDIAN_LIFE]!.mean) : "",
    ...limitCells(entry),
    listSettings(protocol, entry),
  ]);
  return table(
    ["Protocol", "Lifetime, days", "÷ first", "Median node, days", ...limits.map(limitName), "Chosen settings"],
    rows,
  );
}
