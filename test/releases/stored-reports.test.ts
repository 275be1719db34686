/** The JSON of a sweep keeps the fields that releases wrote. */
import { expect, it } from "vitest";
import { loadStudy } from "../../src/features/plot/index.ts";
import { buildStudyReport, toStudyResult } from "../../src/features/sweep/study-report.ts";
import { SWEEPS } from "./fixtures.ts";

async function summaryOf(name: string, version: string) {
  const folder = SWEEPS.find((one) => one.name === name && one.version === version)!.unpack();
  const study = await loadStudy(folder);
  return toStudyResult(await buildStudyReport(folder, study), study).report.tables.find(({ id }) => id === "best")!;
}

it("the summary of a `find` names its protocol above the labels", async () => {
  expect((await summaryOf("sweeps/found", "0.10.0")).labelTitle).toContain("UDP");
  expect((await summaryOf("sweeps/limited", "0.10.0")).labelTitle).toBeUndefined();
});

it("all columns of a summary have a priority, but those of the objective and the limits", async () => {
  const { columns } = await summaryOf("sweeps/limited", "0.10.0");
  expect(columns.flatMap(({ id, priority }) => (priority === undefined ? id : []))).toEqual([
    "lifeDays.firstDead",
    "nrmse",
  ]);
});
