/** Shortens paths in shareable output, so that they reveal nothing about the machine, such as the user name. */
import { basename, isAbsolute, relative, sep } from "node:path";

/** A path with forward slashes, which every system reads and no shell needs quoted. */
export function withSlashes(path: string): string {
  return path.replaceAll(sep, "/");
}

/** Makes an absolute path relative to the working directory if it is below it; otherwise keeps only the base name. */
export function displayPath(path: string): string {
  if (!isAbsolute(path)) return withSlashes(path);
  const relativePath = relative(process.cwd(), path);
  const isBelow = relativePath !== "" && !isAbsolute(relativePath) && relativePath.split(sep)[0] !== "..";
  return isBelow ? withSlashes(relativePath) : basename(path);
}

/** Replaces the given absolute paths in a text by their display form. */
export function withDisplayPaths(text: string, absolute: readonly string[]): string {
  // Longest first, since one may be a prefix of another.
  const paths = [...absolute].sort((a, b) => b.length - a.length);
  return paths.reduce((shown, path) => replacePath(shown, path, displayPath(path)), text);
}

/** Replaces an absolute path in a text, except where it continues another path, as `/tmp/a.ts` does in `../../tmp/a.ts`. */
export function replacePath(text: string, absolute: string, instead: string): string {
  return text.replaceAll(absolute, (_, at: number) =>
    /[\p{L}\p{N}._-]/u.test(text[at - 1] ?? "") ? absolute : instead,
  );
}
