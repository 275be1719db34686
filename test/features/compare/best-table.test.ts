/** The summary explains what would otherwise look wrong in it. */
import { describe, expect, it } from "vitest";
import { comparisonAnswer } from "../../../src/features/compare/index.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";

function summaryWith(rival) {
  const study = studyOf(
    [
      { protocol: "mqtt", energyJ: 1 },
      { protocol: "resonance", energyJ: 2, ...rival },
    ],
    10,
  );
  return comparisonAnswer(study).tables.find(({ isSummary }) => isSummary);
}

describe("the summary", () => {
  it("never drops the column that bars a row", () => {
    const fixedColumns = (rival) => summaryWith(rival).columns.filter(({ priority }) => priority === undefined);
    expect(fixedColumns({})).toHaveLength(1);
    const world = () => ({ events: 100, missedEvents: 80, settledEvents: 100, settledMissedEvents: 80 });
    expect(fixedColumns({ world })).toHaveLength(2);
  });

  it("has a note if a ratio is far from the quotient of the means", () => {
    expect(summaryWith({}).notes).toHaveLength(0);
    expect(summaryWith({ energyJ: (seed) => (seed % 2 ? 2 : 20) }).notes).toHaveLength(1);
  });
});
