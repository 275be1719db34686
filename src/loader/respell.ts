/**
 * Rewrites what has one meaning, but not the one spelling, in a scenario's text or in an override. Like `include`, it works on the text, so
 * that digests, cache keys, result folders and pages see one form. It changes only what would be refused.
 */

import { isMap, isScalar, isSeq, type Scalar } from "yaml";
import { choice, type Parameter, type Parameters, type VariantCatalogue } from "../../models/base/parameters.ts";
import { isModulePath } from "../../sim/protocol/custom/custom-kind.ts";
import { COMPARED_ROWS } from "../scenario/describe-compare.ts";
import { type FreeSettings, networkOverrideSettings, scenarioDescription } from "../scenario/description.ts";
import { type ParsedYaml, parseYaml, type YamlResult } from "../scenario/parse-yaml.ts";
import { acceptsShape, isSettings, sectionOf, valueAt } from "../scenario/shape.ts";
import { expandShortForm } from "../scenario/short-forms.ts";
import { fold, formsOf, mainSetting, matchKind, matchName } from "../scenario/spelling.ts";
import { repeatSetting } from "../scenario/sweep/describe-sweep.ts";
import { listFilterPaths } from "./setting-places.ts";

/** All that may stand at one place. Kinds can be swept or inferred, so the settings of every kind count. */
type Forms = readonly Parameter[];
type Members = ReadonlyMap<string, Forms>;
type Edit = { readonly start: number; readonly end: number; readonly text: string };

/** Stands for the mapping under `protocols`, whose keys are free. */
const ROWS: Parameter = { type: "group", doc: "", members: {} };
const ROW_FORMS: Forms = [scenarioDescription.protocol];
const ROOT_FORMS: Forms = [
  {
    type: "group",
    doc: "",
    members: {
      ...scenarioDescription.settings,
      protocols: ROWS,
      repeat: repeatSetting,
      sweep: { type: "named-changes", doc: "" },
      find: { type: "named-changes", doc: "" },
      tune: choice(["auto"], { doc: "" }),
    },
  },
];
const SWEEP_KEYS = ["variants", "together", "except"];
/** The keys by which a row names a program or firmware. */
const GUEST_KEYS = ["program", "gatewayProgram", "firmware", "gatewayFirmware"].map(fold);
const NAMES_CODE = /\.([cm]?[jt]s|wasm)\b/iu;

const membersCache = new WeakMap<Forms, Members>();

function membersOf(forms: Forms): Members {
  let members = membersCache.get(forms);
  if (members === undefined) {
    const sets = forms.flatMap((form): readonly Parameters[] => {
      if (form.type !== "variant") return form.type === "group" ? [form.members] : [];
      const catalogue: VariantCatalogue = form.catalogue;
      const kind = { type: "variant", doc: "", catalogue } as const;
      return [{ kind }, ...Object.values(catalogue).map(({ parameters }) => parameters)];
    });
    const byName = Map.groupBy(sets.flatMap(Object.entries<Parameter>), ([name]) => name);
    // A row's radio is described by the scenario's.
    const described = (member: Parameter) =>
      formsOf(member === networkOverrideSettings.radio ? scenarioDescription.settings.radio : member);
    members = new Map(
      [...byName].map(([name, all]) => [name, [...new Set(all.flatMap(([, member]) => described(member)))]]),
    );
    membersCache.set(forms, members);
  }
  return members;
}

const itemsOf = (forms: Forms): Forms => forms.flatMap((form) => (form.type === "list" ? formsOf(form.of) : []));
const wordOf = (node: unknown): string | undefined => (isScalar(node) && node.value !== null ? node.source : undefined);
const pairsOf = (node: unknown) =>
  isMap(node) ? node.items.map(({ key, value }) => ({ key: key as Scalar, word: wordOf(key) ?? "", value })) : [];

/** Whether a section's settings are those of a user's code or of an unknown kind, in which any name may mean anything. */
function isForeign(forms: Forms, entries: readonly (readonly [key: string, value: unknown])[]): boolean {
  const values = new Map(entries.map(([key, value]) => [fold(key), value ?? undefined]));
  const kinds = membersOf(forms).get("kind");
  if (isModulePath(values.get("from"))) return true;
  if (kinds && values.get("kind") !== undefined) return matchKind(String(values.get("kind")), kinds) === undefined;
  return forms === ROW_FORMS && GUEST_KEYS.some((key) => values.has(key));
}

/** Collects the edits of one text. */
class Speller {
  readonly edits: Edit[] = [];
  readonly #text: string;
  /** The scenario. Its sections have the one spelling by the time that paths are read. */
  readonly #root: FreeSettings;
  /** The scenario's changes and the overrides, as `path=value`. They can give a name a meaning that the file does not show. */
  readonly #changes: readonly string[];

  constructor(text: string, root: FreeSettings, overrides: readonly string[] = []) {
    this.#text = text;
    this.#root = root;
    this.#changes = [...overrides, ...listChanges([root.sweep, root.tune, valueAt(root, ["verdict", "also"])])];
  }

  get text(): string {
    const pieces = this.edits.sort((a, b) => a.start - b.start);
    const edited = pieces.map(({ start, text }, i) => this.#text.slice(pieces[i - 1]?.end ?? 0, start) + text);
    return edited.join("") + this.#text.slice(pieces.at(-1)?.end ?? 0);
  }

  /** Respells a value and all settings inside it. */
  value(forms: Forms, node: unknown): void {
    if (forms.includes(ROWS)) this.#rows(node);
    else if (isSeq(node)) for (const item of node.items) this.value(listedForms(forms), item);
    else if (isMap(node)) this.#members(forms, node);
    else if (wordOf(node) !== undefined) this.#word(forms, node as Scalar);
  }

  /** Respells the paths and values in the sections that change the others. */
  studySections(contents: unknown): void {
    const inside = (node: unknown): unknown[] => pairsOf(node).map(({ value }) => value);
    const sectionAt = (node: unknown, name: string) => pairsOf(node).find(({ word }) => word === name)?.value;
    const sweep = sectionAt(contents, "sweep");
    for (const [name, value] of this.#keys(sweep, SWEEP_KEYS)) {
      if (name === "variants") for (const variant of inside(value).flatMap(inside)) this.#paths(variant, false);
      if (name === "together") for (const group of isSeq(value) ? value.items : [value]) this.#paths(group, true);
    }
    for (const section of [sweep, sectionAt(contents, "find"), sectionAt(contents, "tune")]) this.#paths(section, true);
    for (const condition of inside(sectionAt(sectionAt(contents, "verdict"), "also"))) this.#paths(condition, false);
  }

  /** Respells the values of a change, and returns its path. Bare values change a group's main setting, and keep its others. */
  change(typed: string, values: readonly unknown[]): string {
    const isShort = !typed.includes(".") && this.#root.compare === undefined;
    const [filter, ...others] = isShort ? listFilterPaths(this.#root, typed) : [];
    // Any other end of a path, such as `interval`, may be unique and yet not meant.
    const { path, forms } = this.#resolve(filter !== undefined && others.length === 0 ? filter : typed);
    const isBare = forms.length === 1 && forms[0].type === "group" && values.every((value) => wordOf(value));
    const main = isBare ? mainSetting(forms[0]) : undefined;
    for (const value of values) this.value(main === undefined ? forms : formsOf(main[1]), value);
    return main === undefined ? path : `${path}.${main[0]}`;
  }

  /** @param areLists whether each path has several values, as in a sweep, or one, as in a variant */
  #paths(node: unknown, areLists: boolean): void {
    const taken = new Set(pairsOf(node).map(({ word }) => word));
    for (const { key, word, value } of pairsOf(node)) {
      const path = this.change(word, areLists && isSeq(value) ? value.items : [value]);
      if (!taken.has(path)) this.#replace(key, path.includes("[") ? JSON.stringify(path) : path);
      taken.add(path);
    }
  }

  /** Respells a path as far as it is described. Its forms are empty if that is not to its end. */
  #resolve(typed: string): { readonly path: string; readonly forms: Forms } {
    const steps = typed.split(/\.|(?=\[)/u);
    let forms = ROOT_FORMS;
    let written: unknown = this.#root;
    let path = "";
    for (const [i, step] of steps.entries()) {
      const isIndex = /^\[?\d+\]?$/u.test(step);
      let name: string | undefined = step;
      if (forms.includes(ROWS)) {
        const rows = sectionOf(expandShortForm(["protocols"], written));
        name = this.#rowOf(step, rows, i === steps.length - 1);
        const entry = sectionOf(rows[name]);
        written = isForeign(ROW_FORMS, Object.entries(entry)) ? entry : { kind: name, ...entry };
        forms = ROW_FORMS;
      } else if (isIndex) {
        written = valueAt(written, [step.replace(/\D/gu, "")]);
        forms = listedForms(forms);
      } else {
        const isOpen = i === 0 || fold(step) === "kind" || !this.#isForeignAt(path, forms, written);
        name = isOpen ? matchName(step, [...membersOf(forms).keys()]) : undefined;
        written = valueAt(written, [name ?? step]);
        forms = name === undefined ? [] : membersOf(forms).get(name)!;
      }
      path += `${i === 0 || step.startsWith("[") ? "" : "."}${name ?? step}`;
    }
    return { path, forms };
  }

  #isForeignAt(path: string, forms: Forms, written: unknown): boolean {
    const bringsCode = (change: string): boolean =>
      NAMES_CODE.test(change) && ["=", ".kind=", ".from="].some((end) => change.startsWith(path + end));
    return isForeign(forms, Object.entries(sectionOf(written))) || this.#changes.some(bringsCode);
  }

  /** The row that a step of a path names. A change may also add a row, under any name. */
  #rowOf(step: string, rows: FreeSettings, isWhole: boolean): string {
    if (isWhole || this.#getsKind(step)) return step;
    const names = [...Object.keys(rows), ...(this.#root.compare === undefined ? [] : COMPARED_ROWS)];
    const kind = matchKind(step, ROW_FORMS);
    return matchName(step, names) ?? (kind !== undefined && names.includes(kind) ? kind : step);
  }

  /** Whether a change gives the row of this name its kind. */
  #getsKind(name: string): boolean {
    const ends = ["=", ".kind=", ".from=", ".program=", ".firmware="];
    return this.#changes.some((change) => ends.some((end) => change.startsWith(`protocols.${name}${end}`)));
  }

  /** A row's name is free, unless it has to give the kind. */
  #rows(node: unknown): void {
    if (isSeq(node)) for (const item of node.items) if (isScalar(item)) this.value(ROW_FORMS, item);
    const taken = new Set(pairsOf(node).map(({ word }) => word));
    for (const { key, word, value } of pairsOf(node)) {
      const namesKind = pairsOf(value).some((pair) => fold(pair.word) === "kind" && wordOf(pair.value));
      const isEntry = isMap(value) || (isScalar(value) && value.value === null) || value === null;
      const needsKind = isEntry && !namesKind && !isForeign(ROW_FORMS, scalarEntries(value));
      const kind = needsKind ? matchKind(word, ROW_FORMS) : undefined;
      if (kind !== undefined && !taken.has(kind) && !this.#getsKind(word)) {
        this.#replace(key, kind);
        taken.add(kind);
      }
      if (kind !== undefined || !needsKind) this.value(ROW_FORMS, value);
    }
  }

  #members(forms: Forms, node: unknown): void {
    if (isForeign(forms, scalarEntries(node))) return;
    const members = membersOf(forms);
    for (const [name, value] of this.#keys(node, [...members.keys()])) this.value(members.get(name)!, value);
  }

  /** Respells a mapping's keys, and returns its values by those names. Of two spellings of a key, one stays, and is refused. */
  #keys(node: unknown, names: readonly string[]): ReadonlyMap<string, unknown> {
    const pairs = pairsOf(node);
    const values = new Map(pairs.filter(({ word }) => names.includes(word)).map(({ word, value }) => [word, value]));
    for (const { key, word, value } of pairs) {
      const name = matchName(word, names);
      if (name === undefined || values.has(name)) continue;
      this.#replace(key, name);
      values.set(name, value);
    }
    return values;
  }

  /** A word is a kind or an option, or else the value of the main setting. */
  #word(forms: Forms, node: Scalar): void {
    if (forms.some((form) => acceptsShape(form, node.value))) return;
    const text = matchKind(node.source!, forms) ?? forms.map((form) => this.#asMain(form, node)).find(Boolean);
    if (text !== undefined) this.#replace(node, text);
  }

  #asMain(form: Parameter, node: Scalar): string | undefined {
    const [name, main] = mainSetting(form) ?? [];
    if (main === undefined) return undefined;
    const typed = node.type === "PLAIN" ? node.source : JSON.stringify(node.value);
    const value = acceptsShape(main, node.value) ? typed : matchKind(node.source!, formsOf(main));
    // With its kind, it replaces a written value instead of being merged into it.
    return value && `{ ${form.type === "variant" ? `kind: ${form.default}, ` : ""}${name}: ${value} }`;
  }

  #replace(node: Scalar, text: string): void {
    if (text !== node.source) this.edits.push({ start: node.range![0], end: node.range![1], text });
  }
}

/** The forms of a list's entries. A list of encoders is short for the kind that lists them. */
function listedForms(forms: Forms): Forms {
  const isEncoder = forms.some((form) => form.type === "variant" && Object.hasOwn(form.catalogue, "list"));
  return itemsOf(isEncoder ? membersOf(forms).get("of")! : forms);
}

function scalarEntries(node: unknown): readonly (readonly [string, unknown])[] {
  return pairsOf(node).map(({ word, value }) => [word, isScalar(value) ? value.value : value]);
}

/** Every key at any depth of some sections, as `key=value`. */
function listChanges(section: unknown): string[] {
  return Object.entries(typeof section === "object" ? (section ?? {}) : {}).flatMap(([key, value]) =>
    key.includes(".") || Object.hasOwn(scenarioDescription.settings, key)
      ? `${key}=${JSON.stringify(value)}`
      : listChanges(value),
  );
}

/** Parses the edited text. Its positions remain those of the text as it was typed. */
function applyEdits(yaml: ParsedYaml & YamlResult, speller: Speller, file: string): YamlResult {
  if (speller.edits.length === 0) return yaml;
  const edited = parseYaml(speller.text, file);
  if (!edited.ok) return yaml;
  const typedOffset = (offset: number): number => {
    let growth = 0;
    for (const { start, end, text } of speller.edits) {
      if (offset - growth < start + text.length) return Math.min(offset - growth, start);
      growth += text.length - (end - start);
    }
    return offset - growth;
  };
  return { ...edited, lines: { linePos: (offset) => yaml.lines.linePos(typedOffset(offset)) } };
}

/** Like `parseYaml`, with a scenario's names in their one spelling. */
export function parseRespelt(input: string | Uint8Array, file: string): YamlResult {
  const typed = parseYaml(input, file);
  if (!typed.ok || !isSettings(typed.value)) return typed;
  const sections = new Speller(typed.text, typed.value);
  sections.value(ROOT_FORMS, typed.document.contents);
  // The paths of a sweep depend on the rows, and so come second.
  const yaml = applyEdits(typed, sections, file);
  if (!yaml.ok) return yaml;
  const paths = new Speller(yaml.text, yaml.value as FreeSettings);
  paths.studySections(yaml.document.contents);
  return applyEdits(yaml, paths, file);
}

/** A scenario's text in the one spelling. Invalid YAML stays as it is. */
export function respellText(text: string): string {
  const yaml = parseRespelt(text, "");
  return yaml.ok ? yaml.text : text;
}

/** Whether an override can add a row or a user's code, whose names the others then use. */
export function definesNames(assignment: string): boolean {
  return NAMES_CODE.test(assignment) || /^protocols\.[^.=]+(\.kind)?=/u.test(assignment);
}

/**
 * An override, with one value or several, in the one spelling.
 * @param root the scenario, in the one spelling
 * @param defining those of the overrides that define names
 */
export function respellOverride(assignment: string, root: FreeSettings, defining: readonly string[]): string {
  const equals = assignment.indexOf("=");
  const yaml = equals > 0 ? parseYaml(`[${assignment.slice(equals + 1)}\n]`, "") : undefined;
  if (!yaml?.ok || !isSeq(yaml.document.contents) || yaml.document.contents.items.length === 0) return assignment;
  const speller = new Speller(yaml.text, root, defining);
  const typed = assignment.slice(0, equals).trim();
  const path = speller.change(typed, yaml.document.contents.items);
  return path === typed && speller.edits.length === 0 ? assignment : `${path}=${speller.text.slice(1, -2)}`;
}
