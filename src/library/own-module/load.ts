/** Loads user modules. Their imports of resonance-sim resolve to the running installation, wherever they are. */
import { realpathSync, statSync } from "node:fs";
import { createRequire, registerHooks } from "node:module";
import { basename, parse } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { isOwnKind } from "../../../sim/protocol/own/kind.ts";
import { bundledOrSource } from "../../bundle/bundled.mjs";
import type { Fault } from "../../scenario/fault.ts";
import { descriptionFault } from "../../scenario/own-description.ts";
import type { Own } from "../../scenario/own-kinds.ts";
import { shownPath } from "../shown-path.ts";
import { systemReason } from "../system-reason.ts";
import { isInstalled, type ModuleCode, ownFileOf, readCode } from "./code.ts";
import { type CodePlace, faultIn, ownFiles } from "./fault.ts";

const ENTRY = /^resonance-sim(?:\/(formats|models|protocol))?$/;
/** User frames may be below many engine frames. */
const STACK_DEPTH = 50;

/** Matched against the error's code and message. */
const CURES: readonly (readonly [RegExp, string])[] = [
  [/UNSUPPORTED_TYPESCRIPT_SYNTAX/, "Node only strips types: no enum, namespace or parameter property"],
  [/REQUIRE_ASYNC_MODULE/, "it and its imports must not use top-level await, as the main entry of resonance-sim does"],
  [/does not provide an export named/, "import types by import type { … }"],
  [/REQUIRE_CYCLE_MODULE/, "put the definition into a file that runs no simulation itself"],
];

interface Known {
  readonly code: ModuleCode;
  /** Modification times and sizes of its files when they were read. */
  readonly states: string;
  own?: Own | Fault;
}

/** By real path: each thread loads a module once. */
const known = new Map<string, Known>();

/**
 * Returns a module's code, as loaded in this thread if it is.
 * @throws if a file cannot be read
 */
export function codeOf(absolute: string): ModuleCode {
  const path = realpathSync(absolute);
  return known.get(path)?.code ?? readCode(path);
}

/** Loads a module once per thread and validates its default export. */
export function loadModule(absolute: string): Own | Fault {
  let path: string;
  let code: ModuleCode;
  try {
    path = realpathSync(absolute);
    code = codeOf(path);
  } catch (error) {
    return { found: `${absolute} (${systemReason(error)})`, expected: "a module that can be read" };
  }
  if (known.size === 0) begin();
  const module = known.get(path) ?? { code, states: statesOf(code) };
  known.set(path, module);
  module.own ??= loaded(path, code);
  if (module.states === statesOf(code) || readCode(path).sha256 === code.sha256) return module.own;
  const found = `${basename(path)}, whose code has changed since this program loaded it`;
  return { found, expected: "the same code", hint: "start the program again" };
}

function loaded(path: string, { files, unsteady }: ModuleCode): Own | Fault {
  for (const file of files.keys()) ownFiles.add(file);
  let model: unknown;
  try {
    const exported = createRequire(path)(path);
    model = exported?.default ?? exported;
  } catch (error) {
    return troubleOf(path, files, error);
  }
  if (!isOwnKind(model)) {
    const expected = "export default defineProtocol({ … }), or defineBoard, defineSensor and the like";
    return { found: `${basename(path)} without such a default export`, expected };
  }
  const name = parse(path).name.replace(/[^\w-]+/g, "-");
  return descriptionFault(model, basename(path)) ?? { model, name, unsteady };
}

function statesOf({ files }: ModuleCode): string {
  const states = Array.from(files.keys(), (file) => statSync(file, { throwIfNoEntry: false }));
  return states.map((state) => `${state?.mtimeMs} ${state?.size}`).join();
}

function troubleOf(path: string, files: ModuleCode["files"], error: unknown): Fault {
  const { message = String(error), code } = (error ?? {}) as NodeJS.ErrnoException;
  const fault = faultIn(error) ?? importIn(files, message);
  const place = fault === undefined ? shownPath(path) : `${shownPath(fault.file)}:${fault.line}`;
  const [, hint] = CURES.find(([sign]) => sign.test(`${code} ${message}`)) ?? [];
  const found = `an error in ${place} (${message.split("\n")[0]})`;
  return { found, expected: "a module that loads", ...(hint && { hint }) };
}

/** For a failed import, Node reports the missing name but no line. */
function importIn(files: ModuleCode["files"], message: string): Omit<CodePlace, "column"> | undefined {
  const [, missed] = /(?:export named|find module|find package) '(?:[^']*[/\\])?([^'/\\]+)'/.exec(message) ?? [];
  if (missed === undefined) return undefined;
  const isThere = (line: string) => !/^\s*[/*]/.test(line) && line.includes(missed);
  const places = Array.from(files, ([file, bytes]) => ({ file, line: `${bytes}`.split("\n").findIndex(isThere) + 1 }));
  return places.find(({ line }) => line > 0);
}

/** Supports the import styles of TypeScript projects in user files, regardless of their package.json. */
function begin(): void {
  Error.stackTraceLimit = Math.max(Error.stackTraceLimit, STACK_DEPTH);
  const pathOf = (url = "") => (url.startsWith("file:") ? fileURLToPath(url) : "");
  const isOfModule = (path: string) =>
    [...known.values()].some(({ code, own }) => (own === undefined || "model" in own) && code.files.has(path));
  registerHooks({
    resolve(name, context, next) {
      const parent = pathOf(context.parentURL);
      if (!isOfModule(parent)) return next(name, context);
      const entry = ENTRY.exec(name);
      if (entry !== null) return { url: bundledOrSource(`src/${entry[1] ?? "index"}.ts`).href, shortCircuit: true };
      const file = name.startsWith(".") ? ownFileOf(name, parent) : undefined;
      const found = file === undefined ? next(name, context) : { url: pathToFileURL(file).href, shortCircuit: true };
      const path = pathOf(found.url);
      // The file would be missing from the cache key of results.
      if (path !== "" && !isOfModule(path) && !isInstalled(path))
        throw new Error(`${shownPath(path)} is imported by a path that is computed: write it as plain text`);
      return found;
    },
    load(url, context, next) {
      const isOwn = url.endsWith(".ts") && isOfModule(pathOf(url));
      return next(url, isOwn ? { ...context, format: "module-typescript" } : context);
    },
  });
}
