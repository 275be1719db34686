/** `resonance init`: drafts a scenario for a log file, and checks that it loads. */
import { dirname, resolve } from "node:path";
import { openLog } from "../../../platform/node/open-log.ts";
import { parseScenario } from "../../../scenario/load.ts";
import { formatProblem } from "../../../scenario/problem.ts";
import { OptionError } from "../logs/advice-options.ts";
import { checkAlarmReached } from "./alarm-coverage.ts";
import { type DraftOptions, draftScenario } from "./draft-scenario.ts";

/** What `resonance init --json` prints. */
export interface DraftResult {
  /** The scenario as YAML. */
  readonly scenario: string;
  /** Its path; `null` if it is not meant for a file. */
  readonly file: string | null;
  /** How the log was parsed, then any warnings. */
  readonly notes: readonly string[];
}

/**
 * Drafts a scenario whose paths are relative to `out`, or else to the working directory. Writes nothing.
 * @throws {SettingError | OptionError} if the log cannot be replayed
 */
export function draftForLog(log: string, out: string | undefined, options: Omit<DraftOptions, "folder">): DraftResult {
  const folder = out === undefined ? process.cwd() : dirname(resolve(out));
  const { text, sentences, extremes, alike } = draftScenario(log, openLog(log), { ...options, folder });
  const loaded = parseScenario(text, { file: out ?? "scenario.yaml" });
  if (!loaded.ok)
    throw new OptionError(["No scenario could be generated:", ...loaded.problems.map(formatProblem)].join("\n"));
  const unreached = extremes && checkAlarmReached(options.alarm?.rule, extremes);
  const remedy = alike.length > 1 ? "Read all columns with --value all, or give" : "Give";
  const warning = `Warning: The readings never reach your alarm limit: ${unreached?.words}. So no run shows whether it would be missed. ${remedy} a limit that they cross.`;
  return { scenario: text, file: out ?? null, notes: unreached === undefined ? sentences : [...sentences, warning] };
}
