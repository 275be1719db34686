/** A bundled program as one text: its code, then its source map in a comment. Results are keyed by it, and result folders hold it. */
import { SourceMap, type SourceMapPayload } from "node:module";
import { tryRead } from "../try-read.ts";
import type { ProgramBundle } from "./program/bundle-format.ts";

const MAP_MARK = "\n//# resonance-sim-program-1=";

/** The name of the entry file, and the positions of the sources. */
type ProgramMap = Pick<SourceMapPayload, "file" | "sources" | "mappings">;

/** Joins a bundle and its map. */
export function storeProgram(code: string, map: ProgramMap): string {
  return `${code}${MAP_MARK}${JSON.stringify(map)}\n`;
}

/** Splits a text of {@link storeProgram}; `undefined` for any other text. */
export function parseStoredProgram(text: string): ProgramBundle | undefined {
  const at = text.lastIndexOf(MAP_MARK);
  const payload: ProgramMap | undefined =
    at < 0 ? undefined : tryRead(() => JSON.parse(text.slice(at + MAP_MARK.length)));
  if (typeof payload?.file !== "string") return undefined;
  let map: SourceMap | undefined;
  const locate: ProgramBundle["locate"] = (line, column) => {
    map ??= new SourceMap({ ...payload, names: [] } as unknown as SourceMapPayload);
    const found = map.findEntry(line - 1, column - 1);
    // A line of the bundler's own would get the position of an earlier one.
    if (!("originalSource" in found) || found.generatedLine !== line - 1) return undefined;
    return { file: found.originalSource, line: found.originalLine + 1, column: found.originalColumn + 1 };
  };
  return { file: payload.file, code: text.slice(0, at), locate };
}
