import { describe, expect, it } from "vitest";
import { parseTimeUs } from "../../../../src/scenario/quantity.ts";
import { searchSpace } from "../../../../src/study/search/space/search-space.ts";
import { runText, scenarioOf } from "../../../support/scenarios.ts";

const UPWARDS = `
title: Two relays and a sleepy leaf
duration: 250 min
warmup: 10 min
nodes: { count: 3, placement: { kind: line, spacing: 40 m, gateway: end } }
radio: { kind: ieee802154, listening: lpl, leaves: { kind: sleepy-leaf, pollInterval: 1 h } }
routing: rpl
battery: cr2032
sensor: { kind: vibration, every: 1 h }
audience: sink
protocols: { udp: { kind: send-all, route: tree } }
`;

describe("rpl.routeLifetime", () => {
  it.each([
    ["30 min", 8, 18],
    ["2 h", 2, 4],
    ["off", 0, 0],
  ])("of %s makes each relay renew %i times in four hours, and the leaf %i times", (lifetime, ofRelay, ofLeaf) => {
    const { metrics } = runText(UPWARDS, [`rpl={ probeInterval: off, routeLifetime: ${lifetime} }`]).protocols.udp;
    expect(metrics).toMatchObject({ daoMessages: 2 * ofRelay + ofLeaf, deliveryRatio: 1 });
  });
});

it.each(["250 min", "12 min"])("RPL's quiet presets fit RFC 6550 and Contiki-NG in a run of %s", (duration) => {
  const scenario = scenarioOf(UPWARDS, [`duration=${duration}`]);
  const { parameters } = searchSpace(scenario, () => "", "udp", { latencyLimitUs: undefined, narrowed: {} });
  const quiet = parameters.find(({ name }) => name === "rpl")!.patches.slice(1);
  expect(quiet).toHaveLength(2);
  for (const preset of quiet) {
    const setting = (key: string) => preset[`protocols.udp.rpl.${key}`];
    const exponent = Math.log2(parseTimeUs(setting("minInterval")) / 1000);
    expect(Number.isInteger(exponent)).toBe(true);
    expect(exponent + setting("doublings")).toBeLessThanOrEqual(24);
    expect(parseTimeUs(setting("disInterval"))).toBeLessThanOrEqual(512e6);
    expect(setting("routeLifetime")).toBe("254 min");
  }
});

describe("commands along a lossless line", () => {
  const LINE = `
title: Commands along a lossless line
duration: 30 min
nodes: { count: 15, placement: { kind: line, spacing: 60 m, gateway: end } }
radio: { kind: ieee802154, listening: always-on }
routing: rpl
traffic: { kind: periodic, every: 30 s, size: 12 B, from: gateways, to: node-15 }
protocols: { udp: { kind: send-all } }
`;

  it("arrive after a known start, although the nodes boot at different times", () => {
    expect(runText(LINE).protocols.udp.metrics.deliveryRatio).toBeGreaterThan(0.98);
  });

  it("are counted as not routed while a cold start forms the routes", () => {
    const { facts, transmissions, deliveries } = runText(LINE, ["rpl.start=cold"]).protocols.udp.metrics;
    expect(facts["not-routed"]).toBe(transmissions - deliveries);
  });
});
