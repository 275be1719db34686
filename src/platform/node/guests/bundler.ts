/** A process of its own that bundles the program named on its command line, and prints a {@link BundlerReply}. It runs none of its code. */
import { existsSync, readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { Script } from "node:vm";
import { type Plugin, type RolldownError, rolldown } from "rolldown";
import type { ReadFailure } from "../../../loader/input-files.ts";
import { tryRead } from "../try-read.ts";
import { SIMULATED_MODULES, shareModule } from "./program/bundle-format.ts";
import { storeProgram } from "./stored-program.ts";

/** The stored form of the program and the files that went into it, or why it cannot run. */
export type BundlerReply = { readonly text: string; readonly files: readonly string[] } | ReadFailure;

/** Packages that plain TCP and UDP never reach, and that would cost every node memory. */
const LEFT_OUT = /^(ws|socks|worker-timers|supports-color)(\/|$)/;
/** A native addon, or a package whose job is to find one. */
const ADDON = /\.node$|^(bindings|node-gyp-build[\w-]*|(@mapbox\/)?node-pre-gyp)$/;
/** Begins the ID of a generated module; the rest is its code. */
const GENERATED = "\0code:";
const PACKAGES = `node_modules${sep}`;

const entry = process.argv[2];
const refusals: ReadFailure[] = [];

/** The folder of the package that a file belongs to, or else the root. */
function packageOf(path: string): string {
  return existsSync(join(path, "package.json")) || dirname(path) === path ? path : packageOf(dirname(path));
}

/** Other packages, installed or linked, may mention modules that the program never uses. */
const isOwn = (file: string): boolean => packageOf(file) === packageOf(entry);

/** The program sees these names in stack traces, so they must not depend on where it is. */
function shownPath(file: string): string {
  const isInstalled = file.includes(PACKAGES) && !isOwn(file);
  const path = isInstalled ? file.slice(file.lastIndexOf(PACKAGES)) : relative(dirname(entry), file);
  return path.split(sep).join("/");
}

function refuseImport(name: string, importer: string, what: string, expected: string): void {
  const lines = readFileSync(importer, "utf8").split("\n");
  const line = lines.findIndex((text) => !/^\s*[/*]/.test(text) && text.split(/["'`]/).includes(name)) + 1;
  refusals.push({ reason: `${shownPath(importer)}${line > 0 ? `:${line}` : ""} imports ${name}, ${what}`, expected });
}

/** Routes Node's modules to the runtime, and refuses what cannot run. */
const imports: Plugin = {
  name: "imports",
  async resolveId(name, importer, { kind }) {
    // The generated entry exports nothing, and its import is kept even in a package without side effects.
    if (importer === undefined) return `${GENERATED}import "program";`;
    if (importer.startsWith(GENERATED)) return { id: entry, moduleSideEffects: true };
    if (isBuiltin(name) || LEFT_OUT.test(name) || /^resonance-sim(\/|$)/.test(name)) {
      const module = name.replace(/^node:/, "");
      if (!SIMULATED_MODULES.includes(module) && isOwn(importer))
        refuseImport(name, importer, "which is not simulated", `only these modules: ${SIMULATED_MODULES.join(", ")}`);
      return `${GENERATED}module.exports = __require(${JSON.stringify(module)});`;
    }
    const found = await this.resolve(name, importer, { kind });
    if (found !== null && (ADDON.test(name) || ADDON.test(found.id)))
      refuseImport(name, importer, "for a native addon", "packages in plain JavaScript");
    else if (found !== null) return found;
    else if (isOwn(importer) || kind === "import-statement")
      refuseImport(name, importer, "which is not found", "an existing file, or a package installed with npm install");
    // As in Node, so that a package can do without an optional one.
    const message = JSON.stringify(`Cannot find module '${name}'`);
    return `${GENERATED}module.exports = {}; throw Object.assign(new Error(${message}), { code: "MODULE_NOT_FOUND" });`;
  },
  load: (id) => (id.startsWith(GENERATED) ? id.slice(GENERATED.length) : undefined),
  transform(code, id) {
    // Only the entry may find that it is the main module. No change moves a line.
    const changed =
      id === entry
        ? code.replace(/\brequire\.main\b/g, "module      ")
        : (shareModule(id, code) ?? code.replace(/\bimport\.meta(?=\.(main|url|filename)\b)/g, "__otherMeta"));
    return changed === code ? undefined : { code: changed, map: null };
  },
};

async function bundle(): Promise<BundlerReply> {
  const file = basename(entry);
  const meta = { url: `file:///${file}`, filename: `/${file}`, dirname: "/", main: true };
  const __otherMeta = { url: "file:///imported", filename: "/imported", main: false };
  const constants = { "import.meta": meta, __otherMeta, __filename: meta.filename, __dirname: meta.dirname };
  const build = await rolldown({
    input: "main",
    cwd: dirname(entry),
    // Resolves as Node does, but "node" would add an import of the real `require`.
    platform: "neutral",
    resolve: { conditionNames: ["node"], mainFields: ["main", "module"] },
    logLevel: "silent",
    plugins: [imports],
    transform: {
      define: Object.fromEntries(Object.entries(constants).map(([key, constant]) => [key, JSON.stringify(constant)])),
    },
    // Its comments would hold paths.
    experimental: { attachDebugInfo: "none" },
  });
  const { output } = await build.generate({
    intro: `"use strict"; var require = __require; // ${JSON.stringify(file)} and its packages, bundled by resonance-sim`,
    codeSplitting: false,
    minify: false,
    comments: { legal: true, annotation: false, jsdoc: false },
    sourcemap: "hidden",
    sourcemapPathTransform: (source, map) => shownPath(resolve(dirname(map), source)),
  });
  const [{ code: module, map }] = output;
  const code = module.replace(/\nexport \{\};\s*$/, "");
  if (tryRead(() => new Script(`(async function () {${code}\n})`)) === undefined)
    return { reason: "it has syntax that this Node lacks, such as decorators", expected: "a program that compiles" };
  const files = (await build.watchFiles).filter((id) => !id.includes("\0"));
  return { text: storeProgram(code, { file, sources: map?.sources ?? [], mappings: map?.mappings ?? "" }), files };
}

function describeError(error: Error & { readonly errors?: readonly RolldownError[] }): ReadFailure {
  const { message, id, loc }: RolldownError = error.errors?.[0] ?? error;
  const place = id === undefined ? "" : `${shownPath(id)}${loc === undefined ? "" : `:${loc.line}`}: `;
  const [summary] = stripVTControlCharacters(message).split("\n");
  return { reason: `${place}${summary.replace(/^\[\w+\] (Error: )?|\.$/g, "")}`, expected: "a program that compiles" };
}

const reply = await bundle().catch(describeError);
process.stdout.write(JSON.stringify(refusals.toSorted((a, b) => (a.reason < b.reason ? -1 : 1))[0] ?? reply));
