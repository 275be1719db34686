/** Builds the library's type declarations: only those that public types need, with no package dependencies. */
import { execFile } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { PACKAGE_ROOT } from "./bundled.mjs";
import { replaceFolder, temporaryFolder } from "./folders.ts";

/** Must match `package.json`. */
export const TYPES = join(PACKAGE_ROOT, "dist/types");
const ENTRIES = ["src/index.d.ts", "src/formats.d.ts", "src/models.d.ts", "src/node.d.ts", "src/protocol.d.ts"];
/** Replaces `effect`, which is not installed with the package. */
const EFFECT = join(PACKAGE_ROOT, "src/bundle/effect-types.d.ts");
/** Users may lack Node's types, so `Buffer` becomes `Uint8Array`. */
const BUFFER = /\bBuffer\b/g;
/** Node and chart types share files with public types but are not part of them. */
const EXTERNAL_IMPORT = /^import (?:type \{|\{ type) (\w+) \} from "(?:node:\w+|vega-lite)";$/gm;
const IMPORT_SPECIFIER = /(?<=\bfrom |\bimport\(|\bimport )"([^"]+)"/g;

/**
 * Builds the declarations in a temporary folder and then swaps it in.
 * @throws Error if the compiler fails
 */
export async function makeTypes(folder: string): Promise<void> {
  const emitted = temporaryFolder(`${folder}-`);
  const staging = temporaryFolder(`${folder}-`);
  const compiler = fileURLToPath(new URL("bin/tsc", import.meta.resolve("typescript/package.json")));
  // Type checking is left to `npm run check`.
  const options = ["-p", join(PACKAGE_ROOT, "tsconfig.build.json"), "--noCheck", "--outDir", emitted];
  await promisify(execFile)(process.execPath, [compiler, ...options]);
  for (const entry of ENTRIES) copyWithImports(entry, emitted, staging);
  cpSync(EFFECT, join(staging, "effect.d.ts"));
  replaceFolder(folder, staging);
}

/** Builds the declarations of a clone that has none, since `npm ci` leaves them out. An installed package always has them. */
export async function ensureTypes(): Promise<void> {
  if (!existsSync(TYPES)) await makeTypes(TYPES);
}

/** Copies a declaration file and all that it imports. */
function copyWithImports(path: string, from: string, to: string): void {
  const target = join(to, path);
  if (existsSync(target)) return;
  const text = readFileSync(join(from, path), "utf8");
  const dir = dirname(path);
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(
    target,
    text
      .replace(BUFFER, "Uint8Array")
      .replace(EXTERNAL_IMPORT, "type $1 = any;")
      .replace(IMPORT_SPECIFIER, (quoted, name: string) =>
        name.startsWith("effect/") ? `"${relative(dir, "effect.ts").replaceAll("\\", "/")}"` : quoted,
      ),
  );
  for (const [, name] of text.matchAll(IMPORT_SPECIFIER)) {
    if (name.startsWith(".")) copyWithImports(join(dir, name.replace(/\.ts$/, ".d.ts")), from, to);
  }
}
