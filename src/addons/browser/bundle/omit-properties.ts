/** Removes from a report's engine the properties of descriptions that only `tune`, `advise` and written reports read. */
import type { Plugin } from "rolldown";
import type { ESTree } from "rolldown/utils";
import { citedSettingKeys } from "../../../run/setup/influential-settings.ts";
import { describedIn, findProperty } from "./omit-docs.ts";

/** A single run reads only a ladder's role, and whether it belongs to a filter. */
const LADDER_KEYS = ["role", "factors", "spends", "values", "from"];
const CITED = citedSettingKeys();

export const omitPropertiesPlugin: Plugin = {
  name: "omit-properties",
  transform: {
    filter: { id: /\.ts$/, code: /doc:|tuning:|meaning:|useCases:|CodeTable/ },
    handler(code) {
      // Padding keeps the other offsets valid.
      return findUnread(this.parse(code, { lang: "ts" })).reduce(
        (text, { start, end }) => text.slice(0, start).padEnd(end) + text.slice(end).replace(/^\s*,/, blank),
        code,
      );
    },
  },
};

const blank = (text: string): string => " ".repeat(text.length);

function findUnread(node: ESTree.Node | null): readonly ESTree.Node[] {
  if (typeof node !== "object" || node === null) return [];
  const inner = Object.values(node).flatMap(findUnread);
  if (node.type === "ObjectExpression") return [...inner, ...select(node, (key) => isUnread(node, key))];
  if (node.type !== "Property" || node.key.type !== "Identifier") return inner;
  const { name } = node.key;
  return [...inner, ...describedIn(node.value).flatMap((one) => select(one, (key) => isUnreadUnder(name, one, key)))];
}

function select({ properties }: ESTree.ObjectExpression, test: (key: string) => boolean): readonly ESTree.Node[] {
  return properties.filter((one) => one.type === "Property" && one.key.type === "Identifier" && test(one.key.name));
}

/** Whether the page never reads this key of an object, wherever that stands. */
function isUnread(object: ESTree.ObjectExpression, key: string): boolean {
  const has = (marker: string): boolean => findProperty(object, marker) !== undefined;
  const value = findProperty(object, key);
  // The glossary of protocols.
  if (key === "meaning") return has("colour");
  // A metric's rows in `--full`. Expectations read their `per`.
  if (key === "rows")
    return has("compute") && value?.type === "ArrayExpression" && value.elements.every(isRowWithoutPer);
  // What `omit-docs.ts` has emptied.
  const isEmpty = value?.type === "Literal" && value.value === "";
  return isEmpty && (key === "doc" || (has("level") && ["cause", "remedy"].includes(key)));
}

function isRowWithoutPer(row: ESTree.Node | null): boolean {
  return row?.type === "ObjectExpression" && findProperty(row, "per") === undefined;
}

/** Whether the page never reads this key of an object that is the value of `owner`. */
function isUnreadUnder(owner: string, object: ESTree.ObjectExpression, key: string): boolean {
  if (owner === "tuning") return !LADDER_KEYS.includes(key);
  if (owner === "advice") return key === "useCases";
  return key === "source" && findProperty(object, "doc") !== undefined && !CITED.has(owner);
}
