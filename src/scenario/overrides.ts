/** Parses and applies the overrides `--set path=value` and `--seed`. */

import { parseYaml } from "./parse-yaml.ts";
import { problemAt, type ScenarioProblem } from "./problem.ts";
import { isSettings } from "./shape.ts";
import { expandShortForm } from "./short-forms.ts";
import { shortEncoderPath } from "./trained-encoders.ts";
import { describeValue, type InvalidSetting, type SettingPath } from "./value-error.ts";

/** A parsed override, with its name for messages. */
export interface Override {
  readonly place: string;
  readonly path: SettingPath;
  readonly value: unknown;
  /** It comes from the file's own `sweep`, so its file names are relative to that file. */
  readonly isInFile?: boolean;
  /** Where the file has it, if it is a setting of a variant. */
  readonly source?: SettingPath;
}

export interface ParsedOverrides {
  readonly ok: boolean;
  readonly overrides: readonly Override[];
  readonly problems: ScenarioProblem[];
}

/** The deepest real setting is at 7. */
const MAX_PATH_DEPTH = 16;
const PATH_PATTERN = /^[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+|\[\d{1,6}\])*$/u;

/** Parses `path=value` texts, with values in YAML, and a seed. */
export function readOverrides(assignments: readonly string[], seed: string | undefined): ParsedOverrides {
  const overrides: Override[] = [];
  const problems: ScenarioProblem[] = [];
  for (const assignment of assignments) {
    const parsed = readAssignment(assignment);
    if ("place" in parsed) overrides.push(parsed);
    else problems.push(...parsed);
  }
  if (seed !== undefined) overrides.push({ place: `--seed ${seed === "" ? '""' : seed}`, path: ["seed"], value: seed });
  return { ok: problems.length === 0, overrides, problems };
}

/**
 * Applies an override in place, creating mappings and expanding short forms along the path. `null` removes a setting, except under
 * `protocols`, where it selects a protocol's defaults.
 * @returns an error if the path is blocked
 */
export function applyOverride(root: object, { place, path, value }: Override): InvalidSetting | undefined {
  let target: unknown = root;
  for (const [index, key] of path.entries()) {
    const isLast = index === path.length - 1;
    if (Array.isArray(target)) {
      // Errors and file references name the long form of a list of encoders, which must therefore also address the short one.
      const short = shortEncoderPath(path);
      if (key === "of" && short.length < path.length) return applyOverride(root, { place, path: short, value });
      if (!(Number(key) < target.length)) {
        return { path: path.slice(0, index + 1), about: "value", found: "nothing", expected: "an entry of the list" };
      }
    } else if (!isSettings(target)) {
      const parent = path.slice(0, index);
      const hint = `set ${parent.join(".")} as a whole: --set "${parent.join(".")}={…}"`;
      const expected = "settings, to set one of them";
      return { path: parent, about: "value", found: describeValue(target), expected, hint };
    }
    const container = target as { [key: string]: unknown };
    const isProtocol = path.length === 2 && path[0] === "protocols";
    if (isLast && value === null && !isProtocol && !Array.isArray(container)) delete container[key];
    else if (isLast) container[key] = value;
    else if (!Object.hasOwn(container, key) || container[key] === null) container[key] = {};
    else container[key] = expandShortForm(path.slice(0, index + 1), container[key]);
    target = container[key];
  }
  return undefined;
}

/** Returns the last override that set this path or an ancestor. */
export function findOverrideOf(overrides: readonly Override[], path: SettingPath): Override | undefined {
  const short = shortEncoderPath(path);
  return overrides.findLast((override) => startsWith(path, override.path) || startsWith(short, override.path));
}

/** Returns the last override that set this path or a descendant. */
export function findOverrideWithin(overrides: readonly Override[], path: SettingPath): Override | undefined {
  return overrides.findLast((override) => startsWith(override.path, path));
}

/**
 * Returns a hint if an override changed a section's `kind`, but left the old kind's settings or lacks the new kind's.
 * @param isMissing whether the setting at the path is absent
 */
export function staleKindHint(
  overrides: readonly Override[],
  path: SettingPath,
  isMissing: boolean,
): string | undefined {
  if (findOverrideOf(overrides, path) !== undefined) return undefined;
  const changed = overrides.findLast(({ path: set }) => set.at(-1) === "kind" && startsWith(path, set.slice(0, -1)));
  if (changed === undefined) return undefined;
  const part = changed.path.slice(0, -1).join(".");
  const kind = String(changed.value);
  const whole = `{ kind: ${kind}${isMissing ? `, ${path[changed.path.length - 1]}: …` : ""} }`;
  if (changed.isInFile) return `each kind has its own settings, so sweep whole values: ${part}: [${whole}, …]`;
  if (isMissing) return `give the kind with its settings: --set "${part}=${whole}"`;
  return `--set ${part}=${kind} selects that kind and drops the previous kind's settings`;
}

function startsWith(path: SettingPath, start: SettingPath): boolean {
  return start.length <= path.length && start.every((key, index) => String(key) === String(path[index]));
}

function readAssignment(assignment: string): Override | ScenarioProblem[] {
  const label = `--set ${assignment}`;
  const equals = assignment.indexOf("=");
  const path = assignment.slice(0, Math.max(0, equals)).trim();
  const problem = (found: string, expected: string): ScenarioProblem[] => [
    problemAt({ file: label, line: undefined, column: undefined }, [], { expected }, found),
  ];
  if (equals === -1) return problem(describeValue(assignment), "path=value, such as nodes.count=10");
  if (!PATH_PATTERN.test(path) || path.includes("__proto__")) {
    return problem(`the path ${describeValue(path)}`, "names joined by dots, such as nodes.count");
  }
  const text = assignment.slice(equals + 1);
  const steps = path.split(/[.[]/u).map((step) => (step.endsWith("]") ? Number(step.slice(0, -1)) : step));
  if (steps.length > MAX_PATH_DEPTH) return problem("a path this long", `at most ${MAX_PATH_DEPTH} names`);
  if (text.trim() === "") return { place: label, path: steps, value: null };
  const plain = parseYaml(text, label);
  if (plain.ok) {
    // As in a file, a numeric seed is taken as written.
    const isSeed = path === "seed" && typeof plain.value === "number";
    return { place: label, path: steps, value: isSeed ? text.trim() : plain.value };
  }
  return plain.problems.map((problem) => ({ ...problem, line: undefined, column: undefined, path }));
}

/** Splits a valid path, such as `faults[0].at`, into its keys. */
export function splitPath(path: string): SettingPath {
  return readOverrides([`${path}=0`], undefined).overrides[0].path;
}
