// Channel load is the share of the run for which the channel at a node is occupied, or would be by the frames that were dropped.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { COPY_GAP_US } from "../../../sim/radio/ieee802154/lpl-timing.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { computeChannelLoad, loadWarnings } from "../../../src/run/recorders/channel-load.ts";
import { TrafficCounters } from "../../../src/run/recorders/traffic-counters.ts";
import { valuesOf } from "../../support/diagnostics.ts";
import { radioRecipe, radioWorldOf } from "../../support/radio-worlds.ts";
import { runText } from "../../support/scenarios.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const SECOND_US = 1e6;
const FRAME = new Uint8Array(20);
const ACK = new Uint8Array(0);

const BROADCAST = -1;

/** A line of four nodes, run for ten seconds, on point-to-point links or on a shared medium. */
function line({ shared = false, bitRate = 250_000 } = {}): WorldSpec {
  return { ...worldOf({ ...PLAIN, nodes: 4, shared, bitRate }), durationUs: 10 * SECOND_US };
}

function send(traffic: TrafficCounters, { node, airtimeUs, startUs = 0, bytes = 37, to = BROADCAST, payload = FRAME }) {
  traffic.frameOnAir(node, startUs, airtimeUs, bytes, to, payload);
}
const lose = (traffic: TrafficCounters, { node, outcome, atUs = 0 }) => traffic.frameOutcome(node, node, atUs, outcome);

/** Traffic in which node i sent one frame of `airtimesUs[i]`. */
function trafficOf(airtimesUs: readonly number[]): TrafficCounters {
  const traffic = new TrafficCounters(airtimesUs.length);
  airtimesUs.forEach((airtimeUs, node) => {
    if (airtimeUs > 0) send(traffic, { node, airtimeUs });
  });
  return traffic;
}

describe("channel load", () => {
  it("is a node's own airtime on point-to-point links, and includes its neighbours' on a shared medium", () => {
    const traffic = trafficOf([1 * SECOND_US, 2 * SECOND_US, 0, 4 * SECOND_US]);
    // 7 s over four nodes and 10 s; `busiest` is a node index.
    expect(computeChannelLoad(line(), traffic)).toEqual({ mean: 0.175, max: 0.4, busiest: 3 });
    // Along the line: 1 + 2, 1 + 2 + 0, 2 + 0 + 4, 0 + 4 seconds.
    expect(computeChannelLoad(line({ shared: true }), traffic)).toEqual({ mean: 0.4, max: 0.6, busiest: 2 });
  });

  it("on radios is a node's own airtime plus that of all nodes that it can receive", async () => {
    const onlyGateway = fc.record({ recipe: radioRecipe, us: fc.integer({ min: 1, max: 1000 }) });
    await fc.assert(
      fc.property(onlyGateway, ({ recipe, us }) => {
        // A random IEEE 802.15.4 network in which only the gateway, node 0, transmits.
        const withNodeOutOfRange = true;
        const spec = radioWorldOf(recipe, withNodeOutOfRange);
        if (spec.medium.kind !== "ieee802154") throw new Error("no radio");
        const { rows } = spec.medium;
        const load = computeChannelLoad(spec, trafficOf([us, ...spec.nodes.slice(1).map(() => 0)]))!;
        // The link table lists first the nodes that can receive node 0.
        const receivers = rows.split[0] - rows.start[0];
        expect(load.mean * spec.nodes.length * spec.durationUs).toBeCloseTo(us * (1 + receivers), 6);
        expect(load.max * spec.durationUs).toBeCloseTo(us, 6);
      }),
      { numRuns: 40 },
    );
  });

  it("counts a dropped frame at the node's mean frame duration, excluding ACKs", () => {
    const traffic = trafficOf([0, 30_000, 0, 0]);
    send(traffic, { node: 1, airtimeUs: 10_000 });
    send(traffic, { node: 1, airtimeUs: 500, bytes: 11, to: 0, payload: ACK });
    // Only the first two outcomes are drops before transmission.
    for (const outcome of ["queue-full", "channel-access-failure", "no-acknowledgement", "collision"] as const)
      lose(traffic, { node: 1, outcome });
    // 30 + 10 + 0.5 ms sent; two frames dropped, of 20 ms each.
    expect(computeChannelLoad(line(), traffic)!.max).toBeCloseTo(0.0805 / 10, 12);
    // A node that sent nothing uses the mean duration of the other nodes' frames.
    lose(traffic, { node: 3, outcome: "queue-full" });
    expect(computeChannelLoad(line(), traffic)!.mean).toBeCloseTo((0.0805 + 0.02) / 4 / 10, 12);
  });

  it("counts a strobe from its first copy to its last, and drops as strobes", () => {
    const traffic = trafficOf([1000, 0, 0, 0]);
    // A strobe repeats a frame for a sleeping receiver: here nine more copies of 1000 µs each.
    const [node, startUs, copies] = [0, 0, 9];
    traffic.copiesOnAir(node, startUs, copies, copies * 1000);
    const strobeUs = 10_000 + copies * COPY_GAP_US;
    const occupiedUs = () => computeChannelLoad(line(), traffic)!.max * 10 * SECOND_US;
    expect(occupiedUs()).toBeCloseTo(strobeUs, 6);
    lose(traffic, { node, outcome: "channel-access-failure" });
    expect(occupiedUs()).toBeCloseTo(2 * strobeUs, 6);
  });

  it("is zero without traffic, and undefined if transmissions take no time", () => {
    expect(computeChannelLoad(line({ shared: true }), new TrafficCounters(4))).toEqual({ mean: 0, max: 0, busiest: 0 });
    expect(computeChannelLoad(line({ shared: true, bitRate: Infinity }), new TrafficCounters(4))).toBeUndefined();
  });
});

describe("the congestion warning", () => {
  const spec = line();

  it("names the protocol and the node, and appears only above 50 %", () => {
    expect(loadWarnings(spec, { mean: 0.1, max: 0.5, busiest: 2 })).toEqual([]);
    expect(loadWarnings(spec, undefined)).toEqual([]);
    expect(valuesOf(loadWarnings(spec, { mean: 0.1, max: 0.834, busiest: 2 }), "congestion")).toMatchObject({
      load: 0.834,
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
    expect(crowded.diagnostics.filter((one) => one.code === "congestion")).toHaveLength(1);
    const quiet = runText(scenario("10 s"));
    expect(quiet.protocols["send-all"].metrics.channelLoad!.max).toBeLessThan(0.5);
    expect(quiet.diagnostics.filter((one) => one.code === "congestion")).toHaveLength(0);
  });
});
