/** Finds the imports of a file, and those that break the rules. */

import { resolveFrom } from "../../src/tools/project.ts";
import { ADDON_NEEDS, ENTERED_BY_INDEX, MAY_IMPORT } from "./parts.ts";
import { type Token, tokenise } from "./tokens.ts";

export interface Import {
  readonly specifier: string;
  readonly line: number;
  /** `import type …`: nothing of it is left when the program runs. */
  readonly typeOnly: boolean;
  /** `import(…)`: the file loads when the call runs. */
  readonly isLazy: boolean;
}

/** By source text: several rules ask about every file, and tokenising is most of their time. */
const scanned = new Map<string, { readonly imports: readonly Import[]; readonly paths: readonly string[] }>();

function scan(source: string) {
  if (!scanned.has(source)) {
    const tokens = tokenise(source);
    const paths = tokens.filter(({ kind, text }) => kind === "string" && /^\.\.?\/.*\.(ts|mjs)$/.test(text));
    scanned.set(source, { imports: importsAmong(tokens), paths: paths.map(({ text }) => text) });
  }
  return scanned.get(source)!;
}

/** The imports (and re-exports) of a source text. */
export function importsOf(source: string): readonly Import[] {
  return scan(source).imports;
}

function importsAmong(tokens: readonly Token[]): readonly Import[] {
  const found: Import[] = [];
  let typeOnly = false;
  tokens.forEach((token, i) => {
    const before = tokens[i - 1]?.text;
    if (token.text === "import" || token.text === "export") typeOnly = tokens[i + 1]?.text === "type";
    if (token.kind !== "string") return;
    const isLazy = before === "(" && tokens[i - 2]?.text === "import";
    if (isLazy || before === "from" || before === "import")
      found.push({ specifier: token.text, line: token.line, typeOnly: typeOnly && !isLazy, isLazy });
  });
  return found;
}

/** Files of the project that a text names: what it imports, and code that it starts by its path (workers, children). */
export function filesNamedBy(path: string, source: string): readonly string[] {
  return scan(source).paths.map((named) => resolveFrom(path, named));
}

/** Simulated code: the same on every machine. */
export const DETERMINISTIC = ["sim/", "models/", "src/addons/*/models/", "src/addons/*/net/", "src/addons/*/protocol/"];

const addonOf = (path: string) => /^(?:src|test)\/addons\/([^/]+)\//.exec(path)?.[1];
const featureOf = (path: string) => /^src\/features\/([^/]+)\//.exec(path)?.[1];
const isToolOrTest = (path: string) => /^(src\/tools|test)\//.test(path) || path === "vitest.config.ts";

/** The files that join add-ons to the core, one for each layer, and what each may import of an add-on. */
const ADDON_ENTRIES: { readonly [path: string]: string } = {
  "src/addons/list.ts": "src/addons/*/index.ts",
  "src/addons/queue-client.ts": "src/addons/queue/coordinator.ts",
  "src/addons/report-simulator.ts": "src/addons/browser/embed/page-simulator.ts",
  "src/addons/commands.ts": "src/addons/*/cli/",
  "src/index.ts": "src/addons/*/index.ts",
};

/** Whether a path lies in a part, where `*` stands for any add-on. */
const isIn = (path: string, part: string) => path.startsWith(part.replace("*", addonOf(path) ?? "*"));

/** Packages that reach outside, or schedule: not for simulated code. */
const REACHES_OUTSIDE = /^(node:(?!(zlib|buffer)$)|effect($|\/)|@effect\/)/;

export function isDeterministic(path: string): boolean {
  return DETERMINISTIC.some((part) => isIn(path, part));
}

/** Declarations of metrics. Reports read them as they are, so that they bring nothing along. */
const DECLARED = "src/run/metrics/declared/";
/** What those declarations may import to compute their values. */
const ARITHMETIC = ["models/base/units.ts", "models/base/sums.ts"];
const METRICS = [
  "src/run/metrics/headings.ts",
  "src/run/metrics/quotient-unit.ts",
  "src/run/metrics/catalogue.ts",
  "src/run/metrics/metric-columns.ts",
  "src/run/metrics/metric-value.ts",
  "src/run/metrics/registry.ts",
];

/**
 * Whoever looks into a radio's folder from outside: its line in the catalogue, tools and tests, and the count of
 * strobes, which are IEEE 802.15.4's alone.
 */
const OPEN_RADIOS = ["sim/radio/catalogue.ts", "src/tools/", "src/run/recorders/traffic-counters.ts", "test/"];

function isShut(path: string, target: string): boolean {
  const folder = /^sim\/radio\/[^/]+\//.exec(target)?.[0];
  return folder !== undefined && ![folder, ...OPEN_RADIOS].some((part) => path.startsWith(part));
}

/** Add-ons are open to their lists and the library only, and features to each other through their `index.ts`. */
function bypassesEntry(path: string, target: string): boolean {
  const closed = ENTERED_BY_INDEX.find((folder) => target.startsWith(folder) && !path.startsWith(folder));
  if (closed !== undefined) return !path.startsWith("test/") && target !== `${closed}index.ts`;
  const [addon, feature] = [addonOf(target), featureOf(target)];
  if (feature !== undefined && (featureOf(path) ?? feature) !== feature)
    return target !== `src/features/${feature}/index.ts`;
  if (addon === undefined || addon === addonOf(path) || isToolOrTest(path)) return false;
  if (path in ADDON_ENTRIES) return !isIn(target, ADDON_ENTRIES[path]);
  return !ADDON_NEEDS[addonOf(path) ?? ""]?.includes(target);
}

/** Each feature as one file that imports the entries of those that it uses. */
export function featureGraph(files: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const graph = new Map<string, string>();
  for (const [path, source] of files) {
    const feature = featureOf(path);
    if (feature === undefined) continue;
    const used = filesNamedBy(path, source).flatMap((target) => featureOf(target) ?? []);
    const imports = used.filter((other) => other !== feature).map((other) => `import "./${other}.ts";`);
    graph.set(`${feature}.ts`, (graph.get(`${feature}.ts`) ?? "") + imports.join(""));
  }
  return graph;
}

function partOf(path: string): string | undefined {
  return Object.keys(MAY_IMPORT)
    .filter((part) => isIn(path, part))
    .sort((a, b) => b.length - a.length)[0];
}

/** Imports of a file that the house does not allow, each as a sentence. */
export function forbiddenImports(path: string, source: string): readonly string[] {
  const part = partOf(path);
  if (part === undefined) return [`${path} belongs to no part of the house: see MAY_IMPORT`];
  return importsOf(source).flatMap(({ specifier, line, typeOnly }) => {
    const where = `${path}:${line}`;
    if (!specifier.startsWith(".")) {
      if (isDeterministic(path) && REACHES_OUTSIDE.test(specifier)) {
        return [`${where} ${part} is simulated code and may not import ${specifier}`];
      }
      if (specifier === "seedrandom" && !/^(test|src\/tools)\//.test(path) && path !== "models/base/random.ts") {
        return [`${where} draws come from models/base/random.ts, not from ${specifier}`];
      }
      return [];
    }
    const target = resolveFrom(path, specifier);
    if (target.startsWith("src/tools/") && !isToolOrTest(path))
      return [`${where} only tools and tests may import ${target}`];
    // A page's replacement is declared with the type of its original, wherever that is.
    if (typeOnly && path.startsWith("src/addons/browser/platform/substitutes/")) return [];
    // The engine, and pages, know no protocol.
    const isHidden = ["sim/", "src/addons/browser/page/"].includes(part) && target.startsWith("sim/protocol/");
    if (isHidden || !MAY_IMPORT[part]!.some((allowed) => isIn(target, allowed))) {
      return [`${where} ${part} may not import ${target}`];
    }
    if (bypassesEntry(path, target)) return [`${where} must not import ${target}, which is not an entry open to it`];
    if (isShut(path, target))
      return [`${where} a radio answers by its object in sim/radio/catalogue.ts, not by ${target}`];
    if (path.startsWith(DECLARED) && !typeOnly && !ARITHMETIC.includes(target) && !target.startsWith(DECLARED)) {
      return [`${where} metrics are declared as data, which reports read: import type`];
    }
    const isKnown =
      !target.startsWith("src/run/") || ["src/run/statistics/", ...METRICS].some((one) => target.startsWith(one));
    if (part === "src/views/" && !isKnown && !typeOnly) {
      return [`${where} views use only the types of a run: import type`];
    }
    return [];
  });
}

/** Files that nothing reaches from the entries. */
export function unreachable(files: ReadonlyMap<string, string>, entries: readonly string[]): readonly string[] {
  const reached = new Set<string>();
  const visit = (path: string): void => {
    const source = files.get(path);
    if (source === undefined || reached.has(path)) return;
    reached.add(path);
    for (const next of filesNamedBy(path, source)) visit(next);
  };
  entries.forEach(visit);
  return [...files.keys()].filter((path) => !reached.has(path));
}

/** The files that load with an entry. Lazy imports and imports of types do not count. */
export function loadedWith(files: ReadonlyMap<string, string>, entry: string): readonly string[] {
  const loaded = new Set([entry]);
  for (const path of loaded)
    for (const { specifier, typeOnly, isLazy } of importsOf(files.get(path) ?? ""))
      if (specifier.startsWith(".") && !typeOnly && !isLazy) loaded.add(resolveFrom(path, specifier));
  return [...loaded];
}

/** Files in an import cycle. Lazy imports and imports of types count. */
export function circular(files: ReadonlyMap<string, string>): readonly string[] {
  const imports = new Map(
    Array.from(files, ([path, source]) => {
      const named = importsOf(source).filter(({ specifier }) => specifier.startsWith("."));
      return [path, new Set(named.map(({ specifier }) => resolveFrom(path, specifier)))];
    }),
  );
  // A file is in no cycle if it imports none of the remaining files, or none of them imports it.
  for (let before = -1; before !== imports.size;) {
    before = imports.size;
    const imported = new Set(Array.from(imports.values(), (targets) => [...targets]).flat());
    for (const [path, targets] of imports)
      if (!imported.has(path) || ![...targets].some((target) => imports.has(target))) imports.delete(path);
  }
  return [...imports.keys()];
}
