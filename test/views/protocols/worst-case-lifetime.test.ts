/**
 * If a scenario leaves hardware unspecified, reports give a worst-case lifetime beside the nominal one, here 3 years.
 * `leavesOpen` lists that hardware: "cell" is the battery, and "parts" the idle current of peripherals.
 */
import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/run/result/result.ts";
import { rankRun } from "../../../src/views/conclusion/run-ranking.ts";
import { formatCostRange, lifeAssumptions, worstCaseNote } from "../../../src/views/protocols/metric-text.ts";
import { formatYears, type PrimaryMetric } from "../../../src/views/protocols/primary-metric.ts";
import { lives, resultOf } from "../conclusion/made.ts";

function rowsOf({ worstYears, leavesOpen }: { worstYears: number; leavesOpen: RunResult["leavesOpen"] }) {
  const made = resultOf({ mqtt: { kind: "mqtt", ...lives(3), lifeAtWorstDays: lives(worstYears).lifeDays } });
  return rankRun({ ...made, leavesOpen }).rows;
}

describe("lifetimes of a scenario with unspecified hardware", () => {
  it("have a worst case, with its causes", () => {
    const rows = rowsOf({ worstYears: 1, leavesOpen: ["cell", "parts"] });
    expect(rows[0].worstYears).toBe(1);
    expect(worstCaseNote(rows, ["cell", "parts"])).toMatch(/cell.*parts/);
    expect(lifeAssumptions(["cell", "parts"])).toMatch(/charge.*parts/);
  });

  it("give the nominal estimate beside the worst case, and not the top of its interval", () => {
    const [row] = rowsOf({ worstYears: 1.5, leavesOpen: ["cell"] });
    const text = formatCostRange({ ...row, range: { low: 2.5, high: 4 } }, { show: formatYears } as PrimaryMetric);
    expect(text.match(/[\d.]+/g)).toEqual(["3", "1.5"]);
  });

  it("have no worst case if it is close to nominal, all hardware is specified, or an older result does not record it", () => {
    const nearNominal = rowsOf({ worstYears: 2.9, leavesOpen: ["cell"] });
    const allSpecified = rowsOf({ worstYears: 1, leavesOpen: [] });
    const olderResult = rowsOf({ worstYears: 1, leavesOpen: undefined });
    for (const rows of [nearNominal, allSpecified, olderResult]) expect(worstCaseNote(rows, ["cell"])).toBeUndefined();
    expect(lifeAssumptions([])).toBeUndefined();
  });
});
