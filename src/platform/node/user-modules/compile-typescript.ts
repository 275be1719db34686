/** Compiles the TypeScript that Node refuses, since it only erases types: enums, namespaces, parameter properties, unmarked type imports. */
import { readFileSync } from "node:fs";
import { createRequire, SourceMap, type SourceMapPayload } from "node:module";
import { userSourceMaps } from "./error-location.ts";

/** False matches are harmless. */
const NOT_ERASABLE =
  /\b(?:enum|namespace|module)\s+[\w.$]+\s*\{|\bconstructor\b[\s\S]*\b(?:public|private|protected|readonly)\s|[=(]\s*<\w/;

/** Returns a file as JavaScript; `undefined` leaves it to Node, which keeps its positions for debuggers and reports syntax errors. */
export function compileTypeScript(file: string): string | undefined {
  const { transformSync }: typeof import("rolldown/utils") = createRequire(import.meta.url)("rolldown/utils");
  const source = readFileSync(file, "utf8");
  const compile = (onlyRemoveTypeImports: boolean) =>
    transformSync(file, source, { sourcemap: true, tsconfig: false, typescript: { onlyRemoveTypeImports } });
  const { code, map, errors } = compile(false);
  if (errors.length > 0 || (!NOT_ERASABLE.test(source) && code === compile(true).code)) return undefined;
  userSourceMaps.set(file, new SourceMap(map as SourceMapPayload));
  return code;
}
