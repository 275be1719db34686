/**
 * Resolves user modules named in a scenario: `protocols: { mine: { from: ./my-gossip.ts } }`, `board: ./my-board.ts`. They are loaded
 * before decoding, since they describe their own settings.
 */
import { relative, resolve, sep } from "node:path";
import { isModulePath, OWN_FAMILIES, type OwnFamily } from "../../sim/protocol/own/kind.ts";
import { type Fault, inWords, type PlacedFault } from "./fault.ts";
import { isBuiltIn, type Own, ownNamed, takeIn } from "./own-kinds.ts";
import { isSettings } from "./shape.ts";

/** Loads a module by absolute path, or returns an error. */
export type LoadModule = (absolute: string) => Own | Fault;

type Path = PlacedFault["path"];
type Open = { [key: string]: unknown };

/** A setting whose kind can come from a module. */
interface Slot {
  readonly family: OwnFamily;
  readonly path: Path;
  readonly owner: Open;
  readonly key: string;
}

/** Pages run no user code. */
export const NO_MODULES: Fault = { expected: "a kind of resonance-sim: pages run no code of your own" };

let loadModule: LoadModule = () => NO_MODULES;

/** Installs the module loader. Without one, as in pages, modules are rejected. */
export function loadModulesBy(loader: LoadModule): void {
  loadModule = loader;
}

/**
 * Loads all modules and writes their kind names into the settings, in place.
 * @param directoryOf the base directory for a setting's path
 * @returns the errors
 */
export function takeInModules(root: Open, directoryOf: (path: Path) => string): readonly PlacedFault[] {
  return slotsIn(root).flatMap((slot): PlacedFault[] => {
    const { family, owner, key } = slot;
    const named = moduleIn(slot);
    if (named === undefined) return [];
    const { from, path } = named;
    const fail = (fault: Fault): PlacedFault[] => [{ path, about: "value", ...fault }];
    if (!isModulePath(from))
      return fail({ found: inWords(from), expected: `the path of a module, such as ./my-${family}.ts` });
    const absolute = resolve(directoryOf(path), from);
    const own = loadModule(absolute);
    if (!("model" in own)) return fail(own);
    const { ownKind } = own.model;
    if (ownKind !== family) return fail({ found: `a module with a ${ownKind}`, expected: `one with a ${family}` });
    const kind = takeIn(own);
    const pathIn = (setting: Path) => relative(directoryOf(setting), absolute).split(sep).join("/");
    if (family === "board") Object.assign(owner, { board: kind, boardFrom: pathIn(boardFromOf(slot)) });
    else owner[key] = { ...(isSettings(owner[key]) && owner[key]), kind, from: pathIn([...slot.path, "from"]) };
    return [];
  });
}

/** A user-defined kind and the setting that uses it. */
export interface OwnUse extends Own {
  readonly path: Path;
}

/** Lists the user-defined kinds in validated settings. */
export function ownUsesIn(settings: object): readonly OwnUse[] {
  return slotsIn(settings as Open).flatMap(({ family, path, owner, key }) => {
    const own = ownNamed(family, isSettings(owner[key]) ? owner[key].kind : owner[key]);
    return own === undefined ? [] : [{ ...own, path }];
  });
}

/** Whether a raw scenario refers to user code. Loads nothing. */
export function namesOwnCode(root: object): boolean {
  return slotsIn(root as Open).some((slot) => moduleIn(slot) !== undefined) || ownUsesIn(root).length > 0;
}

/** The module path that a setting names, and where it is written. */
function moduleIn(slot: Slot): { readonly from: unknown; readonly path: Path } | undefined {
  const { family, path, owner, key } = slot;
  const value = owner[key];
  if (isModulePath(value)) return { from: value, path };
  if (isSettings(value)) {
    const { kind, from } = value;
    if (isModulePath(kind)) return { from: kind, path: [...path, "kind"] };
    const isMeant = kind === undefined ? from !== undefined : isModulePath(from) && !isBuiltIn(family, kind);
    return isMeant ? { from, path: [...path, "from"] } : undefined;
  }
  if (family !== "board" || owner.boardFrom === undefined) return undefined;
  if (!isBuiltIn(family, value)) return { from: owner.boardFrom, path: boardFromOf(slot) };
  delete owner.boardFrom; // a built-in board overrides that of a stored scenario
  return undefined;
}

function boardFromOf({ path }: Slot): Path {
  return [...path.slice(0, -1), "boardFrom"];
}

/** Skips `sweep`, whose values are checked when they are applied. */
function slotsIn(owner: Open, outer: Path = []): readonly Slot[] {
  const areProtocols = outer.length === 1 && outer[0] === "protocols";
  return Object.entries(owner).flatMap(([key, value]) => {
    if (outer.length === 0 && key === "sweep") return [];
    const path = [...outer, Array.isArray(owner) ? Number(key) : key];
    const family = areProtocols ? "protocol" : OWN_FAMILIES.find((one) => one === key && one !== "protocol");
    const inner = typeof value === "object" && value !== null ? slotsIn(value as Open, path) : [];
    // Inner slots first, since a setting with a module is replaced by a copy.
    return family === undefined ? inner : [...inner, { family, path, owner, key }];
  });
}
