/**
 * Resolves user modules named in a scenario: `protocols: { mine: { from: ./my-gossip.ts } }`, `board: ./my-board.ts`. They are loaded
 * before decoding, since they describe their own settings. Guests (`program`, `firmware`) get their kind here too.
 */

import { relative, resolve, sep } from "node:path";
import type { GuestKind } from "../../models/base/parameters.ts";
import { capital } from "../../models/base/text-format.ts";
import { type CustomFamily, familyOfKey, isModulePath } from "../../sim/protocol/custom/custom-kind.ts";
import { type CustomKindEntry, findCustomKind, isBuiltIn, registerCustomKind } from "./custom-kinds.ts";
import type { MutableSettings } from "./description.ts";
import { isResonance } from "./protocol-profile.ts";
import { isSettings } from "./shape.ts";
import { describeValue, type InvalidSetting, type InvalidValue, type SettingPath } from "./value-error.ts";

/** Loads a module by absolute path, or returns an error. */
export type LoadModule = (absolute: string) => CustomKindEntry | InvalidValue;

/** A setting whose kind can come from a module. */
interface Slot {
  readonly family: CustomFamily;
  readonly path: SettingPath;
  readonly owner: MutableSettings;
  readonly key: string;
}

/** Pages run no user code. */
export const NO_MODULES: InvalidValue = { expected: "a built-in kind: web pages do not run custom code" };

/** What a loader expects of a module's export. In a scenario, the setting's family narrows it. */
export const ANY_DEFINITION = "export default defineProtocol({ … }), or defineBoard, defineSensor and the like";

let loadModule: LoadModule = () => NO_MODULES;
let guestKinds: { readonly [kind in GuestKind]?: CustomKindEntry } = {};

/** Installs the module loader and the kinds of guests. Without them, as in pages, both are rejected. */
export function setModuleLoader(loader: LoadModule, guests: typeof guestKinds): void {
  loadModule = loader;
  guestKinds = guests;
}

/**
 * Loads all modules and writes their kind names into the settings, in place.
 * @param directoryOf the base directory for a setting's path
 * @returns the errors
 */
export function loadCustomModules(
  root: MutableSettings,
  directoryOf: (path: SettingPath) => string,
): readonly InvalidSetting[] {
  return findSlots(root).flatMap((slot): InvalidSetting[] => {
    const { family, owner, key } = slot;
    const guest = guestKindOf(slot);
    if (guest !== undefined) {
      if (guestKinds[guest] === undefined) return [{ path: slot.path, about: "value", found: guest, ...NO_MODULES }];
      owner[key] = { ...(owner[key] as object), kind: registerCustomKind(guestKinds[guest]) };
    }
    const reference = moduleReference(slot);
    if (reference === undefined) return [];
    const { from, path } = reference;
    const fail = (error: InvalidValue): InvalidSetting[] => [{ path, about: "value", ...error }];
    if (!isModulePath(from))
      return fail({ found: describeValue(from), expected: `the path of a module, such as ./my-${family}.ts` });
    const absolute = resolve(directoryOf(path), from);
    const entry = loadModule(absolute);
    if (!("model" in entry))
      return fail(entry.expected === ANY_DEFINITION ? { ...entry, ...expectedDefinition(family) } : entry);
    const { ownKind } = entry.model;
    if (ownKind !== family)
      return fail({ found: `a module with ${withArticle(ownKind)}`, expected: `one with ${withArticle(family)}` });
    const kind = registerCustomKind(entry);
    const pathIn = (setting: SettingPath) => relative(directoryOf(setting), absolute).split(sep).join("/");
    if (family === "board") Object.assign(owner, { board: kind, boardFrom: pathIn(boardFromPath(slot)) });
    else owner[key] = { ...(isSettings(owner[key]) && owner[key]), kind, from: pathIn([...slot.path, "from"]) };
    return [];
  });
}

function withArticle(family: CustomFamily): string {
  if (family === "rules") return family;
  return `${/^[aeiou]/.test(family) ? "an" : "a"} ${family}`;
}

function expectedDefinition(family: CustomFamily): InvalidValue {
  const define = `define${capital(family)}`;
  const entry = family === "protocol" ? "protocol" : "models";
  return {
    expected: `export default ${define}({ ${family === "objective" ? "summary, cost" : "…"} })`,
    hint: `import ${define} from resonance-sim/${entry}; resonance new ${family} NAME writes an example`,
  };
}

/** A user-defined kind and the setting that uses it. */
export interface CustomKindUse extends CustomKindEntry {
  readonly path: SettingPath;
}

/** Lists the user-defined kinds in validated settings, and on request the guests. */
export function findCustomKindUses(settings: object, { withGuests = false } = {}): readonly CustomKindUse[] {
  return findSlots(settings as MutableSettings).flatMap(({ family, path, owner, key }) => {
    const entry = findCustomKind(family, isSettings(owner[key]) ? owner[key].kind : owner[key]);
    return entry === undefined || (entry.isGuest && !withGuests) ? [] : [{ ...entry, path }];
  });
}

/** Whether a raw scenario refers to user code. Loads nothing. */
export function usesCustomCode(root: object): boolean {
  return (
    findSlots(root as MutableSettings).some((slot) => (moduleReference(slot) ?? guestKindOf(slot)) !== undefined) ||
    findCustomKindUses(root).length > 0
  );
}

/** A module may have settings with a guest's keys. The kind in a stored scenario is numbered if a module had taken its name. */
function guestKindOf({ family, owner, key }: Slot): GuestKind | undefined {
  const value = owner[key];
  if (family !== "protocol" || !isSettings(value) || value.from !== undefined) return undefined;
  if (typeof value.kind === "string") return /^(program|firmware)(-\d+)?$/.exec(value.kind)?.[1] as GuestKind;
  if (value.kind !== undefined) return undefined;
  if ("program" in value || "gatewayProgram" in value) return "program";
  return "firmware" in value || "gatewayFirmware" in value ? "firmware" : undefined;
}

/** The module path that a setting names, and where it is written. */
function moduleReference(slot: Slot): { readonly from: unknown; readonly path: SettingPath } | undefined {
  const { family, path, owner, key } = slot;
  const value = owner[key];
  if (isModulePath(value)) return { from: value, path };
  if (isSettings(value)) {
    const { kind, from } = value;
    if (isModulePath(kind)) return { from: kind, path: [...path, "kind"] };
    const isModule = kind === undefined ? from !== undefined : isModulePath(from) && !isBuiltIn(family, kind);
    return isModule ? { from, path: [...path, "from"] } : undefined;
  }
  if (family !== "board" || owner.boardFrom === undefined) return undefined;
  if (!isBuiltIn(family, value)) return { from: owner.boardFrom, path: boardFromPath(slot) };
  delete owner.boardFrom; // a built-in board overrides that of a stored scenario
  return undefined;
}

function boardFromPath({ path }: Slot): SettingPath {
  return [...path.slice(0, -1), "boardFrom"];
}

/** Skips `sweep` and `tune`, whose values are checked when they are applied. */
function findSlots(owner: MutableSettings, outer: SettingPath = []): readonly Slot[] {
  const areProtocols = outer.length === 1 && outer[0] === "protocols";
  const isBuiltInProtocol = outer.length === 2 && outer[0] === "protocols" && owner.from === undefined;
  const takesRules = isBuiltInProtocol && isResonance(owner.kind ?? outer[1]);
  const section = takesRules ? "resonance" : outer.at(-1) === "rpl" ? "rpl" : undefined;
  return Object.entries(owner).flatMap(([key, value]) => {
    if (outer.length === 0 && (key === "sweep" || key === "tune")) return [];
    const path = [...outer, Array.isArray(owner) ? Number(key) : key];
    const family = areProtocols ? "protocol" : familyOfKey(key, section);
    const inner = typeof value === "object" && value !== null ? findSlots(value as MutableSettings, path) : [];
    // Inner slots first, since a setting with a module is replaced by a copy.
    return family === undefined ? inner : [...inner, { family, path, owner, key }];
  });
}
