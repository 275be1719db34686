/**
 * Pins the digests of lossy radio grids, so that optimisations cannot change results.
 * At this spacing, some frames are received beyond the nominal range.
 */
import { expect, test } from "vitest";
import { createBernoulli } from "../../../../models/link/loss-catalogue.ts";
import type { ListeningSpec } from "../../../../sim/radio/ieee802154/spec.ts";
import { World } from "../../../../sim/world.ts";
import { chatter, gridWorld } from "./ns3-world.ts";

const NODES = 49;
const SLEEPY: ListeningSpec = {
  kind: "lpl",
  intervalUs: 125_000,
  guardUs: 1000,
  phase: "independent",
  spreadUs: 500,
  clockTolerancePpm: 20,
};

/** The digest of a grid whose nodes broadcast once a second. With `sleeps`, two nodes in three use LPL. */
function digestOf(loss: number, sleeps: boolean, isCut: boolean): string {
  const spec = gridWorld({
    nodes: NODES,
    spacingM: 55,
    seconds: 5,
    errorRule: "physical",
    culling: isCut ? { kind: "cut-off", belowNoiseDb: 5, activity: 0.003744 } : { kind: "none" },
    seed: "lossy",
  });
  if (spec.medium.kind !== "ieee802154") throw new Error("a grid of radios");
  const listening = spec.medium.listening.map((policy, node) => (sleeps && node % 3 !== 0 ? SLEEPY : policy));
  const medium = { ...spec.medium, listening, loss: createBernoulli(loss) };
  const world = new World({ ...spec, medium }, chatter(NODES).protocol);
  world.run();
  return world.digest.total();
}

test.each([
  [0, false, false, "e39ca95ad131d690"],
  [0.2, false, false, "37e435275fd20d0e"],
  [0.2, false, true, "9799086957b6be74"],
  [0.2, true, false, "8ba8bad6582c2548"],
  [0.2, true, true, "5802a0c59563bd83"],
])("a grid keeps its digest with a loss of %d, LPL: %s, culling: %s", (loss, sleeps, isCut, digest) => {
  expect(digestOf(loss, sleeps, isCut)).toBe(digest);
});
