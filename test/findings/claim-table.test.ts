import { describe, expect, it } from "vitest";
import { claimTable } from "../../src/tools/findings/claim-table.ts";
import { readResults } from "../../src/tools/findings/summary.ts";
import { CLAIMS } from "../../src/tools/findings/topics/claims.ts";
import { chapters } from "../../src/tools/validation/claims/catalogue.ts";

describe("the claims' page", () => {
  const results = readResults();
  const claimOf = (number) => results.claims.find((claim) => claim.number === number)!;

  it("has one row for each claim of the catalogue", () => {
    const lines = CLAIMS.write(results).evidence.split("\n");
    for (const { says } of chapters.flatMap(({ claims }) => claims))
      expect(
        lines.filter((line) => line.startsWith(`| ${says}`)),
        says,
      ).toHaveLength(1);
  });

  it("marks the claims that depend on the machine's speed", () => {
    const marked = results.claims.filter((claim) => claimTable([claim]).includes("‡"));
    expect(marked.map(({ number }) => number)).toEqual([31, 32, 33]);
  });

  it("shows the values found under the stated conditions, and no others", () => {
    const [trial] = claimOf(20).trials;
    const cases = [
      { when: "stated", value: 777 },
      { when: "beside", value: 888, isBeside: true },
    ];
    expect(claimTable([{ ...claimOf(20), trials: [{ ...trial, cases }] }]).match(/777|888/g)).toEqual(["777"]);
  });
});
