import { isAlias, isMap, isScalar, isSeq, type Node, type Pair } from "yaml";
import type { ScenarioProblem } from "./problem.ts";
import { MAXIMUM_DEPTH, MAXIMUM_PROBLEMS, nodeOffset, nestingProblem, type ParsedYaml, yamlProblem } from "./yaml-text.ts";

/** Stops a “billion laughs” file; no real scenario needs a tenth of this. */
const MAXIMUM_ALIASED_VALUES = 10_000;

/** Plain data in which no mapping or list is shared. */
export type PlainResult =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly problems: ScenarioProblem[] };

/** Converts a document to plain data, expanding aliases. Rejects duplicate or invalid keys, and dangling or excessive aliases. */
export function toPlainData(yaml: ParsedYaml, file: string): PlainResult {
  const reader = new PlainReader(yaml, file);
  const value = reader.read(yaml.document.contents, 0, false);
  return reader.problems.length === 0 ? { ok: true, value } : { ok: false, problems: reader.problems };
}

class PlainReader {
  readonly problems: ScenarioProblem[] = [];
  readonly #yaml: ParsedYaml;
  readonly #file: string;
  readonly #anchors = new Map<string, Node>();
  #aliased = 0;

  constructor(yaml: ParsedYaml, file: string) {
    this.#yaml = yaml;
    this.#file = file;
  }

  read(node: unknown, depth: number, isAliased: boolean): unknown {
    if (depth > MAXIMUM_DEPTH) {
      this.#add(nestingProblem(this.#file, this.#yaml.lines, nodeOffset(node) ?? 0));
      return null;
    }
    if (isAliased && ++this.#aliased > MAXIMUM_ALIASED_VALUES) {
      if (this.#aliased === MAXIMUM_ALIASED_VALUES + 1) {
        this.#problem(node, "aliases that repeat very many values", `at most ${MAXIMUM_ALIASED_VALUES} of them`);
      }
      return null;
    }
    if (isAlias(node)) return this.#readAlias(node.source, node, depth);
    if (isScalar(node)) return this.#anchored(node, () => node.value);
    if (isSeq(node)) return this.#anchored(node, () => node.items.map((item) => this.read(item, depth + 1, isAliased)));
    if (isMap(node)) return this.#anchored(node, () => this.#readMap(node.items as Pair[], depth, isAliased));
    return null;
  }

  #readAlias(name: string, node: Node, depth: number): unknown {
    const target = this.#anchors.get(name);
    if (target !== undefined) return this.read(target, depth + 1, true);
    this.#problem(node, `the alias *${name}`, `an anchor &${name} before it`);
    return null;
  }

  #anchored<T>(node: Node & { anchor?: string }, value: () => T): T {
    const read = value();
    if (node.anchor !== undefined) this.#anchors.set(node.anchor, node); // registered last, which rules out cycles
    return read;
  }

  #readMap(items: readonly Pair[], depth: number, isAliased: boolean): object {
    const entries = new Map<string, unknown>();
    for (const { key, value } of items) {
      const name = isScalar(key) && typeof key.value === "string" ? key.value : undefined;
      if (name === undefined || name === "" || name === "__proto__") {
        this.#problem(key, "a key that names no setting", "the name of a setting");
      } else if (entries.has(name)) {
        this.#problem(key, `the key ${name} a second time`, "each key once");
      } else {
        entries.set(name, this.read(value, depth + 1, isAliased));
      }
    }
    return Object.fromEntries(entries);
  }

  #problem(node: unknown, found: string, expected: string): void {
    this.#add(yamlProblem(this.#file, this.#yaml.lines, nodeOffset(node) ?? 0, { found, expected }));
  }

  #add(problem: ScenarioProblem): void {
    if (this.problems.length < MAXIMUM_PROBLEMS) this.problems.push(problem);
  }
}
