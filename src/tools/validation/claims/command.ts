/** `npm run claims`: tests published quantitative claims and reports a result for each. */

import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import * as Option from "effect/Option";
import { wrongInput } from "../../../cli/failure.ts";
import { print } from "../../../cli/terminal.ts";
import { pageFlags, prepared, written } from "../page-folder.ts";
import { chapters } from "./catalogue.ts";
import type { Chapter } from "./claim.ts";
import { type JudgedClaim, judged } from "./judge.ts";
import { type JudgedChapter, renderClaims } from "./page.ts";
import { systemChapters } from "./systems.ts";
import { countsText, verdictWithReason } from "./words.ts";

const FOLDER = "out/claims";

const only = Flag.String("only").pipe(
  Flag.withMetavar("numbers"),
  Flag.withDescription("Try these claims only, such as 7,9"),
  Flag.optional,
);

export const claims = Command.make(
  "claims",
  { ...pageFlags(FOLDER, "claim"), only },
  Effect.fnUntraced(function* (options) {
    const wanted = yield* selectChapters(Option.getOrUndefined(options.only));
    const folder = yield* prepared(FOLDER, options.out, options.json);
    const done: JudgedChapter[] = [];
    for (const { title, claims } of wanted) {
      const judgedClaims: JudgedClaim[] = [];
      for (const claim of claims) {
        const result = yield* Effect.promise(() => judged(claim));
        judgedClaims.push(result);
        yield* print(
          options.json
            ? `${JSON.stringify(result)}\n`
            : `${String(result.number).padStart(2)}  ${verdictWithReason(result)}\n`,
        );
      }
      done.push({ title, claims: judgedClaims });
    }
    if (!options.json) yield* print(`${countsText(done.flatMap((chapter) => chapter.claims))}\n`);
    if (folder !== undefined) yield* written(folder, renderClaims(done, systemChapters));
  }),
).pipe(
  Command.withDescription("Try what the documents of Resonance, V-Frames and Proof-of-Resonance claim in figures"),
);

/** The chapters, filtered to the claims that `--only` selects. */
function selectChapters(only: string | undefined) {
  if (only === undefined) return Effect.succeed(chapters);
  const numbers = only.split(",").map(Number);
  const known = chapters.flatMap((chapter) => chapter.claims.map(({ number }) => number));
  const unknown = only.split(",").filter((_, i) => !known.includes(numbers[i]));
  if (unknown.length > 0)
    return Effect.fail(
      wrongInput(
        `--only ${only}: there is no claim ${unknown.join(", ")}. Give numbers from 1 to ${known.length}, such as 7,9.`,
      ),
    );
  const chosen = ({ title, claims }: Chapter) => ({
    title,
    claims: claims.filter((claim) => numbers.includes(claim.number)),
  });
  return Effect.succeed(chapters.map(chosen).filter((chapter) => chapter.claims.length > 0));
}
