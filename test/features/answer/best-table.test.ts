/** The summary explains what would otherwise look wrong in it. */
import { describe, expect, it } from "vitest";
import { cellText } from "../../../reports/answer/cell-text.ts";
import { comparisonAnswer } from "../../../src/features/answer/index.ts";
import { LIFETIME, MISSED_ALARMS } from "../../../src/run/metrics/registry.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";
import { cellsOf, measuredRows, shownColumns, summaryOf } from "../../support/summary.ts";

function summaryWith(rival) {
  const study = studyOf(
    [
      { protocol: "mqtt", energyJ: 1 },
      { protocol: "resonance", energyJ: 2, ...rival },
    ],
    10,
  );
  return summaryOf(comparisonAnswer(study));
}

describe("a table's ratio", () => {
  it.each([
    [0.9, "congestion"],
    [0.1, undefined],
  ])("keeps its figure for JSON, and prints it only without an objection (load %f)", (max, objection) => {
    const world = () => ({ channelLoad: { mean: max, max } });
    const arms = [
      { protocol: "mqtt", energyJ: 1 },
      { protocol: "resonance", energyJ: 2, world },
    ];
    const answer = comparisonAnswer(studyOf(arms, 10));
    const details = answer.tables.find(({ id }) => id === "comparison");
    const paired = details.groups[0].rows.find(({ isRatio }) => isRatio).cells.find((cell) => cell?.value);
    for (const cell of [paired, cellsOf(summaryOf(answer), "ratioToBest")[1]]) {
      expect([cell.value > 0, cell.objection]).toEqual([true, objection]);
      expect(/\d/u.test(cellText(cell, "full"))).toBe(objection === undefined);
    }
  });
});

describe("the summary", () => {
  it("adds the column that bars a row, and marks its figure", () => {
    const usual = shownColumns(summaryWith({}));
    const world = () => ({ events: 100, missedEvents: 80, settledEvents: 100, settledMissedEvents: 80 });
    const summary = summaryWith({ world });
    expect(shownColumns(summary)).toEqual([...usual, MISSED_ALARMS]);
    expect(cellsOf(summary, MISSED_ALARMS)[1]).toMatchObject({ value: 80, mark: "†" });
  });

  it("shows the objective before the workload's metrics, and the interval behind a borderline mark", () => {
    const shownWith = (limit: string) => {
      const world = (seed) => ({ nrmse: 0.04 + 0.01 * seed, meanCurrentA: 1e-5 });
      const study = studyOf(
        ["mqtt", "resonance"].map((protocol) => ({ protocol, energyJ: 1, world })),
        3,
      );
      const { tables } = comparisonAnswer({ ...study, verdict: { by: "energy", require: [limit] } });
      const { columns, briefNotes } = tables.find(({ isSummary }) => isSummary);
      const shown = columns.filter(({ isDetail }) => !isDetail);
      expect(shown.map(({ id }) => id)).toEqual([
        "energyJ",
        LIFETIME,
        "meanCurrentA",
        "updates",
        "bytesOnAir",
        "deliveryRatio",
        "nrmse",
        "latencyS.p90",
      ]);
      expect(columns.length).toBeGreaterThan(shown.length);
      return [shown.find(({ id }) => id === "nrmse").showsIntervals, briefNotes];
    };
    expect(shownWith("nrmse <= 0.5")).toEqual([undefined, []]);
    const notes = [/^~/, /\b1\D+3\b/].map((pattern) => expect.stringMatching(pattern));
    expect(shownWith("nrmse <= 0.055")).toEqual([true, notes]);
  });

  it("gives the conditions one note, which names those that fail and for which protocol", () => {
    const study = studyOf(
      ["mqtt", "coap"].map((protocol) => ({ protocol, energyJ: 1 })),
      3,
    );
    const condition = (name: string, failing?: string) => ({
      ...{ name, factors: {}, changes: {}, isRequired: false },
      outcomes: study.arms.map(({ id, protocol }) => ({
        id,
        protocol,
        status: protocol === failing ? "missed" : "met",
        missed: [],
      })),
    });
    const { tables } = comparisonAnswer({ ...study, conditions: [condition("rain", "coap"), condition("frost")] });
    const { briefNotes } = tables.find(({ isSummary }) => isSummary);
    expect(briefNotes.map((note) => note.match(/rain|frost|CoAP|MQTT/g))).toEqual([["rain", "CoAP"]]);
  });

  it("marks the lifetimes that end at the shelf life", () => {
    const lasting = (protocol: string, firstDead: number) => ({
      protocol,
      energyJ: 1,
      world: () => ({ lifeDays: { firstDead, tenthDead: 3650, median: 3650, projected: true, atShelfLife: true } }),
    });
    const study = { ...studyOf([lasting("mqtt", 3650), lasting("resonance", 900)], 3), verdict: { by: "lifetime" } };
    const { groups, notes } = summaryOf(comparisonAnswer(study));
    expect(measuredRows({ groups }).map(({ cells }) => cells[0].mark)).toEqual(["*", undefined]);
    expect(groups[0].rows[0].cells[0].value).toBeCloseTo(10, 6);
    expect(notes.filter((note) => note.startsWith("*"))).toHaveLength(1);
  });

  it("has a note on the PDR if solar nodes were down", () => {
    expect([0, 60].map((downS) => summaryWith({ world: () => ({ downS }) }).briefNotes.length)).toEqual([0, 1]);
  });

  it("has a note on why a ratio can be far from the quotient of the means", () => {
    const summary = summaryWith({ energyJ: (seed) => (seed % 2 ? 2 : 20) });
    const [best, rival] = cellsOf(summary, "energyJ");
    expect(rival.value / best.value).toBeGreaterThan(10);
    expect(cellsOf(summary, "ratioToBest")[1].value).toBeCloseTo(Math.sqrt(2 * 20), 2);
    expect(summary.notes).toContainEqual(expect.stringMatching(/^Ratios .* each seed/));
  });
});
