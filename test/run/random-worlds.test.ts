/**
 * Pinned digests of forty random scenarios (radios and links, MAC modes, losses, battery depletion, shuffled ties,
 * every kind of flood). They cover corner cases that the shipped scenarios miss, such as an optimisation that changes
 * only frame loss at a sleeping node. `node test/support/pin-random-worlds.ts` regenerates the digests.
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
