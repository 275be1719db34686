/** `resonance validate`: checks a scenario without running it. */

import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { TimeLimit } from "../platform/node/time-limit.ts";
import { approveCode, codeFlags } from "./code-gate.ts";
import { attempt, wrongInput } from "./failure.ts";
import { backend, changesOf, file, json, set, switchFlag } from "./flags.ts";
import { runBlocking } from "./interruption.ts";
import { print, printResult, printToStderr } from "./terminal.ts";

/** The checks and the timing of a sweep share this time, after the files are read. With the start, that makes about 10 s. */
const CHECKS_MS = 8000;

const resolved = switchFlag("resolved", "Print the scenario with all defaults filled in");

export const validate = Command.make(
  "validate",
  { file, set, backend, json, resolved, ...codeFlags },
  Effect.fnUntraced(function* (options) {
    const { file, json, resolved } = options;
    if (json && resolved) return yield* wrongInput("--json and --resolved cannot be combined.");
    yield* approveCode(options, [file]);
    const set = yield* changesOf(options);
    const { validateScenario } = yield* Effect.promise(() => import("../features/validate/index.ts"));
    const warnEarly = json ? undefined : (warning: string) => void process.stderr.write(`Warning: ${warning}\n`);
    const preview = yield* Effect.promise(async () =>
      (await import("../features/sweep/index.ts")).previewSweep({ file, set, seed: undefined }),
    );
    const checkSearch = () => preview.findSearchProblems();
    const limit = new TimeLimit(CHECKS_MS);
    const {
      isValid,
      scenario,
      canTimeSweep,
      notes = [],
      ...result
    } = runBlocking(() => validateScenario(file, set, { warnEarly, checkSearch, within: limit.within }));
    const timeSweep = attempt(async (signal) =>
      canTimeSweep && !resolved ? preview.estimateTime(limit, signal) : undefined,
    );
    if (!json) yield* printToStderr(...notes);
    if (resolved && scenario !== undefined) {
      const { stringify } = yield* Effect.promise(() => import("yaml"));
      yield* print(stringify(scenario.readable));
    } else if (json) {
      const expected = yield* timeSweep;
      yield* printResult(true, expected ? { ...result, data: withTime(result.data as Validated, expected) } : result);
    } else {
      // The timing simulates for a few seconds, so the verdict does not wait for it.
      yield* printResult(false, result);
      const expected = yield* timeSweep;
      if (expected !== undefined) yield* printToStderr(expected.note.text);
    }
    if (!isValid) return yield* wrongInput();
  }),
).pipe(
  Command.withDescription("Check a scenario, the files it refers to and the cells of its sweep, without running it"),
);

type Validated = { readonly diagnostics: readonly object[] };

function withTime(data: Validated, { time, note }: { readonly time: object | null; readonly note: object }): object {
  return { ...data, diagnostics: [...data.diagnostics, note], expectedTime: time };
}
