/** Changes the data of a YAML text. It edits only what differs, so all other comments and layout stay. */

import { isMap, isScalar, isSeq, type Pair, type ParsedNode, parseDocument, stringify, type YAMLMap } from "yaml";
import type { FreeSettings } from "../scenario/description.ts";
import { isSettings } from "../scenario/shape.ts";

type Entry = Pair<ParsedNode, ParsedNode | null>;
type Edit = readonly [start: number, end: number, text: string];

/** Each edit parses the text again. Our choice: beyond this many, little of a file is left to keep. */
const MAX_EDITS = 100;

/** A value on one line. */
export function toFlow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(toFlow).join(", ")}]`;
  if (isSettings(value)) {
    const entries = Object.entries(value).filter(([, member]) => member !== undefined);
    const members = entries.map(([key, member]) => `${toFlow(key)}: ${toFlow(member)}`);
    return members.length === 0 ? "{}" : `{ ${members.join(", ")} }`;
  }
  if (typeof value === "string" && value.includes("\n")) return JSON.stringify(value);
  // Inside brackets, a text with a comma gets its quotes.
  return stringify([value], { collectionStyle: "flow", lineWidth: 0 }).trim().slice(1, -1).trim();
}

/** @param settings the new data of the valid YAML `text` */
export function rewriteYaml(text: string, settings: FreeSettings): string {
  let edited = text;
  for (let count = 0; count < MAX_EDITS; count++) {
    const document = parseDocument(edited, { uniqueKeys: false });
    const data = document.errors.length === 0 && tryToJs(document);
    if (!data) break;
    if (isEqual(data, settings)) return edited;
    const edit = findEdit(edited, document.contents, data, settings);
    if (edit === undefined) break;
    const [start, end, inserted] = edit;
    edited = edited.slice(0, start) + withLineEnds(inserted, text) + edited.slice(end);
  }
  return stringify(settings, { aliasDuplicateObjects: false });
}

/** Inserts a comment above a top-level section. */
export function withCommentAbove(text: string, section: string, comment: string): string {
  const { contents } = parseDocument(text, { uniqueKeys: false });
  const entry = isMap(contents) ? findEntry(contents, section) : undefined;
  if (entry === undefined) return text;
  const start = lineStart(text, entry.key.range[0]);
  return text.slice(0, start) + withLineEnds(`# ${comment.replaceAll(/\s+/gu, " ")}\n`, text) + text.slice(start);
}

/** `undefined` if an alias has lost its anchor. */
function tryToJs(document: ReturnType<typeof parseDocument>): unknown {
  try {
    return document.toJS({ maxAliasCount: -1 });
  } catch {
    return undefined;
  }
}

/** Whether two values of YAML are equal. An undefined member counts as absent. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return Object.is(a, b);
  const keys = Object.keys({ ...a, ...b });
  return (
    Array.isArray(a) === Array.isArray(b) && keys.every((key) => isEqual(Reflect.get(a, key), Reflect.get(b, key)))
  );
}

const withLineEnds = (lines: string, like: string): string =>
  like.includes("\r\n") ? lines.replaceAll("\n", "\r\n") : lines;
const lineStart = (text: string, offset: number): number => text.slice(0, offset).lastIndexOf("\n") + 1;
const lineEnd = (text: string, offset: number): number => offset + text.slice(offset).search(/\r?\n|$/u);
const findEntry = ({ items }: YAMLMap.Parsed, name: string): Entry | undefined =>
  items.find(({ key }) => isScalar(key) && key.source === name);

/** The end of a node's last character. The range of a block also covers the comments after it. */
function endOf(text: string, node: ParsedNode): number {
  if (isMap(node) && !node.flow) return entryEnd(text, node.items.at(-1)!);
  if (isSeq(node) && !node.flow) return endOf(text, node.items.at(-1) as ParsedNode);
  return text.slice(0, node.range[1]).trimEnd().length;
}

const isEmpty = (node: ParsedNode | null): boolean => node === null || node.range[0] === node.range[1];
const afterColon = (text: string, { key }: Entry): number =>
  key.range[1] + (/^ *:/u.exec(text.slice(key.range[1]))?.[0].length ?? 0);
const entryEnd = (text: string, entry: Entry): number =>
  isEmpty(entry.value) ? afterColon(text, entry) : endOf(text, entry.value!);

/** The first edit inside a node that brings it closer to its new data; `undefined` if it must be replaced as a whole. */
function findEdit(text: string, node: ParsedNode | null, from: unknown, to: unknown): Edit | undefined {
  if (isMap(node) && isSettings(from) && isSettings(to)) return editMapping(text, node, from, to);
  if (!isSeq(node) || !Array.isArray(from)) return undefined;
  const items = node.items as ParsedNode[];
  if (isSettings(to) && !node.flow && isEqual(from, Object.keys(to))) {
    // A list of names becomes a mapping line by line, which keeps the comments between them.
    const lines = items.map(({ range }, i) => {
      const before = text.slice(items[i - 1]?.range[1] ?? node.range[0], range[0]);
      return `${before.replace(/-( *)$/u, " $1")}${toFlow(from[i])}: ${toFlow(to[from[i]])}`;
    });
    return [node.range[0], items.at(-1)!.range[1], lines.join("").replaceAll("\r", "")];
  }
  if (!Array.isArray(to) || to.length !== from.length) return undefined;
  const i = from.findIndex((item, at) => !isEqual(item, to[at]));
  return findEdit(text, items[i], from[i], to[i]) ?? [items[i].range[0], endOf(text, items[i]), toFlow(to[i])];
}

function editMapping(text: string, map: YAMLMap.Parsed, from: FreeSettings, to: FreeSettings): Edit | undefined {
  // New keys come first, so that a block never becomes empty on the way.
  const name = Object.keys({ ...to, ...from }).find((key) => !isEqual(from[key], to[key]))!;
  const entry = findEntry(map, name);
  if (entry === undefined) return to[name] === undefined ? undefined : addEntry(text, map, name, to[name]);
  if (to[name] === undefined) return removeEntry(text, map, entry);
  const { key, value } = entry;
  const inner = findEdit(text, value, from[name], to[name]);
  if (inner !== undefined) return inner;
  const isBlock = (isMap(value) || isSeq(value)) && !value.flow;
  if (isBlock || isEmpty(value)) return [key.range[1], entryEnd(text, entry), `: ${toFlow(to[name])}`];
  return [value!.range[0], entryEnd(text, entry), toFlow(to[name])];
}

function addEntry(text: string, map: YAMLMap.Parsed, name: string, value: unknown): Edit | undefined {
  const last = map.items.at(-1);
  if (last === undefined) return undefined;
  const added = `${toFlow(name)}: ${toFlow(value)}`;
  const end = entryEnd(text, last);
  if (map.flow) return [end, end, `${isEmpty(last.value) ? " " : ""}, ${added}`];
  const indent = " ".repeat(last.key.range[0] - lineStart(text, last.key.range[0]));
  return [lineEnd(text, end), lineEnd(text, end), `\n${indent}${added}`];
}

function removeEntry(text: string, { items, flow }: YAMLMap.Parsed, entry: Entry): Edit | undefined {
  const i = items.indexOf(entry);
  const [start] = entry.key.range;
  const end = entryEnd(text, entry);
  if (items.length === 1) return undefined;
  if (i === 0 && (flow || text.slice(lineStart(text, start), start).trim() !== ""))
    return [start, items[1].key.range[0], ""];
  if (flow) return [entryEnd(text, items[i - 1]), end, ""];
  const next = text.indexOf("\n", end) + 1;
  return [lineStart(text, start), next === 0 ? text.length : next, ""];
}
