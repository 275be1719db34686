/** The parts of the models that a study uses. */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ReadFile } from "../../loader/input-files.ts";
import { sampleCells } from "../../loader/sweep/cells.ts";
import { loadSweep } from "../../loader/sweep/load-sweep.ts";
import { readContent, readInputFile } from "../../platform/node/scenario-file.ts";
import { partsUsedIn } from "../../run/result/affected-results.ts";
import { selectInSweep } from "../../study/protocol-selection.ts";
import { read, root } from "../project.ts";
import type { StudyDefinition } from "./definition.ts";

/** The parts do not depend on a recording's readings, so any log can stand for one that the project lacks. */
const STAND_IN = "timestamp,value\n2026-01-01 00:00:00,0\n2026-01-01 12:00:00,100\n2026-01-02 00:00:00,50\n";

const readOrStandIn: ReadFile = (absolute, kind) =>
  existsSync(absolute) ? readInputFile(absolute, kind) : readContent(Buffer.from(STAND_IN));

/** The parts that any protocol of a study uses with any swept value. */
export function partsUsedBy({ file, set = [], only }: Omit<StudyDefinition, "measure">): ReadonlySet<string> {
  const whole = loadSweep(read(file), { file: join(root, file), set, read: readOrStandIn });
  assert.ok(whole.ok, `${file} does not load.`);
  const sweep = selectInSweep(whole, only);
  const scenarios = [...sampleCells(sweep.axes, sweep.except)].map(({ parameters }) => {
    const cell = sweep.scenario(parameters);
    assert.ok(cell.ok, `A cell of ${file} does not load.`);
    return cell.scenario;
  });
  return new Set([...partsUsedIn(scenarios), "studies"]);
}
