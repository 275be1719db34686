/** The parts of the models that a study uses. */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ReadFile } from "../../loader/input-files.ts";
import { ScenarioLoader } from "../../loader/load.ts";
import { sampleCells } from "../../loader/sweep/cells.ts";
import { loadSweep } from "../../loader/sweep/load-sweep.ts";
import { readContent, readInputFile } from "../../platform/node/scenario-file.ts";
import { partsUsedIn } from "../../run/result/affected-results.ts";
import { sectionOf } from "../../scenario/shape.ts";
import { selectInSweep } from "../../study/protocol-selection.ts";
import { read, root } from "../project.ts";
import type { StudyDefinition } from "./definition.ts";

/** The parts do not depend on a recording's readings, so any log with its columns can stand for one that the project lacks. */
function createReader({ file, set = [] }: Pick<StudyDefinition, "file" | "set">): ReadFile {
  const { sensor } = new ScenarioLoader(read(file), { file, set }).raw();
  const { quantities = [{ name: "value" }] } = sectionOf(sensor) as { quantities?: readonly { name: string }[] };
  const row = (time: string, value: number): string => [time, ...quantities.map(() => value)].join();
  const log = [
    ["timestamp", ...quantities.map(({ name }) => name)].join(),
    ...[row("2026-01-01 00:00:00", 0), row("2026-01-01 12:00:00", 100), row("2026-01-02 00:00:00", 50)],
  ];
  const standIn = readContent(Buffer.from(`${log.join("\n")}\n`));
  return (absolute, kind) => (existsSync(absolute) ? readInputFile(absolute, kind) : standIn);
}

/** The parts that any protocol of a study uses with any swept value. */
export function partsUsedBy({ file, set = [], only }: Omit<StudyDefinition, "measure">): ReadonlySet<string> {
  const whole = loadSweep(read(file), { file: join(root, file), set, read: createReader({ file, set }) });
  assert.ok(whole.ok, `${file} does not load.`);
  const sweep = selectInSweep(whole, only);
  const scenarios = [...sampleCells(sweep.axes, sweep.except)].map(({ parameters }) => {
    const cell = sweep.scenario(parameters);
    assert.ok(cell.ok, `A cell of ${file} does not load.`);
    return cell.scenario;
  });
  return new Set([...partsUsedIn(scenarios), "studies"]);
}
