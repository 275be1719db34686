import { describe, expect, it } from "vitest";
import { renderDrift } from "../../src/tools/findings/drift-text.ts";
import { STUDIES } from "../../src/tools/findings/studies.ts";
import { partsUsedBy } from "../../src/tools/findings/study-parts.ts";
import { readResults } from "../../src/tools/findings/summary.ts";

describe("the section on drifting signals", () => {
  const results = readResults();
  const log = results["machine-log"];
  const withFilter = (crossings, changed) => ({
    ...results,
    "machine-log": { ...log, [crossings]: { ...log[crossings], filter: { ...log[crossings].filter, ...changed } } },
  });

  it("is written from the stored results", () => {
    expect(() => renderDrift(withFilter("sent", {}))).not.toThrow();
  });

  it.each([
    ["filtered", { updates: log.filtered.filter.updates / 2 }],
    ["filtered", { missedAlarms: 0 }],
    ["filtered", { falseAlarms: 0 }],
    ["sent", { missedAlarms: 1 }],
    ["sent", { lifeDays: 0.98 * log.sent.filter.lifeDays }],
  ])("is refused if crossings are %s and the filter has %j", (crossings, changed) => {
    expect(() => renderDrift(withFilter(crossings, changed))).toThrow(/The results contradict/);
  });

  // Staleness is judged in clones without the recordings too.
  it.each(["machine-log", "office-log"] as const)("finds the parts that %s uses without its recording", (name) => {
    expect(partsUsedBy(STUDIES[name])).not.toContain("lora");
  });
});
