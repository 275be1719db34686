/** Effect wrappers for result folders, which load the library lazily. */
import * as Effect from "effect/Effect";
import type { StagingFolder } from "../platform/node/result-folder.ts";
import type { FolderFiles } from "../run/store/result-folder.ts";
import { attempt, type Failure } from "./failure.ts";
import { printToStderr } from "./terminal.ts";

const library = () => import("../platform/node/result-folder.ts");

/** Reserves a result folder and reports any leftovers of killed runs. */
export const reserveFolder = Effect.fnUntraced(function* (folder: string) {
  const draft = yield* attempt(async () => (await library()).reserveFolder(folder));
  if (draft.cleared.length > 0) yield* printToStderr(`Cleaned up after a killed run (${draft.cleared.join(", ")}).`);
  return draft;
});

/** Writes the files and moves the draft into place. */
export function publishFolder(draft: StagingFolder, files: FolderFiles): Effect.Effect<void, Failure> {
  return attempt(async () => (await library()).publishFolder(draft, files));
}

/** Replaces the page and its images in a result folder. */
export function replaceFolderPage(folder: string, files: FolderFiles): Effect.Effect<void, Failure> {
  return attempt(async () => (await library()).replacePage(folder, files));
}

/** Removes what is left of a draft. */
export function discardDraft(draft: StagingFolder): Effect.Effect<void> {
  return Effect.promise(async () => (await library()).discardStaging(draft));
}
