/**
 * Resolves `include: FILE` by writing the fragment's sections into the scenario's text. Overrides, cache keys, result folders and pages
 * then see one self-contained scenario.
 */

import { dirname, isAbsolute, join, sep } from "node:path";
import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import { isMap, isScalar, type ParsedNode } from "yaml";
import { SettingsDecoder } from "../scenario/decode.ts";
import { type FreeSettings, scenarioDescription } from "../scenario/description.ts";
import { collectFiles, withFilePaths } from "../scenario/file-references.ts";
import { problemAt, type ScenarioProblem } from "../scenario/problem.ts";
import type { Settings } from "../scenario/resolved.ts";
import { isSettings } from "../scenario/shape.ts";
import { expandScenario } from "../scenario/short-forms.ts";
import { parseRespelt } from "./respell.ts";
import { YamlLocator } from "./yaml-locator.ts";

const SECTIONS = ["channel", "topology"] as const;

/**
 * Returns the scenario with its fragment written out, or the problems. Its own lines keep their numbers.
 * @returns `undefined` if it includes nothing; the loader reports invalid YAML
 */
export function inlineFragment(
  input: string | Uint8Array,
  file: string,
  read: (path: string) => { readonly bytes: Uint8Array } | { readonly reason: string },
): string | ScenarioProblem[] | undefined {
  // Saves parsing twice. A quoted key may have escapes.
  if (!/include|\\/i.test(typeof input === "string" ? input : legacyHookDecode(input))) return undefined;
  const yaml = parseRespelt(input, file);
  if (!yaml.ok || !isSettings(yaml.value) || typeof yaml.value.include !== "string") return undefined;
  const root = yaml.value;
  const include = yaml.value.include;
  const map = yaml.document.contents;
  const problem = (key: string, found: string, expected: string, hint?: string) => {
    const location = { file, ...new YamlLocator(yaml).locate([key], "key") };
    return [problemAt(location, [key], { expected, ...(hint && { hint }) }, found)];
  };
  const path = isAbsolute(include) ? include : join(dirname(file), include);
  const content = read(path);
  if ("reason" in content) return problem("include", `${path} (${content.reason})`, "a readable file");
  const sections = parseFragment(content.bytes, path, dirname(include).replaceAll("\\", "/"));
  if (Array.isArray(sections)) return sections;
  const twice = Object.keys(sections).find((name) => Object.hasOwn(root, name));
  if (twice !== undefined)
    return problem(
      twice,
      `a section that ${include} has too`,
      "it in one file",
      "move these settings there, or use --set",
    );
  const pair =
    isMap<ParsedNode, ParsedNode>(map) && map.items.find(({ key }) => isScalar(key) && key.value === "include");
  if (!pair) return undefined;
  const before = yaml.text.slice(0, pair.key.range[0]);
  const after = yaml.text.slice(pair.value!.range[1]);
  const [first, second] = Object.entries(sections).map(([name, section]) => `${name}: ${JSON.stringify(section)}`);
  if (second === undefined) return `${before}${first}${after}`;
  if (map.flow) return `${before}${first}, ${second}${after}`;
  const indent = before.slice(before.lastIndexOf("\n") + 1);
  return `${before}${first}${after.replace(/\n\.\.\.\s*$/u, "")}\n${indent}${second}\n`;
}

/** Validates a fragment, so that problems name its own lines, and makes its paths relative to the scenario. */
function parseFragment(bytes: Uint8Array, file: string, directory: string): FreeSettings | ScenarioProblem[] {
  const yaml = parseRespelt(bytes, file);
  if (!yaml.ok) return yaml.problems;
  const written = isSettings(yaml.value) ? yaml.value : {};
  const names = SECTIONS.filter((name) => Object.hasOwn(written, name));
  if (names.length === 0 || names.length < Object.keys(written).length) {
    const expected = "a fragment with the sections channel, topology or both";
    return [
      problemAt({ file, line: 1, column: 1 }, [], { expected }, Object.keys(written).join(", ") || "no settings"),
    ];
  }
  const expanded = structuredClone(written);
  const decoder = new SettingsDecoder();
  const locator = new YamlLocator(yaml);
  expandScenario(expanded);
  const decoded = names.map((name) => [
    name,
    // The ideal channel is the one without settings.
    decoder.decode(scenarioDescription.settings[name], name in expanded ? expanded[name] : {}, [name]),
  ]);
  if (decoder.errors.length > 0)
    return decoder.errors.map((error) => {
      const { line, column, source } = locator.locate(error.path, error.about);
      return problemAt({ file, line, column }, error.path, error, source ?? "other settings");
    });
  const files = collectFiles({ ...Object.fromEntries(decoded), protocols: {} } as Settings, directory);
  const relative = files.filter((file) => !isAbsolute(file.written));
  return withFilePaths(
    written,
    relative.map(({ path, written }) => ({ path, place: join(directory, written).split(sep).join("/") })),
  );
}
