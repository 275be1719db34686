// Set-up traffic aligns the nodes' encoders: nodes exchange the vectors of shared reference inputs ("anchors") and fit a rotation
// between them. Its messages are wrapped in an envelope, by which `SetUpRecord` tells them from data.
import { describe, expect, it } from "vitest";
import { fragment } from "../../../sim/net/sixlowpan/fragmentation.ts";
import { compress } from "../../../sim/net/sixlowpan/iphc.ts";
import { encodeEnvelope, isEnvelope } from "../../../sim/protocol/resonance/alignment/session-routes.ts";
import { World } from "../../../sim/world.ts";
import type { WorldChange } from "../../../sim/world-change.ts";
import { computeMetricGroup } from "../../../src/run/base/metric-types.ts";
import { buildForked } from "../../../src/run/checkpoint/fork.ts";
import { SET_UP_METRICS } from "../../../src/run/metrics/declared/startup-metrics.ts";
import { SetUpRecord } from "../../../src/run/recorders/setup-overhead.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

function packetOf(payload: Uint8Array): Uint8Array {
  return compress({
    kind: "udp",
    source: 1,
    destination: 0,
    hopLimit: 64,
    sourcePort: 0xf0b0,
    destinationPort: 0xf0b0,
    payload,
  });
}

const setUpPacket = (bytes: number) =>
  packetOf(encodeEnvelope({ isToGateway: true, hops: 3, name: "n", frame: new Uint8Array(bytes) }));
const dataPacket = (bytes: number) => packetOf(new Uint8Array(bytes).fill(0x0a));
const ACK = new Uint8Array(0);
const fragmentsOf = (packet: Uint8Array, { tag, maxBytes = 90 }) => fragment(packet, maxBytes, tag);

/** A record of two nodes that send to each other, with all frames starting at time 0. */
function twoNodes() {
  const record = new SetUpRecord(2, { isSetUp: isEnvelope });
  return {
    send: (frame: Uint8Array, { from = 0, airtimeUs = 1, bytes = 1 } = {}) =>
      record.frameOnAir(from, 0, airtimeUs, bytes, 1 - from, frame),
    repeatLast: ({ from = 0, copies, airtimeUs }) => record.copiesOnAir(from, 0, copies, airtimeUs),
    counted: () => computeMetricGroup(SET_UP_METRICS, record).setUp,
  };
}

describe("set-up traffic", () => {
  it("is recognised by its envelopes, and includes their fragments, ACKs and copies", () => {
    const { send, repeatLast, counted } = twoNodes();
    send(setUpPacket(20), { airtimeUs: 100, bytes: 50 });
    repeatLast({ copies: 3, airtimeUs: 300 });
    send(ACK, { from: 1, airtimeUs: 10, bytes: 11 });
    expect(counted()).toEqual({ frames: 5, bytes: 50 + 150 + 11, airtimeS: 410e-6 });
    const parts = fragmentsOf(setUpPacket(300), { tag: 7 });
    expect(parts.length).toBeGreaterThan(2);
    for (const part of parts) send(part);
    expect(counted().frames).toBe(5 + parts.length);
  });

  it("excludes data messages and their ACKs, copies and fragments", () => {
    const { send, repeatLast, counted } = twoNodes();
    send(setUpPacket(20));
    send(dataPacket(20));
    send(ACK, { from: 1 });
    repeatLast({ copies: 3, airtimeUs: 3 });
    for (const part of fragmentsOf(dataPacket(300), { tag: 8 })) send(part);
    // A fragment whose first fragment was never seen, and bytes that are not a packet.
    send(fragmentsOf(setUpPacket(300), { tag: 9 })[1], { from: 1 });
    send(Uint8Array.of(4), { from: 1 });
    expect(counted().frames).toBe(1);
  });

  it("measures each alignment from its first start to its completion", () => {
    const record = new SetUpRecord(2);
    const note = (event: string, { node, atS, residual = undefined }) => record.noted(node, event, atS * 1e6, residual);
    note("aligned", { node: 0, atS: 1, residual: 0.5 });
    note("aligning", { node: 1, atS: 1 });
    note("aligning", { node: 1, atS: 2 });
    note("aligned", { node: 1, atS: 4, residual: 0.1 });
    note("drifted", { node: 1, atS: 5, residual: 0.2 });
    const { alignmentS, alignmentResidual } = computeMetricGroup(SET_UP_METRICS, record);
    expect(alignmentS).toMatchObject({ count: 1, max: 3 });
    expect(alignmentResidual).toMatchObject({ count: 2, max: 0.5 });
    expect(computeMetricGroup(SET_UP_METRICS, new SetUpRecord(1))).toMatchObject({
      alignmentS: null,
      alignmentResidual: null,
    });
  });
});

const LINKS = `title: Aligning over links
seed: links-1
duration: 2 h
nodes: { count: 3 }
topology: { kind: line, gateway: first }
sensor: { kind: vibration, every: 60 s }
encoder: { kind: level-hdc, dimensions: 64, range: [0 Hz, 100 Hz] }
audience: { who: sink, tolerance: 5 Hz }
protocols:
  shared: { kind: resonance, route: tree, threshold: 0.1, vector: i8 }
  aligned: { kind: resonance-aligned, threshold: 0.1, alignment: { anchors: 100, probe: 30 min } }
`;

describe("a network in which each node has its own encoder", () => {
  it("matches the accuracy of a shared encoder once aligned, at the cost of set-up bytes", () => {
    const { protocols } = runText(LINKS);
    const { shared, aligned } = { shared: protocols.shared.metrics, aligned: protocols.aligned.metrics };
    expect(aligned.alignmentResidual).toMatchObject({ count: 3 });
    // Both sides see anchors with noise σ. The d(d − 1)/2 angles of the rotation absorb their share of the n·d errors.
    const [sigma, d, n] = [0.01, 64, 100];
    const theory = sigma * Math.sqrt(2 * (1 - (d - 1) / (2 * n)));
    expect(aligned.alignmentResidual!.mean / theory).toBeGreaterThan(0.98);
    expect(aligned.alignmentResidual!.mean / theory).toBeLessThan(1.02);
    expect(aligned.facts.aligned).toBe(3);
    expect(aligned.nrmse! / shared.nrmse!).toBeCloseTo(1, 1);
    expect(shared.setUp.bytes).toBe(0);
    // Three sets of 12 800 bytes of float16, over one, two and three hops.
    expect(aligned.setUp.bytes).toBeGreaterThan(6 * 12_800);
    expect(aligned.setUp.bytes).toBeLessThan(1.6 * 6 * 12_800);
    expect(aligned.setUp.bytes).toBeLessThan(aligned.bytesOnAir);
  });

  it("requests lost anchors again until all have arrived", () => {
    const lossy = "topology.link={ kind: lossy, retries: 0, loss: 20 % }";
    const { metrics } = runText(LINKS, [lossy]).protocols.aligned;
    expect(metrics.facts.aligned).toBe(3);
    expect(Object.values(metrics.losses).reduce((sum, lost) => sum + lost, 0)).toBeGreaterThan(20);
    const { setUp } = runText(LINKS).protocols.aligned.metrics;
    expect(metrics.setUp.bytes).toBeGreaterThan(1.1 * setUp.bytes);
  });

  it("continues unchanged if all nodes are restored from snapshots at any time", () => {
    const scenario = scenarioOf(LINKS, [
      "topology.link={ kind: lossy, loss: 10 %, latency: [5 ms, 9 ms] }",
      "duration=40 min",
    ]);
    const build = () => buildForked(scenario, () => "", []);
    const { world, protocols } = build();
    // Replacing the protocol in mid-run restores each node from its snapshot. A digest is a hash of all events of the run.
    const digestWith = (changes: readonly WorldChange[]) => {
      const one = new World(world, protocols[1].protocol, [], changes);
      one.run();
      return one.digest.total();
    };
    const uninterrupted = digestWith([]);
    const fresh = build().protocols[1].protocol;
    for (const atUs of [2_000_000, 7_000_000, 40_000_000, 1_900_000_000])
      expect(digestWith([{ atUs, protocol: fresh }])).toBe(uninterrupted);
    // Control: a restore that discards the snapshot does change the run.
    const forgetful = { ...fresh, restore: fresh.create };
    expect(digestWith([{ atUs: 7_000_000, protocol: forgetful }])).not.toBe(uninterrupted);
  });

  it("neither aligns nor delivers at 95 % loss", () => {
    const { metrics } = runText(LINKS, [
      "topology.link={ kind: lossy, retries: 0, loss: { kind: bernoulli, rate: 95 % } }",
    ]).protocols.aligned;
    expect(metrics.facts.aligned ?? 0).toBe(0);
    expect(metrics.deliveries).toBe(0);
  });
});
