/** Prints a study's conclusion and writes its page, for `sweep`, `merge` and `report`. */
import * as Effect from "effect/Effect";
import type { Study } from "../experiment/sweep/study.ts";
import type { Told } from "../library/sweep/told-study.ts";
import type { StudyPageOptions } from "../library/sweep/write-page.ts";
import { attempt, EXIT, Failure, fault } from "./failure.ts";
import { complain, print, shown } from "./terminal.ts";

/** Analyses a study's results. */
export function judged(folder: string, study: Study): Effect.Effect<Told, Failure> {
  return attempt(async () => (await import("../library/sweep/told-study.ts")).toldOf(folder, study));
}

/** Writes the page of a study into its folder. */
export function pageInto(folder: string, { view }: Told, options?: StudyPageOptions): Effect.Effect<void, Failure> {
  return Effect.tryPromise({
    try: async () => (await import("../library/sweep/write-page.ts")).writeStudyPage(folder, view, options),
    catch: (error) =>
      error instanceof Error && error.name === "FolderError"
        ? new Failure({ sentences: [error.message], exitCode: EXIT.notWritten })
        : fault(error),
  });
}

/** Analyses a study and writes its page. If writing fails, it warns and still returns the analysis. */
export const studyPageIn = Effect.fnUntraced(function* (folder: string, study: Study, logsOf?: string) {
  const told = yield* judged(folder, study);
  yield* pageInto(folder, told, { logsOf }).pipe(Effect.catch(({ sentences }) => complain(...sentences)));
  return told;
});

/** Prints the comparison table and its conclusion. */
export const printVerdict = ({ answer, view }: Told, { isFull = false } = {}): Effect.Effect<void, Failure> =>
  Effect.gen(function* () {
    const { answerText } = yield* Effect.promise(() => import("../../reports/answer/terminal.ts"));
    const { faultText } = yield* Effect.promise(() => import("../../reports/faults/text.ts"));
    yield* print(answerText(answer, { ...(yield* shown), isFull }) + faultText(view.broken));
  });
