/** Loads user modules. Their imports of resonance-sim resolve to the running installation, wherever they are. */
import { createHash } from "node:crypto";
import { readFileSync, realpathSync, statSync } from "node:fs";
import { createRequire, findPackageJSON, isBuiltin, registerHooks } from "node:module";
import { basename, dirname, join, parse, resolve, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { isCustomKind, isModulePath } from "../../../../sim/protocol/custom/custom-kind.ts";
import { bundledOrSource, PACKAGE_ROOT } from "../../../bundle/bundled.mjs";
import { checkKindDescription } from "../../../loader/check-custom-kind.ts";
import { withLineEnds } from "../../../run/store/line-ends.ts";
import type { CustomKindEntry } from "../../../scenario/custom-kinds.ts";
import { ANY_DEFINITION } from "../../../scenario/custom-modules.ts";
import type { InvalidValue } from "../../../scenario/value-error.ts";
import { displayPath } from "../display-path.ts";
import { systemReason } from "../system-reason.ts";
import { noteFile } from "../watched-files.ts";
import { compileTypeScript } from "./compile-typescript.ts";
import { loadedUserFiles, locateUserError, MISSING_FILE_HINT, type SourceLocation } from "./error-location.ts";
import { callbackLimitS, watchCall, watchMethods } from "./watchdog.ts";

/** The names of this package's entry points by file, since a module may also import one by path or URL. */
const ENTRY_NAMES = new Map([
  [join(PACKAGE_ROOT, "src/index.mjs"), "resonance-sim"],
  ...["formats", "models", "node", "protocol"].map(
    (entry) => [join(PACKAGE_ROOT, `src/${entry}.mjs`), `resonance-sim/${entry}`] as const,
  ),
]);

// Static scan of a user module: its files and the versions of the packages it imports.

interface ModuleCode {
  /** By real path, entry file first. */
  readonly files: ReadonlyMap<string, Buffer>;
  /** Hex hash of all files and versions, independent of location. */
  readonly sha256: string;
  /** The same, with LF line ends in its code and JSON. */
  readonly lfSha256: string;
  /** The first source of nondeterminism: "my-gossip.ts:12 calls Math.random()". */
  readonly unsteady: string | undefined;
}

/** The specifier of `from`, `import`, `require`, `new URL` or `createRequire(…)(…)`. False matches are harmless. */
const IMPORT_PATTERN = /(?:\bfrom|\bimport\s*\(?|(?:\brequire|\bnew URL|\))\s*\()\s*(["'`])(.+?)\1/g;
/** Clocks, unseeded randomness, asynchronous callbacks, and module variables that outlive a run. */
const NONDETERMINISM_PATTERN =
  /\b(?:Math\.random|Date\.now|Temporal\.Now(?:\.\w+)?|performance\.now|process\.hrtime|random(?:Bytes|Int|UUID(?:v7)?)|getRandomValues|set(?:Timeout|Interval|Immediate)|Promise\.\w+)\b|\b(?:new )?Date(?=\(\))|\bnew Date\b(?!\s*\()|\}\s*=\s*Math\b(?!\.)|^(?:let|var) \w+/;
const PACKAGE_NAME = /^[@\w][^:]*$/;
const COMMENT = /^\s*(?:\/\*|\*).*|\/\/.*/;

/**
 * Scans the module at real path `path` and its imports, without running them.
 * @throws if a file cannot be read
 */
export function scanModule(path: string): ModuleCode {
  const files = new Map<string, Buffer>();
  const hash = createHash("sha256");
  const lfHash = createHash("sha256");
  let unsteady: string | undefined;
  const visit = (file: string): void => {
    if (files.has(file)) return;
    noteFile(file);
    const bytes = readFileSync(file);
    files.set(file, bytes);
    hash.update(`${bytes.length}\n`).update(bytes);
    const lfBytes = file.endsWith(".json") || isModulePath(file) ? withLineEnds(bytes, "\n") : bytes;
    lfHash.update(`${lfBytes.length}\n`).update(lfBytes);
    if (!isModulePath(file)) return;
    const text = bytes.toString("utf8");
    unsteady ??= findNondeterminism(file, text);
    for (const [, , name] of text.matchAll(IMPORT_PATTERN)) {
      if (isBuiltin(name) || /^resonance-sim(\/|$)/.test(name)) continue;
      const userFile = resolveUserFile(name, file);
      if (userFile !== undefined && ENTRY_NAMES.has(userFile)) continue;
      if (userFile !== undefined) visit(userFile);
      const { version, linked } = inspectPackage(name, file);
      for (const digest of [hash, lfHash]) digest.update(`${version}\n`);
      linked.forEach(visit);
    }
  };
  visit(path);
  return { files, sha256: hash.digest("hex"), lfSha256: lfHash.digest("hex"), unsteady };
}

/** Resolves an import to a real path, allowing a missing or compiled extension; `undefined` for installed packages. */
function resolveUserFile(name: string, parent: string): string | undefined {
  const path = resolve(dirname(parent), name.startsWith("file:///") ? fileURLToPath(name) : name);
  const candidates = [path, path.replace(/js$/, "ts"), `${path}.ts`, ...["js", "json"].map((end) => `${path}.${end}`)];
  candidates.push(join(path, "index.ts"), join(path, "index.js"));
  try {
    const isPath = /^(\.|file:)/.test(name) || path === name;
    const found = isPath ? candidates.find(isFile) : createRequire(parent).resolve(name);
    // A watch waits for the missing file.
    if (found === undefined) for (const candidate of candidates) noteFile(candidate);
    const real = found && realpathSync(found);
    return real !== undefined && isInstalled(real) && !isPath ? undefined : real;
  } catch {
    return undefined;
  }
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

/** Whether a real path is inside an installed package, whose version identifies its code. */
function isInstalled(path: string): boolean {
  return path.includes(`${sep}node_modules${sep}`);
}

/** The entry points of a linked (workspace) package count as user files. */
function inspectPackage(
  name: string,
  parent: string,
): { readonly version: string; readonly linked: readonly string[] } {
  try {
    const file = PACKAGE_NAME.test(name) ? realpathSync(findPackageJSON(name, parent)!) : "";
    const { version, exports, main } = JSON.parse(readFileSync(file, "utf8"));
    const entries = isInstalled(file)
      ? []
      : (JSON.stringify([exports, main]).match(/(?<=")[^"]+\.[cm]?[jt]s(?=")/g) ?? []);
    return { version, linked: entries.flatMap((entry) => resolveUserFile(`./${entry}`, file) ?? []) };
  } catch {
    return { version: "", linked: [] };
  }
}

function findNondeterminism(file: string, text: string): string | undefined {
  for (const [i, line] of text.split("\n").entries()) {
    const [call] = NONDETERMINISM_PATTERN.exec(line.replace(COMMENT, "")) ?? [];
    if (call === undefined) continue;
    const what = /^(let|var) /.test(call) ? `keeps ${call.slice(4)} from run to run` : `calls ${call}()`;
    return `${basename(file)}:${i + 1} ${call.startsWith("}") ? "takes functions out of Math" : what}`;
  }
  return undefined;
}

const SELF_IMPORT = /^resonance-sim(?:\/(formats|models|node|protocol))?$/;
/** User frames may be below many engine frames. */
const STACK_DEPTH = 50;

/** Matched against the error's code and message. */
const LOAD_ERROR_HINTS: readonly (readonly [RegExp, string])[] = [
  [/REQUIRE_ASYNC_MODULE/, "it and its imports must not use top-level await, as the main entry of resonance-sim does"],
  [/does not provide an export named/, "check the name; pass types on with export type { … }"],
  [/REQUIRE_CYCLE_MODULE/, "move the definition to a file that does not run a simulation"],
  [/^ENOENT/, MISSING_FILE_HINT],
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
  noteFile(absolute, "loaded");
  try {
    path = realpathSync(absolute);
    code = codeOf(path);
  } catch (error) {
    return { found: `${absolute} (${systemReason(error)})`, expected: "a readable module" };
  }
  if (moduleCache.size === 0) installLoaderHooks();
  const module = moduleCache.get(path) ?? { code, states: stampFiles(code.files.keys()) };
  moduleCache.set(path, module);
  module.own ??= importModule(path, code);
  if (module.states === stampFiles(code.files.keys()) || scanModule(path).sha256 === code.sha256) return module.own;
  const found = `${basename(path)}, whose code has changed since this program loaded it`;
  return { found, expected: "the same code", hint: "start the program again" };
}

/** A module that imports a clone by path has the simulator's sources among its files, but errors must not be located there. */
function isSimulatorSource(file: string): boolean {
  if (!import.meta.url.endsWith(".ts")) return false;
  return ["models", "sim", "src"].some((folder) =>
    file.startsWith(join(import.meta.dirname, "../../../..", folder, sep)),
  );
}

function importModule(path: string, { files, unsteady }: ModuleCode): CustomKindEntry | InvalidValue {
  for (const file of files.keys()) if (!isSimulatorSource(file)) loadedUserFiles.add(file);
  let model: unknown;
  try {
    callbackLimitS(); // refuses an invalid limit before it is needed
    const exported = watchCall(displayPath(path), "its top-level code", "", () => createRequire(path)(path));
    model = exported?.default ?? exported;
  } catch (error) {
    return describeLoadError(path, files, error);
  }
  if (!isCustomKind(model))
    return { found: `${basename(path)} without such a default export`, expected: ANY_DEFINITION };
  const name = parse(path).name.replace(/[^\w-]+/g, "-");
  watchMethods(model, displayPath(path));
  return checkKindDescription(model, basename(path)) ?? { model, name, unsteady };
}

/** The modification times and sizes of files, which change when one is edited. */
export function stampFiles(files: Iterable<string>): string {
  const stats = Array.from(files, (file) => statSync(file, { throwIfNoEntry: false }));
  return stats.map((state) => `${state?.mtimeMs} ${state?.size}`).join();
}

function describeLoadError(path: string, files: ModuleCode["files"], error: unknown): InvalidValue {
  const { message = String(error), code } = (error ?? {}) as NodeJS.ErrnoException;
  const fault = locateUserError(error) ?? locateFailedImport(files, message);
  const location = fault === undefined ? displayPath(path) : `${displayPath(fault.file)}:${fault.line}`;
  const [, hint] = LOAD_ERROR_HINTS.find(([pattern]) => pattern.test(`${code} ${message}`)) ?? [];
  const found = `an error in ${location} (${message.split("\n")[0]})`;
  return { found, expected: "a module that loads", ...(hint && { hint }) };
}

/** For a failed import, Node reports the missing name but no line. */
function locateFailedImport(files: ModuleCode["files"], message: string): Omit<SourceLocation, "column"> | undefined {
  const [, missingName] = /(?:export named|find module|find package) '(?:[^']*[/\\])?([^'/\\]+)'/.exec(message) ?? [];
  if (missingName === undefined) return undefined;
  const mentionsName = (line: string) => !/^\s*[/*]/.test(line) && line.includes(missingName);
  const locations = Array.from(files, ([file, bytes]) => ({
    file,
    line: `${bytes}`.split("\n").findIndex(mentionsName) + 1,
  }));
  return locations.find(({ line }) => line > 0);
}

/** Resolves the name of an entry point to the running installation. */
function resolveEntry(name: string) {
  const [, entry = "index"] = SELF_IMPORT.exec(name)!;
  // As a module, its top-level code would open real sockets.
  if (entry === "node") throw new Error(`it imports ${name}, so name it with program: instead of from:`);
  return { url: bundledOrSource(`src/${entry}.ts`).href, shortCircuit: true };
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
      if (SELF_IMPORT.test(name)) return resolveEntry(name);
      const file = name.startsWith(".") ? resolveUserFile(name, parent) : undefined;
      const found = file === undefined ? next(name, context) : { url: pathToFileURL(file).href, shortCircuit: true };
      const path = pathOf(found.url);
      if (ENTRY_NAMES.has(path)) return resolveEntry(ENTRY_NAMES.get(path)!);
      // The file would be missing from the cache key of results.
      if (path !== "" && !isUserFile(path) && !isInstalled(path))
        throw new Error(`${displayPath(path)} is imported through a computed path: use a string literal`);
      return found;
    },
    load(url, context, next) {
      const source = /\.m?ts$/.test(url) && loadedUserFiles.has(pathOf(url)) && compileTypeScript(pathOf(url));
      if (source) return { format: "module", source, shortCircuit: true };
      const isUserTs = url.endsWith(".ts") && isUserFile(pathOf(url));
      return next(url, isUserTs ? { ...context, format: "module-typescript" } : context);
    },
  });
}
