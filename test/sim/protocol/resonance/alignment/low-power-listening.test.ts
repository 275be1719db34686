// The anchor exchange between duty-cycled radios.
import { describe, expect, it } from "vitest";
import type { Host, Protocol } from "../../../../../sim/host.ts";
import { runProtocol } from "../../../../../src/run/phases/protocol-run.ts";
import { build } from "../../../../../src/run/setup/build.ts";
import { scenarioOf } from "../../../../support/scenarios.ts";

const SCENARIO = `
title: Anchors at a check interval of two seconds
seed: 1
duration: 15 min
nodes: { count: 49, gateways: 1, placement: { kind: grid, spacing: 20 m } }
radio: { kind: ieee802154, txPower: 8 dBm, listening: { kind: lpl, interval: 2 s, phase: steered } }
channel: { environment: office }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 1 Hz, episode: { every: 8 h, lasts: 5 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
protocols:
  resonance:
    threshold: 0.2
    route: flood
    ttl: 2
    forward: { kind: probabilistic, probability: 0.2 }
    phase: { beacon: 2 h, search: 60 s, guard: 2 ms }
    alignment: { anchors: 104, encoders: 3 }
`;
const unsteered = (phase: string) => [`radio.listening.phase=${phase}`, "protocols.resonance.phase=off"];

function metricsOf(set: readonly string[], change = (protocol: Protocol) => protocol) {
  const built = build(scenarioOf(SCENARIO, set), () => "");
  const [one] = built.protocols;
  const steps = runProtocol(built, { ...one, protocol: change(one.protocol) }, {});
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value.result.metrics;
  }
}

/** Hides the strobe time from the nodes, which then exchange anchors as if radios always listened. */
function withoutStrobeTime(protocol: Protocol): Protocol {
  const hide = (host: Host) => Object.defineProperty(host, "strobeUs", { value: 0 });
  return { ...protocol, create: (host) => protocol.create(hide(host)) };
}

describe("49 nodes that check the channel every 2 s", () => {
  it.each([
    ["steered", []],
    ["independent", unsteered("independent")],
    ["locked", unsteered("locked")],
  ])("align within 15 minutes with %s phases", (_, set) => {
    expect(metricsOf(set).alignTimeS).not.toBeNull();
  });

  it("do not if they broadcast chunks", () => {
    expect(metricsOf([], withoutStrobeTime).alignTimeS).toBeNull();
  });

  it("lock their phases first, and so start on less energy than with preloaded anchors, whose first events are strobed in full", () => {
    const [exchanged, preloaded] = [false, true].map((isOn) =>
      [1, 2, 3]
        .map((seed) =>
          metricsOf([`seed=${seed}`, "duration=25 min", `protocols.resonance.alignment.preloaded=${isOn}`]),
        )
        .reduce((sumJ, { startupEnergyJ }) => sumJ + startupEnergyJ!, 0),
    );
    expect(exchanged).toBeLessThan(0.6 * preloaded);
  });
});

describe("nodes without a gateway that check the channel every 2 s", () => {
  const NO_GATEWAY = ["nodes.count=25", "nodes.gateways=0", "audience.who=all", "duration=20 min"];

  it("agree on one space, but not at the pace of short intervals", () => {
    expect(metricsOf(NO_GATEWAY).alignTimeS).not.toBeNull();
    expect(metricsOf(NO_GATEWAY, withoutStrobeTime).alignTimeS).toBeNull();
  });
});

/** Leaves beside their gateway. */
const leaves = (count: number, listening = "{ kind: sleepy-leaf, pollInterval: 1 h }") => [
  `nodes={ count: ${count}, gateways: 1, placement: { kind: grid, spacing: 2 m } }`,
  `radio.listening=${listening}`,
  "encoder.dimensions=32",
  "protocols.resonance={ threshold: 0.2, alignment: { anchors: 40, encoders: 3 } }",
];

describe("sleepy leaves of one parent", () => {
  it.each([
    ["9 that poll hourly", leaves(9), 60],
    ["more than it serves at a time", leaves(100), 180],
    ["30 with CSL", leaves(30, "{ kind: csl, period: 5 s }"), 60],
  ])("align side by side: %s", (_, set, withinS) => {
    expect(metricsOf([...set, `duration=${withinS} s`]).alignedShare).toBe(1);
  });

  it("take at most 30 s each to align with the gateway", () => {
    expect(metricsOf([...leaves(30), "protocols.resonance.alignment.with=gateway"]).alignedShare).toBe(1);
  });
});

describe("sensors that boot at the same instant", () => {
  it("do not keep colliding in their handshakes with the gateway", () => {
    const set = [...leaves(30, "csl"), "nodes.bootSpread=0 s", "protocols.resonance.alignment.with=gateway"];
    expect(metricsOf(set).alignedShare).toBe(1);
  });
});

describe("nodes that are cut off from the anchors", () => {
  const outage = (hours: number) => [
    ...leaves(3, "{ kind: lpl, interval: 1 s }"),
    `faults=[{ kind: down, who: gateways, at: 1 s, for: ${hours} h }]`,
    "duration=4 h",
  ];

  it("ask less and less often", () => {
    const [early, late] = [["warmup=6 min", "duration=12 min"], ["warmup=3 h"]].map((set) => {
      const { energyJ, aliveS } = metricsOf([...outage(5), ...set]);
      return energyJ / aliveS;
    });
    expect(early).toBeGreaterThan(1.3 * late);
  });

  it("align once the gateway is back", () => {
    expect(metricsOf(outage(3)).alignedShare).toBe(1);
  });
});

describe("a burst", () => {
  const PAIR = ["nodes.count=2", ...unsteered("independent")];

  it("is about as fast at the default check interval as just above it", () => {
    const [atDefault, above] = [250, 260].map(
      (ms) => metricsOf([...PAIR, `radio.listening.interval=${ms} ms`]).alignTimeS!,
    );
    expect(atDefault / above).toBeCloseTo(1, 0);
  });

  it.each([
    ["in turn", PAIR],
    ["side by side", leaves(9)],
  ])("continues in a node that is restored from its snapshot after every outcome: %s", (_, set) => {
    const restoring = (protocol: Protocol): Protocol => ({
      ...protocol,
      create(host) {
        let node = protocol.create(host);
        return new Proxy(node, {
          get(_, key) {
            if (key === "onSendOutcome") node = protocol.restore(host, structuredClone(node.snapshot()));
            return node[key]?.bind?.(node);
          },
        });
      },
    });
    const { alignTimeS, setUp } = metricsOf(set);
    expect(alignTimeS).not.toBeNull();
    expect(metricsOf(set, restoring)).toMatchObject({ alignTimeS, setUp });
  });

  it("completes through a queue of one frame", () => {
    expect(metricsOf([...PAIR, "radio.queue=1"]).alignedShare).toBe(1);
  });
});
