/** Loads user modules. Their imports of resonance-sim resolve to the running installation, wherever they are. */
import { realpathSync, statSync } from "node:fs";
import { createRequire, registerHooks } from "node:module";
import { basename, parse } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { isCustomKind } from "../../../sim/protocol/own/kind.ts";
import { bundledOrSource } from "../../bundle/bundled.mjs";
import type { InvalidValue } from "../../scenario/fault.ts";
import { checkKindDescription } from "../../scenario/own-description.ts";
import type { CustomKindEntry } from "../../scenario/own-kinds.ts";
import { displayPath } from "../shown-path.ts";
import { systemReason } from "../system-reason.ts";
import { isInstalled, type ModuleCode, resolveUserFile, scanModule } from "./code.ts";
import { type SourceLocation, locateUserError, loadedUserFiles } from "./fault.ts";

const SELF_IMPORT = /^resonance-sim(?:\/(formats|models|protocol))?$/;
/** User frames may be below many engine frames. */
const STACK_DEPTH = 50;

/** Matched against the error's code and message. */
const LOAD_ERROR_HINTS: readonly (readonly [RegExp, string])[] = [
  [/UNSUPPORTED_TYPESCRIPT_SYNTAX/, "Node only strips types: no enum, namespace or parameter property"],
  [/REQUIRE_ASYNC_MODULE/, "it and its imports must not use top-level await, as the main entry of resonance-sim does"],
  [/does not provide an export named/, "import types by import type { … }"],
  [/REQUIRE_CYCLE_MODULE/, "put the definition into a file that runs no simulation itself"],
];

interface CachedModule {
  readonly code: ModuleCode;
  /** Modification times and sizes of its files when they were read. */
  readonly states: string;
  own?: CustomKindEntry | InvalidValue;
}

/** By real path: each thread loads a module once. */
const moduleCache = new Map<string, CachedModule>();

/**
 * Returns a module's code, as loaded in this thread if it is.
 * @throws if a file cannot be read
 */
export function codeOf(absolute: string): ModuleCode {
  const path = realpathSync(absolute);
  return moduleCache.get(path)?.code ?? scanModule(path);
}

/** Loads a module once per thread and validates its default export. */
export function loadModule(absolute: string): CustomKindEntry | InvalidValue {
  let path: string;
  let code: ModuleCode;
  try {
    path = realpathSync(absolute);
    code = codeOf(path);
  } catch (error) {
    return { found: `${absolute} (${systemReason(error)})`, expected: "a module that can be read" };
  }
  if (moduleCache.size === 0) installLoaderHooks();
  const module = moduleCache.get(path) ?? { code, states: stampFiles(code) };
  moduleCache.set(path, module);
  module.own ??= importModule(path, code);
  if (module.states === stampFiles(code) || scanModule(path).sha256 === code.sha256) return module.own;
  const found = `${basename(path)}, whose code has changed since this program loaded it`;
  return { found, expected: "the same code", hint: "start the program again" };
}

function importModule(path: string, { files, unsteady }: ModuleCode): CustomKindEntry | InvalidValue {
  for (const file of files.keys()) loadedUserFiles.add(file);
  let model: unknown;
  try {
    const exported = createRequire(path)(path);
    model = exported?.default ?? exported;
  } catch (error) {
    return describeLoadError(path, files, error);
  }
  if (!isCustomKind(model)) {
    const expected = "export default defineProtocol({ … }), or defineBoard, defineSensor and the like";
    return { found: `${basename(path)} without such a default export`, expected };
  }
  const name = parse(path).name.replace(/[^\w-]+/g, "-");
  return checkKindDescription(model, basename(path)) ?? { model, name, unsteady };
}

function stampFiles({ files }: ModuleCode): string {
  const states = Array.from(files.keys(), (file) => statSync(file, { throwIfNoEntry: false }));
  return states.map((state) => `${state?.mtimeMs} ${state?.size}`).join();
}

function describeLoadError(path: string, files: ModuleCode["files"], error: unknown): InvalidValue {
  const { message = String(error), code } = (error ?? {}) as NodeJS.ErrnoException;
  const fault = locateUserError(error) ?? locateFailedImport(files, message);
  const place = fault === undefined ? displayPath(path) : `${displayPath(fault.file)}:${fault.line}`;
  const [, hint] = LOAD_ERROR_HINTS.find(([sign]) => sign.test(`${code} ${message}`)) ?? [];
  const found = `an error in ${place} (${message.split("\n")[0]})`;
  return { found, expected: "a module that loads", ...(hint && { hint }) };
}

/** For a failed import, Node reports the missing name but no line. */
function locateFailedImport(files: ModuleCode["files"], message: string): Omit<SourceLocation, "column"> | undefined {
  const [, missed] = /(?:export named|find module|find package) '(?:[^']*[/\\])?([^'/\\]+)'/.exec(message) ?? [];
  if (missed === undefined) return undefined;
  const isThere = (line: string) => !/^\s*[/*]/.test(line) && line.includes(missed);
  const places = Array.from(files, ([file, bytes]) => ({ file, line: `${bytes}`.split("\n").findIndex(isThere) + 1 }));
  return places.find(({ line }) => line > 0);
}

/** Supports the import styles of TypeScript projects in user files, regardless of their package.json. */
function installLoaderHooks(): void {
  Error.stackTraceLimit = Math.max(Error.stackTraceLimit, STACK_DEPTH);
  const pathOf = (url = "") => (url.startsWith("file:") ? fileURLToPath(url) : "");
  const isUserFile = (path: string) =>
    [...moduleCache.values()].some(({ code, own }) => (own === undefined || "model" in own) && code.files.has(path));
  registerHooks({
    resolve(name, context, next) {
      const parent = pathOf(context.parentURL);
      if (!isUserFile(parent)) return next(name, context);
      const entry = SELF_IMPORT.exec(name);
      if (entry !== null) return { url: bundledOrSource(`src/${entry[1] ?? "index"}.ts`).href, shortCircuit: true };
      const file = name.startsWith(".") ? resolveUserFile(name, parent) : undefined;
      const found = file === undefined ? next(name, context) : { url: pathToFileURL(file).href, shortCircuit: true };
      const path = pathOf(found.url);
      // The file would be missing from the cache key of results.
      if (path !== "" && !isUserFile(path) && !isInstalled(path))
        throw new Error(`${displayPath(path)} is imported by a path that is computed: write it as plain text`);
      return found;
    },
    load(url, context, next) {
      const isOwn = url.endsWith(".ts") && isUserFile(pathOf(url));
      return next(url, isOwn ? { ...context, format: "module-typescript" } : context);
    },
  });
}
