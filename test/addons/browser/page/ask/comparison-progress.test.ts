/**
 * The what-if panel's progress while seeds ("worlds") of 24 h each are simulated, from made-up results. The result after 0 seeds is
 * preliminary, and that after 6 is conclusive. A result has one row per protocol, whose `amount` is the lifetime as text.
 */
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
import { fakeUpdate } from "./fake-engine.ts";

const resultAfter = ({ seeds, set }: { seeds: number; set?: string[] }) =>
  fakeUpdate({ scenario: "", ...(set && { set }) }, seeds);
/** The engine's message with such a result. */
const afterSeeds = (seeds: number): EngineResponse => ({ id: 1, kind: "judged", ...resultAfter({ seeds }) });
const progressOf = (...answers: readonly EngineResponse[]) => answers.reduce(applyResponse, INITIAL_PROGRESS);

describe("the progress of a comparison", () => {
  test("states its certainty", () => {
    expect(formatCertainty(INITIAL_PROGRESS)).toBe("Simulating …");
    expect(formatCertainty(progressOf(afterSeeds(0)))).toMatch(/^Preliminary result/);
    expect(formatCertainty(progressOf(afterSeeds(1)))).toBe("Not certain yet, after 1 simulation.");
    expect(formatCertainty(progressOf(afterSeeds(6)))).toBe("Certain after 6 simulations.");
    expect(formatCertainty(progressOf(afterSeeds(5), { id: 1, kind: "done" }))).toBe(
      "Still not certain after 5 simulations.",
    );
    expect(formatCertainty(progressOf({ id: 1, kind: "done" }))).toBe("There is no answer.");
  });

  test("states the number of seeds, not certainty, for a before-and-after comparison", () => {
    expect(formatComparisonBasis(resultAfter({ seeds: 6 }))).toBe("Compared over 6 simulations of 24 h each.");
    expect(formatComparisonBasis(resultAfter({ seeds: 0 }))).toMatch(/^Preliminary result: only the first 24 h are/);
  });

  test("keeps the update with the most seeds when a request restarts", () => {
    expect(latestUpdate(progressOf(afterSeeds(0), afterSeeds(1), afterSeeds(2), afterSeeds(0)))?.worlds).toBe(2);
  });

  test("pairs updates with the same number of seeds", () => {
    const [now, before] = [
      progressOf(afterSeeds(0), afterSeeds(1)),
      progressOf(afterSeeds(0), afterSeeds(1), afterSeeds(2)),
    ];
    expect(matchUpdatesBySeeds(now, before)).toMatchObject({ now: { worlds: 1 }, before: { worlds: 1 } });
    expect(matchUpdatesBySeeds(progressOf(afterSeeds(0)), progressOf(afterSeeds(1)))).toBeUndefined();
  });

  test("lists the problems of a rejected request without file locations", () => {
    const problems = [
      "--set nodes.count=2 nodes.count: found 2, expected 1.",
      "--set 'nodes.count=2 x' No.",
      "scenario.yaml:6:9 sensor.file: found nothing.",
    ];
    expect(progressOf({ id: 1, kind: "refused", problems }).problems).toEqual([
      "nodes.count: found 2, expected 1.",
      "No.",
      "sensor.file: found nothing.",
    ]);
  });

  test("shows the old values beside the new ones, or that they are not known", () => {
    const [now, before] = [resultAfter({ seeds: 1, set: ["a"] }), resultAfter({ seeds: 1 })];
    const [first] = beforeAfterRows(now, { ...before, rows: before.rows.slice(1) });
    expect(first).toEqual({
      label: now.rows[0]!.label,
      cost: { now: now.rows[0]!.amount, before: "not known" },
      missed: { now: now.rows[0]!.missed, before: "not known" },
      scene: now.rows[0]!.scene,
      bar: 1,
      barBefore: null,
    });
    // Bars are relative to the longest lifetime, which the fake change raises by an eighth.
    expect(beforeAfterRows(now, before)[0]!.barBefore).toBeCloseTo(8 / 9);
    expect(beforeAfterRows(now)[0]!.cost).toEqual({ now: now.rows[0]!.amount });
  });

  test("shows fault-free lifetimes with the cost of a one-off fault", () => {
    const before = resultAfter({ seeds: 1 });
    const now = { ...before, rows: before.rows.map((row) => ({ ...row, amount: "1 year", energiesJ: [1.5] })) };
    const [row] = before.rows;
    const costIn = (fault: "passing" | "lasting") => beforeAfterRows(now, before, fault)[0]!.cost;
    // A temporary ("passing") fault raises the energy of 24 h from 1 J to 1.5 J, which equals 12 h of operation.
    expect(costIn("passing")).toEqual({ now: row!.amount, note: "12 h shorter" });
    expect(costIn("lasting")).toEqual({ now: row!.amount, note: "if nothing breaks" });
  });

  test("keeps the old values visible until the first seed is done", () => {
    const before = resultAfter({ seeds: 1 });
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

  test("has no bars if lifetimes are unknown", () => {
    const now = resultAfter({ seeds: 1 });
    const rows = now.rows.map((row) => ({ ...row, leastDays: null }));
    expect(beforeAfterRows({ ...now, rows }).every(({ bar }) => bar === null)).toBe(true);
  });
});
