/** Finds the line and column of a setting in a YAML document. */

import { isAlias, isMap, isScalar, isSeq, type Node, type Pair, type YAMLMap } from "yaml";
import { nodeOffset, type ParsedYaml } from "../scenario/parse-yaml.ts";
import type { SettingPath } from "../scenario/value-error.ts";

export interface YamlLocation {
  readonly line: number;
  readonly column: number;
  /** Whether the whole path exists in the document. */
  readonly isExact: boolean;
  /** Source text of a scalar value. */
  readonly source: string | undefined;
}

/** Locates settings by path. A missing setting is located at its nearest ancestor. */
export class YamlLocator {
  readonly #yaml: ParsedYaml;
  readonly #pairs = new WeakMap<YAMLMap, Map<string, Pair>>();

  constructor(yaml: ParsedYaml) {
    this.#yaml = yaml;
  }

  /** Locates a setting's value or key. */
  locate(path: SettingPath, about: "key" | "value" = "value"): YamlLocation {
    let node = this.#resolved(this.#yaml.document.contents);
    let offset = 0;
    for (const [index, step] of path.entries()) {
      const [key, value] = this.#step(node, step);
      if (key === undefined && value === undefined) return this.#locationAt(offset, false, undefined);
      const isKeyMeant = about === "key" && index === path.length - 1;
      node = this.#resolved(value);
      const isWritten = isScalar(node) ? node.value !== null : node !== undefined;
      const shown = key === undefined || (isWritten && index === path.length - 1 && !isKeyMeant) ? value : key;
      offset = nodeOffset(shown) ?? offset;
    }
    return this.#locationAt(offset, true, isScalar(node) ? node.source : undefined);
  }

  /** Finds the setting whose key or value begins at a position. Its path is empty if there is none. */
  findAt(line: number, column: number): { readonly path: SettingPath; readonly about: "key" | "value" } {
    const isAt = (node: unknown): boolean => {
      const position = this.#yaml.lines.linePos(nodeOffset(node) ?? -1);
      return position.line === line && position.col === column;
    };
    const search = (node: unknown, path: SettingPath): ReturnType<YamlLocator["findAt"]> | undefined => {
      const pairs = isMap(node) ? node.items : isSeq(node) ? node.items.map((value) => ({ key: null, value })) : [];
      for (const [index, { key, value }] of pairs.entries()) {
        const name = isScalar(key) ? key : path.join() === "protocols" && isScalar(value) ? value : undefined;
        const inner = [...path, name === undefined ? index : String(name.value)];
        if (key !== null && isAt(key)) return { path: inner, about: "key" };
        const found = search(value, inner);
        if (found !== undefined) return found;
        if (isAt(value)) return { path: inner, about: "value" };
      }
    };
    return search(this.#yaml.document.contents, []) ?? { path: [], about: "value" };
  }

  #step(node: Node | undefined, step: string | number): readonly [key: unknown, value: unknown] {
    if (isSeq(node)) {
      // A list of protocols is short for a mapping with its entries as keys.
      const named = node.items.find((item) => typeof step === "string" && isScalar(item) && item.value === step);
      return [undefined, node.items[Number(step)] ?? named];
    }
    if (!isMap(node)) return [undefined, undefined];
    let pairs = this.#pairs.get(node);
    if (pairs === undefined) {
      pairs = new Map(node.items.map((pair: Pair) => [String(isScalar(pair.key) ? pair.key.value : ""), pair]));
      this.#pairs.set(node, pairs);
    }
    const pair = pairs.get(String(step));
    return [pair?.key, pair?.value];
  }

  #resolved(node: unknown): Node | undefined {
    return (isAlias(node) ? node.resolve(this.#yaml.document) : (node as Node | null)) ?? undefined;
  }

  #locationAt(offset: number, isExact: boolean, source: string | undefined): YamlLocation {
    const { line, col } = this.#yaml.lines.linePos(offset);
    return { line: Math.max(1, line), column: Math.max(1, col), isExact, source };
  }
}
