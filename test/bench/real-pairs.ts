/**
 * Generates paired results of protocols with the same seeds, on which the statistics of studies are tested.
 * Usage: node test/bench/start.ts real-pairs [--seeds 40] > test/run/statistics/real-pairs.json
 */
import { resolve } from "node:path";
import { run } from "../../src/features/run/run.ts";
import { loadScenario } from "../../src/platform/node/load-scenario.ts";
import type { Metrics } from "../../src/run/result.ts";
import { numberOf, optionsOf } from "./options.ts";

type Quantity = "energyJ" | "bytesOnAir";

/** Shortened scenarios, and the protocol pairs compared in each. */
const SOURCES: readonly {
  readonly scenario: string;
  readonly duration: string;
  /** Path-loss exponent of the channel without fading on which the stored pairs were measured. */
  readonly exponent: number;
  readonly pairs: readonly (readonly [first: string, second: string, of: Quantity])[];
}[] = [
  {
    scenario: "battery-hall",
    duration: "1 h",
    exponent: 3,
    pairs: [
      ["resonance-tree", "mqtt-deadband", "energyJ"],
      ["resonance", "mqtt", "energyJ"],
      ["resonance-tree", "mqtt-deadband", "bytesOnAir"],
    ],
  },
  {
    scenario: "machine-temperature",
    duration: "1 d",
    exponent: 3.3,
    pairs: [
      ["resonance-tree", "mqtt-deadband", "energyJ"],
      ["resonance", "mqtt-deadband", "bytesOnAir"],
    ],
  },
];

const DIGITS = 6;
const seeds = numberOf("seeds", optionsOf({ seeds: { type: "string", default: "40" } }).seeds, {
  least: 1,
  isWhole: true,
});
const found = SOURCES.flatMap(({ scenario, duration, exponent, pairs }) => {
  const set = [`duration=${duration}`, `channel={ pathLoss: { exponent: ${exponent}, shadowing: 4 dB } }`];
  const file = resolve(import.meta.dirname, "../../scenarios", `${scenario}.yaml`);
  const worlds = Array.from({ length: seeds }, (_, i) => {
    const { protocols } = run(loadScenario(file, { seed: `world-${i + 1}`, set })).result;
    return (name: string): Metrics => protocols[name]!.metrics;
  });
  return pairs.map(([first, second, of]) => ({
    name: `${scenario}, ${duration}: ${of} of ${first} / ${second}`,
    logRatios: worlds.map((world) => Number(Math.log(world(first)[of] / world(second)[of]).toFixed(DIGITS))),
  }));
});
console.log(JSON.stringify({ command: "node test/bench/start.ts real-pairs", pairs: found }, null, 1));
