/** `resonance merge`: merges the shards of a sweep into one folder. */
import { join } from "node:path";
import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import type { Merged } from "../library/sweep/merge.ts";
import { asExpected } from "./expected.ts";
import { attempt, wrongResult } from "./failure.ts";
import { argument } from "./scenario-options.ts";
import { judged, pageInto, printVerdict } from "./study-page.ts";
import { complain } from "./terminal.ts";

const out = argument("out", "Output folder; results of the same sweep that it already holds are kept");
const folders = Argument.String("folder").pipe(
  Argument.withDescription("Folders that `resonance sweep --shard` has written"),
  Argument.atLeast(1),
);
/** Further differences have the same cause. */
const TOLD = 10;

export const merge = Command.make(
  "merge",
  { out, folders },
  Effect.fnUntraced(function* ({ out, folders }) {
    const library = yield* Effect.promise(() => import("../library/sweep/merge.ts"));
    const { storedStudy } = yield* Effect.promise(() => import("../library/sweep/sweep.ts"));
    const merged = yield* attempt(() => library.merge(out, folders));
    const study = yield* attempt(() => storedStudy(out));
    const told = yield* judged(out, study);
    yield* printVerdict(told);
    yield* pageInto(out, told);
    yield* complain(
      `The page is ${join(out, "report.html")}; all results: npx resonance results ${out}`,
      ...missingSentences(merged, `${study.command} --out ${out}`),
    );
    if (merged.differences.length > 0) return yield* wrongResult(...differenceSentences(merged));
    yield* asExpected(told.view.expectations.map(({ outcome }) => outcome));
  }),
).pipe(Command.withDescription("Merge the folders of a sweep's shards and print the combined result"));

function missingSentences({ gaps }: Merged, command: string): readonly string[] {
  const { missing, all, shards } = gaps;
  if (missing === 0) return [];
  const one = shards.length === 0 ? "" : `, or run each missing shard again with --shard, and merge it`;
  return [`${missing} of ${all} results are missing. To simulate them here: ${command}${one}`];
}

function differenceSentences({ differences }: Merged): readonly string[] {
  const more = differences.length - TOLD;
  return [
    "Machines disagree: the same settings, seed and code gave different digests. These results count as failed, and `resonance sweep` simulates them again.",
    ...differences
      .slice(0, TOLD)
      .map(
        ({ folder, protocol, seed, digests }) => `  ${protocol}, seed ${seed}, in ${folder}: ${digests.join(" and ")}`,
      ),
    ...(more > 0 ? [`  and ${more} more`] : []),
  ];
}
