import { describe, expect, test } from "vitest";
import {
  applyResponse,
  beforeAfterRows,
  formatCertainty,
  formatComparisonBasis,
  INITIAL_PROGRESS,
  latestUpdate,
  matchUpdatesBySeeds,
  placeholderRows,
} from "../../../../../src/addons/browser/page/ask/comparison-progress.ts";
import type { EngineResponse } from "../../../../../src/addons/browser/page/messages.ts";
import { madeUpJudged } from "./made-up.ts";

const judged = (worlds: number): EngineResponse => ({
  id: 1,
  kind: "judged",
  ...madeUpJudged({ scenario: "" }, worlds),
});
const courseOf = (...answers: readonly EngineResponse[]) => answers.reduce(applyResponse, INITIAL_PROGRESS);

describe("an answer", () => {
  test("says how sure it is", () => {
    expect(formatCertainty(INITIAL_PROGRESS)).toBe("Simulating …");
    expect(formatCertainty(courseOf(judged(0)))).toMatch(/^Preliminary result/);
    expect(formatCertainty(courseOf(judged(1)))).toBe("Not certain yet, after 1 simulation.");
    expect(formatCertainty(courseOf(judged(6)))).toBe("Certain after 6 simulations.");
    expect(formatCertainty(courseOf(judged(5), { id: 1, kind: "done" }))).toBe(
      "Still not certain after 5 simulations.",
    );
    expect(formatCertainty(courseOf({ id: 1, kind: "done" }))).toBe("There is no answer.");
  });

  test("compared with the old one is not called certain: verdicts are so of protocols only", () => {
    expect(formatComparisonBasis(madeUpJudged({ scenario: "" }, 6))).toBe("Compared over 6 simulations of 24 h each.");
    expect(formatComparisonBasis(madeUpJudged({ scenario: "" }, 0))).toMatch(
      /^Preliminary result: only the first 24 h are/,
    );
  });

  test("grows surer, and no less sure where it is asked for again", () => {
    expect(latestUpdate(courseOf(judged(0), judged(1), judged(2), judged(0)))?.worlds).toBe(2);
  });

  test("is compared with one that rests on the same worlds", () => {
    const [now, before] = [courseOf(judged(0), judged(1)), courseOf(judged(0), judged(1), judged(2))];
    expect(matchUpdatesBySeeds(now, before)).toMatchObject({ now: { worlds: 1 }, before: { worlds: 1 } });
    expect(matchUpdatesBySeeds(courseOf(judged(0)), courseOf(judged(1)))).toBeUndefined();
  });

  test("that is refused says why, without places in files that a page does not have", () => {
    const problems = [
      "--set nodes.count=2 nodes.count: found 2, expected 1.",
      "--set 'nodes.count=2 x' No.",
      "scenario.yaml:6:9 sensor.file: found nothing.",
    ];
    expect(courseOf({ id: 1, kind: "refused", problems }).problems).toEqual([
      "nodes.count: found 2, expected 1.",
      "No.",
      "sensor.file: found nothing.",
    ]);
  });

  test("has the old one beside it, and says what is not known", () => {
    const [now, before] = [madeUpJudged({ scenario: "", set: ["a"] }, 1), madeUpJudged({ scenario: "" }, 1)];
    const [first] = beforeAfterRows(now, { ...before, rows: before.rows.slice(1) });
    expect(first).toEqual({
      label: now.rows[0]!.label,
      cost: { now: now.rows[0]!.amount, before: "not known" },
      missed: { now: now.rows[0]!.missed, before: "not known" },
      scene: now.rows[0]!.scene,
      bar: 1,
      barBefore: null,
    });
    expect(beforeAfterRows(now, before)[0]!.barBefore).toBeCloseTo(8 / 9);
    expect(beforeAfterRows(now)[0]!.cost).toEqual({ now: now.rows[0]!.amount });
  });

  test("about what breaks once has lives of batteries without it, and what it costs", () => {
    const before = madeUpJudged({ scenario: "" }, 1);
    const now = { ...before, rows: before.rows.map((row) => ({ ...row, amount: "1 year", energiesJ: [1.5] })) };
    const [row] = before.rows;
    const costIn = (broken: "passing" | "lasting") => beforeAfterRows(now, before, broken)[0]!.cost;
    expect(costIn("passing")).toEqual({ now: row!.amount, note: "12 h shorter" });
    expect(costIn("lasting")).toEqual({ now: row!.amount, note: "if nothing breaks" });
  });

  test("that has no world yet leaves the old one in sight", () => {
    const before = madeUpJudged({ scenario: "" }, 1);
    const [first] = placeholderRows(before);
    expect(first).toEqual({
      label: before.rows[0]!.label,
      cost: { now: "…", before: before.rows[0]!.amount },
      missed: { now: "…", before: before.rows[0]!.missed },
      scene: null,
      bar: null,
      barBefore: 1,
    });
  });

  test("of batteries whose lives nobody knows has no bars", () => {
    const now = madeUpJudged({ scenario: "" }, 1);
    const rows = now.rows.map((row) => ({ ...row, leastDays: null }));
    expect(beforeAfterRows({ ...now, rows }).every(({ bar }) => bar === null)).toBe(true);
  });
});
