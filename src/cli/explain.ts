/** `resonance explain`: what went wrong in a run, and why. */

import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { parseTime } from "../run/text/time-parser.ts";
import { approveCode, codeFlags } from "./code-gate.ts";
import { attempt } from "./failure.ts";
import { argument, backend, changesOf, json, parseTimeFlag, set, textFlag } from "./flags.ts";
import { printResult, printToStderr } from "./terminal.ts";
import { inThread } from "./worker-client.ts";

const run = argument("run", "A scenario file, a result folder or a checkpoint.json");

const flags = {
  event: textFlag(
    "event",
    "time",
    'Explain the alarm at this time: as printed ("2026-12-15 03:40 UTC", "2 h 5 min"), or "2:05:00" from the start',
  ),
  node: textFlag("node", "name", "Explain what happened to this node"),
  protocol: textFlag("protocol", "name", "Explain this protocol's run only"),
};

export const explain = Command.make(
  "explain",
  { run, ...flags, set, backend, json, ...codeFlags },
  Effect.fnUntraced(function* ({ run, event, node, protocol, set, backend, json, ...trust }) {
    const atUs = (event !== undefined ? parseTime(event) : undefined) ?? (yield* parseTimeFlag("--event", event));
    const scenario = yield* attempt(async () =>
      (await import("../features/explain/study-scenario.ts")).findStudyScenario(run),
    );
    if (scenario !== undefined)
      yield* printToStderr(`${run} contains a sweep; explaining a single run of its scenario, ${scenario}.`);
    yield* approveCode(trust, [run], scenario === undefined ? [] : [{ file: scenario }]);
    const path = scenario ?? run;
    const changes = yield* changesOf({ file: path, set, backend }, "run");
    yield* printResult(json, yield* inThread("explainPath", { path, set: changes, protocol, atUs, node }));
  }),
).pipe(
  Command.withDescription(
    "List the problems in a run and their causes, worst first: missed alarms, failed nodes, message bursts",
  ),
);
