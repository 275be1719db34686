/** Static scan of a user module: its files and the versions of the packages it imports. */
import { createHash } from "node:crypto";
import { readFileSync, realpathSync, statSync } from "node:fs";
import { createRequire, findPackageJSON, isBuiltin } from "node:module";
import { basename, dirname, join, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { isModulePath } from "../../../sim/protocol/own/kind.ts";

export interface ModuleCode {
  /** By real path, entry file first. */
  readonly files: ReadonlyMap<string, Buffer>;
  /** Hex hash of all files and versions, independent of location. */
  readonly sha256: string;
  /** The first source of nondeterminism: "my-gossip.ts:12 calls Math.random()". */
  readonly unsteady: string | undefined;
}

/** The specifier of `from`, `import`, `require`, `new URL` or `createRequire(…)(…)`. False matches are harmless. */
const IMPORT_PATTERN = /(?:\bfrom|\bimport\s*\(?|(?:\brequire|\bnew URL|\))\s*\()\s*(["'`])(.+?)\1/g;
/** Clocks, unseeded randomness, asynchronous callbacks, and module variables that outlive a run. */
const NONDETERMINISM_PATTERN =
  /\b(?:Math\.random|Date\.now|performance\.now|process\.hrtime|random(?:Bytes|Int|UUID)|getRandomValues|set(?:Timeout|Interval|Immediate)|Promise\.\w+)\b|\bnew Date(?=\(\))|\}\s*=\s*Math\b(?!\.)|^(?:let|var) \w+/;
const PACKAGE_NAME = /^[@\w][^:]*$/;
const COMMENT = /^\s*(?:\/\*|\*).*|\/\/.*/;

/**
 * Scans the module at real path `path` and its imports, without running them.
 * @throws if a file cannot be read
 */
export function scanModule(path: string): ModuleCode {
  const files = new Map<string, Buffer>();
  const hash = createHash("sha256");
  let unsteady: string | undefined;
  const visit = (file: string): void => {
    if (files.has(file)) return;
    const bytes = readFileSync(file);
    files.set(file, bytes);
    hash.update(`${bytes.length}\n`).update(bytes);
    if (!isModulePath(file)) return;
    const text = bytes.toString("utf8");
    unsteady ??= findNondeterminism(file, text);
    for (const [, , name] of text.matchAll(IMPORT_PATTERN)) {
      if (isBuiltin(name!) || /^resonance-sim(\/|$)/.test(name!)) continue;
      const own = resolveUserFile(name!, file);
      if (own !== undefined) visit(own);
      const { version, linked } = inspectPackage(name!, file);
      hash.update(`${version}\n`);
      linked.forEach(visit);
    }
  };
  visit(path);
  return { files, sha256: hash.digest("hex"), unsteady };
}

/** Resolves an import to a real path, allowing a missing or compiled extension; `undefined` for installed packages. */
export function resolveUserFile(name: string, parent: string): string | undefined {
  const path = resolve(dirname(parent), name.startsWith("file:///") ? fileURLToPath(name) : name);
  const tried = [path, path.replace(/js$/, "ts"), `${path}.ts`, ...["js", "json"].map((end) => `${path}.${end}`)];
  tried.push(join(path, "index.ts"), join(path, "index.js"));
  try {
    const isPath = /^(\.|file:)/.test(name) || path === name;
    const found = isPath ? tried.find(isFile) : createRequire(parent).resolve(name);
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
export function isInstalled(path: string): boolean {
  return path.includes(`${sep}node_modules${sep}`);
}

/** The entry points of a linked (workspace) package count as user files. */
function inspectPackage(name: string, parent: string): { readonly version: string; readonly linked: readonly string[] } {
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
