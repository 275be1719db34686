/** Validates the names of nodes, and those that appear in settings. */

import type { Parameter } from "../../../models/base/parameters.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { NAME_BYTES_MAX } from "../../../sim/protocol/gossip/scalar-message.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { didYouMean, type SettingPath } from "../../scenario/value-error.ts";
import { visitSettings } from "../../scenario/visit-settings.ts";
import { SetupError } from "../base/setup-error.ts";

const namesNodes = (parameter: Parameter) =>
  (parameter.type === "by-node" && parameter.keys === undefined) ||
  (parameter.type === "text" && parameter.names === "node");

const toUtf8 = new TextEncoder();
/** A refused name is quoted up to this length. */
const QUOTED_CHARS = 40;

/**
 * Checks that messages can carry each name.
 * @param path the setting that supplies the names
 * @throws SetupError for the first name that is empty, too long or not valid Unicode
 */
export function checkNamesFit(names: readonly string[], path: SettingPath): void {
  // A UTF-16 unit takes at most three bytes, so ordinary names need no encoding.
  const isTooLong = (candidate: string) =>
    3 * candidate.length > NAME_BYTES_MAX && toUtf8.encode(candidate).length > NAME_BYTES_MAX;
  const name = names.find((name) => name === "" || isTooLong(name) || !name.isWellFormed());
  if (name === undefined) return;
  const quoted = JSON.stringify(name.length > QUOTED_CHARS ? `${name.slice(0, QUOTED_CHARS)}…` : name);
  throw new SetupError(
    path,
    `the node name ${quoted}, ${name.isWellFormed() ? `of ${toUtf8.encode(name).length} bytes` : "which is not valid Unicode"}`,
    `1 to ${NAME_BYTES_MAX} bytes of UTF-8`,
    "rename the node, since its messages carry its name",
  );
}

/** Whether any setting names a single node, rather than a role or a group. */
export function namesAnyNode(settings: Settings): boolean {
  const groups = (settings.nodes.groups ?? []).flatMap(({ name }) => name ?? []);
  let isFound = false;
  visitSettings(settings, (parameter, path, owner) => {
    const keywords = parameter.type === "text" && parameter.beside ? [...parameter.beside, ...groups] : [];
    isFound ||= namesNodes(parameter) && !keywords.includes(String(owner[path.at(-1)!]));
  });
  return isFound;
}

/**
 * Checks every setting that names a node.
 * @param nodes returns all node names; called only if needed
 * @throws SetupError for the first unknown name
 */
export function checkNodeNames(settings: Settings, nodes: () => readonly string[]): void {
  let names: ReadonlySet<string> | undefined;
  const groups = (settings.nodes.groups ?? []).flatMap(({ name }) => name ?? []);
  visitSettings(settings, (parameter, path, owner) => {
    if (!namesNodes(parameter)) return;
    names ??= new Set(nodes());
    const value = owner[path.at(-1)!];
    // A setting with keywords is a selector, which takes a group's name too.
    if (parameter.type === "text")
      requireNode(String(value), path, names, parameter.beside && [...parameter.beside, ...groups]);
    else for (const name of Object.keys(value as object)) requireNode(name, [...path, name], names);
  });
}

/**
 * Checks one name.
 * @param keywords other permitted words
 * @throws SetupError if no node has this name
 */
export function requireNode(
  name: string,
  path: SettingPath,
  names: ReadonlySet<string>,
  keywords: readonly string[] = [],
): void {
  if (names.has(name) || keywords.includes(name)) return;
  const expected = [...keywords, expectedName([...names])].join(", ").replace(/, (?=the name)/, ", or ");
  throw new SetupError(path, `no node ${JSON.stringify(name)}`, expected, suggestName(name, [...names], keywords));
}

const MAX_NAMES_LISTED = 4;
const MAX_MATCHES_LISTED = 50;

/** "the name of a node: node-1 to node-8 or gateway". */
function expectedName(names: readonly string[]): string {
  if (names.length === 0) return "the name of a node";
  const series = [...Map.groupBy(names, (name) => name.replace(/\d+$/, "")).values()];
  const ranges =
    names.length > MAX_NAMES_LISTED
      ? series.map((group) => [...new Set([group[0], group.at(-1)])].join(" to "))
      : names;
  const more = ranges.length > MAX_NAMES_LISTED ? ` and ${ranges.length - MAX_NAMES_LISTED} more` : "";
  return `the name of a node: ${more === "" ? joinList(ranges, "or") : ranges.slice(0, MAX_NAMES_LISTED).join(", ")}${more}`;
}

/** A bare number suggests the node with that suffix, and a pattern such as "floor1-*" the nodes that it matches. */
function suggestName(name: string, names: readonly string[], keywords: readonly string[]): string | undefined {
  const [start, end, ...more] = name.split("*");
  if (end !== undefined && more.length === 0) {
    const matches = names.filter((name) => name.startsWith(start) && name.slice(start.length).endsWith(end));
    const isListed = matches.length > 0 && matches.length <= MAX_MATCHES_LISTED;
    return `patterns are not expanded, so list the names${isListed ? `: ${JSON.stringify(matches)}` : ""}`;
  }
  const numbered = /^\d+$/.test(name) ? names.find((candidate) => candidate.endsWith(`-${name}`)) : undefined;
  return numbered === undefined ? didYouMean(name, [...keywords, ...names]) : `did you mean ${numbered}?`;
}
