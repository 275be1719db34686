/** `resonance run` and `resume`: simulate every protocol of a scenario with one seed. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import type { Backend } from "../../models/encoder/text/backend.ts";
import { REPORT_FILE } from "../experiment/store/layout.ts";
import { RESULTS_FILE } from "../experiment/sweep/store-file.ts";
import type { Request } from "../library/command.ts";
import type { Draft } from "../library/result-folder.ts";
import { asExpected } from "./expected.ts";
import { attempt, Failure, fault, wrongInput } from "./failure.ts";
import { discarded, published, reserved } from "./folders.ts";
import { asItMust } from "./invariants.ts";
import type { KeptFiles, Outcome, RunJob } from "./port.ts";
import { lookFlags, looksOf } from "./profile-options.ts";
import type { RepeatedCell } from "./run-cell.ts";
import {
  argument,
  backend,
  changesOf,
  file,
  json,
  seed,
  set,
  switchFlag,
  type TypedFor,
  textFlag,
  timeOf,
  withLog,
} from "./scenario-options.ts";
import { complain, leftAsideSentence, print, shown } from "./terminal.ts";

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

type Form = "short" | "full" | "json" | "markdown";

const saveAt = textFlag(
  "save-at",
  "time",
  'With --out: also save a checkpoint at this simulated time, e.g. "2 h", to resume or fork it from',
);

const outputs = { out, withLog, saveAt, full, json, markdown };
const changes = { seed, set };

export const run = Command.make(
  "run",
  { file, cell, only, ...changes, backend, faults, ...outputs, ...lookFlags },
  (options) => lookedAt(options, { isResumed: false, isFresh: false }),
).pipe(Command.withDescription("Run a scenario once: every protocol on the same network, data and seed"));

const checkpoint = argument("checkpoint", "A checkpoint.json, or the result folder that holds it");

const fresh = switchFlag(
  "fresh",
  "Start from the beginning, with the checkpoint's scenario, seed, changes and inputs: for checkpoints of other versions",
);

export const resume = Command.make(
  "resume",
  { file: checkpoint, ...changes, fresh, ...outputs, ...lookFlags },
  (options) => lookedAt(options, { isResumed: true, isFresh: options.fresh }),
).pipe(
  Command.withDescription(
    "Continue from a checkpoint, or fork the run there with another seed, sensor or protocol setting (--seed, --set)",
  ),
);

interface Asked extends TypedFor<typeof changes & typeof outputs & typeof lookFlags> {
  readonly file: string;
  readonly cell?: string | undefined;
  readonly only?: string | undefined;
  readonly backend?: Backend | undefined;
  readonly faults?: boolean;
}

type How = Pick<RunJob, "isResumed" | "isFresh" | "looks">;

/** Adds the requested tracing, profiling and checks. */
const lookedAt = Effect.fnUntraced(function* (options: Asked, how: Omit<How, "looks">) {
  if (options.traceFrom !== undefined && !options.trace) return yield* wrongInput("--trace-from needs --trace.");
  const looks = looksOf(options);
  if (looks instanceof Failure) return yield* looks;
  const traceFromUs = yield* timeOf("--trace-from", options.traceFrom);
  return yield* runAsked(options, { ...how, looks: { ...looks, traceFromUs } });
});

const runAsked = Effect.fnUntraced(function* (asked: Asked, how: How) {
  if (asked.json && asked.markdown) return yield* wrongInput("--json and --markdown exclude each other.");
  if (asked.saveAt !== undefined && asked.out === undefined) return yield* wrongInput("--save-at needs --out.");
  if (asked.withLog && asked.out === undefined) return yield* wrongInput("--with-log needs --out.");
  const repeated = how.isResumed ? undefined : yield* repeatedCell(asked);
  const request = yield* requestOf({ ...asked, ...repeated?.request });
  const form = asked.json ? "json" : asked.markdown ? "markdown" : asked.full ? "full" : "short";
  const saveAtUs = yield* timeOf("--save-at", asked.saveAt);
  const job = {
    kind: "run",
    request,
    saveAtUs,
    withLog: asked.withLog,
    withFaults: asked.faults === true,
    ...how,
  } as const;
  if (asked.out === undefined) return yield* runOnly(job, form, repeated);
  return yield* runInto(asked.out, job, form, repeated);
});

/** The run of a sweep that `--cell` selects; `undefined` for a scenario file. */
function repeatedCell(asked: Asked): Effect.Effect<RepeatedCell | undefined, Failure> {
  if (asked.cell === undefined && !existsSync(join(asked.file, RESULTS_FILE))) return Effect.succeed(undefined);
  return attempt(async () => (await import("./run-cell.ts")).openCell(asked));
}

/** Applies `--set`, `--seed` and `--only`. */
const requestOf = Effect.fnUntraced(function* (asked: Asked) {
  const { file, seed, only } = asked;
  const request: Request = { file, set: yield* changesOf(asked), seed };
  if (only === undefined) return request;
  const { withOnly } = yield* Effect.promise(() => import("./only.ts"));
  const names = only.split(",").map((name) => name.trim());
  const changed = withOnly(request, names);
  return typeof changed === "string" ? yield* wrongInput(changed) : changed;
});

const runOnly = Effect.fnUntraced(function* (job: Omit<RunJob, "keptIn">, form: Form, repeated?: RepeatedCell) {
  const { show, tellLooks } = yield* Effect.promise(() => tellersFor(job, form));
  const outcome = yield* simulated({ ...job, keptIn: undefined }, repeated);
  yield* show(outcome);
  yield* tellLooks(outcome);
  if (form === "short")
    yield* complain("All metrics: --full. A page: --out FOLDER. Intervals: `resonance sweep FILE --seeds 10`.");
  if (form === "full") yield* complain("Nothing was written: --out FOLDER adds a page with charts, and tables.");
  yield* foundRight(job, outcome, repeated);
});

/** The folder is reserved before the run, and ends up complete or absent. */
function runInto(folder: string, job: Omit<RunJob, "keptIn">, form: Form, repeated?: RepeatedCell) {
  return Effect.acquireUseRelease(
    reserved(folder),
    Effect.fnUntraced(function* (draft) {
      const { show, tellLooks } = yield* Effect.promise(() => tellersFor(job, form));
      const outcome = yield* simulated({ ...job, keptIn: draft.target }, repeated);
      // Print the results even if the disk is full: the run may have taken an hour.
      yield* publishedIn(draft, outcome.kept!).pipe(Effect.tapError(() => show(outcome)));
      const where = `The results are in ${folder}; the page is ${join(folder, REPORT_FILE)}.`;
      yield* show(outcome).pipe(Effect.ensuring(complain(...outcome.traceNotes, where)));
      yield* tellLooks(outcome);
      yield* foundRight(job, outcome, repeated);
    }),
    discarded,
  );
}

/** Fails on a digest mismatch, an invariant violation or an unmet expectation. */
function foundRight(
  { request, isResumed }: Omit<RunJob, "keptIn">,
  { result }: Outcome,
  repeated?: RepeatedCell,
): Effect.Effect<void, Failure> {
  const expected = asExpected((result.expectations ?? []).map(({ isMet }) => (isMet ? "met" : "not met")));
  const verified = repeated?.verify(result) ?? Effect.void;
  return verified.pipe(Effect.andThen(asItMust(result, request, isResumed)), Effect.andThen(expected));
}

/** Runs the job in a worker, showing progress. */
const simulated = Effect.fnUntraced(function* (job: RunJob, repeated?: RepeatedCell) {
  const { runInThread } = yield* Effect.promise(() => import("./thread.ts"));
  const outcome = yield* runInThread(job);
  if (outcome.ignored.length > 0 && repeated === undefined) {
    yield* complain(leftAsideSentence(outcome.ignored));
  }
  yield* complain(...outcome.notes);
  return outcome;
});

function publishedIn(draft: Draft, kept: KeptFiles): Effect.Effect<void, Failure> {
  return "files" in kept ? published(draft, kept.files) : Effect.fail(fault(kept.fault));
}

/** Loaded before simulating: by the end of a long run the program on disk may have changed or gone. */
async function tellersFor({ looks }: Pick<RunJob, "looks">, form: Form) {
  const { profileText } = looks.isProfiled ? await import("./profile-text.ts") : {};
  return {
    show: await showerOf(form),
    tellLooks: ({ profiles }: Outcome) =>
      profileText === undefined
        ? Effect.void
        : complain(profileText(profiles, process.resourceUsage().maxRSS * BYTES_PER_KIB)),
  };
}

async function showerOf(form: Form) {
  if (form === "json") {
    const { jsonDocument } = await import("../experiment/store/result-json.ts");
    const { withComparison } = await import("../study/comparison.ts");
    return ({ result }: Outcome) => print(jsonDocument(withComparison(result)));
  }
  const { faultText } = await import("../../reports/faults/text.ts");
  if (form === "markdown") {
    const { renderMarkdown } = await import("../features/compare/run-text.ts");
    return ({ result }: Outcome) => print(renderMarkdown(result) + faultText(result.broken));
  }
  const { renderInShort, renderTable } = await import("../features/compare/run-text.ts");
  const render = form === "full" ? renderTable : renderInShort;
  return ({ result }: Outcome) =>
    Effect.flatMap(shown, (terminal) => print(render(result, terminal) + faultText(result.broken)));
}
