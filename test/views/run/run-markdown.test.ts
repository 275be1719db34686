/** A run's report as Markdown. `sample` is a synthetic result in which Resonance sends 1,095 messages and MQTT 12,000. */
import { describe, expect, it } from "vitest";
import { runAnswer } from "../../../src/features/answer/answer.ts";
import { resultMarkdown } from "../../../src/features/answer/index.ts";
import { sample } from "../../reports/sample.ts";

/** The number of cells of each line of the table of all metrics. */
function cellsPerRow(markdown: string): readonly number[] {
  return markdown
    .slice(markdown.indexOf("## All metrics"))
    .split("\n")
    .filter((line) => line.startsWith("|"))
    .map((line) => line.replaceAll("\\|", "").split("|").length - 2);
}

describe("Markdown", () => {
  const asked = { ...sample, verdict: { by: "energy" } };
  const markdown = resultMarkdown(asked);
  const { headline, reason } = runAnswer(asked);

  it("has the same numbers as the table", () => {
    expect(markdown).toContain("|  | resonance | ÷ mqtt | mqtt |\n| --- | ---: | ---: | ---: |");
    expect(markdown).toContain("50 nodes, 6 h, seed hall-1");
    expect(markdown).toContain("| updates | 1,095 | 0.0912× | 12,000 |");
    expect(markdown).toContain("| PDR (%) | n/a |  | 100.0 |");
    // The digest (a hash of the run's events), the headline and the sample's warning.
    expect(markdown).toContain("- mqtt: fedcba9876543210");
    expect(headline).not.toEqual([]);
    for (const line of [...headline.map((one) => `**${one}**`), ...reason]) expect(markdown).toContain(`\n${line}`);
    expect(markdown).toContain("- Warning: The series has 3 gaps.");
  });

  it("is well formed, whatever the names", () => {
    expect(new Set(cellsPerRow(markdown))).toEqual(new Set([4]));
    const odd = {
      ...sample,
      scenario: "a | b\n# c",
      protocols: { "x|y": sample.protocols.mqtt!, z: sample.protocols.mqtt! },
    };
    const text = resultMarkdown(odd);
    expect(new Set(cellsPerRow(text))).toEqual(new Set([4]));
    expect(text.split("\n")[0]).toBe("# a \\| b \\# c");
    // The helper does detect rows of unequal width.
    expect(cellsPerRow("## All metrics\n| a | b |\n| a |")).toEqual([2, 1]);
  });
});
