/** `resonance explain`: what went wrong in a run, and why. */

import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import type { Backend } from "../../models/encoder/text-encoder.ts";
import type { Request } from "../platform/node/command.ts";
import { parseTime } from "../run/text/time-parser.ts";
import { RESULTS_FILE } from "../study/store/store-file.ts";
import { approveCode, codeFlags } from "./code-gate.ts";
import { attempt, wrongInput } from "./failure.ts";
import {
  argument,
  backend,
  changesOf,
  type FlagValues,
  json,
  parseTimeFlag,
  seed,
  set,
  switchFlag,
  textFlag,
} from "./flags.ts";
import { printNotes, printResult, printToStderr } from "./terminal.ts";
import { inThread } from "./worker-client.ts";

const run = argument("run", "A scenario file, a result folder or a checkpoint.json");

const cell = textFlag(
  "cell",
  "number",
  "With a sweep's folder as the run, and --seed: explain this cell (see `resonance results`) and verify its digests",
);

const flags = {
  event: textFlag(
    "event",
    "time",
    'Explain the alarm at this time: as printed ("2026-12-15 03:40 UTC", "2 h 5 min"), or "2:05:00" from the start',
  ),
  message: textFlag("message", "origin:timestamp", "Explain this message's delay or loss, with a sequence diagram"),
  from: textFlag("from", "time", "Explain and draw the window from this time; it lasts a minute without --until"),
  until: textFlag("until", "time", "Explain and draw the window until this time"),
  mermaid: switchFlag("mermaid", "Print only the sequence diagram of the message or window, as Mermaid source"),
  node: textFlag("node", "name", "Explain what happened to this node; with --message, its receiver"),
  protocol: textFlag("protocol", "name", "Explain this protocol's run only"),
};

/** Parses a time as `explain` prints it, or any quantity of time. */
function parseInstant(flag: string, text: string | undefined) {
  const printed = text === undefined ? undefined : parseTime(text);
  return printed === undefined ? parseTimeFlag(flag, text, true) : Effect.succeed(printed);
}

interface RunSelection extends Request, FlagValues<typeof codeFlags> {
  readonly cell: string | undefined;
  readonly backend: Backend | undefined;
}

/** Approves the code of a sweep's run, and opens it. */
const selectCell = Effect.fnUntraced(function* (selection: RunSelection) {
  const { file, cell, seed } = selection;
  const stored = yield* attempt(async () =>
    (await import("../features/stored-sweep/stored-cell.ts")).cellSources(file, cell, seed),
  );
  yield* approveCode(selection, [file], stored);
  return yield* attempt(async () => (await import("../features/run/sweep-cell.ts")).openCell(selection));
});

/** Finds the run to explain, and approves its code. A run of a sweep comes with the check of its digests. */
const selectRun = Effect.fnUntraced(function* (selection: RunSelection) {
  const { file, cell, seed, set } = selection;
  if (cell !== undefined || (seed !== undefined && existsSync(join(file, RESULTS_FILE))))
    return yield* selectCell(selection);
  if (seed !== undefined && (file.endsWith(".json") || statSync(file, { throwIfNoEntry: false })?.isDirectory()))
    return yield* wrongInput(
      `--seed needs a scenario file or a sweep's folder. Omit it to explain the run in ${file}.`,
    );
  const scenario = yield* attempt(async () =>
    (await import("../features/explain/study-scenario.ts")).findStudyScenario(file),
  );
  if (typeof scenario === "object") {
    yield* printToStderr(`${file} contains a sweep; explaining its first run. --cell and --seed select another.`);
    return yield* selectCell({ ...selection, ...scenario });
  }
  if (scenario !== undefined)
    yield* printToStderr(
      `${file} contains a sweep; explaining a single run of its scenario, ${scenario}. --cell and --seed select one of the sweep's runs.`,
    );
  yield* approveCode(selection, [file], scenario === undefined ? [] : [{ file: scenario }]);
  return { request: { file: scenario ?? file, seed, set }, verify: undefined };
});

export const explain = Command.make(
  "explain",
  { run, cell, seed, ...flags, set, backend, json, ...codeFlags },
  Effect.fnUntraced(function* ({
    run,
    cell,
    seed,
    event,
    from,
    until,
    mermaid,
    set,
    backend,
    json,
    trustCode,
    noCode,
    ...selection
  }) {
    const atUs = yield* parseInstant("--event", event);
    const fromUs = yield* parseInstant("--from", from);
    const untilUs = yield* parseInstant("--until", until);
    if (mermaid && (json || (selection.message ?? from ?? until) === undefined))
      return yield* wrongInput("--mermaid needs --message, --from or --until, and excludes --json.");
    const { request, verify } = yield* selectRun({ file: run, cell, seed, set, backend, trustCode, noCode });
    const changes = yield* changesOf({ ...request, backend }, request.seed === undefined ? "run" : "file");
    const source = { path: request.file, set: changes, seed: request.seed, withDigests: verify !== undefined };
    const target = { ...selection, atUs, fromUs, untilUs, isMermaid: mermaid };
    const result = yield* inThread("explainPath", { ...source, ...target });
    yield* printResult(json, result);
    if (verify !== undefined) yield* printNotes(verify({ protocols: result.digests }));
  }),
).pipe(
  Command.withDescription(
    "List the problems in a run and their causes, worst first: violations, missed alarms, failed or falsely dead nodes, bursts, slow messages",
  ),
);
