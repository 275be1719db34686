/** `resonance run` and `resume`: simulate every protocol of a scenario with one seed. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import { US_PER_S } from "../../models/base/units.ts";
import type { Backend } from "../../models/encoder/text/text-encoder.ts";
import type { Request } from "../platform/node/command.ts";
import { formatCommand, shellQuote } from "../platform/node/command.ts";
import type { StagingFolder } from "../platform/node/result-folder.ts";
import type { Violation } from "../run/invariants/violation.ts";
import { INVARIANTS } from "../run/invariants/violation.ts";
import type { RunResult } from "../run/result.ts";
import { REPORT_FILE } from "../run/store/result-folder.ts";
import { formatClock } from "../run/text/time-format.ts";
import { RESULTS_FILE } from "../study/store/store-file.ts";
import { requireExpectationsMet } from "./expectation-status.ts";
import { attempt, Failure, toFailure, wrongInput, wrongResult } from "./failure.ts";
import type { FlagValues } from "./flags.ts";
import {
  argument,
  backend,
  changesOf,
  file,
  json,
  optional,
  parseTimeFlag,
  seed,
  set,
  switchFlag,
  textFlag,
  withLog,
} from "./flags.ts";
import { discardDraft, publishFolder, reserveFolder } from "./result-folders.ts";
import type { RepeatedCell } from "./run-cell.ts";
import { ignoredSectionsNote, print, printToStderr, terminalStyle } from "./terminal.ts";
import type { DiagnosticOptions, RunFolderFiles, RunJob, RunOutcome } from "./worker-messages.ts";

// Reports the invariant violations that `--check` found, with commands to investigate them.

/** The suggested trace starts this long before a violation. Our choice. */
const BEFORE_S = 60;

const NOT_CHECKED =
  "Not checked: airtime where the radio has no limit for it, and memory that a node's snapshot leaves out.";

/** Fails if any protocol violated an invariant; passes if none was checked. */
export function requireInvariants(
  { protocols }: Pick<RunResult, "protocols">,
  request: Request,
  isResumed: boolean,
): Effect.Effect<void, Failure> {
  const checked = Object.entries(protocols).flatMap(([name, { violations }]) =>
    violations === undefined ? [] : [{ name, violations }],
  );
  if (checked.length === 0) return Effect.void;
  const sentences = checked.flatMap(({ name, violations }) =>
    violations.length === 0
      ? []
      : [
          ...violations.map((one) => formatViolation(name, one)),
          ...debugCommands(name, violations[0], request, isResumed),
        ],
  );
  if (sentences.length > 0) return Effect.fail(wrongResult(...sentences));
  return printToStderr(`Checked: ${Object.values(INVARIANTS).join("; ")}. ${NOT_CHECKED}`);
}

function formatViolation(protocol: string, { invariant, atS, node, what, times }: Violation): string {
  const often = times === 1 ? "" : ` It is the first of ${times} such cases.`;
  return `${protocol}, ${formatClock(atS * US_PER_S)}: ${node} ${what}. This violates the invariant that ${INVARIANTS[invariant]}.${often}`;
}

/** Commands that show what led to a violation. */
function debugCommands(
  protocol: string,
  { atS, node }: Violation,
  request: Request,
  isResumed: boolean,
): readonly string[] {
  const { file, seed, set } = request;
  const from = shellQuote(`${Math.max(0, Math.floor(atS - BEFORE_S))} s`);
  const changes = seed === undefined ? set : [...set, `seed=${seed}`];
  const explain = formatCommand({ file, seed: undefined, set: changes }, "explain");
  const run = isResumed ? formatCommand(request, "resume") : `${formatCommand(request)} --only ${shellQuote(protocol)}`;
  return [
    `What happened there: ${explain} --protocol ${shellQuote(protocol)} --node ${shellQuote(node)} --event ${shellQuote(formatClock(atS * US_PER_S))}`,
    `Trace from that time: ${run} --trace --trace-from ${from} --out traced`,
  ];
}

/** Default trace limit: about 100 MB in memory and 5 MB on disk. */
const TRACE_ROWS = 1_000_000;
/** More would not fit into the memory of common machines. */
const TRACE_ROWS_MAX = 20_000_000;

const diagnosticFlags = {
  trace: switchFlag("trace", "Also write every event and its cause to the folder, for `resonance trace`"),
  traceLimit: optional(
    Flag.Int("trace-limit").pipe(Flag.withMetavar("rows")),
    `Maximum trace rows per protocol (default: ${TRACE_ROWS})`,
  ),
  traceFrom: textFlag("trace-from", "time", 'Begin the trace at this simulated time, e.g. "12 d"'),
  check: switchFlag(
    "check",
    "Also check protocol-independent invariants: at-most-once delivery, energy conservation, bounded memory …",
  ),
  profile: switchFlag("profile", "Also print to stderr where simulated and wall-clock time were spent"),
};

type DiagnosticFlagValues = Omit<FlagValues<typeof diagnosticFlags>, "traceFrom"> & {
  readonly out: string | undefined;
};

/** Validates the flags for tracing, profiling and invariant checks. */
export function parseDiagnostics({
  trace,
  traceLimit,
  check,
  profile,
  out,
}: DiagnosticFlagValues): DiagnosticOptions | Failure {
  const rows = traceLimit ?? TRACE_ROWS;
  if (traceLimit !== undefined && !trace) return wrongInput("--trace-limit needs --trace.");
  if (trace && out === undefined) return wrongInput("--trace needs --out FOLDER for the trace.");
  if (!(rows >= 1 && rows <= TRACE_ROWS_MAX)) {
    return wrongInput(`--trace-limit: found ${rows}, expected a whole number from 1 to ${TRACE_ROWS_MAX}.`);
  }
  return { traceRows: trace ? rows : undefined, isChecked: check, isProfiled: profile };
}

const out = textFlag(
  "out",
  "folder",
  "Also write a page with charts, the result, its tables and the inputs to repeat the run to this folder",
);
const markdown = switchFlag("markdown", "Print all metrics as Markdown");
const full = switchFlag("full", "Print all metrics, warnings and assumptions instead of the summary");
const only = textFlag("only", "protocols", "Run only these of the scenario's protocols, e.g. --only mqtt,resonance");

const cell = textFlag(
  "cell",
  "number",
  "With a sweep's folder as the file, and --seed: repeat this cell (see `resonance results`) and verify its digests",
);

const faults = switchFlag(
  "faults",
  "Also run it with common faults: a one-hour gateway outage, one minute of jamming, a relay failure",
);

const BYTES_PER_KIB = 1024;

type OutputForm = "short" | "full" | "json" | "markdown";

const saveAt = textFlag(
  "save-at",
  "time",
  'With --out: also save a checkpoint at this simulated time, e.g. "2 h", to resume or fork it from',
);

const outputs = { out, withLog, saveAt, full, json, markdown };
const changes = { seed, set };

export const run = Command.make(
  "run",
  { file, cell, only, ...changes, backend, faults, ...outputs, ...diagnosticFlags },
  (options) => runWithDiagnostics(options, { isResumed: false, isFresh: false }),
).pipe(Command.withDescription("Run a scenario once: every protocol on the same network, data and seed"));

const checkpoint = argument("checkpoint", "A checkpoint.json, or the result folder that holds it");

const fresh = switchFlag(
  "fresh",
  "Start from the beginning, with the checkpoint's scenario, seed, changes and inputs: for checkpoints of other versions",
);

export const resume = Command.make(
  "resume",
  { file: checkpoint, ...changes, fresh, ...outputs, ...diagnosticFlags },
  (options) => runWithDiagnostics(options, { isResumed: true, isFresh: options.fresh }),
).pipe(
  Command.withDescription(
    "Continue from a checkpoint, or fork the run there with another seed, sensor or protocol setting (--seed, --set)",
  ),
);

interface RunFlagValues extends FlagValues<typeof changes & typeof outputs & typeof diagnosticFlags> {
  readonly file: string;
  readonly cell?: string | undefined;
  readonly only?: string | undefined;
  readonly backend?: Backend | undefined;
  readonly faults?: boolean;
}

type RunMode = Pick<RunJob, "isResumed" | "isFresh" | "looks">;

/** Adds the requested tracing, profiling and checks. */
const runWithDiagnostics = Effect.fnUntraced(function* (options: RunFlagValues, how: Omit<RunMode, "looks">) {
  if (options.traceFrom !== undefined && !options.trace) return yield* wrongInput("--trace-from needs --trace.");
  const looks = parseDiagnostics(options);
  if (looks instanceof Failure) return yield* looks;
  const traceFromUs = yield* parseTimeFlag("--trace-from", options.traceFrom);
  return yield* runScenario(options, { ...how, looks: { ...looks, traceFromUs } });
});

const runScenario = Effect.fnUntraced(function* (asked: RunFlagValues, how: RunMode) {
  if (asked.json && asked.markdown) return yield* wrongInput("--json and --markdown exclude each other.");
  if (asked.saveAt !== undefined && asked.out === undefined) return yield* wrongInput("--save-at needs --out.");
  if (asked.withLog && asked.out === undefined) return yield* wrongInput("--with-log needs --out.");
  const repeated = how.isResumed ? undefined : yield* repeatedCell(asked);
  const request = yield* buildRequest({ ...asked, ...repeated?.request });
  const form = asked.json ? "json" : asked.markdown ? "markdown" : asked.full ? "full" : "short";
  const saveAtUs = yield* parseTimeFlag("--save-at", asked.saveAt);
  const job = {
    kind: "run",
    request,
    saveAtUs,
    withLog: asked.withLog,
    withFaults: asked.faults === true,
    ...how,
  } as const;
  if (asked.out === undefined) return yield* runWithoutFolder(job, form, repeated);
  return yield* runIntoFolder(asked.out, job, form, repeated);
});

/** The run of a sweep that `--cell` selects; `undefined` for a scenario file. */
function repeatedCell(asked: RunFlagValues): Effect.Effect<RepeatedCell | undefined, Failure> {
  if (asked.cell === undefined && !existsSync(join(asked.file, RESULTS_FILE))) return Effect.succeed(undefined);
  return attempt(async () => (await import("./run-cell.ts")).openCell(asked));
}

/** Applies `--set`, `--seed` and `--only`. */
const buildRequest = Effect.fnUntraced(function* (asked: RunFlagValues) {
  const { file, seed, only } = asked;
  const request: Request = { file, set: yield* changesOf(asked), seed };
  if (only === undefined) return request;
  const { restrictProtocols: withOnly } = yield* Effect.promise(() => import("./protocol-filter.ts"));
  const names = only.split(",").map((name) => name.trim());
  const changed = withOnly(request, names);
  return typeof changed === "string" ? yield* wrongInput(changed) : changed;
});

const runWithoutFolder = Effect.fnUntraced(function* (
  job: Omit<RunJob, "keptIn">,
  form: OutputForm,
  repeated?: RepeatedCell,
) {
  const { show, tellLooks } = yield* Effect.promise(() => loadPrinters(job, form));
  const outcome = yield* simulateJob({ ...job, keptIn: undefined }, repeated);
  yield* show(outcome);
  yield* tellLooks(outcome);
  if (form === "short")
    yield* printToStderr("All metrics: --full. A page: --out FOLDER. Intervals: `resonance sweep FILE --seeds 10`.");
  if (form === "full") yield* printToStderr("Nothing was written: --out FOLDER adds a page with charts, and tables.");
  yield* checkOutcome(job, outcome, repeated);
});

/** The folder is reserved before the run, and ends up complete or absent. */
function runIntoFolder(folder: string, job: Omit<RunJob, "keptIn">, form: OutputForm, repeated?: RepeatedCell) {
  return Effect.acquireUseRelease(
    reserveFolder(folder),
    Effect.fnUntraced(function* (draft) {
      const { show, tellLooks } = yield* Effect.promise(() => loadPrinters(job, form));
      const outcome = yield* simulateJob({ ...job, keptIn: draft.target }, repeated);
      // Print the results even if the disk is full: the run may have taken an hour.
      yield* publishResults(draft, outcome.kept!).pipe(Effect.tapError(() => show(outcome)));
      const where = `The results are in ${folder}; the page is ${join(folder, REPORT_FILE)}.`;
      yield* show(outcome).pipe(Effect.ensuring(printToStderr(...outcome.traceNotes, where)));
      yield* tellLooks(outcome);
      yield* checkOutcome(job, outcome, repeated);
    }),
    discardDraft,
  );
}

/** Fails on a digest mismatch, an invariant violation or an unmet expectation. */
function checkOutcome(
  { request, isResumed }: Omit<RunJob, "keptIn">,
  { result }: RunOutcome,
  repeated?: RepeatedCell,
): Effect.Effect<void, Failure> {
  const expected = requireExpectationsMet((result.expectations ?? []).map(({ isMet }) => (isMet ? "met" : "not met")));
  const verified = repeated?.verify(result) ?? Effect.void;
  return verified.pipe(Effect.andThen(requireInvariants(result, request, isResumed)), Effect.andThen(expected));
}

/** Runs the job in a worker, showing progress. */
const simulateJob = Effect.fnUntraced(function* (job: RunJob, repeated?: RepeatedCell) {
  const { runInThread } = yield* Effect.promise(() => import("./worker-client.ts"));
  const outcome = yield* runInThread(job);
  if (outcome.ignored.length > 0 && repeated === undefined) {
    yield* printToStderr(ignoredSectionsNote(outcome.ignored));
  }
  yield* printToStderr(...outcome.notes);
  return outcome;
});

function publishResults(draft: StagingFolder, kept: RunFolderFiles): Effect.Effect<void, Failure> {
  return "files" in kept ? publishFolder(draft, kept.files) : Effect.fail(toFailure(kept.fault));
}

/** Loaded before simulating: by the end of a long run the program on disk may have changed or gone. */
async function loadPrinters({ looks }: Pick<RunJob, "looks">, form: OutputForm) {
  const { profileText } = looks.isProfiled ? await import("./profile-text.ts") : {};
  return {
    show: await loadResultPrinter(form),
    tellLooks: ({ profiles }: RunOutcome) =>
      profileText === undefined
        ? Effect.void
        : printToStderr(profileText(profiles, process.resourceUsage().maxRSS * BYTES_PER_KIB)),
  };
}

async function loadResultPrinter(form: OutputForm) {
  if (form === "json") {
    const { formatJsonDocument: jsonDocument } = await import("../run/store/result-json.ts");
    const { withComparison } = await import("../study/comparison.ts");
    return ({ result }: RunOutcome) => print(jsonDocument(withComparison(result)));
  }
  const { renderFaultTable: faultText } = await import("../views/faults/fault-table.ts");
  if (form === "markdown") {
    const { renderMarkdown } = await import("../features/compare/run-report.ts");
    return ({ result }: RunOutcome) => print(renderMarkdown(result) + faultText(result.broken));
  }
  const { renderSummary: renderInShort, renderTable } = await import("../features/compare/run-report.ts");
  const render = form === "full" ? renderTable : renderInShort;
  return ({ result }: RunOutcome) =>
    Effect.flatMap(terminalStyle, (terminal) => print(render(result, terminal) + faultText(result.broken)));
}
