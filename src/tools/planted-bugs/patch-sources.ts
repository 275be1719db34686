/** Changes the project's sources as this thread loads them. No file is changed. */
import { registerHooks } from "node:module";

export interface SourceEdit {
  /** Relative to the project's root. */
  readonly file: string;
  /** Occurs exactly once in the file, after the edits before this one. */
  readonly text: string;
  readonly replacement: string;
}

/**
 * Applies the edits of one file in order.
 * @throws if an edit is outdated, since a bug that was not planted would count as missed
 */
export function applyEdits(source: string, edits: readonly SourceEdit[]): string {
  return edits.reduce((code, { file, text, replacement }) => {
    const parts = code.split(text);
    if (parts.length !== 2) throw new Error(`${file} has ${parts.length - 1} occurrences of: ${text}`);
    return parts.join(replacement);
  }, source);
}

/** The bundle has no module boundaries to patch at, so the launcher and users' modules must load the sources. */
const WITHOUT_BUNDLE: SourceEdit = {
  file: "src/bundle/bundled.mjs",
  text: "export function isToRun(bundle) {",
  replacement: "export function isToRun(bundle) { return false;",
};

/** Applies the edits to modules that are loaded from now on. */
export function patchSources(edits: readonly SourceEdit[]): void {
  const byUrl = Map.groupBy(
    [WITHOUT_BUNDLE, ...edits],
    ({ file }) => new URL(`../../../${file}`, import.meta.url).href,
  );
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      const own = byUrl.get(url);
      return own === undefined ? loaded : { ...loaded, source: applyEdits(String(loaded.source), own) };
    },
  });
}
