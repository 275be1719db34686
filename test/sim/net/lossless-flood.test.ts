import * as fc from "fast-check";
import { afterEach, describe, expect, it, vi } from "vitest";
import { QueuedLinks } from "../../../sim/net/queued-links.ts";
import { assertProperty, checkProperty, reach } from "../../support/properties.ts";
import { runText } from "../../support/scenarios.ts";

/** One node sends so rarely that each flood finds the network idle. */
const floodOf = ({ seed, count, shape, medium, queue }) => `
seed: s${seed}
duration: 3 min
warmup: 30 s
nodes: { count: ${count}, gateways: 0, bootSpread: 1 s }
topology: { ${shape}, medium: ${medium}, link: { kind: lossy, loss: 0 %, queue: ${queue} } }
traffic: { kind: periodic, every: 30 s, size: 20 B, from: node-1, to: all }
protocols: { p: { kind: send-all, route: flood, forward: flood, ttl: 64 } }`;

const site = fc.record({
  seed: fc.nat(999),
  count: fc.integer({ min: 5, max: 40 }),
  shape: fc.constantFrom(
    "kind: complete",
    "kind: scale-free, links: 2",
    "kind: ring",
    "kind: grid",
    "kind: small-world, neighbours: 4, rewire: 10 %",
  ),
  medium: fc.constantFrom("point-to-point", "point-to-point", "broadcast"),
  queue: fc.constantFrom(1, 2, 8),
});

describe("a flood on a connected, idle graph without losses", () => {
  const law = fc.property(site, (site) => {
    const { settledDeliveryRatio, siteNeighbours } = runText(floodOf(site)).protocols.p.metrics;
    reach("more neighbours than room", site.medium === "point-to-point" && siteNeighbours > site.queue + 1);
    reach("a shared medium", site.medium === "broadcast");
    return settledDeliveryRatio === 1;
  });
  afterEach(() => void vi.restoreAllMocks());

  it("reaches every node, at any degree", () =>
    assertProperty(["more neighbours than room", "a shared medium"], law, { numRuns: 40 }));

  it("does not if a node's links share their room", async () => {
    vi.spyOn(QueuedLinks.prototype, "roomOf").mockImplementation((node) => node);
    const details = await checkProperty(law, { numRuns: 40, endOnFailure: true });
    expect(details).toMatchObject({ failed: true, errorInstance: { message: "Property failed by returning false" } });
  });
});
