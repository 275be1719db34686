// How long a node without a space waits before it introduces its own (docs/models/resonance.md, "Without a gateway").
import { expect, it } from "vitest";
import { encodeAdvertisement, SpaceElection } from "../../../../../sim/protocol/resonance/alignment/space-election.ts";
import { EPOCH_US, FakeHost } from "../../../../support/fake-host.ts";

const DIMENSIONS = 16;
const OLDER_SPACE = { introducedMs: 0, introducer: "rival" };

/** The times at which the node introduces a space. The rival, if there is one, never sends its anchors. */
function introductionsS(rivalHops?: number): number[] {
  const host = new FakeHost();
  const timesS: number[] = [];
  const election = new SpaceElection(host, {
    heldSpace: () => undefined,
    isBusy: () => false,
    dimensionsOf: () => DIMENSIONS,
    onOffer: () => {},
    introduce: () => timesS.push((host.nowUs - EPOCH_US) / 1e6),
  });
  election.start();
  if (rivalHops !== undefined) {
    const ofNeighbour = { space: OLDER_SPACE, isHeld: false, hops: rivalHops - 1, dimensions: DIMENSIONS };
    election.onFrame(encodeAdvertisement(ofNeighbour), 2);
  }
  host.advance(7200e6, election);
  return timesS;
}

it("a node without a rival introduces its space after 40 s", () => {
  expect(introductionsS()).toEqual([40]);
});

it("a node waits for a rival's 40 s and three minutes per hop, and then becomes a candidate itself", () => {
  for (const hops of [1, 2, 5, 20]) expect(introductionsS(hops)).toEqual([40 + 180 * hops + 40]);
});
