/** `resonance run` and `resume`: simulate every protocol of a scenario with one seed. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { shellCommand } from "../../models/base/shell-command.ts";
import type { Backend } from "../../models/encoder/text-encoder.ts";
import { reportInvariants } from "../features/run/invariant-text.ts";
import type { RunCommand, RunOutcome } from "../features/run/run-job.ts";
import type { Request } from "../platform/node/command.ts";
import { withSlashes } from "../platform/node/display-path.ts";
import type { Staging } from "../platform/node/output/staging.ts";
import type { RunResult } from "../run/result/result.ts";
import { CAPTURE_FOLDER, REPORT_FILE } from "../run/store/result-folder.ts";
import { RESULTS_FILE } from "../study/store/store-file.ts";
import { captureFlags, parseCaptureFlags } from "./capture-flags.ts";
import { approveCode, codeFlags } from "./code-gate.ts";
import { requireExpectationsMet } from "./expectation-status.ts";
import { attempt, attemptSync, type Failure, toFailure, wrongInput } from "./failure.ts";
import {
  argument,
  backend,
  changesOf,
  type FlagValues,
  file,
  intFlag,
  json,
  only,
  parseOnly,
  parseTimeFlag,
  seed,
  set,
  switchFlag,
  textFlag,
  withLog,
} from "./flags.ts";
import { canReplaceLines } from "./live-status.ts";
import { disclosureLines } from "./log-disclosure.ts";
import { print, printNote, printNotes, printToStderr, terminalStyle } from "./terminal.ts";
import { repeatIfWatched, stopIfSaved, watch } from "./watch.ts";
import { inThread } from "./worker-client.ts";

/** Default trace limit: about 100 MB in memory and 5 MB on disk. */
const TRACE_ROWS = 1_000_000;
/** More would not fit into the memory of common machines. */
const TRACE_ROWS_MAX = 20_000_000;

const diagnosticFlags = {
  trace: switchFlag("trace", "Also write every event and its cause to the folder, for `resonance trace`"),
  traceLimit: intFlag("trace-limit", "rows", `Maximum trace rows per protocol (default: ${TRACE_ROWS})`),
  traceFrom: textFlag("trace-from", "time", 'Begin the trace at this simulated time, e.g. "12 d"'),
  ...captureFlags,
  check: switchFlag(
    "check",
    "Also check protocol-independent invariants: at-most-once delivery, energy conservation, bounded memory …",
  ),
  profile: switchFlag("profile", "Also print to stderr where simulated and wall-clock time were spent"),
};

const out = textFlag(
  "out",
  "folder",
  "Also write a page with charts, the result, its tables and the inputs to repeat the run to this folder",
);
const markdown = switchFlag("markdown", "Print all metrics as Markdown");
const full = switchFlag("full", "Print all metrics, notes and assumptions instead of the summary");

const cell = textFlag(
  "cell",
  "number",
  "With a sweep's folder as the file, and --seed: repeat this cell (see `resonance results`) and verify its digests",
);

const faults = switchFlag(
  "faults",
  "Also run it with common faults: a one-hour gateway outage, one minute of jamming, a relay failure",
);

const withTrials = switchFlag(
  "try",
  "Also repeat each protocol that misses a limit or loses messages, with one change at a time, and print each as a --set",
);

const saveAt = textFlag(
  "save-at",
  "time",
  'With --out: also save a checkpoint at this simulated time, e.g. "2 h", to resume or fork it from',
);

const workers = intFlag(
  "workers",
  "number",
  "Most protocols or trials to simulate in parallel (default: one per core)",
);

const outputs = { out, withLog, saveAt, full, json, markdown };
const changes = { seed, set };

export const run = Command.make(
  "run",
  {
    file,
    cell,
    only,
    ...changes,
    backend,
    faults,
    withTrials,
    workers,
    watch,
    ...outputs,
    ...diagnosticFlags,
    ...codeFlags,
  },
  (options) => repeatIfWatched(options, (saved) => runScenario({ ...options, saved })),
).pipe(Command.withDescription("Run a scenario once: every protocol on the same network, data and seed"));

const checkpoint = argument("checkpoint", "A checkpoint.json, or the result folder that holds it");

const fresh = switchFlag(
  "fresh",
  "Start from the beginning, with the checkpoint's scenario, seed, changes and inputs: for checkpoints of other versions",
);

export const resume = Command.make(
  "resume",
  { file: checkpoint, ...changes, fresh, ...outputs, ...diagnosticFlags, ...codeFlags },
  (options) => runScenario(options, { isFresh: options.fresh }),
).pipe(
  Command.withDescription(
    "Continue from a checkpoint, or fork the run there with another seed, sensor or protocol setting (--seed, --set)",
  ),
);

interface RunFlagValues
  extends FlagValues<typeof changes & typeof outputs & typeof diagnosticFlags & typeof codeFlags> {
  readonly file: string;
  readonly cell?: string | undefined;
  readonly only?: string | undefined;
  readonly backend?: Backend | undefined;
  readonly faults?: boolean;
  readonly withTrials?: boolean;
  readonly workers?: number | undefined;
  /** With `--watch`, it aborts when a file is saved. */
  readonly saved?: AbortSignal;
}

/** The first contradiction among the flags, if any. */
function findFlagError(flags: RunFlagValues): string | undefined {
  const { trace, traceLimit = TRACE_ROWS, out } = flags;
  if (flags.traceFrom !== undefined && !trace) return "--trace-from needs --trace.";
  if (flags.traceLimit !== undefined && !trace) return "--trace-limit needs --trace.";
  if (trace && out === undefined) return "--trace needs --out FOLDER for the trace.";
  if (flags.pcap && out === undefined) return "--pcap needs --out FOLDER for the captures.";
  if (!(traceLimit >= 1 && traceLimit <= TRACE_ROWS_MAX))
    return `--trace-limit: found ${traceLimit}, expected a whole number from 1 to ${TRACE_ROWS_MAX}.`;
  if ((flags.workers ?? 1) < 1) return "--workers must be at least 1.";
  if (flags.json && flags.markdown) return "--json and --markdown cannot be combined.";
  if (flags.saveAt !== undefined && out === undefined) return "--save-at needs --out.";
  return flags.withLog && out === undefined ? "--with-log needs --out." : undefined;
}

const runScenario = Effect.fnUntraced(function* (flags: RunFlagValues, resume?: RunCommand["resume"]) {
  const error = findFlagError(flags);
  if (error !== undefined) return yield* wrongInput(error);
  const fromUs = yield* parseTimeFlag("--trace-from", flags.traceFrom);
  const selection = yield* parseCaptureFlags(flags);
  const isCell = resume === undefined && (flags.cell !== undefined || existsSync(join(flags.file, RESULTS_FILE)));
  const stored = yield* attempt(async () => {
    if (isCell)
      return (await import("../features/stored-sweep/stored-cell.ts")).cellSources(flags.file, flags.cell, flags.seed);
    return resume?.isFresh ? (await import("../features/run/resumed-run.ts")).restartSources(flags.file) : [];
  });
  yield* approveCode(flags, [flags.file], stored);
  const cell = isCell
    ? yield* attempt(async () => (await import("../features/run/sweep-cell.ts")).openCell(flags))
    : undefined;
  const requested = { ...flags, ...cell?.request };
  const request: Request = { file: requested.file, set: yield* changesOf(requested), seed: requested.seed };
  const names = parseOnly(flags);
  const job: RunCommand = {
    request: yield* restrictRequest(request, names),
    resume,
    mayTrain: resume === undefined && !isCell,
    saveAtUs: yield* parseTimeFlag("--save-at", flags.saveAt),
    withLog: flags.withLog,
    withFaults: flags.faults,
    trials: flags.withTrials ? { request, only: names } : undefined,
    trace: flags.trace ? { rows: flags.traceLimit ?? TRACE_ROWS, fromUs } : undefined,
    isChecked: flags.check,
    isProfiled: flags.profile,
    workers: flags.workers,
    showsRows: !flags.json && canReplaceLines(process.stderr),
  };
  const form = flags.json ? "json" : flags.markdown ? "markdown" : flags.full ? "full" : "short";
  // Loaded before simulating: by the end of a long run the program on disk may have changed or gone.
  const show = yield* Effect.promise(() => loadResultPrinter(form));
  const { findAffected, missesLimits } = yield* Effect.promise(() => import("../features/trials/goals.ts"));
  const mayTry = resume === undefined && !flags.withTrials && form !== "json";
  const trialHint = (result: RunResult): string => {
    if (!mayTry || findAffected(result).length === 0) return "";
    return `    Changes: --try${missesLimits(result) ? "\nTo search for settings within the limits: sweep FILE --tune" : ""}`;
  };
  const simulate = (staging?: Staging) => {
    const inside = (folder: string) => join(folder, CAPTURE_FOLDER);
    const capture = selection && { ...selection, folder: inside(flags.out!), staging: inside(staging!.temporary) };
    return Effect.tap(inThread("runScenarioJob", { ...job, capture, folder: staging?.folder }), ({ ignored, notes }) =>
      Effect.andThen(stopIfSaved(flags.saved), printToStderr(...(isCell ? [] : ignored), ...notes)),
    );
  };
  const { result, diagnostics } = yield* flags.out === undefined
    ? Effect.tap(simulate(), ({ result }) => show(result))
    : runIntoFolder(flags.out, simulate, show, trialHint);
  const hints = flags.out === undefined ? HINTS[form].map((line) => line + trialHint(result)) : [];
  yield* printToStderr(...diagnostics, ...hints);
  if (cell !== undefined) yield* printNotes(cell.verify(result));
  yield* printNotes(reportInvariants(result, job.request, resume !== undefined));
  const outcomes = (result.expectations ?? []).map(({ isMet }) => (isMet ? "met" : "not met"));
  yield* requireExpectationsMet(outcomes, form === "short" || form === "full");
});

/** What to suggest after a run without a folder, by output form. */
const HINTS = {
  short: ["Details: --full    Report: --out FOLDER    Intervals: sweep FILE --seeds 10"],
  full: ["Nothing was written: --out FOLDER adds a page with charts, and tables."],
  json: [],
  markdown: [],
};

/** Applies `--only`. */
const restrictRequest = Effect.fnUntraced(function* (request: Request, names: readonly string[] | undefined) {
  if (names === undefined) return request;
  return yield* attempt(async () =>
    (await import("../features/run/protocol-filter.ts")).restrictProtocols(request, names),
  );
});

/** The folder is checked before the run, which may take long. */
const runIntoFolder = Effect.fnUntraced(function* (
  folder: string,
  simulate: (staging: Staging) => Effect.Effect<RunOutcome, Failure>,
  show: Awaited<ReturnType<typeof loadResultPrinter>>,
  trialHint: (result: RunResult) => string,
) {
  const { publishRun, reserveFolder } = yield* Effect.promise(() => import("../platform/node/output/run-folder.ts"));
  return yield* Effect.acquireUseRelease(
    attemptSync(() => reserveFolder(folder)),
    Effect.fnUntraced(function* (staging) {
      const outcome = yield* simulate(staging);
      const { files, result, logCopies } = outcome;
      const publish =
        files instanceof Error
          ? Effect.fail(toFailure(files))
          : attemptSync(() => publishRun(staging, files!, printNote));
      // Print the results even if the disk is full: the run may have taken an hour.
      yield* Effect.tapError(publish, () => show(result));
      const where = `Report: ${join(folder, REPORT_FILE)}    Details: ${shellCommand("npx resonance report", withSlashes(folder))} --full${trialHint(result)}`;
      yield* Effect.ensuring(show(result), printToStderr(...disclosureLines(logCopies), where));
      return outcome;
    }),
    (staging) => Effect.sync(() => staging[Symbol.dispose]()),
  );
});

async function loadResultPrinter(form: keyof typeof HINTS) {
  if (form === "json") {
    const { formatJsonDocument } = await import("../run/store/result-json.ts");
    const { resultDocument } = await import("../features/answer/index.ts");
    return (result: RunResult) => print(formatJsonDocument(resultDocument(result)));
  }
  const { renderFaultTable } = await import("../views/faults/fault-table.ts");
  const { resultMarkdown, resultText } = await import("../features/answer/index.ts");
  if (form === "markdown") {
    return (result: RunResult) => print(resultMarkdown(result, renderFaultTable(result.broken)));
  }
  const isFull = form === "full";
  return (result: RunResult) =>
    Effect.flatMap(terminalStyle, (terminal) =>
      print(resultText(result, { ...terminal, isFull }, renderFaultTable(result.broken, { isFull }))),
    );
}
