/** The rules in which real stacks differ, each on a small network in which it decides the result. */
import { describe, expect, it } from "vitest";
import { runText } from "../../../support/scenarios.ts";

const metricsOf = (text, ...set) => runText(text, set).protocols.p.metrics;

const THROUGH_RELAY = `
title: A far node reports through a sleeping relay
duration: 25 h
warmup: 2 h
nodes: { count: 2, clockDrift: 20 ppm, placement: { kind: line, spacing: 45 m, gateway: end } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s, guard: 2 ms } }
traffic: { kind: periodic, every: 30 min, size: 12 B }
protocols: { p: { kind: mqtt-sn, qos: -1 } }
`;

describe("a neighbour's drift", () => {
  const withRule = (drift, ...set) => metricsOf(THROUGH_RELAY, `radio.listening.drift=${drift}`, ...set);

  it("makes a sender with a fixed guard miss its checks, but not with exact clocks", () => {
    const guard = "radio.listening.guard=6 ms";
    expect(withRule("fixed-guard", guard).losses["not-listening"]).toBeGreaterThan(20);
    expect(withRule("fixed-guard", guard, "nodes.clockDrift=0 ppm").losses["not-listening"]).toBeUndefined();
  });

  it("is not the only cause of misses under a fixed guard, which must also cover one copy", () => {
    const missed = (drift) => withRule(drift, "nodes.clockDrift=0 ppm").losses["not-listening"] ?? 0;
    expect([missed("fixed-guard") > 20, missed("worst-case")]).toEqual([true, 0]);
  });

  it.each([["node-1"], ["node-2"]])(
    "follows a fault of the clock of %s, which a learnt rate does not foresee",
    (node) => {
      const fault = `faults=[{ kind: clock, who: [${node}], at: 6 h, for: 3 h, drift: 10 ppm }]`;
      const missed = (drift) => withRule(drift, "nodes.clockDrift=100 ppm", fault).losses["not-listening"] ?? 0;
      expect([missed("learnt") > 0, missed("worst-case")]).toEqual([true, 0]);
    },
  );

  it("is named as the cause of a fixed guard's losses", () => {
    const { diagnostics } = runText(THROUGH_RELAY, ["radio.listening.drift=fixed-guard", "radio.retries=3"]);
    expect(diagnostics.flatMap(({ values }) => values?.cause ?? [])).toEqual(["not-listening"]);
  });

  it.each(["worst-case", "learnt"])("is covered by the rule %s", (drift) => {
    const { losses, settledDeliveryRatio } = withRule(drift);
    expect([losses["not-listening"], settledDeliveryRatio]).toEqual([undefined, 1]);
  });

  it("takes far shorter strobes once it is learnt", () => {
    expect(withRule("learnt").copiesOnAir).toBeLessThan(withRule("worst-case").copiesOnAir / 5);
  });

  it("is not known before it is learnt, so the first two strobes are those of the worst case", () => {
    const [learnt, worst] = ["learnt", "worst-case"].map((drift) => withRule(drift, "warmup=0 s", "duration=1 h"));
    expect(learnt.copiesOnAir).toBe(worst.copiesOnAir);
  });
});

describe("a sender without learnt phases", () => {
  it("strobes for half an interval on average", () => {
    const frequent = ["duration=4 h", "traffic={ kind: poisson, every: 20 s, size: 12 B, from: [node-2] }"];
    const strobeS = (drift) => {
      const { airtimeS, transmissions } = metricsOf(THROUGH_RELAY, ...frequent, `radio.listening.drift=${drift}`);
      return airtimeS / transmissions;
    };
    // The interval is 1 s, and the gaps between copies take a fifth of a strobe.
    expect(strobeS("no-phase")).toBeCloseTo(0.41, 1);
    expect(strobeS("worst-case")).toBeLessThan(0.02);
  });
});

describe("after a corrupt copy of a broadcast", () => {
  const LOSSY = `
title: One broadcast to sleeping neighbours
duration: 1 h
nodes: { count: 4, gateways: 0, placement: { kind: grid, spacing: 3 m } }
radio: { kind: ieee802154, listening: lpl }
channel: { loss: 40 % }
traffic: { kind: poisson, every: 20 s, size: 30 B }
audience: all
protocols: { p: { kind: send-all, route: flood, ttl: 1 } }
`;

  // Each copy is lost with a probability of 0.4, and lasts about 2.7 ms with its gap.
  it.each([
    { rule: "sleep", copies: "one copy", pdr: 0.6 },
    { rule: "fast-sleep", copies: "about two copies", pdr: 0.86 },
    { rule: "listen", copies: "about five copies", pdr: 0.98 },
  ])("a receiver with the rule $rule tries $copies", ({ rule, pdr }) => {
    const { deliveryRatio } = metricsOf(LOSSY, `radio.listening.afterCorruptCopy=${rule}`);
    expect(Math.abs(deliveryRatio - pdr)).toBeLessThan(0.03);
  });
});

describe("a rule that cannot act", () => {
  const unusedIn = (...set) =>
    runText(THROUGH_RELAY, ["duration=3 h", ...set]).diagnostics.flatMap(({ code, values }) =>
      code === "no-effect" ? values.paths : [],
    );
  const FLOOD = "protocols.p={ kind: send-all, route: flood }";

  it.each([
    { setting: "drift=learnt", beside: FLOOD },
    { setting: "retryWait=none", beside: FLOOD },
    { setting: "drift=learnt", beside: "nodes.clockDrift=0 ppm" },
    { setting: "drift=no-phase", beside: "radio.listening.phase=locked" },
    { setting: "guard=2 ms", beside: "radio.listening.drift=no-phase" },
  ])("is reported: $setting beside $beside", ({ setting, beside }) => {
    const path = `radio.listening.${setting.split("=")[0]}`;
    expect(unusedIn(`radio.listening.${setting}`)).not.toContain(path);
    expect(unusedIn(`radio.listening.${setting}`, beside)).toContain(path);
  });

  it("is reported for leaves, unless they get replies", () => {
    const leaves = "radio.leaves={ kind: lpl, retryWait: none }";
    expect(unusedIn(leaves)).toEqual(["radio.leaves.retryWait"]);
    expect(unusedIn(leaves, "protocols.p.qos=1")).toEqual([]);
  });

  it("is reported for a capture margin between two radios", () => {
    expect(unusedIn("radio.captureMargin=3 dB")).toEqual([]);
    expect(unusedIn("radio.captureMargin=3 dB", "nodes.count=1")).toEqual(["radio.captureMargin"]);
  });
});

describe("a retry", () => {
  const frequent = ["duration=4 h", "traffic.every=1 min"];

  it("to an awake receiver follows at once", () => {
    expect(metricsOf(THROUGH_RELAY, ...frequent, "channel.loss=30 %", "nodes.count=1").latencyS.p90).toBeLessThan(0.02);
  });

  it("to a sleeping receiver comes sooner with retryWait: none", () => {
    const meanS = (wait) =>
      metricsOf(THROUGH_RELAY, ...frequent, "channel.fading=rayleigh", `radio.listening.retryWait=${wait}`).latencyS
        .mean;
    expect(meanS("none")).toBeLessThan(meanS("intervals") / 1.5);
  });
});

describe("of two hidden senders that start together", () => {
  const HIDDEN = `
title: Two hidden senders
duration: 10 min
nodes: { count: 2, clockDrift: 0 ppm, bootSpread: 0 s, samplingPhase: aligned }
radio: { kind: ieee802154, listening: always-on, minBackoffExponent: 0, retries: 0 }
traffic: { kind: periodic, every: 2 s, size: 12 B }
protocols: { p: { kind: send-all } }
`;
  /** The share of each sender's messages that arrives. */
  const shares = (westM, eastM, ...set) => {
    const { groups } = runText(HIDDEN, [
      `nodes.placement={ kind: points, gateways: [[0 m, 0 m]], nodes: [[-${westM} m, 0 m], [${eastM} m, 0 m]] }`,
      "nodes.groups=[{ name: west, who: [node-1] }, { name: east, who: [node-2] }]",
      ...set,
    ]).protocols.p.metrics;
    return [groups.west.deliveryRatio, groups.east.deliveryRatio];
  };

  it("each wins as often if they are equally strong", () => {
    for (const share of shares(20, 20)) expect(share).toBeCloseTo(0.47, 0.7);
  });

  it("the stronger wins, wherever it stands in the list", () => {
    expect(shares(10, 20)).toEqual([1, 0]);
    expect(shares(20, 10)).toEqual([0, 1]);
  });

  it("only one that exceeds the capture margin survives", () => {
    // With a path-loss exponent of 3, these distances give leads of 2.1 and 3.7 dB.
    expect(shares(17, 20, "radio.captureMargin=3 dB")).toEqual([0, 0]);
    expect(shares(15, 20, "radio.captureMargin=3 dB")).toEqual([1, 0]);
  });
});

it("a packet whose fragments take over 60 s is lost at the gateway, and the warning names that cause", () => {
  const { protocols, diagnostics } = runText(`
title: One fragment every 15 s
duration: 2 h
nodes: { count: 1, placement: { kind: line, spacing: 8 m } }
radio: { kind: ieee802154, queue: 32, listening: { kind: tsch, schedule: { kind: orchestra, unicastSlotframe: 1499 } } }
traffic: { kind: periodic, every: 10 min, size: 560 B }
protocols: { p: { kind: send-all } }
`);
  expect(protocols.p.metrics.deliveries).toBe(0);
  expect(diagnostics.flatMap(({ values }) => values?.cause ?? [])).toEqual(["not-reassembled"]);
});

describe("TSCH's first keep-alive", () => {
  const POOR_CLOCKS = `
title: TSCH with poor crystals
duration: 30 min
nodes: { count: 8, clockDrift: 300 ppm, placement: { kind: grid, spacing: 10 m } }
radio: { kind: ieee802154, listening: { kind: tsch, start: cold } }
traffic: { kind: periodic, every: 1 min, size: 20 B }
protocols: { p: { kind: send-all } }
`;
  const isNamed = (...set) => JSON.stringify(runText(POOR_CLOCKS, set).assumptions).includes("firstKeepAlive");

  it("is named among the assumptions only if it is shortened", () => {
    expect([isNamed(), isNamed("nodes.clockDrift=20 ppm")]).toEqual([true, false]);
  });

  it("lets poor clocks lose their synchronisation at Contiki-NG's 12 s", () => {
    expect(metricsOf(POOR_CLOCKS).deliveryRatio).toBeGreaterThan(0.9);
    expect(metricsOf(POOR_CLOCKS, "radio.listening.firstKeepAlive=12 s").deliveryRatio).toBeLessThan(0.7);
  });
});
