/** Parses and validates scenario text with overrides, returning a frozen scenario or all its problems. */

import { dirname, resolve } from "node:path";
import { BoundedCache } from "../../models/base/bounded-cache.ts";
import { shellCommand } from "../../models/base/shell-command.ts";
import { sha256Hex } from "../run/store/sha256.ts";
import { findCustomKindUses } from "../scenario/custom-modules.ts";
import { SettingsDecoder } from "../scenario/decode.ts";
import { CHANNEL_KEYS } from "../scenario/describe-channel.ts";
import type { DecodedScenario, FreeSettings, MutableSettings } from "../scenario/description.ts";
import { encodeScenario } from "../scenario/encode.ts";
import { rebaseFiles } from "../scenario/file-references.ts";
import { type RebaseFiles, resolveNetworkOverrides, takeNetworkOverrides } from "../scenario/network-overrides.ts";
import {
  findOverrideOf,
  findOverrideWithin,
  type Override,
  type ParsedOverrides,
  readOverrides,
  staleKindHint,
} from "../scenario/overrides.ts";
import { resolveOwnDimensions, takeOwnDimensions } from "../scenario/own-dimensions.ts";
import { MAXIMUM_PROBLEMS } from "../scenario/parse-yaml.ts";
import {
  formatProblem,
  type ProblemLocation,
  problemAt,
  type ScenarioProblem,
  sortProblems,
} from "../scenario/problem.ts";
import { checkTitles, withoutTitles } from "../scenario/protocol-titles.ts";
import { deepFreeze, type Scenario, type Settings, type TopologySettings } from "../scenario/resolved.ts";
import { isSettings, valueAt } from "../scenario/shape.ts";
import { hasWindows } from "../scenario/short-forms.ts";
import { nameModels, shortEncoderPath } from "../scenario/trained-encoders.ts";
import { describeValue, type InvalidSetting, type SettingPath } from "../scenario/value-error.ts";
import { joinAlike, withLines } from "./answers.ts";
import {
  checkSettings,
  checkStoredOnly,
  checkStructure,
  checkUnits,
  parseEpochMs,
  reportIncompatibleEncoders,
} from "./cross-checks.ts";
import { draftScenario } from "./draft.ts";
import type { ReadFile } from "./input-files.ts";
import { definesNames, parseRespelt, respellOverride } from "./respell.ts";
import { withPlaces } from "./setting-places.ts";
import { type Question, toRefusal } from "./site.ts";
import { applyOverrides } from "./variants.ts";
import { YamlLocator } from "./yaml-locator.ts";

const LOG_EXTENSION = /\.(csv|tsv)$/i;

/** More than the number of values in most sweeps. */
const MAX_CACHED_OVERRIDES = 1024;

export interface LoadOptions {
  /** Path shown in messages. Its directory is the base of relative file names. */
  readonly file: string;
  /** `path=value` overrides, applied in order. Their file names are relative to the working directory. */
  readonly set?: readonly string[];
  /** Replaces the scenario's seed. */
  readonly seed?: string;
  /** Reads the logs and other files of the site, which the rules need. Only code that loads nothing may omit it. */
  readonly read?: ReadFile | undefined;
  /** Default: the process's. */
  readonly workingDirectory?: string;
}

/** A scenario, or all its problems in source order. */
export type LoadResult =
  | { readonly ok: true; readonly scenario: Scenario }
  | { readonly ok: false; readonly problems: readonly ScenarioProblem[] };

/** The reader for a stored scenario, whose loading needs no file. */
export const withoutFiles: ReadFile = () => ({ reason: "no input files were given" });

/** YAML text, or plain data that the program made, which is not parsed and whose problems have no line. */
type ScenarioInput = string | Uint8Array | { readonly data: object };

/** Validates scenario text and fills in defaults. It reads files only through `options.read`. */
export function parseScenario(input: ScenarioInput, options: LoadOptions & { readonly read: ReadFile }): LoadResult {
  return new ScenarioLoader(input, options).load();
}

/**
 * Parses a scenario of the program's own, such as a published experiment. It states all that matters, so nothing is asked or derived.
 * @param set `path=value` overrides
 * @throws Error if it is invalid
 */
export function builtInScenario(text: string, set: readonly string[] = []): Scenario {
  const loaded = parseScenario(text, { file: "built-in.yaml", read: withoutFiles, set: [...set, "resolved=true"] });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return loaded.scenario;
}

/** Parses scenario text once, so that it can be loaded quickly with many different overrides. */
export class ScenarioLoader {
  readonly #options: LoadOptions;
  readonly #parsed: ReturnType<typeof parseText | typeof adoptData>;
  readonly #overrides = new BoundedCache<ParsedOverrides>(MAX_CACHED_OVERRIDES);
  readonly #spellings = new BoundedCache<string>(MAX_CACHED_OVERRIDES);
  /** An earlier result of `loadSeed` that other seeds can share. */
  #anySeed: Scenario | undefined;

  constructor(input: ScenarioInput, options: LoadOptions) {
    this.#options = options;
    this.#parsed =
      typeof input === "object" && "data" in input ? adoptData(input.data) : parseText(input, options.file);
  }

  /**
   * Like {@link parseScenario}, with further overrides.
   * @param set applied after those of the options
   * @param isInFile identifies overrides from the file itself, whose file names are relative to it
   */
  load(set: readonly string[] = [], seed = this.#options.seed, isInFile?: (text: string) => boolean): LoadResult {
    const { file, read = withoutFiles } = this.#options;
    const { overrides: given, problems } = this.#overridesOf(set, seed, isInFile);
    if (!this.#parsed.ok) return failure([...this.#parsed.problems, ...problems]);
    const { text, sha256, locator } = this.#parsed;
    const { root, overrides, blocked } = applyOverrides(this.#parsed.root, given);
    const workingDirectory = this.#options.workingDirectory ?? process.cwd();
    const directory = resolve(workingDirectory, dirname(file));
    const directoryOf = (path: SettingPath) => {
      const override = findOverrideOf(overrides, path);
      return override === undefined || override.isInFile ? directory : workingDirectory;
    };
    const own = this.#parsed.root;
    // Locating errors is slow, so their number is capped.
    const locate = (errors: readonly InvalidSetting[]): ScenarioProblem[] =>
      withLines(joinAlike(errors).slice(0, MAXIMUM_PROBLEMS), own).map(({ answers, ...error }, rank) => ({
        ...toProblem(error, root, { file, locator, overrides }),
        ...(answers && { question: { rank, answers } }),
      }));
    const rebase: RebaseFiles = (part, writtenAt) =>
      rebaseFiles(part, overrides, { workingDirectory, directory }, writtenAt);
    const { draft, errors: refused } = draftScenario(root, directoryOf, { directory, rebase, read });
    const { written, compared, derived, vectors } = draft;
    const [unasked, open] = [true, false].map((isSearched) =>
      draft.questions.filter((question) => (root.tune !== undefined && "untuned" in question) === isSearched),
    );
    const asked = open.map(toRefusal);
    // A row's own network and size are valid only when merged with the decoded scenario.
    const networkOverrides = takeNetworkOverrides(root);
    const ownDimensions = takeOwnDimensions(root);
    const decoder = new SettingsDecoder();
    const decoded = decoder.decodeScenario(root);
    if (refused.length > 0) {
      // The rules have not filled in what the rows lack, but an unknown key is an error in any case.
      const unknown = decoder.errors.filter(({ path, validKeys }) => path[0] === "protocols" && validKeys);
      return failure([...problems, ...locate([...blocked, ...refused, ...unknown, ...asked])]);
    }
    const invalid =
      decoder.errors.length > 0
        ? reportIncompatibleEncoders(root, decoder.errors)
        : [...checkSettings(decoded), ...checkUnits(decoded, decoder.pathsWithUnit), ...checkTitles(decoded)];
    const askedPaths = new Set(asked.map(({ path }) => path.join()));
    const isUnasked = ({ path }: InvalidSetting): boolean => !askedPaths.has(path.join());
    const errors = [
      ...blocked,
      ...checkStructure(root),
      ...checkStoredOnly(written),
      ...invalid.filter(isUnasked),
      ...asked,
    ];
    const all = problems.concat(locate(errors));
    if (all.length > 0) return failure(all);

    rebase(decoded);
    nameModels(decoded, hasWindows(root));
    const unsized = resolveOwnDimensions(ownDimensions, decoded);
    const locateWritten = (error: InvalidSetting) => toProblem(error, written, { file, locator, overrides });
    if (unsized.length > 0) return failure(unsized.map(locateWritten));
    const replacesProtocols = overrides.some(({ path }) => path.length === 1 && path[0] === "protocols");
    const { sensorUnit, percentDifference } = decoder;
    // With every default written out, nothing would be left to tune.
    const { tune, compare, resolved, ...untuned } = decoded;
    const readable: FreeSettings = { ...encodeScenario(untuned, sensorUnit), resolved: true };
    // The default path loss would be invalid beside a topology.
    if (decoded.topology !== undefined)
      for (const key of CHANNEL_KEYS) delete (readable[key] as MutableSettings | undefined)?.pathLoss;
    const { epoch, sweep, find, repeat, ...rest } = withoutTitles(untuned);
    const settings = { ...rest, epochMs: parseEpochMs(epoch), topology: withLatencyPair(decoded.topology) } as Settings;
    const scenario = {
      text,
      sha256,
      written,
      replacesProtocols,
      readable,
      settings,
      sensorUnit,
      ...(percentDifference && { percentDifference }),
      ...(compared && { compared }),
      derived,
      ...(vectors && { vectors }),
      sweep,
      ...(find && { find }),
      repeat,
      ...(tune && { tune, ...listUntuned(draft.placeholders, unasked) }),
    };
    const unmerged = resolveNetworkOverrides(networkOverrides, scenario, rebase).slice(0, MAXIMUM_PROBLEMS);
    if (unmerged.length > 0) return failure(unmerged.map(locateWritten));
    return { ok: true, scenario: deepFreeze(scenario) };
  }

  /** Like {@link load} without overrides. No setting depends on the seed, so further seeds are not validated again. */
  loadSeed(seed: string): LoadResult {
    if (this.#anySeed !== undefined && seed !== "") return { ok: true, scenario: withSeed(this.#anySeed, seed) };
    const loaded = this.load([], seed);
    // A user's module may have changed by the next call.
    if (loaded.ok && findCustomKindUses(loaded.scenario.settings, { withGuests: true }).length === 0)
      this.#anySeed = loaded.scenario;
    return loaded;
  }

  /** Returns overrides with their names in the one spelling. */
  respell(set: readonly string[]): readonly string[] {
    if (!this.#parsed.ok) return set;
    const { root } = this.#parsed;
    const defining = set.filter(definesNames);
    return set.map((text) =>
      this.#spellings.get([text, ...defining].join("\n"), () => respellOverride(text, root, defining)),
    );
  }

  /** Returns an unvalidated top-level section, with overrides applied. */
  rawSection(name: string): unknown {
    return this.raw()[name];
  }

  /** Returns the unvalidated scenario, with overrides applied. */
  raw(): FreeSettings {
    const { overrides } = this.#overridesOf([], this.#options.seed);
    return this.#parsed.ok ? applyOverrides(this.#parsed.root, overrides).root : {};
  }

  /** Finds where a setting was given: in the file or in an override. */
  originOf(path: SettingPath, about: InvalidSetting["about"] = "value"): SettingOrigin {
    const { file } = this.#options;
    const { overrides } = this.#overridesOf([], this.#options.seed);
    if (!this.#parsed.ok) return { file, line: 1, column: 1, source: undefined };
    return findOrigin({ path, about }, { file, locator: this.#parsed.locator, overrides });
  }

  #overridesOf(
    set: readonly string[],
    seed: string | undefined,
    isInFile: (text: string) => boolean = () => false,
  ): Pick<ParsedOverrides, "overrides" | "problems"> {
    const given = this.#options.set ?? [];
    const respelt = this.respell([...given, ...set]);
    const parseCached = (text: string) => this.#overrides.get(text, () => readOverrides([text], undefined));
    const base = respelt.slice(0, given.length).map(parseCached);
    const extra = set.map((text, i) => {
      const read = parseCached(respelt[given.length + i]);
      return isInFile(text)
        ? { ...read, overrides: read.overrides.map((override) => ({ ...override, isInFile: true })) }
        : read;
    });
    const read = [...base, ...extra, readOverrides([], seed)];
    return {
      overrides: read.flatMap((overrides) => overrides.overrides),
      problems: read.flatMap((overrides) => overrides.problems),
    };
  }
}

/** What has a value only until the search chooses one. A filter among those is a placeholder, of which a single run warns. */
function listUntuned(
  placeholders: readonly string[],
  questions: readonly Question[],
): Pick<Scenario, "placeholders" | "unasked"> {
  const all = questions.map(({ path, untuned }) => ({ path: path.join("."), value: untuned }));
  const filters = all.map(({ path }) => path).filter((path) => path.endsWith(".threshold"));
  return { placeholders: [...placeholders, ...filters], unasked: all.filter(({ path }) => !filters.includes(path)) };
}

function withSeed(scenario: Scenario, seed: string): Scenario {
  const reseed = <Form extends object>(form: Form): Form => Object.freeze({ ...form, seed });
  const { written, readable, settings } = scenario;
  return Object.freeze({
    ...scenario,
    written: reseed(written),
    readable: reseed(readable),
    settings: reseed(settings),
  });
}

function parseText(input: string | Uint8Array, file: string) {
  const yaml = parseRespelt(input, file);
  if (!yaml.ok) return yaml;
  const { text, value: root } = yaml;
  const locator = new YamlLocator(yaml);
  if (!isSettings(root)) {
    const { line, column } = locator.locate([]);
    const hint = LOG_EXTENSION.test(file)
      ? { hint: `For a log of readings, ${shellCommand("resonance init", file)} writes one.` }
      : {};
    const error = { expected: "a scenario: settings such as title, nodes, protocols", ...hint };
    return { ok: false as const, problems: [problemAt({ file, line, column }, [], error, describeValue(root))] };
  }
  // A numeric seed is taken as written: 1e3 is not 1000, and no digit is lost.
  if (typeof root.seed === "number")
    (root as MutableSettings).seed = locator.locate(["seed"]).source ?? String(root.seed);
  return { ok: true as const, text, sha256: sha256Hex(text), root, locator };
}

function adoptData(data: object) {
  const text = JSON.stringify(data);
  const root: MutableSettings = JSON.parse(text);
  if (typeof root.seed === "number") root.seed = String(root.seed);
  const locator = { locate: () => ({ line: 1, column: 1, isExact: false, source: undefined }) };
  return { ok: true as const, text, sha256: sha256Hex(text), root, locator };
}

function failure(problems: readonly ScenarioProblem[]): LoadResult {
  return { ok: false, problems: sortProblems(problems).slice(0, MAXIMUM_PROBLEMS) };
}

interface OriginContext {
  readonly file: string;
  readonly locator: Pick<YamlLocator, "locate">;
  readonly overrides: readonly Override[];
}

/** Where a setting was given, with the source text of a scalar value. */
export interface SettingOrigin extends ProblemLocation {
  readonly source: string | undefined;
}

function findOrigin(
  { path, about }: Pick<InvalidSetting, "path" | "about">,
  { file, locator, overrides }: OriginContext,
): SettingOrigin {
  const long = locator.locate(path, about);
  const short = long.isExact ? long : locator.locate(shortEncoderPath(path), about);
  const { line, column, isExact, source } = short.line >= long.line ? short : long;
  const override = findOverrideOf(overrides, path) ?? (isExact ? undefined : findOverrideWithin(overrides, path));
  if (override === undefined) return { file, line, column, source: isExact ? source : undefined };
  if (override.source !== undefined) {
    const inVariant = locator.locate([...override.source, ...path.slice(override.path.length)], about);
    return { file, line: inVariant.line, column: inVariant.column, source: undefined };
  }
  return { file: override.place, line: undefined, column: undefined, source: undefined };
}

function toProblem(error: InvalidSetting, root: FreeSettings, sources: OriginContext): ScenarioProblem {
  const { source, ...location } = findOrigin(error, sources);
  const value = valueAt(root, error.path);
  const found = typeof value === "number" && source !== undefined ? source : describeValue(value);
  // A changed kind explains a refused or missing key, but not a wrong value of a key that the new kind has. A question keeps its lines to paste.
  const isAboutKey = error.about === "key" || (value === undefined && error.cause === undefined);
  const hint = isAboutKey ? staleKindHint(sources.overrides, error.path, value === undefined) : undefined;
  return problemAt(location, error.path, hint === undefined ? withPlaces(error, root) : { ...error, hint }, found);
}

function withLatencyPair(topology: DecodedScenario["topology"]): TopologySettings | undefined {
  if (topology === undefined) return undefined;
  if (!("latency" in topology.link)) return topology as TopologySettings;
  const { latency } = topology.link;
  const pair = typeof latency === "number" ? [latency, latency] : latency;
  return { ...topology, link: { ...topology.link, latency: pair } } as TopologySettings;
}
