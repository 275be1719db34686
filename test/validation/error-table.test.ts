// The error table gives the range of the ratio ours / published, per quantity and hardware. Only rows of the kind "measured" that name
// an outcome count as predictions.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../models/board/catalogue.ts";
import { radioCatalogue } from "../../sim/radio/catalogue.ts";
import { MEASURED_ERRORS } from "../../src/run/validation/measured-errors.ts";
import { publishedModels } from "../../src/tools/validation/catalogue.ts";
import { errorTable } from "../../src/tools/validation/error-table.ts";
import { cc2538 } from "../../src/tools/validation/models/real-nodes/cc2538.ts";
import { checkRanges, coverageOf, coverageText } from "../../src/tools/validation/ranges.ts";

const row = ({ ours, ...fields }) => ({ row: "", unit: "", source: "", kind: "measured", ours: () => ours, ...fields });
const modelOf = (...rows) => [
  { name: "m", title: "", about: "", tags: { radio: "r", board: "b", protocol: "p" }, rows },
];

describe("the errors that results quote", () => {
  it("are up to date (if not: npm run validation:table)", { timeout: 120_000 }, async () => {
    // The CC2538's entry is the last, and needs links that are not in the project.
    const kept = cc2538.skipped === undefined ? [] : MEASURED_ERRORS.filter(({ chip }) => chip === "CC2538");
    const lines = [...errorTable(publishedModels), ...kept].map((one) => `  ${JSON.stringify(one)}`);
    await expect(`[\n${lines.join(",\n")}\n]\n`).toMatchFileSnapshot("../../src/run/validation/measured-errors.json");
  });

  it("cover predictions only, with currents converted to lifetimes", () => {
    const table = errorTable(
      modelOf(
        row({ outcome: "lifetime", published: "100", ours: 150 }),
        row({ outcome: "current", published: "10", ours: 4 }),
        row({ outcome: "latency", published: "10", ours: 5, tags: { protocol: "q" } }),
        row({ outcome: undefined, published: "1", ours: 99 }),
        ...["fitted", "restated", "calculated", "exact"].map((kind) =>
          row({ kind, outcome: "lifetime", published: "1", ours: 99 }),
        ),
      ),
    );
    // 150 / 100 = 1.5. A current of 4 instead of 10 is a lifetime 2.5 times as long.
    expect(table).toEqual([
      { quantity: "lifetime", radio: "r", board: "b", protocol: "p", count: 2, lowRatio: 1.5, highRatio: 2.5 },
      { quantity: "latency", radio: "r", protocol: "q", count: 1, lowRatio: 0.5, highRatio: 0.5 },
    ]);
  });

  it("change with a model", () => {
    const tableFor = (ours) => errorTable(modelOf(row({ outcome: "lifetime", published: "100", ours })));
    expect(tableFor(152)).not.toEqual(tableFor(150));
  });

  it("are tagged with radios and boards that exist in the catalogues", () => {
    const allTags = publishedModels.flatMap(({ tags, rows }) => rows.map((one) => ({ ...tags, ...one.tags })));
    for (const { radio, board } of allTags) {
      if (radio !== undefined) expect(radioCatalogue).toHaveProperty([radio]);
      if (board !== undefined) expect(boardCatalogue).toHaveProperty([board]);
    }
  });
});

it("three published nodes spend 2.3 to 4.4 times a bare board's charge per report, and 1.03 times with a load", () => {
  const reports = publishedModels.find(({ name }) => name === "leaves")!.rows.filter(({ unit }) => unit === "µC");
  expect(reports.map(({ published, ours }) => Number(published) / ours())).toEqual(
    [2.35, 3.35, 4.36, 1.03].map((ratio) => expect.closeTo(ratio, 1)),
  );
});

describe("lifetime ranges", () => {
  it("are counted by whether the measurement is below, inside or above them, excluding fitted nodes", () => {
    const node = (measuredDays, more = {}) =>
      row({
        outcome: "current",
        published: "1",
        ours: 1,
        range: () => ({ worstDays: 100, nominalDays: 300, measuredDays, measuredOnWorstCellDays: measuredDays / 2 }),
        ...more,
      });
    // The range is 100 to 300 days, a width of 3. Of the two nodes inside, only 250 / 2 days stays inside on the worst-case cell.
    // The last two nodes are excluded: one supplied a constant of the range, and one was fitted.
    const rows = [
      node(99),
      node(150),
      node(250),
      node(301),
      node(150, { setsRange: true }),
      node(150, { kind: "fitted" }),
    ];
    expect(coverageOf(checkRanges(modelOf(...rows)))).toMatchObject({
      nodes: 4,
      below: 1,
      inside: 2,
      above: 1,
      insideOnWorstCell: 1,
      medianWidth: 3,
    });
  });

  it("are not tested on a measured current that outlasts the shelf life, which any range would contain", () => {
    // 3650 days: a shelf life of ten years.
    expect(checkRanges(publishedModels).filter(({ measuredDays }) => measuredDays >= 3650)).toEqual([]);
  });

  it("have the coverage that the manual states", () => {
    const manual = readFileSync(new URL("../../docs/models/validation.md", import.meta.url), "utf8");
    expect(manual.replace(/\s+/g, " ")).toContain(coverageText(checkRanges(publishedModels)));
  });
});
