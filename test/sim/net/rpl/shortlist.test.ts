import * as fc from "fast-check";
import { afterEach, describe, expect, it, vi } from "vitest";
import { MRHOF, OF0 } from "../../../../sim/net/rpl/objective.ts";
import { ETX_UNIT, INFINITE_RANK, ParentCandidates } from "../../../../sim/net/rpl/parent-candidates.ts";
import { assertProperty, checkProperty, reach } from "../../../support/properties.ts";

const neighbour = fc.nat(7);
const rank = fc.oneof({ arbitrary: fc.integer({ min: 128, max: 1500 }), weight: 9 }, fc.constant(INFINITE_RANK));
const step = fc.oneof(
  { arbitrary: fc.record({ dio: neighbour, rank, etx: fc.constantFrom(1, 2, 5) }), weight: 20 },
  { arbitrary: fc.record({ frameTo: fc.option(neighbour), isAcknowledged: fc.boolean() }), weight: 20 },
  fc.record({ reset: fc.constantFrom("forgetRanks", "clear") }),
);
const history = fc.record({
  objective: fc.constantFrom(MRHOF, OF0),
  prefersFresh: fc.boolean(),
  steps: fc.array(fc.tuple(step, fc.constantFrom(0, 1e6, 400e6), fc.boolean()), { minLength: 40, maxLength: 80 }),
});

/** The parent and the urgent probe after each choice. A frame without a neighbour goes to the parent. */
function choicesOf({ objective, prefersFresh, steps }, takesShortcuts: boolean) {
  const candidates = new ParentCandidates(objective, prefersFresh, () => 1, takesShortcuts);
  const isDescendant = (other: number) => other === 7;
  let [parent, nowUs] = [undefined, 0];
  return steps.map(([{ dio, rank, etx, frameTo, isAcknowledged, reset }, waitUs, chooses]) => {
    nowUs += waitUs;
    if (reset !== undefined) candidates[reset]();
    else if (dio !== undefined) candidates.updateRank(dio, rank, etx * ETX_UNIT);
    else candidates.frameEnded(frameTo ?? parent, isAcknowledged, nowUs);
    if (!chooses) return undefined;
    const old = parent;
    parent =
      old === undefined ? candidates.rejoin(nowUs, isDescendant) : candidates.chooseParent(old, nowUs, isDescendant);
    reach("a worse parent is left", frameTo === null && old !== undefined && parent !== undefined && parent !== old);
    reach("a stale link waits for its probe", candidates.urgentTarget !== undefined);
    return [parent, candidates.urgentTarget];
  });
}

describe("the shortlist of parents", () => {
  const law = fc.property(history, (drawn) => {
    expect(choicesOf(drawn, true)).toEqual(choicesOf(drawn, false));
  });
  afterEach(() => void vi.restoreAllMocks());

  it("gives the choices of comparing all candidates", () =>
    assertProperty(["a worse parent is left", "a stale link waits for its probe"], law, { numRuns: 300 }));

  it("does not if it is kept when the parent gets worse", async () => {
    const { updateShortlist } = ParentCandidates.prototype;
    vi.spyOn(ParentCandidates.prototype, "updateShortlist").mockImplementation(function (parentCost, nowUs) {
      if (this.listedBelow > 0) this.listedBelow = INFINITE_RANK;
      updateShortlist.call(this, parentCost, nowUs);
    });
    expect((await checkProperty(law, { numRuns: 300, endOnFailure: true })).failed).toBe(true);
  });
});
