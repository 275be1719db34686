/** Every output agrees with the conclusion: in names, figures and warnings, and in every format. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { contradictions } from "../../support/contradictions.ts";
import { anyGrid, anyOptions, NAMES, resultOf, rivals, sweepOf } from "./made-sweep.ts";

/** Sends every reading, so that there is a saving to attribute. */
const PERIODIC = { name: "mqtt", kind: "mqtt", cost: 100, deltas: [0.5] };

/** Gives each setting a warning with a cause of its own, so that the summary merges none. */
function withWarnings(study) {
  const diagnostics = [...study.arms, ...(study.added?.refined ?? [])].map(({ id, protocol }, i) => ({
    ...diagnose("not-settled", `Setting ${i} has not settled.`, { values: { arms: [id], reason: `cause ${i}` } }),
    protocol,
  }));
  return { ...study, diagnostics };
}

describe("the conclusion", () => {
  it("is contradicted by no other output", () =>
    fc.assert(
      fc.property(rivals(anyGrid), anyOptions, async (protocols, options) => {
        const result = resultOf(withWarnings(await sweepOf([PERIODIC, ...protocols], options)));
        expect(result.savings).toHaveLength(1);
        expect(contradictions(result)).toEqual([]);
      }),
      // Shrinking would render every format hundreds of times.
      { numRuns: 25, endOnFailure: true },
    ));

  const withCosts = async (...costs) => {
    const filters = NAMES.map((name, i) => ({ name, kind: name, cost: costs[i], deltas: [2, 8] }));
    return resultOf(withWarnings(await sweepOf([PERIODIC, ...filters])));
  };

  it("would be contradicted by all outputs of a study with the other winner", async () => {
    const mixed = { ...(await withCosts(1, 2)), conclusion: (await withCosts(2, 1)).conclusion };
    expect(contradictions(mixed)).toEqual(expect.arrayContaining(["table", "headline"]));
  });

  it("would be contradicted in every figure by a study with the same winner", async () => {
    const mixed = { ...(await withCosts(1, 2)), conclusion: (await withCosts(1.5, 4)).conclusion };
    const formats = ["terminal", "--full", "--format table", "--format markdown", "--format latex", "page"];
    expect(contradictions(mixed)).toEqual([
      ...["table's objective", "table's ratios", "headline's figures", "savings"],
      ...formats.map((format) => `figures of ${format}`),
      ...["answer's figure", "cost chart"],
    ]);
  });

  it("would be contradicted by an output that loses or repeats a warning", async () => {
    const result = await withCosts(1, 2);
    const { warnings } = result.report;
    const found = (changed) => contradictions({ ...result, report: { ...result.report, warnings: changed } });
    const printed = ["warnings of terminal", "warnings of --full", "warnings of page"];
    expect(found([...warnings, warnings[0]])).toEqual(printed);
    expect(found(warnings.slice(1))).toEqual([...printed, "warnings beside the conclusion"]);
  });
});
