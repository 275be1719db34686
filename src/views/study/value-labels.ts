/** Labels of swept values, without YAML: "grid", "lpl 125 ms", "(20 Hz; 80 Hz)". */
import { printable } from "../../../reports/terminal-text.ts";
import type { SweptValue } from "../../study/study.ts";
import { parseSweptValue, splitUnit } from "../../study/swept-values.ts";

/** How much a label shows of a list or mapping: what differs between the values, also their kinds, or everything. */
type Detail = "differences" | "kinds" | "all";
type Collection = { readonly [key: string]: unknown };

/**
 * Labels the distinct values of one setting, with the least detail that keeps them distinct. No label contains ", ", which separates
 * settings.
 */
export function valueLabels(values: readonly SweptValue[]): readonly string[] {
  const data = values.map(parseSweptValue);
  const present = data.filter((value) => value !== null);
  const labelsAt = (detail: Detail): readonly string[] => {
    const texts = describe(present, detail).values();
    return data.map((value) => (value === null ? "default" : texts.next().value!.replaceAll(", ", ",\u00a0")));
  };
  // Beside a value that is left out, a kind is a difference too.
  const details: readonly Detail[] = present.length < data.length ? ["kinds", "all"] : ["differences", "kinds", "all"];
  for (const detail of data.length > 1 ? details : []) {
    const labels = labelsAt(detail);
    if (!labels.includes("") && new Set(labels).size === labels.length) return labels;
  }
  // Values may differ only in type or in unprintable characters.
  const labels = labelsAt("all");
  return new Set(labels).size === labels.length ? labels : labels.map((label, i) => `${label} (${i + 1})`);
}

/** Labels lists of faults that differ in kind or target: "no faults", "gateways down", "partition"; otherwise `undefined`. */
export function faultLabels(values: readonly SweptValue[]): readonly string[] | undefined {
  const lists = values.map((value) => [parseSweptValue(value) ?? []].flat());
  if (!lists.every((faults) => faults.every(isMapping))) return undefined;
  const labelOf = ({ kind = "down", who, pick }: Collection): string => {
    const target = typeof who === "string" && pick === undefined ? who : undefined;
    return printable(kind === "down" ? `${target ?? "nodes"} down` : `${kind}${target ? ` (${target})` : ""}`);
  };
  // Wander that every list has belongs to the site.
  const isOfSite = (fault: Collection): boolean =>
    fault.kind === "clock" &&
    fault.recovery === "ignored" &&
    lists.every((faults) => faults.some((own) => JSON.stringify(own) === JSON.stringify(fault)));
  const events = lists.map((faults) => faults.filter((fault) => !isOfSite(fault)));
  const labels = events.map((faults) => faults.map(labelOf).join(" + ") || "no faults");
  return new Set(labels).size === labels.length ? labels : undefined;
}

/** "poll interval" for "pollInterval". */
export function keyWords(key: string): string {
  return printable(key.replace(/(?<=[a-z])(?=[A-Z])/g, " ").toLowerCase());
}

const isCollection = (value: unknown): value is Collection => typeof value === "object" && value !== null;
const isMapping = (value: unknown): value is Collection => isCollection(value) && !Array.isArray(value);
/** Lists of scalars are shown whole; other collections member by member. */
const hasMembers = (value: unknown): value is Collection =>
  Array.isArray(value) ? value.some(isCollection) : isMapping(value) && Object.keys(value).length > 0;

/** Describes what each value has at one position; "" where it is absent (`undefined`) or not shown. */
function describe(written: readonly unknown[], detail: Detail): readonly string[] {
  // Among mappings, a word is short for `{ kind: word }`.
  const hasKinds = written.some((value) => isMapping(value) && "kind" in value);
  const values = written.map((value) => (hasKinds && typeof value === "string" ? { kind: value } : value));
  if (!values.some(hasMembers)) {
    const texts = values.map(leafText);
    return detail !== "all" && texts.every((text) => text === texts[0]) ? texts.map(() => "") : texts;
  }
  const at = (key: string) =>
    values.map((value) => (hasMembers(value) && Object.hasOwn(value, key) ? value[key] : undefined));
  const kindCounts = Map.groupBy(at("kind"), (kind) => kind);
  const keys = new Set(values.filter(hasMembers).flatMap(Object.keys));
  const members = new Map(
    [...keys].map((key) => {
      const column = at(key);
      const texts = describe(column, key === "kind" && detail === "kinds" ? "all" : detail);
      return [key, { texts, isOwn: column.filter((value) => value !== undefined).length === 1 }];
    }),
  );
  return values.map((value, i) => {
    if (!hasMembers(value)) return leafText(value);
    const text = (key: string) => members.get(key)?.texts[i] ?? "";
    if (Array.isArray(value)) return Object.keys(value).map(text).filter(Boolean).join(" + ");
    // A kind that occurs once stands for the settings that only it has: "random-geometric", without its mean degree.
    const isSoleKind = detail !== "all" && "kind" in value && kindCounts.get(value.kind)!.length === 1;
    const settings = Object.keys(value).filter((key) => key !== "kind");
    const shown = settings.filter((key) => text(key) !== "" && !(isSoleKind && members.get(key)!.isOwn));
    // A kind's only quantity needs no name: "lpl 125 ms".
    const isUnnamed = text("kind") !== "" && settings.length === 1 && splitUnit(value[settings[0]])?.unit;
    const parts = shown.flatMap((key) => [isUnnamed ? "" : keyWords(key), text(key)]);
    return [text("kind"), ...parts].filter(Boolean).join(" ");
  });
}

function leafText(value: unknown): string {
  if (value === undefined) return "";
  if (!Array.isArray(value)) return typeof value === "object" ? "default" : printable(String(value)) || "empty";
  return value.length > 1 ? `(${value.map(leafText).join("; ")})` : leafText(value.length === 0 ? "none" : value[0]);
}
