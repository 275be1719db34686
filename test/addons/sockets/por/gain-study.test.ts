/** PoR-Gain is Proof of Resonance's score of two language models that take turns, relative to one model ("solo"). */
import { describe, expect, it } from "vitest";
import { studyGain } from "../../../../src/addons/sockets/por/gain-study.ts";

const turn = (input: string, a: string, b: string) => ({ input, a_output: a, b_output: b });

describe("PoR-Gain", () => {
  it("is what evaluate_por_score.py computes", () => {
    // Calculated by hand from the published formulas; Python also counts 𝄞 as one character.
    const turns = [turn("x".repeat(10), "x".repeat(40), "𝄞".repeat(20)), turn("", "", "x".repeat(40))];
    const { tasks, withoutTexts } = studyGain([{ task_id: "t", task_score: 0.5 }], [{ task_id: "t", turns }]);
    expect(tasks).toHaveLength(1);
    // 0.5 + 0.05 per turn. The next two are 1 − mean length difference / 100: of a and b (20, 40), and of input and b (10, 40).
    expect(tasks[0]!.taskScore).toBeCloseTo(0.6, 12);
    expect(tasks[0]!.harmonicScore).toBeCloseTo(0.7, 12);
    expect(tasks[0]!.driftScore).toBeCloseTo(0.75, 12);
    expect(tasks[0]!.porTotal).toBeCloseTo(0.4 * 0.6 + 0.3 * 0.7 + 0.3 * 0.75, 12);
    // (0.6 − 0.5) / 0.5, relative to the solo score.
    expect(tasks[0]!.porGain).toBeCloseTo(0.2, 12);
    expect(withoutTexts.meanGain).toBeCloseTo(0.2, 12);
    expect(withoutTexts.meanTotal).toBeCloseTo(0.4 * 0.6 + 0.6, 12);
  });

  it("is 0 if the solo score is 0 or missing", () => {
    const turns = [turn("a", "b", "c")];
    const { tasks } = studyGain(
      [{ task_id: "s", task_score: 0 }, { task_id: "t" }],
      ["s", "t"].map((task_id) => ({ task_id, turns })),
    );
    expect(tasks.map(({ porGain }) => porGain)).toEqual([0, 0]);
  });

  it("is refused for tasks that cannot be compared", () => {
    const solo = [{ task_id: "t", task_score: 0.5 }];
    expect(() => studyGain(solo, [])).toThrow("one task");
    expect(() => studyGain(solo, [{ task_id: "t", turns: [] }])).toThrow(/\bt\b.* turns/);
    expect(() => studyGain([], [{ task_id: "t", turns: [turn("", "", "")] }])).toThrow(/solo .*\bt\b/);
  });
});
