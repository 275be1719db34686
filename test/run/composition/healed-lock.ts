/** The law of phase locking under partitions: once a split network is whole again, its groups come to share one phase. */
import * as fc from "fast-check";
import { loadScenario, run } from "../../../src/index.ts";
import { fileOf } from "./scenarios.ts";

/** In a line, a node hears one neighbour on each side. In a room, it hears all nodes. */
const PLACEMENTS = {
  line: { kind: "line", spacing: "48 m" },
  rows: { kind: "grid", spacing: "35 m", columns: 2 },
  grid: { kind: "grid", spacing: "25 m" },
  room: { kind: "grid", spacing: "5 m" },
};

export const splitSite = fc.noBias(
  fc.record({
    seed: fc.nat(),
    layout: fc.constantFrom(...Object.keys(PLACEMENTS)),
    count: fc.constantFrom(6, 8, 12),
    cutOff: fc.constantFrom(2, 3, 4),
    intervalMs: fc.constantFrom(125, 500, 1000),
    lossPercent: fc.constantFrom(0, 10, 20),
    beaconMin: fc.constantFrom(2, 5),
    splitAtMin: fc.constantFrom(0, 90),
    splitForMin: fc.constantFrom(20, 150),
  }),
);

/** Phases count as one while they lie within two default guard times, since a node loses its lock to a neighbour that is further ahead. */
export const ONE_PHASE_S = 0.01;

/** The time between the earliest and the latest node's wake-up when the split ends, and `afterMin` later. */
export function spreadAfterSplit(site, afterMin: number): { whenHealedS: number; atEndS: number } {
  const who = Array.from({ length: site.cutOff }, (_, i) => `node-${i + 1}`);
  const healedMin = site.splitAtMin + site.splitForMin;
  const scenario = {
    seed: String(site.seed),
    duration: `${healedMin + afterMin} min`,
    outOfRange: "simulate",
    nodes: { count: site.count, gateways: 1, clockDrift: "20 ppm", placement: PLACEMENTS[site.layout] },
    radio: { kind: "ieee802154", listening: { kind: "lpl", interval: `${site.intervalMs} ms`, phase: "steered" } },
    // A fade could take the only link between the groups down for hours, and the network would not be whole.
    channel: {
      environment: "factory",
      pathLoss: { shadowing: "0 dB" },
      fading: "none",
      slowFading: { deviation: "0 dB" },
      loss: `${site.lossPercent} %`,
    },
    traffic: { kind: "poisson", every: "4 min", size: "20 B" },
    audience: "sink",
    faults: [
      { kind: "partition", who, at: `${site.splitAtMin} min`, for: `${site.splitForMin} min` },
      // The group that is cut off restarts, and so takes a phase of its own.
      { who, at: `${site.splitAtMin + 1} min`, for: "1 min" },
    ],
    protocols: { flood: { kind: "send-all", route: "flood", ttl: 12, phase: { beacon: `${site.beaconMin} min` } } },
  };
  const { atS, aheadS } = run(loadScenario(fileOf(scenario))).tables.phases;
  const spreadS = (untilS: number) => {
    const lastS = atS.findLast((timeS) => timeS <= untilS);
    const leads = aheadS.filter((_, row) => atS[row] === lastS);
    return Math.max(...leads) - Math.min(...leads);
  };
  return { whenHealedS: spreadS(60 * healedMin), atEndS: spreadS(Number.POSITIVE_INFINITY) };
}
