/**
 * Regression test: forty fixed, randomly generated scenarios must reproduce their stored digests (a hash of all events of each
 * protocol's run). They vary radios, MAC modes, losses, battery depletion and flooding, and so cover corner cases that the shipped
 * scenarios miss. `node test/support/pin-random-worlds.ts` regenerates the digests.
 */
import { describe, expect, it } from "vitest";
import { digestsOf, RANDOM_WORLDS } from "../support/random-worlds.ts";

describe("a random scenario", () => {
  it.each(RANDOM_WORLDS)("$scenario.title gives its pinned digests", ({ scenario, digests }) => {
    expect(digestsOf(scenario)).toEqual(digests);
  });

  it("gives different digests if one setting changes", () => {
    const [{ scenario, digests }] = RANDOM_WORLDS;
    expect(digestsOf({ ...scenario, duration: "61 s" })).not.toEqual(digests);
    expect(digestsOf({ ...scenario, seed: "another" })).not.toEqual(digests);
  });
});
