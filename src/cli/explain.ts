/** `resonance explain`: what went wrong in a run, and why. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { versionSentence } from "../run/result-changes.ts";
import { parseTime } from "../run/text/time-parser.ts";
import { attempt } from "./failure.ts";
import { argument, backend, changesOf, json, parseTimeFlag, set, textFlag } from "./flags.ts";
import { jsonText, print, printToStderr } from "./terminal.ts";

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

/** The scenario of an `advise` or `sweep` folder, which stores no single run; `undefined` for other paths. */
async function findStudyScenario(folder: string): Promise<string | undefined> {
  const { RESULTS_FILE } = await import("../study/store/store-file.ts");
  const { SCENARIO_FILE } = await import("../study/store/study-files.ts");
  const own = join(folder, SCENARIO_FILE);
  if (!existsSync(join(folder, RESULTS_FILE)) || !existsSync(own)) return undefined;
  const { loadStoredStudy: storedStudy } = await import("../features/sweep/run-sweep.ts");
  const { locateOriginalScenario: scenarioWithLogs } = await import("../features/sweep/stored-study.ts");
  // The folder's copy names logs relative to the original scenario.
  const first = await scenarioWithLogs(folder, await storedStudy(folder));
  const isThere = first !== undefined && existsSync(first);
  return isThere && readFileSync(first, "utf8") === readFileSync(own, "utf8") ? first : own;
}

export const explain = Command.make(
  "explain",
  { run, ...flags, set, backend, json },
  Effect.fnUntraced(function* ({ run, event, node, protocol, set, backend, json }) {
    const atUs = (event !== undefined ? parseTime(event) : undefined) ?? (yield* parseTimeFlag("--event", event));
    const { rerunInThread } = yield* Effect.promise(() => import("./worker-client.ts"));
    const { formatExplanation: explainedText } = yield* Effect.promise(() => import("./explain-text.ts"));
    const question = { atUs, node };
    const scenario = yield* attempt(() => findStudyScenario(run));
    if (scenario !== undefined)
      yield* printToStderr(`${run} holds a sweep; explaining a single run of its scenario, ${scenario}.`);
    const file = scenario ?? run;
    const changes = yield* changesOf({ file, set, backend }, "run");
    const job = { kind: "explain", run: file, set: changes, protocol, question } as const;
    const explained = yield* rerunInThread(job);
    yield* print(json ? jsonText(explained) : explainedText(explained));
    const { drifted, storedBy } = explained;
    if (drifted.length === 0) return;
    const version = storedBy && versionSentence(run, storedBy);
    yield* printToStderr(
      `${drifted.join(", ")}: the digest differs from the stored run's.`,
      ...(version ? [version] : []),
    );
  }),
).pipe(
  Command.withDescription(
    "List the problems in a run and their causes, worst first: missed alarms, failed nodes, message bursts",
  ),
);
