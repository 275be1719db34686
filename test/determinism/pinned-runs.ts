/** The runs whose digests `test/run/digests.ts` pins. */
import { SHIPPED } from "../support/scenarios.ts";

/** A shipped scenario with overrides. */
export interface PinnedRun {
  readonly scenario: string;
  readonly set: readonly string[];
}

/** Runs of about a second, with models that the other pinned scenarios do not use. */
export const SHORT_RUNS: { readonly [name: string]: PinnedRun } = {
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

export const PINNED_RUNS: { readonly [name: string]: PinnedRun } = {
  ...Object.fromEntries(SHIPPED.map((scenario) => [scenario, { scenario, set: [] }])),
  ...SHORT_RUNS,
};
