/** `resonance merge`: merges the shards of a sweep into one folder. */

import { join } from "node:path";
import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { shellCommand } from "../../models/base/shell-command.ts";
import type { MergeResult } from "../features/sweep/merge-shards.ts";
import { hasFind } from "../study/study.ts";
import { requireExpectationsMet } from "./expectation-status.ts";
import { attempt, wrongResult } from "./failure.ts";
import { argument, json } from "./flags.ts";
import { printConclusion, printStudyJson, writeReportPage } from "./study-output.ts";
import { jsonText, print, printNote, printToStderr } from "./terminal.ts";

const out = argument("out", "Output folder; existing results of the same sweep are kept");
const folders = Argument.String("folder").pipe(
  Argument.withDescription("Folders written by `resonance sweep --shard`"),
  Argument.atLeast(1),
);
/** Further differences have the same cause. */
const MAX_DIFFERENCES_SHOWN = 10;

export const merge = Command.make(
  "merge",
  { out, folders, json },
  Effect.fnUntraced(function* ({ out, folders, json }) {
    const { resumeAdvice } = yield* Effect.promise(() => import("../features/stored-sweep/index.ts"));
    const searches = yield* attempt(async () =>
      (await import("../features/sweep/index.ts")).mergeSearches(out, folders),
    );
    if (searches !== undefined) {
      const command = shellCommand(searches.command, "--out", out);
      const text = `The searches are in ${out}. ${resumeAdvice("To finish any that are missing, and confirm the settings", out, searches)}\n`;
      yield* print(json ? jsonText({ folder: out, command }) : text);
      if (searches.differences.length > 0) yield* wrongResult(...differenceSentences(searches));
      return;
    }
    const merged = yield* attempt(async (signal) =>
      (await import("../features/sweep/index.ts")).merge(out, folders, {
        signal,
        onNote: printNote,
      }),
    );
    const { study, report } = merged;
    yield* json ? printStudyJson(report, study) : printConclusion(report);
    yield* writeReportPage(out, report);
    yield* printToStderr(
      `The page is ${join(out, "report.html")}; all results: ${shellCommand("npx resonance results", out)}`,
      ...missingSentences(merged, resumeAdvice("To simulate them here", out, study)),
      ...(merged.gaps.missing === 0 && hasFind(study) && !study.isFindFinished
        ? [`The shards ran the first values of find. ${resumeAdvice("To finish it", out, study)}`]
        : []),
      ...(merged.gaps.missing === 0 && study.command.endsWith(" --faults")
        ? [`The shards left out --faults. ${resumeAdvice("To simulate the faults", out, study)}`]
        : []),
    );
    if (merged.differences.length > 0) return yield* wrongResult(...differenceSentences(merged));
    const outcomes = report.view.expectations.map(({ outcome }) => outcome);
    yield* requireExpectationsMet(outcomes, !json);
  }),
).pipe(Command.withDescription("Merge the folders of a sweep's shards and print the combined result"));

function missingSentences({ gaps }: MergeResult, advice: string): readonly string[] {
  const { missing, all, shards } = gaps;
  if (missing === 0) return [];
  const shardHint = shards.length === 0 ? "" : `, or run each missing shard again with --shard, and merge it`;
  return [`${missing} of ${all} results are missing. ${advice}${shardHint}`];
}

function differenceSentences({ differences }: Pick<MergeResult, "differences">): readonly string[] {
  const more = differences.length - MAX_DIFFERENCES_SHOWN;
  return [
    "Results differ between machines, or a module has read other data: the same settings, seed and code gave different digests. These results count as failed, and `resonance sweep` simulates them again.",
    ...differences
      .slice(0, MAX_DIFFERENCES_SHOWN)
      .map(
        ({ folder, protocol, seed, digests }) => `  ${protocol}, seed ${seed}, in ${folder}: ${digests.join(" and ")}`,
      ),
    ...(more > 0 ? [`  and ${more} more`] : []),
  ];
}
