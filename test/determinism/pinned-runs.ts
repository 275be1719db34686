/** The runs whose digests `test/run/digests.ts` pins. */
import { SHIPPED } from "../support/scenarios.ts";

/** A shipped scenario with overrides. */
export interface PinnedRun {
  readonly scenario: string;
  readonly set: readonly string[];
}

/** These overrides shorten a shipped scenario, and keep all its models and protocols at work. */
const SHORTENINGS: { readonly [scenario: string]: readonly string[] } = {
  "published-benchmark": ["duration=2 min"],
  "machine-temperature": ["duration=12 h"],
  "factory-hall": ["duration=5 min", "nodes.count=20"],
  "battery-hall": ["duration=10 min", "nodes.count=20"],
  "por-locking": ["duration=15 min"],
  "burst-parity": ["duration=10 min"],
  alignment: ["duration=2 h", "nodes.count=2", "protocols.encoders-replaced.alignment.replaced=30 min"],
  "machine-messages": ["duration=12 h", "nodes.count=16"],
  "town-mesh": ["duration=30 min", "warmup=0 s"],
  "lorawan-field": ["duration=8 h", "warmup=0 s", "nodes.count=40"],
  "bearing-faults": ["duration=5 min", "nodes.count=4"],
};

/** Every runtime repeats these: each pinned scenario, shortened if it is long, and the models that none of them uses. */
export const SHORT_RUNS: { readonly [name: string]: PinnedRun } = {
  ...Object.fromEntries(
    SHIPPED.map((scenario) => {
      const set = SHORTENINGS[scenario] ?? [];
      return [set.length > 0 ? `${scenario}, shortened` : scenario, { scenario, set }];
    }),
  ),
  tsch: {
    scenario: "battery-hall",
    set: ["duration=15 min", "nodes.count=8", "routing=rpl", "radio.listening={ kind: tsch, start: cold }"],
  },
  moving: {
    scenario: "battery-hall",
    set: [
      "duration=15 min",
      "nodes.count=8",
      "routing=rpl",
      "nodes.mobility={ kind: random-waypoint, speed: [1 m/s, 2 m/s], pause: 30 s }",
    ],
  },
  "no-gateway": {
    scenario: "no-server",
    set: [
      "duration=10 min",
      "warmup=0 s",
      "nodes.count=6",
      "nodes.placement.spacing=32 m",
      "radio.txPower=0 dBm",
      "channel.pathLoss.shadowing=0 dB",
      "audience.hops=3",
      ...["shared-encoder", "aligned", "not-aligned"].flatMap((name) => [
        `protocols.${name}.threshold=0.3`,
        `protocols.${name}.forward=flood`,
      ]),
    ],
  },
};

/** The slow suite runs the shipped scenarios once at full length. */
export const PINNED_RUNS: { readonly [name: string]: PinnedRun } = {
  ...Object.fromEntries(SHIPPED.map((scenario) => [scenario, { scenario, set: [] }])),
  ...SHORT_RUNS,
};
