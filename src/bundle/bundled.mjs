/**
 * Locates the bundle and checks whether it is up to date. The launcher and the library prefer it to the sources, because it starts in
 * about half the time and simulates faster. Uses only syntax that old versions of Node parse.
 */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, sep } from "node:path";
import { fileURLToPath } from "node:url";

/** The package's folder, whether this runs from the sources or from the bundle. */
export const PACKAGE_ROOT = fileURLToPath(new URL("../..", import.meta.url));
/** Inputs of the bundle; the lock file stands for the dependencies. */
const INPUTS = ["models", "package-lock.json", "reports", "sim", "src"];
/** Programs for contributors, which no input imports. */
const TOOLS = "src/tools";

/** The bundle's folder. */
export const BUNDLE = join(PACKAGE_ROOT, "dist", "program");
/** The file in the bundle that records the state of its sources. */
export const STATE = "made-of.txt";

/** The code of the error for an installed package that has no bundle. */
export const NOT_BUILT = "ERR_RESONANCE_NOT_BUILT";

/**
 * The URL of a program or of the library.
 * @param source its source's path from the root, such as `src/cli/main.ts`
 * @throws if there are neither usable sources nor a bundle
 */
export function bundledOrSource(source) {
  const name = source.slice(source.lastIndexOf("/") + 1).replace(/\.ts$/, ".js");
  if (!isToRun(BUNDLE)) return new URL(`../../${source}`, import.meta.url);
  if (existsSync(BUNDLE)) return new URL(`../../dist/program/${name}`, import.meta.url);
  const remedy = "Install it from git without --ignore-scripts, or install the tarball that npm pack makes in a clone.";
  throw Object.assign(new Error(`resonance-sim was installed without being built. ${remedy}`), { code: NOT_BUILT });
}

/** Loads a program or the library synchronously; it must not use top-level await. */
export function required(source) {
  return process.getBuiltinModule("module").createRequire(import.meta.url)(fileURLToPath(bundledOrSource(source)));
}

/** Whether to run the bundle: it is up to date, or there are no sources, as in an installed package. */
export function isToRun(bundle) {
  // Node does not strip types below `node_modules`, so sources cannot run there.
  if (PACKAGE_ROOT.includes(`${sep}node_modules${sep}`) || !existsSync(join(PACKAGE_ROOT, "src", "index.ts")))
    return true;
  try {
    return matchesSources(readFileSync(join(bundle, STATE), "utf8"));
  } catch {
    return false;
  }
}

/** The state of the sources: one line of metadata per file, then one content digest per file. */
export function stateOfSources() {
  const files = sources();
  return [...files, ...files.map((file) => digestOf(pathOf(file)))].join("\n");
}

/** A digest of the names and contents of all sources, the same in any folder. */
export function digestOfSources() {
  const { hash } = process.getBuiltinModule("crypto");
  const paths = sources().map(pathOf);
  return hash("sha256", paths.map((path) => `${path} ${digestOf(path)}`).join("\n"));
}

/** Whether the sources match a recorded state. Files with a new timestamp (copied, checked out again) are compared by digest. */
function matchesSources(state) {
  const found = sources();
  if (state.startsWith(`${found.join("\n")}\n`)) return true;
  const lines = state.split("\n");
  const isUnchanged = (file, i) =>
    file === lines[i] || (pathOf(file) === pathOf(lines[i]) && lines[found.length + i] === digestOf(pathOf(file)));
  return lines.length === 2 * found.length && found.every(isUnchanged);
}

/** Whether a file name is one that Finder or Explorer leave in folders. Such a file is neither a source nor the user's. */
export function isDesktopFile(name) {
  return /^(\.DS_Store|\._.+|Thumbs\.db|desktop\.ini)$/i.test(name);
}

/** One line per source file: path, size in bytes, modification time in ms. */
function sources() {
  const lines = [];
  const visit = (path) => {
    const { size, mtimeMs } = statSync(`${PACKAGE_ROOT}/${path}`);
    lines.push(`${path} ${size} ${mtimeMs}`);
  };
  const walk = (folder) => {
    for (const entry of readdirSync(`${PACKAGE_ROOT}/${folder}`, { withFileTypes: true })) {
      const path = `${folder}/${entry.name}`;
      if (path === TOOLS || isDesktopFile(entry.name)) continue;
      if (entry.isDirectory()) walk(path);
      else visit(path);
    }
  };
  for (const part of INPUTS) {
    if (part.includes(".")) visit(part);
    else walk(part);
  }
  return lines.sort();
}

/** The path in a line of {@link sources}. */
function pathOf(line) {
  return line.slice(0, line.indexOf(" "));
}

/** SHA-256 of a file. `crypto` is loaded lazily, since most starts do not need it. */
function digestOf(path) {
  const { hash } = process.getBuiltinModule("crypto");
  return hash("sha256", readFileSync(`${PACKAGE_ROOT}/${path}`));
}
