/** `resonance hunt`: searches for runs that fail, and shrinks them to small scenarios. */
import { basename, extname, join } from "node:path";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { duration, formatCountOf } from "../../models/base/number-format.ts";
import { US_PER_S } from "../../models/base/units.ts";
import { printable, truncate } from "../../reports/terminal-text.ts";
import type { HuntProgress } from "../features/hunt/index.ts";
import { approveCode, codeFlags } from "./code-gate.ts";
import { attempt } from "./failure.ts";
import { file, intFlag, json, parseShard, parseTimeFlag, seed, set, textFlag } from "./flags.ts";
import { withAbortSignal } from "./interruption.ts";
import { progressLine } from "./live-status.ts";
import { printResult, printToStderr, stderrColumns } from "./terminal.ts";

const flags = {
  time: textFlag("time", "time", 'Begin no run after this time, such as "10 min" (default: 1 min, without --runs)'),
  runs: intFlag("runs", "number", "Number of runs, over all shards; the findings then depend only on the seed"),
  workers: intFlag("workers", "number", "Parallel simulations (default: one per core)"),
  shard: textFlag("shard", "part/parts", "Do one part of the runs, such as 3/16"),
  out: textFlag("out", "folder", "Folder for the failing scenarios (default: out/hunt-NAME)"),
};

export const hunt = Command.make(
  "hunt",
  { file, ...flags, seed, set, json, ...codeFlags },
  Effect.fnUntraced(function* (flags) {
    const shard = yield* parseShard(flags.shard);
    const timeUs = yield* parseTimeFlag("--time", flags.time);
    yield* approveCode(flags, [flags.file]);
    const out = flags.out ?? join("out", `hunt-${basename(flags.file, extname(flags.file))}`);
    const { hunt, huntAnswer } = yield* attempt(() => import("../features/hunt/index.ts"));
    const line = progressLine();
    const search = (signal: AbortSignal) =>
      hunt(flags.file, {
        ...{ runs: flags.runs, workers: flags.workers, seed: flags.seed, set: flags.set },
        ...{ shard, out, signal, timeS: timeUs && timeUs / US_PER_S, throws: false },
        onProgress: (progress) => line.update(() => truncate(progressText(progress), stderrColumns())),
        onFinding: ({ file, run }) => line.log(printable(`Run ${run} failed: ${file}`)),
      });
    // After Ctrl-C the findings so far are printed, and only then does the command end.
    yield* withAbortSignal(undefined, (signal) =>
      attempt(() => search(signal).catch((error) => (error === signal.reason ? undefined : Promise.reject(error)))),
    ).pipe(
      Effect.ensuring(Effect.sync(line.clear)),
      Effect.flatMap((data) => {
        if (data === undefined) return printToStderr("Interrupted; nothing was written.");
        const hasFailed = data.findings.length > 0 && data.stoppedBy !== "signal";
        return printResult(flags.json, { data, answer: huntAnswer(data), failure: hasFailed ? [] : undefined });
      }),
      Effect.uninterruptible,
    );
  }),
).pipe(
  Command.withDescription(
    "Search for seeds, networks and faults with which a protocol fails, and shrink them to small scenarios",
  ),
);

/** "1,200 runs in 12 s, 2 findings, shrinking 1". */
function progressText({ runs, findings, shrinking, elapsedS }: HuntProgress): string {
  const done = `${formatCountOf(runs, "run")} in ${duration(Math.round(elapsedS))}`;
  return `${done}, ${formatCountOf(findings, "finding")}${shrinking > 0 ? `, shrinking ${shrinking}` : ""}`;
}
