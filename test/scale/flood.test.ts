import * as fc from "fast-check";
import { expect, it } from "vitest";
import { loadScenario, run } from "../../src/index.ts";
import { assertProperty, reach } from "../support/properties.ts";
import { anyCount, anySeed, hopsIn, SITE, STACK, silentGroup, sites } from "./large-sites.ts";

const anyShape = fc.constantFrom(
  { ttl: 255, topology: { kind: "line" } },
  { ttl: 20, topology: { kind: "grid" } },
  { ttl: 4, topology: { kind: "scale-free", links: 2 } },
);
/** More floods cross at each node than a small cache of seen messages holds. */
const CROWD = {
  seed: 1,
  count: 500,
  origins: 130,
  shape: { ttl: 5, topology: { kind: "small-world", neighbours: 4, rewire: "100 %" } },
};

it("a lossless flood reaches exactly the nodes within its hop limit, once and by a shortest path", async () => {
  const site = fc.record({ seed: anySeed, count: anyCount, origins: fc.constant(12), shape: anyShape });
  const law = fc.property(site, ({ seed, count, origins, shape: { ttl, topology } }) => {
    const silent = silentGroup(count, origins);
    const scenario = loadScenario({
      ...SITE,
      seed,
      duration: "5 s",
      // All origins send at one instant.
      nodes: { count, gateways: 1, bootSpread: "0 s", clockDrift: "0 ppm", samplingPhase: "aligned", groups: [silent] },
      topology: { ...topology, link: { kind: "ideal", latency: "5 ms" } },
      audience: "all",
      check: { eventBudget: 20 * origins * count },
      protocols: { resonance: { ...STACK, alignment: { ...STACK.alignment, preloaded: true }, ttl, jitter: "0 ms" } },
    });
    const deliveries = [];
    const observers = () => ({ delivery: ({ origin, receiver, hops }) => deliveries.push({ origin, receiver, hops }) });
    const { result, tables } = run(scenario, { isChecked: true, observers });
    expect(result.protocols.resonance.violations).toEqual([]);

    const byOrigin = Map.groupBy(deliveries, ({ origin }) => origin);
    expect(byOrigin.size).toBe(count - silent.who.length);
    const hopsFrom = hopsIn(tables.links);
    for (const [origin, own] of byOrigin) {
      const due = hopsFrom([origin], ttl);
      reach("nodes beyond the hop limit", due.size < count);
      expect(new Set(own.map(({ receiver }) => receiver)).size, origin).toBe(own.length);
      expect(own.length, origin).toBe(due.size - 1);
      expect(own.filter(({ receiver, hops }) => due.get(receiver) !== hops)).toEqual([]);
    }
  });
  await assertProperty(["nodes beyond the hop limit"], law, { ...sites(3), examples: [[CROWD]] });
});
