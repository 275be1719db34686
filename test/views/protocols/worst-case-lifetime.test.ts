import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/run/result.ts";
import { rankRun } from "../../../src/views/conclusion/run-ranking.ts";
import { lifeAssumptions, worstCaseNote } from "../../../src/views/protocols/metric-text.ts";
import { lives, resultOf } from "../conclusion/made.ts";

// The nominal lifetime is 3 years. `leavesOpen` lists the hardware that the scenario does not specify.
function rowsOf(worstYears: number, leavesOpen: RunResult["leavesOpen"]) {
  const made = resultOf({ mqtt: { kind: "mqtt", ...lives(3), lifeAtWorstDays: lives(worstYears).lifeDays } });
  return rankRun({ ...made, leavesOpen }).rows;
}

describe("lifetimes of a scenario with unspecified hardware", () => {
  it("have a worst case, with its causes", () => {
    const rows = rowsOf(1, ["cell", "parts"]);
    expect(rows[0].worstYears).toBe(1);
    expect(worstCaseNote(rows, ["cell", "parts"])).toMatch(/cell.*parts/);
    expect(lifeAssumptions(["cell", "parts"])).toMatch(/charge.*parts/);
  });

  it("have no worst case if it is close to nominal, all hardware is specified, or an older result does not record it", () => {
    for (const rows of [rowsOf(2.9, ["cell"]), rowsOf(1, []), rowsOf(1, undefined)])
      expect(worstCaseNote(rows, ["cell"])).toBeUndefined();
    expect(lifeAssumptions([])).toBeUndefined();
  });
});
