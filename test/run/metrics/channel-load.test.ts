import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { COPY_GAP_US } from "../../../sim/radio/ieee802154/lpl-timing.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { computeChannelLoad, loadWarning } from "../../../src/run/metrics/channel-load.ts";
import { TrafficCounters } from "../../../src/run/metrics/traffic-counters.ts";
import { radioRecipe, radioWorldOf } from "../../support/radio-worlds.ts";
import { runText } from "../../support/scenarios.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";
import { messages } from "../../wording/run.ts";

const SECOND_US = 1e6;
const FRAME = new Uint8Array(20);
const NOTHING = new Uint8Array(0);

/** A line of four, ten seconds long. */
function line(shared: boolean, bitRate = 250_000): WorldSpec {
  return { ...worldOf({ ...PLAIN, nodes: 4, shared, bitRate }), durationUs: 10 * SECOND_US };
}

/** Traffic in which node i sent one frame of `airtimesUs[i]`. */
function trafficOf(airtimesUs: readonly number[]): TrafficCounters {
  const traffic = new TrafficCounters(airtimesUs.length);
  airtimesUs.forEach((us, node) => {
    // Sender, start, airtime, bytes on air, destination (−1: broadcast), payload.
    if (us > 0) traffic.frameOnAir(node, 0, us, 37, -1, FRAME);
  });
  return traffic;
}

describe("channel load", () => {
  it("is a node's own airtime on point-to-point links, and includes its neighbours' on a shared medium", () => {
    const traffic = trafficOf([1 * SECOND_US, 2 * SECOND_US, 0, 4 * SECOND_US]);
    // 7 s over four nodes and 10 s; `busiest` is a node index.
    expect(computeChannelLoad(line(false), traffic)).toEqual({ mean: 0.175, max: 0.4, busiest: 3 });
    // Along the line: 1 + 2, 1 + 2 + 0, 2 + 0 + 4, 0 + 4 seconds.
    expect(computeChannelLoad(line(true), traffic)).toEqual({ mean: 0.4, max: 0.6, busiest: 2 });
  });

  it("on radios is a node's own airtime plus that of all nodes that it can receive", () => {
    const onlyGateway = fc.record({ recipe: radioRecipe, us: fc.integer({ min: 1, max: 1000 }) });
    fc.assert(
      fc.property(onlyGateway, ({ recipe, us }) => {
        const spec = radioWorldOf(recipe, true);
        if (spec.medium.kind !== "ieee802154") throw new Error("no radio");
        const { rows } = spec.medium;
        const load = computeChannelLoad(spec, trafficOf([us, ...spec.nodes.slice(1).map(() => 0)]))!;
        const receivers = rows.split[0] - rows.start[0];
        expect(load.mean * spec.nodes.length * spec.durationUs).toBeCloseTo(us * (1 + receivers), 6);
        expect(load.max * spec.durationUs).toBeCloseTo(us, 6);
      }),
      { numRuns: 40 },
    );
  });

  it("counts a dropped frame at the node's mean frame duration, excluding ACKs", () => {
    const traffic = trafficOf([0, 30_000, 0, 0]);
    traffic.frameOnAir(1, 0, 10_000, 37, -1, FRAME);
    traffic.frameOnAir(1, 0, 500, 11, 0, NOTHING);
    for (const outcome of ["queue-full", "channel-access-failure", "no-acknowledgement", "collision"] as const)
      traffic.frameOutcome(1, 1, 0, outcome);
    // 30 + 10 + 0.5 ms sent; two frames dropped, of 20 ms each.
    expect(computeChannelLoad(line(false), traffic)!.max).toBeCloseTo(0.0805 / 10, 12);
    // A node that sent nothing uses the mean duration of the other nodes' frames.
    traffic.frameOutcome(3, 3, 0, "queue-full");
    expect(computeChannelLoad(line(false), traffic)!.mean).toBeCloseTo((0.0805 + 0.02) / 4 / 10, 12);
  });

  it("counts a strobe from its first copy to its last, and drops as strobes", () => {
    const traffic = trafficOf([1000, 0, 0, 0]);
    // A strobe repeats a frame for a sleeping receiver: here nine more copies of 1000 µs each.
    traffic.copiesOnAir(0, 0, 9, 9000);
    expect(computeChannelLoad(line(false), traffic)!.max * 10 * SECOND_US).toBeCloseTo(10_000 + 9 * COPY_GAP_US, 6);
    traffic.frameOutcome(0, 0, 0, "channel-access-failure");
    expect(computeChannelLoad(line(false), traffic)!.max * 10 * SECOND_US).toBeCloseTo(
      2 * (10_000 + 9 * COPY_GAP_US),
      6,
    );
  });

  it("is zero without traffic, and undefined if transmissions take no time", () => {
    expect(computeChannelLoad(line(true), new TrafficCounters(4))).toEqual({ mean: 0, max: 0, busiest: 0 });
    expect(computeChannelLoad(line(true, Number.POSITIVE_INFINITY), new TrafficCounters(4))).toBeUndefined();
  });
});

describe("the congestion warning", () => {
  const spec = line(false);

  it("names the protocol and the node, and appears only above 50 %", () => {
    expect(loadWarning("mqtt", spec, { mean: 0.1, max: 0.5, busiest: 2 })).toBeUndefined();
    expect(loadWarning("mqtt", spec, undefined)).toBeUndefined();
    expect(messages.find(loadWarning("mqtt", spec, { mean: 0.1, max: 0.834, busiest: 2 }), "congestion")).toEqual({
      protocol: "mqtt",
      percent: "83",
      node: "node-2",
    });
  });

  const scenario = (every: string) => `
title: crowd
duration: 30 s
nodes: { count: 12, gateways: 1, placement: { kind: grid, spacing: 5 m } }
radio: { kind: ieee802154 }
sensor: { kind: vibration, every: ${every}, probability: 0 % }
audience: sink
protocols: { send-all: }
`;

  it("appears in the result of a congested scenario, but not of a lightly loaded one", () => {
    const crowded = runText(scenario("20 ms"));
    expect(crowded.protocols["send-all"].metrics.channelLoad!.max).toBeGreaterThan(0.5);
    expect(crowded.warnings.filter((one) => messages.find(one, "congestion"))).toHaveLength(1);
    const quiet = runText(scenario("10 s"));
    expect(quiet.protocols["send-all"].metrics.channelLoad!.max).toBeLessThan(0.5);
    expect(quiet.warnings.filter((one) => messages.find(one, "congestion"))).toHaveLength(0);
  });
});
