/** Bundles modules and their dependencies into a few files that load faster. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join, sep } from "node:path";
import { pathToFileURL } from "node:url";
import type { ChunkingContext, CodeSplittingGroup, OutputChunk } from "rolldown";

/** Left external: packages with native code. */
const NOT_BUNDLED = [/^@resvg\//, /^rolldown$/];
/** The programs whose start users wait for. Node pays for each file and each import, so their modules are kept in few chunks. */
const STARTED_OFTEN = ["early-thread", "main", "sweep-worker"];
/** These entries are loaded with `require`, so they must not share a chunk with a module that awaits at its top level. */
const REQUIRED = ["formats", "models", "node", "protocol"];
/** V8 holds a source that is all ASCII in half the memory. Names and lines stay, so that stack traces can be read. */
const ASCII_ONLY = { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } };
const LICENCE_FILE = /^(licen[cs]e|copying|notice)(\.md|\.txt)?$/i;
const README = /^readme(\.md|\.txt)?$/i;
const LICENCE_SECTION = /^[# ]*licen[cs]e\b(?![\s\S]*^[# ]*licen[cs]e\b)[\s\S]*/im;

/**
 * Bundles programs for Node into a folder: one file each, plus shared chunks.
 * @param programs source paths
 * @param constants strings substituted for global names
 * @param evaluated sources that are run now and replaced by their exports, which must be plain data
 * @returns folders of the bundled packages
 * @throws Error if the bundler or a module is missing
 */
export async function bundle(
  programs: readonly string[],
  folder: string,
  constants: { readonly [name: string]: string } = {},
  evaluated: readonly string[] = [],
): Promise<readonly string[]> {
  const { rolldown } = await import("rolldown");
  const input = Object.fromEntries(programs.map((path) => [basename(path, ".ts"), path]));
  const define = Object.fromEntries(Object.entries(constants).map(([name, text]) => [name, JSON.stringify(text)]));
  const load = (id: string) => (evaluated.includes(id) ? evaluatedModuleSource(id) : undefined);
  const build = await rolldown({
    input,
    platform: "node",
    external: NOT_BUNDLED,
    preserveEntrySignatures: "strict",
    checks: { ineffectiveDynamicImport: false },
    // CommonJS packages find their files by `__dirname`, which a module lacks.
    transform: { define: { ...define, __dirname: "import.meta.dirname" } },
    plugins: [{ name: "evaluated", load }],
  });
  const { output } = await build.write({
    dir: folder,
    chunkFileNames: "[name]-[hash].js",
    comments: false,
    minify: ASCII_ONLY,
    codeSplitting: { groups: groupByImporters([...STARTED_OFTEN, ...REQUIRED].flatMap((name) => input[name] ?? [])) },
  });
  await build.close();
  return bundledPackages(output.filter((file) => file.type === "chunk"));
}

/** Modules that the same programs import at their start share a chunk. The bundler places all other modules. */
function groupByImporters(programs: readonly string[]): CodeSplittingGroup[] {
  let imports: readonly ReadonlySet<string>[] | undefined;
  // A group also takes its modules' imports, so the most widely shared modules must be placed first.
  return programs.map((_, priority) => ({
    priority,
    debugName: "shared",
    name(id: string, context: ChunkingContext): string | null {
      imports ??= programs.map((program) => staticImports(program, context));
      const importers = imports.flatMap((ids, program) => (ids.has(id) ? program : []));
      return importers.length === priority + 1 && !programs.includes(id) ? `shared${importers.join("")}` : null;
    },
  }));
}

function staticImports(program: string, context: ChunkingContext): ReadonlySet<string> {
  const ids = new Set([program]);
  for (const id of ids) for (const next of context.getModuleInfo(id)?.importedIds ?? []) ids.add(next);
  return ids;
}

/** Source that exports a module's values as constants. */
async function evaluatedModuleSource(path: string): Promise<string> {
  const values = Object.entries(await import(pathToFileURL(path).href));
  return values.map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};\n`).join("");
}

/** Folders of the packages that went into a bundle. */
export function bundledPackages(chunks: readonly Pick<OutputChunk, "moduleIds">[]): readonly string[] {
  const marker = `${sep}node_modules${sep}`;
  const folders = new Set<string>();
  for (const id of chunks.flatMap(({ moduleIds }) => moduleIds)) {
    const begin = id.lastIndexOf(marker);
    if (begin < 0 || id.startsWith("\0")) continue; // "\0" marks the bundler's virtual modules
    const end = begin + marker.length;
    const [scope, name] = id.slice(end).split(sep);
    folders.add(id.slice(0, end) + (scope.startsWith("@") ? join(scope, name) : scope));
  }
  return [...folders].sort();
}

/** Licences and notices of the packages, as required for redistribution, without duplicates. */
export function licenceNotices(packages: readonly string[]): string {
  const namesByText = new Map<string, string[]>();
  for (const folder of packages) {
    const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
    const text = [`Licence: ${license}`, ...readLicenceTexts(folder)].join("\n\n");
    namesByText.set(text, [...(namesByText.get(text) ?? []), `${name} ${version}`]);
  }
  return [...namesByText].map(([text, names]) => `${names.join(", ")}\n\n${text}\n`).join(`\n${"-".repeat(72)}\n\n`);
}

/** A package's licence files, or else the licence section of its README. */
function readLicenceTexts(folder: string): readonly string[] {
  const read = (file: string) => readFileSync(join(folder, file), "utf8").trim();
  const files = readdirSync(folder).sort();
  const legal = files.filter((file) => LICENCE_FILE.test(file)).map(read);
  if (legal.length > 0) return legal;
  return files.filter((file) => README.test(file)).flatMap((file) => LICENCE_SECTION.exec(read(file)) ?? []);
}
