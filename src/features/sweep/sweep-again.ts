/** The command that repeats a generated sweep after the user has edited its scenario. */

import { join } from "node:path";
import { shellCommand } from "../../../models/base/shell-command.ts";
import type { NextCommand } from "../../../reports/answer/answer.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";

/** @param program command prefix: "npx resonance" */
export function sweepAgain(program: string, folder: string, file = join(folder, SCENARIO_FILE)): NextCommand {
  const command = shellCommand(program, "sweep", file, "--out", folder);
  return { purpose: "To run it again after editing the scenario", command };
}
