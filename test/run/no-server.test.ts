// Agreement on one embedding space in networks without a gateway. A space is defined by anchor vectors, to which each node aligns
// its encoder; its introducer is the node that created it. `commonSpaces` counts the spaces in use at the end, and `alignedShare`
// is the share of nodes aligned to the most used one. `misread` counts the deliveries that were decoded to a wrong value.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { peekStreamId, STREAM } from "../../sim/protocol/resonance/stream-ids.ts";
import { ONE_SPACE } from "../../src/run/invariants/one-space.ts";
import { runProtocol } from "../../src/run/phases/protocol-run.ts";
import { build } from "../../src/run/setup/build.ts";
import { scenarioOf } from "../support/scenarios.ts";

const SCENARIO = `
title: No server
duration: 45 min
nodes: { count: 6, gateways: 0 }
topology: { kind: line }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: all
reporting: { silence: 2 min }
protocols: { p: { kind: resonance, threshold: 0.1, ttl: 8, alignment: { anchors: 32, frame: 100 B } } }
`;
const MINUTE_US = 60e6;
const faults = (...list) => `faults=[${list.join(", ")}]`;
const PARTITION = "{ kind: partition, who: [node-1, node-2, node-3], at: 0 s, for: 10 min }";

/** A checked run, with each node's last space, the introducers, and the deliveries whose value is not the one that was sent. */
function simulate(set, alter = (protocol) => protocol) {
  const built = build(scenarioOf(SCENARIO, set), () => "");
  const [one] = built.protocols;
  const { nodes } = built.world;
  const { encoder } = one.encoder;
  const seen = { spaces: new Map(), introducers: [], agreedUs: 0, misread: 0, rejected: 0 };
  const sent = new Map();
  const observer = {
    noted(node, fact, atUs, amount) {
      if (fact === "space-introduced") seen.introducers.push(nodes[node].name);
      if (fact === "unknown-space") seen.rejected++;
      if (fact !== "space-in-use" || seen.spaces.get(nodes[node].name) === amount) return;
      seen.spaces.set(nodes[node].name, amount);
      seen.agreedUs = atUs;
    },
    published(node, ordinal, timestampMs) {
      const values = new Float64Array(1);
      nodes[node].sensor.read(ordinal, ordinal + 1, values, new Uint8Array(1));
      sent.set(`${nodes[node].name} ${timestampMs}`, encoder.decode(encoder.encode(values[0], 0).components));
    },
    delivered(_, origin, timestampMs, value) {
      if (value !== sent.get(`${origin} ${timestampMs}`)) seen.misread++;
    },
  };
  const protocol = { ...one, protocol: alter(one.protocol) };
  const steps = runProtocol(built, protocol, { observers: [observer], isChecked: true });
  for (;;) {
    const step = steps.next();
    if (step.done) return { ...step.value.result, ...seen };
  }
}

/** The protocol with a change to every node. */
const withNodes = (change) => (protocol) => ({ ...protocol, create: (host) => change(protocol.create(host), host) });

describe("nodes without a gateway", () => {
  it("adopt the space of the node that booted first, and no other node introduces one", () => {
    const { world } = build(scenarioOf(SCENARIO), () => "");
    const oldest = world.nodes.reduce((a, b) => (b.bootUs < a.bootUs ? b : a));
    const { introducers, metrics, misread } = simulate([]);
    expect(introducers).toEqual([oldest.name]);
    expect(metrics.commonSpaces).toBe(1);
    expect(metrics.alignedShare).toBe(1);
    expect(misread).toBe(0);
  });

  it("keep the space after its introducer has died, and pass it to a node that joins later", () => {
    const late = "{ kind: added, who: [node-6], at: 20 min }";
    const run = simulate(["nodes.bootSpread=0 s", faults("{ who: [node-1], at: 10 min }", late)]);
    expect(run.introducers).toEqual(["node-1"]);
    expect(run.spaces.size).toBe(6);
    expect(new Set(run.spaces.values()).size).toBe(1);
    expect(run.agreedUs).toBeLessThan(21 * MINUTE_US);
  });

  it.each(["20 s", "43 s"])("elect another node if the oldest fails at %s, before any node has its anchors", (at) => {
    const { introducers, metrics } = simulate(["nodes.bootSpread=0 s", faults(`{ who: [node-1], at: ${at} }`)]);
    expect(introducers.at(-1) !== "node-1").toBe(true);
    expect(metrics.commonSpaces).toBe(1);
    expect(metrics.alignedShare).toBe(1);
  });

  it("form one space in each partition", () => {
    const { metrics } = simulate(["duration=9 min", faults(PARTITION)]);
    expect(metrics.commonSpaces).toBe(2);
    expect(metrics.alignedShare).toBe(0.5);
  });

  it.each(["protobuf", "v-frame"])("reject the other partition's %s events until both have one space", (framing) => {
    const run = simulate([faults(PARTITION), `protocols.p.framing=${framing}`, "reporting.silence=5 s"]);
    expect(run.introducers.length).toBe(2);
    expect(run.metrics.commonSpaces).toBe(1);
    expect(run.misread).toBe(0);
    expect(run.rejected).toBeGreaterThan(0);
  });

  it.each([1, 2, 3])("find a partition that has locked to another phase (seed %i)", (seed) => {
    const radio = "radio={ kind: ieee802154, listening: { kind: lpl, phase: steered } }";
    // In sparse groups, a node that receives nothing for a while sends full-length strobes anyway.
    const dense = [
      "nodes.count=12",
      "topology=complete",
      faults(PARTITION.replace("node-3", "node-3, node-4, node-5, node-6")),
    ];
    const run = simulate([
      `seed=${seed}`,
      ...dense,
      radio,
      "protocols.p.phase={}",
      "protocols.p.ttl=1",
      // Each of the twelve nodes strobes a beacon for discovery once in 6 h.
      "duration=3 h",
      "sensor.every=5 min",
    ]);
    expect(run.introducers.length).toBe(2);
    expect(run.metrics.commonSpaces).toBe(1);
    expect(run.metrics.orderParameter).toBeGreaterThan(0.99);
  });

  it("repeat their first states for the nodes that aligned later", () => {
    const constant = "sensor={ kind: episodes, every: 30 s, noise: 0, episode: { every: 1000 d, lasts: 1 min } }";
    const { metrics } = simulate([constant, "reporting.silence=off", "warmup=15 min"]);
    expect(metrics.unknownShare).toBe(0);
  });

  it("misread events of another space if they are deliberately made to ignore the space ID", () => {
    const ignoreSpace = withNodes((node) => {
      Object.assign(node.inner.network.vectors, { spaceIn: () => node.inner.network.vectors.spaceHash32 });
      const onFrame = node.onFrame.bind(node);
      const isEvent = (frame) => peekStreamId(frame) < 0;
      const hasSpace = () => node.inner.network.vectors.dimensions !== undefined;
      return Object.assign(node, { onFrame: (frame, from) => (!isEvent(frame) || hasSpace()) && onFrame(frame, from) });
    });
    expect(simulate([faults(PARTITION), "reporting.silence=5 s"], ignoreSpace).misread).toBeGreaterThan(0);
  });

  it("send no set-up traffic with preloaded anchors", () => {
    const { metrics, introducers, misread } = simulate(["protocols.p.alignment.preloaded=true"]);
    expect(metrics.setUp.frames).toBe(0);
    expect(introducers).toEqual([]);
    expect(metrics.alignedShare).toBe(1);
    expect(misread).toBe(0);
    expect(metrics.deliveryRatio).toBeGreaterThan(0.95);
  });

  it("read every event correctly with a linear map", () => {
    const { metrics, misread } = simulate(["protocols.p.alignment.map=linear"]);
    expect(metrics.alignedShare).toBe(1);
    expect(misread).toBe(0);
  });

  const node = fc.integer({ min: 1, max: 6 }).map((number) => `node-${number}`);
  const atS = fc.integer({ min: 0, max: 300 });
  const fault = fc.oneof(
    fc
      .tuple(fc.uniqueArray(node, { minLength: 1, maxLength: 4 }), atS, fc.integer({ min: 1, max: 300 }))
      .map(([who, at, forS]) => `{ kind: partition, who: [${who}], at: ${at} s, for: ${forS} s }`),
    fc
      .tuple(node, atS, fc.integer({ min: 1, max: 300 }), fc.constantFrom("kept", "lost"))
      .map(([who, at, forS, memory]) => `{ who: [${who}], at: ${at} s, for: ${forS} s, memory: ${memory} }`),
  );

  it("have one space within 20 minutes after any partitions, reboots and losses, and misread nothing", async () => {
    const network = fc.tuple(fc.constantFrom("line", "ring", "complete"), fc.constantFrom(0, 10, 25));
    await fc.assert(
      fc.property(fc.nat(), network, fc.array(fault, { maxLength: 5 }), (seed, [kind, loss], list) => {
        const topology = `topology={ kind: ${kind}, link: { loss: ${loss} % } }`;
        const run = simulate([`seed=${seed}`, topology, faults(...list)]);
        expect(run.spaces.size).toBe(6);
        expect(run.metrics.commonSpaces).toBe(1);
        expect(run.misread).toBe(0);
        expect(run.violations).toEqual([]);
        // Every fault has ended by 10 min.
        expect(run.agreedUs).toBeLessThan((10 + 20) * MINUTE_US);
      }),
      { numRuns: 40 },
    );
  });

  it("violate the invariant if they stop listening to advertisements", () => {
    const deaf = withNodes((node, host) => {
      const [onFrame, bootUs] = [node.onFrame.bind(node), host.clockUs()];
      const isIgnored = (frame) => peekStreamId(frame) === STREAM.spaces && host.clockUs() > bootUs + 9 * MINUTE_US;
      return Object.assign(node, { onFrame: (frame, from) => isIgnored(frame) || onFrame(frame, from) });
    });
    expect(simulate([faults(PARTITION)], deaf).violations.map(({ property }) => property)).toContain(ONE_SPACE);
    expect(simulate([faults(PARTITION)]).unchecked).not.toContain("eventually");
  });
});
