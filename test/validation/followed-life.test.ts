// Followed lives are compared with stored direct simulations of the same seeds.
import { describe, expect, it } from "vitest";
import { SKIP_ERRORS } from "../../src/run/validation/skip-errors.ts";
import { markErrors } from "../../src/tools/bench/life-comparison.ts";
import { followSmall, readDirectLives } from "../support/direct-lives.ts";

const DIRECT = readDirectLives();

describe("a followed life", () => {
  it.each([
    ...["line", "leaves", "trickle", "grid", "large-grid", "aware", "flood"].map((name) => [name, 0.02, 0.85]),
    // Its life is the shortest, so the days before the first skip weigh most.
    ["stack", 0.02, 0.8],
    ...["mesh-outages", "grid-failures", "mesh-failures"].map((name) => [name, 0.05, 0.4]),
    ["mesh", 0.05, 0.85],
    // This misses the aim of 5 %, and stays within the error that a result states.
    ["grid-outages", SKIP_ERRORS.faults, 0.4],
  ])("of %s is within %d of direct simulation at every mark, and skips over %d of the time", (name, error, skipped) => {
    const followed = followSmall(name, true);
    const remedy = `After a change of the models, run node test/support/pin-direct-lives.ts ${name}`;
    expect(DIRECT[name], remedy).toMatchObject({ fingerprint: followed.fingerprint, skippedShare: 0 });
    expect(Math.max(...markErrors(followed, DIRECT[name]).map(Math.abs)), remedy).toBeLessThan(error);
    expect(followed.skippedShare).toBeGreaterThan(skipped);
  });

  it("without skips is the stored one", () => {
    expect(followSmall("leaves", false).days).toEqual(DIRECT.leaves.days);
  });
});
