/** Advice on resuming a sweep, which needs its original files. */
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { shellCommand } from "../../../models/base/shell-command.ts";
import { shortList } from "../../../models/data/table/name-text.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";
import type { Study } from "../../study/study.ts";
import { loadCopies, scenarioArgument } from "./stored-study.ts";

/** The command that resumes a sweep, after a purpose such as "To finish it" and what must be restored first. */
export function resumeAdvice(purpose: string, folder: string, study: Pick<Study, "command">): string {
  const file = scenarioArgument(study);
  const first = file === undefined || existsSync(file) ? "" : `, restore ${file} and any files that it reads, then run`;
  return `${purpose}${first}: ${shellCommand(study.command, "--out", folder)}`;
}

/** Pairs the missing originals of a scenario with the folder's copies, if an error message names one of them. */
export async function restoreAdvice(folder: string, scenario: string, message: string): Promise<string | undefined> {
  const copies = await loadCopies(folder).catch(() => undefined);
  if (copies === undefined) return undefined;
  const inputs = copies.files.map(({ name, copy }) => [join(dirname(scenario), name), copy] as const);
  const missing = [...new Map([[scenario, SCENARIO_FILE], ...inputs])].filter(([path]) => !existsSync(path));
  if (!missing.some(([path]) => message.includes(resolve(path)))) return undefined;
  const pairs = missing.map(([path, copy]) => `${path} from ${join(folder, copy)}`);
  return `Resuming a sweep or adding seeds needs its original files, with any that they import. Restore ${shortList(pairs)}.`;
}
