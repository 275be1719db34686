/** A tie is a set of simultaneous events. With a `tieShuffle` key, a run shuffles their order among nodes, which exposes races. */
import { describe, expect, it } from "vitest";
import type { Protocol } from "../../sim/host.ts";
import { World } from "../../sim/world.ts";
import { toyProtocol } from "../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../support/worlds.ts";

const KEYS = Array.from({ length: 12 }, (_, index) => `${index}`);
const GATEWAY = "node-0";

/** Three nodes claim leadership at the same time. Chords add to the lossless line 0 – 1 – 2 – 3, so each has a link to the gateway. */
const spec = worldOf({
  ...PLAIN,
  nodes: 4,
  chords: [
    [0, 2],
    [0, 3],
  ],
});

/** The gateway's final leader, where `decide` chooses between the current leader and each new claim. */
function leaderBy(decide: (current: string, claim: string) => string, tieShuffle: string | undefined): string {
  let leader = "";
  const protocol: Protocol = toyProtocol((host) => ({
    start() {
      if (host.name !== GATEWAY) host.broadcast(new TextEncoder().encode(host.name), 0);
    },
    onFrame(frame) {
      const claim = new TextDecoder().decode(frame);
      if (host.name === GATEWAY) leader = leader === "" ? claim : decide(leader, claim);
    },
  }));
  new World({ ...spec, tieShuffle }, protocol).run();
  return leader;
}

describe("a run with shuffled ties", () => {
  it("exposes a protocol in which the first claim received wins", () => {
    const firstClaimWins = (tieShuffle: string | undefined) => leaderBy((current) => current, tieShuffle);
    expect(firstClaimWins(undefined)).toBe("node-1");
    // Each of the three nodes wins under some key.
    expect(new Set(KEYS.map(firstClaimWins)).size).toBe(3);
    for (const key of KEYS) expect(firstClaimWins(key)).toBe(firstClaimWins(key));
  });

  it("does not affect a protocol in which the lowest name wins", () => {
    const lowestNameWins = (tieShuffle: string | undefined) => leaderBy((...claims) => claims.sort()[0], tieShuffle);
    for (const key of [undefined, ...KEYS]) expect(lowestNameWins(key)).toBe("node-1");
  });
});
