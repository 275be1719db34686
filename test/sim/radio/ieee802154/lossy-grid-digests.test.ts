/**
 * Pins the digests (hashes of a run's events) of lossy radio grids, so that optimisations cannot change results.
 * At this spacing, some frames are received beyond the nominal range.
 */
import { expect, test } from "vitest";
import { createBernoulli } from "../../../../models/link/loss-catalogue.ts";
import type { ListeningSpec } from "../../../../sim/radio/ieee802154/spec.ts";
import { World } from "../../../../sim/world.ts";
import { chatter, gridWorld } from "../../../../src/tools/bench/ns3-world.ts";

const NODES = 49;
const LPL: ListeningSpec = {
  kind: "lpl",
  intervalUs: 125_000,
  guardUs: 1000,
  phase: "independent",
  spreadUs: 500,
  clockTolerancePpm: 20,
};

/**
 * The digest of a grid whose nodes broadcast once a second. With `lpl`, two nodes in three use low-power listening.
 * With `culled`, signals far below the noise floor are not simulated individually.
 */
function digestOf({ loss, lpl, culled }: { loss: number; lpl: boolean; culled: boolean }): string {
  const spec = gridWorld({
    nodes: NODES,
    spacingM: 55,
    seconds: 5,
    errorRule: "physical",
    culling: culled ? { kind: "cut-off", belowNoiseDb: 5, activity: 0.003744 } : { kind: "none" },
    seed: "lossy",
  });
  if (spec.medium.kind !== "ieee802154") throw new Error("a grid of radios");
  const listening = spec.medium.listening.map((policy, node) => (lpl && node % 3 !== 0 ? LPL : policy));
  const medium = { ...spec.medium, listening, loss: createBernoulli(loss) };
  const world = new World({ ...spec, medium }, chatter(NODES).protocol);
  world.run();
  return world.digest.total();
}

test.each([
  { loss: 0, lpl: false, culled: false, digest: "e39ca95ad131d690" },
  { loss: 0.2, lpl: false, culled: false, digest: "37e435275fd20d0e" },
  { loss: 0.2, lpl: false, culled: true, digest: "9799086957b6be74" },
  { loss: 0.2, lpl: true, culled: false, digest: "f51139624e790679" },
  { loss: 0.2, lpl: true, culled: true, digest: "68e08a4ac1c9dae9" },
])("a grid keeps its digest with a loss of $loss, LPL: $lpl, culling: $culled", ({ digest, ...grid }) => {
  expect(digestOf(grid)).toBe(digest);
});
