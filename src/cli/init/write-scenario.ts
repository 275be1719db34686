/** Implementation of `resonance init`: drafts a scenario from a log and writes it. */
import { writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import type * as Effect from "effect/Effect";
import { checkAlarmReached } from "../../features/draft/beyond-log.ts";
import { type DraftOptions, draftScenario, type ScenarioDraft } from "../../features/draft/draft-scenario.ts";
import { openLog } from "../../platform/node/open-log.ts";
import { systemReason } from "../../platform/node/system-reason.ts";
import { parseScenario } from "../../scenario/load.ts";
import { formatProblem } from "../../scenario/problem.ts";
import { attemptSync, type Failure, wrongInput } from "../failure.ts";
import { logFailure } from "../inspect-file.ts";
import { runBlocking } from "../interruption.ts";

/** `out` is the scenario's path; `undefined` means stdout. */
export type InitOptions = Omit<DraftOptions, "folder"> & { readonly out: string | undefined };

/** Drafts a scenario for a log, and writes it to `out` if given. */
export function draftScenarioFile(file: string, given: InitOptions): Effect.Effect<ScenarioDraft, Failure> {
  return attemptSync(() => {
    const folder = given.out === undefined ? process.cwd() : dirname(resolve(given.out));
    const draft = runBlocking(() => draftScenario(file, openLog(file), { ...given, folder }));
    const loaded = parseScenario(draft.text, { file: given.out ?? "scenario.yaml" });
    if (!loaded.ok) throw wrongInput("No scenario could be generated:", ...loaded.problems.map(formatProblem));
    if (given.out !== undefined) writeNewFile(given.out, draft.text);
    const beyond = draft.extremes && checkAlarmReached(given.alarm?.rule, draft.extremes);
    if (beyond === undefined) return draft;
    const cure = draft.alike.length > 1 ? "Read all columns with --value all, or give" : "Give";
    const warning = `Warning: The readings never reach your alarm limit: ${beyond.words}. So no run shows whether it would be missed. ${cure} a limit that they pass.`;
    return { ...draft, sentences: [...draft.sentences, warning] };
  }, logFailure);
}

function writeNewFile(out: string, text: string): void {
  try {
    writeFileSync(out, text, { flag: "wx" });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") {
      throw wrongInput(
        `${out} is there already and was not changed.`,
        "Give another name with --out, or remove the file.",
      );
    }
    throw wrongInput(`${out} could not be written: ${systemReason(error)}.`);
  }
}
