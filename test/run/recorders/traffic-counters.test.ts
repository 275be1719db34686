// The counters of frames, bytes and airtime, against a naive count in random networks of up to seven nodes. A strobe repeats a
// frame for a sleeping receiver; the repetitions are its "copies". `flooder(40)` floods every reading above 40.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Protocol } from "../../../sim/host.ts";
import type { FrameOutcome } from "../../../sim/net/frame-outcome.ts";
import type { Observer } from "../../../sim/observer.ts";
import { COPY_GAP_US } from "../../../sim/radio/ieee802154/lpl-timing.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { LAYERS } from "../../../src/run/recorders/layer-breakdown.ts";
import { RunRecord } from "../../../src/run/recorders/run-record.ts";
import { TrafficCounters } from "../../../src/run/recorders/traffic-counters.ts";
import { protocol as mqtt } from "../../sim/protocol/baseline/mqtt/support.ts";
import { observedMetrics } from "../../support/observed-metrics.ts";
import { radioRecipe, radioWorldOf } from "../../support/radio-worlds.ts";
import { flooder } from "../../support/toy-protocols.ts";
import { worldOf, worldRecipe } from "../../support/worlds.ts";

const anyProtocol = fc.constantFrom<Protocol>(flooder(40), mqtt({ qos: 1 }));
const anyNetwork = fc.oneof(
  worldRecipe.map((recipe) => worldOf(recipe)),
  radioRecipe.map((recipe) => radioWorldOf(recipe)),
);

/** 37 bytes take 1184 µs at 250 kbit/s. */
const FRAME = { bytes: 37, airtimeUs: 1184, payload: new Uint8Array(20) };
const BROADCAST = -1;

function sendStrobe(observer: Observer, { node, startUs, copies }) {
  observer.frameOnAir(node, startUs, FRAME.airtimeUs, FRAME.bytes, BROADCAST, FRAME.payload);
  observer.copiesOnAir(node, startUs, copies, copies * FRAME.airtimeUs);
}

/** A naive count of everything transmitted, as a reference. */
class ReferenceCounter implements Observer {
  frames = 0;
  copies = 0;
  bytes = 0;
  airtimeUs = 0;
  readonly outcomes = new Map<FrameOutcome, number>();
  private readonly bytesAt = new Map<string, number>();

  frameOnAir(node: number, startUs: number, airtimeUs: number, onAirBytes: number): void {
    this.frames++;
    this.bytes += onAirBytes;
    this.airtimeUs += airtimeUs;
    this.bytesAt.set(`${node} ${startUs}`, onAirBytes);
  }
  copiesOnAir(node: number, startUs: number, copies: number, airtimeUs: number): void {
    this.copies += copies;
    this.bytes += copies * this.bytesAt.get(`${node} ${startUs}`)!;
    this.airtimeUs += airtimeUs;
  }
  frameOutcome(_receiver: number, _transmitter: number, _atUs: number, outcome: FrameOutcome): void {
    this.outcomes.set(outcome, (this.outcomes.get(outcome) ?? 0) + 1);
  }
}

function run(world: WorldSpec, protocol: Protocol) {
  const reference = new ReferenceCounter();
  const members = Int32Array.from(world.nodes.keys());
  const record = new RunRecord({ nodes: world.nodes, subscribers: members });
  const running = new World(world, protocol, [record, reference]);
  running.run();
  return { metrics: observedMetrics(running, record, members), reference };
}

const microseconds = (seconds: number) => Math.round(seconds * 1e6);

describe("traffic counters, in any small network", () => {
  it("count every frame and copy, and the layers sum to the totals exactly", async () => {
    let copies = 0;
    await fc.assert(
      fc.property(anyNetwork, anyProtocol, (world, protocol) => {
        const { metrics, reference } = run(world, protocol);
        copies += reference.copies;
        expect(metrics.framesOnAir).toBe(reference.frames + reference.copies);
        expect(metrics.copiesOnAir).toBe(reference.copies);
        expect(metrics.bytesOnAir).toBe(reference.bytes);
        expect(metrics.airtimeS).toBe(reference.airtimeUs / 1e6);
        expect(LAYERS.reduce((sum, layer) => sum + metrics.bytesByLayer[layer], 0)).toBe(reference.bytes);
        expect(LAYERS.reduce((sum, layer) => sum + microseconds(metrics.airtimeByLayerS[layer]), 0)).toBe(
          reference.airtimeUs,
        );
      }),
      { numRuns: 60 },
    );
    expect(copies).toBeGreaterThan(0);
  });

  it("count a loss, by cause, for every outcome other than received", async () => {
    const causes = new Set<string>();
    await fc.assert(
      fc.property(anyNetwork, anyProtocol, (world, protocol) => {
        const { metrics, reference } = run(world, protocol);
        const { received: _, ...lost } = Object.fromEntries(reference.outcomes);
        expect(metrics.losses).toEqual(lost);
        for (const cause of Object.keys(lost)) causes.add(cause);
      }),
      { numRuns: 60 },
    );
    expect(causes.size).toBeGreaterThan(1);
  });

  it("fall one frame short of the reference if a copy is deliberately omitted", () => {
    const traffic = new TrafficCounters(1);
    const reference = new ReferenceCounter();
    sendStrobe(traffic, { node: 0, startUs: 0, copies: 2 });
    sendStrobe(reference, { node: 0, startUs: 0, copies: 3 });
    expect(reference.bytes - traffic.bytes).toBe(FRAME.bytes);
  });
});

describe("a strobe", () => {
  it("counts its copies as frames with their bytes and airtime, and occupies the channel during its gaps", () => {
    const traffic = new TrafficCounters(2);
    sendStrobe(traffic, { node: 1, startUs: 1000, copies: 3 });
    expect(traffic).toMatchObject({ frames: 4, copies: 3, bytes: 4 * FRAME.bytes, airtimeUs: 4 * FRAME.airtimeUs });
    expect(traffic.layers.bytesByLayer()).toMatchObject({ link: FRAME.bytes, repetitions: 3 * FRAME.bytes });
    expect(traffic.occupiedUs[1]).toBe(4 * FRAME.airtimeUs + 3 * COPY_GAP_US);
  });
});
