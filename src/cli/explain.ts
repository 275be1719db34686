/** `resonance explain`: what went wrong in a run, and why. */

import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { parseTime } from "../run/text/time-parser.ts";
import { approveCode, codeFlags } from "./code-gate.ts";
import { attempt, wrongInput } from "./failure.ts";
import { argument, backend, changesOf, json, parseTimeFlag, set, switchFlag, textFlag } from "./flags.ts";
import { printResult, printToStderr } from "./terminal.ts";
import { inThread } from "./worker-client.ts";

const run = argument("run", "A scenario file, a result folder or a checkpoint.json");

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

export const explain = Command.make(
  "explain",
  { run, ...flags, set, backend, json, ...codeFlags },
  Effect.fnUntraced(function* ({
    run,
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
    const [fromUs, untilUs] = [yield* parseInstant("--from", from), yield* parseInstant("--until", until)];
    if (mermaid && (json || (selection.message ?? from ?? until) === undefined))
      return yield* wrongInput("--mermaid needs --message, --from or --until, and excludes --json.");
    const scenario = yield* attempt(async () =>
      (await import("../features/explain/study-scenario.ts")).findStudyScenario(run),
    );
    if (scenario !== undefined)
      yield* printToStderr(`${run} contains a sweep; explaining a single run of its scenario, ${scenario}.`);
    yield* approveCode({ trustCode, noCode }, [run], scenario === undefined ? [] : [{ file: scenario }]);
    const path = scenario ?? run;
    const changes = yield* changesOf({ file: path, set, backend }, "run");
    const question = { ...selection, atUs, fromUs, untilUs, isMermaid: mermaid };
    yield* printResult(json, yield* inThread("explainPath", { path, set: changes, ...question }));
  }),
).pipe(
  Command.withDescription(
    "List the problems in a run and their causes, worst first: missed alarms, failed or falsely dead nodes, bursts, slow messages",
  ),
);
