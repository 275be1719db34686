import { run } from "../../features/run/run.ts";
import { loadScenario } from "../../platform/node/load-scenario.ts";
import type { Metrics } from "../../run/result/result.ts";
import { fileOfShipped } from "../scenarios.ts";
import { numberOf, optionsOf } from "./options.ts";

type Quantity = "energyJ" | "bytesOnAir";

/** Shortened scenarios, and the protocol pairs compared in each. */
const SOURCES: readonly {
  readonly scenario: string;
  readonly duration: string;
  /** Path-loss exponent of the channel without fading on which the stored pairs were measured. */
  readonly exponent: number;
  /** Other settings with which they were measured. */
  readonly site?: readonly string[];
  readonly pairs: readonly (readonly [first: string, second: string, of: Quantity])[];
}[] = [
  {
    scenario: "battery-hall",
    duration: "1 h",
    exponent: 3,
    site: ["warmup=0 s", "audience.alarm.hysteresis=0 Hz"],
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
    site: [
      "nodes.mains=null",
      "radio={ kind: ieee802154, txPower: 0 dBm, listening: { kind: lpl, interval: 125 ms } }",
      "battery={ kind: linear, capacity: 2000 mAh }",
      "audience.alarm.hysteresis=0 °F",
      "encoder={ kind: level-hdc, range: [0 °F, 120 °F] }",
      "protocols.mqtt-deadband.payload=json",
      "protocols.resonance.threshold=0.05",
      "protocols.resonance-tree.threshold=0.05",
    ],
    pairs: [
      ["resonance-tree", "mqtt-deadband", "energyJ"],
      ["resonance", "mqtt-deadband", "bytesOnAir"],
    ],
  },
];

/** The settings with which all stored pairs were measured. */
const COMMON = [
  "radio.listening.afterCorruptCopy=listen",
  "protocols.resonance.vector=trit5",
  "protocols.resonance-tree.vector=trit5",
];

const DIGITS = 6;
const seeds = numberOf("seeds", optionsOf({ seeds: { type: "string", default: "40" } }).seeds, {
  least: 1,
  isWhole: true,
});
const found = SOURCES.flatMap(({ scenario, duration, exponent, site = [], pairs }) => {
  const set = [
    `duration=${duration}`,
    `channel={ pathLoss: { exponent: ${exponent}, shadowing: 4 dB } }`,
    ...site,
    ...COMMON,
  ];
  const file = fileOfShipped(scenario);
  const worlds = Array.from({ length: seeds }, (_, i) => {
    const { protocols } = run(loadScenario(file, { seed: `world-${i + 1}`, set })).result;
    return (name: string): Metrics => protocols[name].metrics;
  });
  return pairs.map(([first, second, of]) => ({
    name: `${scenario}, ${duration}: ${of} of ${first} / ${second}`,
    logRatios: worlds.map((world) => Number(Math.log(world(first)[of] / world(second)[of]).toFixed(DIGITS))),
  }));
});
console.log(JSON.stringify({ command: "npm run -s bench -- real-pairs", pairs: found }, null, 1));
