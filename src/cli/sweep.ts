/** `resonance sweep`: runs protocols over many settings and seeds, and prints the conclusion with its uncertainty. */

import { availableParallelism } from "node:os";
import { join } from "node:path";
import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import { diagnosticLines } from "../../models/base/diagnostics/diagnostic.ts";
import { shellCommand } from "../../models/base/shell-command.ts";
import { withSlashes } from "../platform/node/display-path.ts";
import { approveCode, codeFlags } from "./code-gate.ts";
import { beginSweepThread } from "./early-thread.ts";
import { requireExpectationsMet } from "./expectation-status.ts";
import { attempt, type Failure, wrongInput, wrongResult } from "./failure.ts";
import {
  backend,
  changesOf,
  type FlagValues,
  file,
  intFlag,
  json,
  listFlag,
  only,
  optional,
  parseOnly,
  parseShard,
  seedFlag,
  switchFlag,
  textFlag,
  withLog,
} from "./flags.ts";
import { disclosureLines } from "./log-disclosure.ts";
import { checkOutput, isFigure, loadOutput, outputFlags, parseOutputFlags, printOutput } from "./metric-output.ts";
import { QUEUE_VARIABLE, queueUrl } from "./queue-url.ts";
import { printConclusion, printStudyJson, writeReportPage } from "./study-output.ts";
import { jsonText, print, printToStderr } from "./terminal.ts";
import { repeatIfWatched, stopIfSaved, watch } from "./watch.ts";
import { inThread } from "./worker-client.ts";

const set = listFlag(
  "set",
  "path=values",
  "Vary a setting, e.g. --set protocols.resonance.threshold=0.05,0.1 or =0.05..0.3:0.05; one value changes it for all runs",
);
const seed = seedFlag("First seed (default: the scenario's)");
const seeds = intFlag(
  "seeds",
  "number",
  "Number of seeds, i.e. independent replications (default: the scenario's `repeat`, or 1)",
);
const workers = intFlag("workers", "number", "Parallel simulations (default: one per core)");
const out = textFlag(
  "out",
  "folder",
  "Folder for the results; an unfinished sweep there is resumed (default: out/sweep-NAME, with a number if another file has that)",
);
const until = optional(
  Flag.Literals("until", ["certain"]),
  "Stop as soon as the result is statistically certain, at the latest after --seeds (default: 100)",
);
const shard = textFlag(
  "shard",
  "part/parts",
  "Run one part of the study, such as 3/16, into its own folder; `resonance merge` merges the parts",
);
const queue = textFlag(
  "queue",
  "url",
  `Simulate on the machines that run \`resonance worker\` with this redis://HOST:PORT (default: the environment variable ${QUEUE_VARIABLE}, or else local threads)`,
);

const flip = switchFlag(
  "flip",
  "Sensitivity analysis: also vary listening interval, keep-alive, encoder range, loss, payload and board one at a time, to find what changes the conclusion",
);

const faults = switchFlag(
  "faults",
  "Also run the best protocols with common faults: a one-hour gateway outage, one minute of jamming, a relay failure",
);

const tune = switchFlag(
  "tune",
  "Search each protocol's best settings within verdict.require, as `tune: auto` in the scenario does",
);

const full = switchFlag("full", "Print all tables and details");

/** Points to the folder's copies if a sweep has failed for lack of the originals. */
const failWithRestoreAdvice = Effect.fnUntraced(function* (failure: Failure, folder: string, scenario: string) {
  const { restoreAdvice } = yield* Effect.promise(() => import("../features/stored-sweep/index.ts"));
  const advice = yield* attempt(() => restoreAdvice(folder, scenario, failure.sentences.join()));
  return yield* advice === undefined ? failure : wrongInput(...failure.sentences, advice);
});

const sweepFlags = {
  file,
  only,
  set,
  backend,
  seed,
  seeds,
  workers,
  watch,
  out,
  until,
  shard,
  queue,
  tune,
  flip,
  faults,
  withLog,
  json,
  full,
  ...outputFlags,
  ...codeFlags,
};

export const sweep = Command.make("sweep", sweepFlags, (flags) =>
  repeatIfWatched(flags, (saved) => runSweep(flags, saved)),
).pipe(
  Command.withDescription(
    "Run a scenario over many settings and seeds, and print the results with confidence intervals",
  ),
);

const runSweep = Effect.fnUntraced(function* (flags: FlagValues<typeof sweepFlags>, saved: AbortSignal) {
  const part = yield* parseShard(flags.shard);
  for (const name of ["seeds", "workers"] as const)
    if ((flags[name] ?? 1) < 1) return yield* wrongInput(`--${name} must be at least 1.`);
  if (flags.until !== undefined && part !== undefined)
    return yield* wrongInput(
      "--until certain needs all results, but a shard has only some: omit one of the two options.",
    );
  const output = yield* parseOutputFlags(flags);
  const isAtOnly = flags.at !== undefined && flags.format === undefined && !flags.full && part === undefined;
  if ((output !== undefined || flags.full) && (flags.json || part !== undefined) && !isAtOnly)
    return yield* wrongInput(
      `--metric, ${part === undefined ? "" : "--at, "}--format and --full do not apply with ${part === undefined ? "--json" : "--shard"}: run \`resonance report\` on the finished folder.`,
    );
  yield* approveCode(flags, [flags.file]);
  const queue = queueUrl(flags.queue);
  if (queue === undefined && (flags.seeds ?? 1) > 1 && (flags.workers ?? availableParallelism()) > 1)
    beginSweepThread();
  const { defaultFolder } = yield* Effect.promise(() => import("../features/stored-sweep/default-folder.ts"));
  const folder = flags.out ?? (yield* attempt(() => defaultFolder("sweep", flags.file)));
  const given = { file: flags.file, seed: flags.seed, set: yield* changesOf(flags, "sweep") };
  const set = flags.tune
    ? yield* attempt(async () => (await import("../features/sweep/index.ts")).withTuning(given))
    : given.set;
  const request = {
    file: flags.file,
    only: parseOnly(flags),
    seed: flags.seed,
    set,
    seeds: flags.seeds,
    flip: flags.flip,
  };
  const need = { request, command: part === undefined ? "sweep" : "shard", workers: flags.workers } as const;
  const missing = yield* attempt(async () => (await import("../features/train/index.ts")).findMissingModels(need));
  if (missing.paths.length > 0) yield* inThread("trainMissingModels", need);
  if (output !== undefined) yield* checkOutput(request, output);
  const { sweepDisplay } = yield* Effect.promise(() => import("./sweep-progress.ts"));
  const progress = sweepDisplay();
  const { study, failed, report } = yield* attempt(async (signal) =>
    (await import("../features/sweep/index.ts")).sweepInFolder(request, folder, {
      ...flags,
      shard: part,
      queue,
      signal: AbortSignal.any([signal, saved]),
      onProgress: progress.onProgress,
      onProvisional: flags.json ? undefined : progress.onProvisional,
      onStage: progress.onStage,
      onNote: progress.log,
    }),
  ).pipe(
    Effect.catch((failure) => failWithRestoreAdvice(failure, folder, flags.file)),
    Effect.ensuring(Effect.sync(progress.clear)),
    Effect.onInterrupt(() =>
      printToStderr(`Interrupted. Finished results are in ${folder}; the same command resumes the sweep.`),
    ),
  );
  yield* stopIfSaved(saved);
  // A printed answer has its own warnings.
  if (report === undefined || flags.json)
    yield* printToStderr(
      ...diagnosticLines(study?.diagnostics ?? [], "warning").map((warning) => `Warning: ${warning}`),
    );
  if (part !== undefined) {
    const text = `Part ${part.part} of ${part.of} is in ${folder}. When all are done: ${shellCommand("npx resonance merge FOLDER", folder)} …\n`;
    yield* print(flags.json ? jsonText({ folder, shard: part, failed }) : text);
  }
  if (report !== undefined) {
    const hasSummary = !flags.json && (output === undefined || isFigure(output.format));
    if (flags.json) yield* printStudyJson(report, study!, output && (yield* loadOutput(folder, output.request)).output);
    else if (hasSummary) yield* printConclusion(report, { isFull: flags.full, withFaults: flags.faults });
    yield* writeReportPage(folder, report, {
      logsOf: flags.withLog ? flags.file : undefined,
    });
    const logs = yield* attempt(async () =>
      (await import("../features/stored-sweep/stored-study.ts")).loadSensorLogs(folder),
    );
    yield* printToStderr(
      ...disclosureLines(logs.flatMap(({ copy }) => copy ?? [])),
      `Report: ${join(folder, "report.html")}    Details: ${shellCommand("npx resonance report", withSlashes(folder))} --full`,
    );
    const { warnings, diagnostics = [] } = report.answer;
    const printed = [...warnings, ...diagnosticLines(diagnostics, "warning")];
    if (output !== undefined && !flags.json) yield* printOutput(folder, output, false, printed);
    const outcomes = report.view.expectations.map(({ outcome }) => outcome);
    if (failed === 0) yield* requireExpectationsMet(outcomes, hasSummary);
  }
  if (failed > 0)
    return yield* wrongResult(`${failed} simulations failed and are missing from the results; the causes are above.`);
});
