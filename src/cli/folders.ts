/** Effect wrappers for result folders, which load the library lazily. */
import * as Effect from "effect/Effect";
import type { FolderFiles } from "../experiment/store/layout.ts";
import type { Draft } from "../library/result-folder.ts";
import { attempt, type Failure } from "./failure.ts";
import { complain } from "./terminal.ts";

const library = () => import("../library/result-folder.ts");

/** Reserves a result folder and reports any leftovers of killed runs. */
export const reserved = Effect.fnUntraced(function* (folder: string) {
  const draft = yield* attempt(async () => (await library()).reserve(folder));
  if (draft.cleared.length > 0) yield* complain(`Cleaned up after a killed run (${draft.cleared.join(", ")}).`);
  return draft;
});

/** Writes the files and moves the draft into place. */
export function published(draft: Draft, files: FolderFiles): Effect.Effect<void, Failure> {
  return attempt(async () => (await library()).publish(draft, files));
}

/** Replaces the page and its images in a result folder. */
export function withPage(folder: string, files: FolderFiles): Effect.Effect<void, Failure> {
  return attempt(async () => (await library()).replacePage(folder, files));
}

/** Removes what is left of a draft. */
export function discarded(draft: Draft): Effect.Effect<void> {
  return Effect.promise(async () => (await library()).discard(draft));
}
