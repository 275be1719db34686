// Each release lists how it changed simulation results, so that a reader of results stored by another version can be told.
import { describe, expect, it } from "vitest";
import { changesSince, isNewer, versionSentence } from "../../../src/run/result/result-changes.ts";
import { VERSION } from "../../../src/run/version.ts";

describe("the list of result changes", () => {
  it("has full sentences for older versions, and none for the current or a newer one", () => {
    expect(changesSince("0.1.0").length).toBeGreaterThan(0);
    for (const sentence of changesSince("0.1.0")) expect(sentence).toMatch(/^[A-Z].+\.$/);
    expect([VERSION, "99.0.0"].map(changesSince)).toEqual([[], []]);
  });

  it("compares versions numerically, not alphabetically", () => {
    for (const version of ["0.1.0", "0.1.10", "0.9.0", VERSION]) expect(isNewer(version), version).toBe(false);
    for (const version of ["0.100.0", "10.0.0"]) expect(isNewer(version), version).toBe(true);
  });

  it("is mentioned only for results written by another version", () => {
    expect(versionSentence("a", VERSION)).toBeUndefined();
    expect(versionSentence("a", "0.1.0")).toMatch(/^a .* 0\.1\.0\b/);
    expect(versionSentence("a", "0.1.0")).not.toContain("newer");
    expect(versionSentence("a", `${VERSION}-1`)).toContain("newer");
  });
});
