import { describe, expect, it } from "vitest";
import { changesSince, isNewer, versionSentence } from "../../src/run/result-changes.ts";
import { VERSION } from "../../src/run/version.ts";

describe("what has changed in results", () => {
  it("is known of older versions, in sentences", () => {
    expect(changesSince("0.1.0").length).toBeGreaterThan(0);
    for (const sentence of changesSince("0.1.0")) expect(sentence).toMatch(/^[A-Z].+\.$/);
    expect([VERSION, "99.0.0"].map(changesSince)).toEqual([[], []]);
  });

  it("goes by numbers, not by letters", () => {
    expect(["0.1.0", "0.1.10", VERSION, "0.10.0", "10.0.0"].map(isNewer)).toEqual([false, false, false, true, true]);
  });

  it("is said of what another version wrote only", () => {
    expect(versionSentence("a", VERSION)).toBeUndefined();
    expect(versionSentence("a", "0.1.0")).toMatch(/^a was written by resonance-sim 0\.1\.0; this is .+ may differ\.$/);
    expect(versionSentence("a", `${VERSION}-1`)).toContain("newer than this one");
  });
});
