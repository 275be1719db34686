/** What the laws of large sites share. They use only the library. */
import * as fc from "fast-check";

/** The whole stack, with few anchors and dimensions, which keeps a large run affordable. */
export const STACK = {
  threshold: 0.15,
  route: "flood",
  framing: "v-frame",
  alignment: { anchors: 24, encoders: 3 },
  phase: {},
};
export const SITE = {
  warmup: "0 s",
  outOfRange: "simulate",
  battery: "cr2032",
  sensor: { kind: "episodes", every: "20 s", noise: 1, episode: { every: "30 min", lasts: "1 min" } },
  encoder: { kind: "level-hdc", dimensions: 16, range: [10, 90] },
};
export const LOW_POWER_RADIO = { kind: "ieee802154", listening: { kind: "lpl", interval: "125 ms", phase: "steered" } };

export const anyCount = fc.integer({ min: 500, max: 2000 });
export const anySeed = fc.nat(9999);

/** Each step of shrinking would cost seconds. `RESONANCE_TEST_SITES` multiplies the number of sites. */
export const sites = (count) => ({
  numRuns: count * Number(process.env.RESONANCE_TEST_SITES ?? 1),
  unbiased: true,
  endOnFailure: true,
});

/** A group without sensors, which leaves about `senders` evenly spread nodes. */
export function silentGroup(count, senders) {
  const step = Math.ceil(count / senders);
  return { who: Array.from({ length: count }, (_, i) => `node-${i + 1}`).filter((_, i) => i % step), sensor: "none" };
}

/** For a table of links, gives the hops from the nearest of some nodes to each node that they reach, nearest first. */
export function hopsIn({ from, to }) {
  const rowsOf = Map.groupBy(from.keys(), (row) => from[row]);
  return (sources, hopsMax = Infinity) => {
    const hops = new Map(sources.map((node) => [node, 0]));
    for (const [node, own] of hops)
      if (own < hopsMax) for (const row of rowsOf.get(node) ?? []) hops.getOrInsert(to[row], own + 1);
    return hops;
  };
}
