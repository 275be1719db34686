/** The parts of the models that a study uses. */
import assert from "node:assert/strict";
import { sampleCells } from "../../loader/sweep/cells.ts";
import { loadSweep } from "../../loader/sweep/load-sweep.ts";
import { partsUsedIn } from "../../run/result/affected-results.ts";
import { selectInSweep } from "../../study/protocol-selection.ts";
import { read } from "../project.ts";
import type { StudyDefinition } from "./definition.ts";

/** The parts that any protocol of a study uses with any swept value. */
export function partsUsedBy({ file, set = [], only }: Omit<StudyDefinition, "measure">): ReadonlySet<string> {
  const whole = loadSweep(read(file), { file, set });
  assert.ok(whole.ok, `${file} does not load.`);
  const sweep = selectInSweep(whole, only);
  const scenarios = [...sampleCells(sweep.axes, sweep.except)].map(({ parameters }) => {
    const cell = sweep.scenario(parameters);
    assert.ok(cell.ok, `A cell of ${file} does not load.`);
    return cell.scenario;
  });
  return new Set([...partsUsedIn(scenarios), "studies"]);
}
