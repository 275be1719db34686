/** The throughput of a module whose frames may be shorter than `traffic.size`, which is 80 B. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { World } from "../../../sim/world.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { Invariants } from "../../../src/run/invariants/invariants.ts";
import { build } from "../../../src/run/setup/build.ts";
import { projects } from "../../platform/node/user-modules/project.ts";
import { codesOf } from "../../support/diagnostics.ts";

const project = projects();

const relayWith = (frameBytes: number) => `import { defineProtocol } from "resonance-sim/protocol";
export default defineProtocol({ summary: "Relays.", node: (host) => ({
  onSample(block, index) {
    const ordinal = block.firstOrdinal + index;
    host.published(ordinal, ordinal);
    host.send(host.nextHopToGateway(), new TextEncoder().encode(JSON.stringify([host.name, ordinal]).padEnd(${frameBytes})), 0);
  },
  onFrame(frame) {
    if (host.isGateway) host.deliver(...JSON.parse(new TextDecoder().decode(frame)), 0, 1);
    else host.send(host.nextHopToGateway(), frame, 0);
  },
}) });`;

const LINE = `title: a line
duration: 60 s
warmup: 40 s
nodes: { count: 4, bootSpread: 0 s, groups: [{ name: all, who: [node-1, node-2, node-3, node-4] }] }
topology: line
traffic: { kind: periodic, every: 1 s, size: 80 B }
protocols: { mine: { from: ./relay.ts } }`;

const scenarioWith = (frameBytes: number, set: string[] = []) =>
  loadScenario(join(project({ "relay.ts": relayWith(frameBytes), "s.yaml": LINE }), "s.yaml"), { set });

it.each([
  { topology: "complete", frameBytes: 20, share: 0.25 },
  { topology: "line", frameBytes: 20, share: 0.25 },
  { topology: "line", frameBytes: 80, share: 1 },
  { topology: "line", frameBytes: 90, share: 1 },
])("credits $share of the load for $frameBytes B in the topology $topology", ({ topology, frameBytes, share }) => {
  const { result } = run(scenarioWith(frameBytes, [`topology=${topology}`]), { isChecked: true });
  const { metrics, violations } = result.protocols.mine;
  expect(violations).toEqual([]);
  expect(metrics.throughputBps / metrics.offeredLoadBps).toBeCloseTo(share, 2);
  expect(metrics.groups.all.throughputBps).toBe(metrics.throughputBps);
  expect(codesOf(result.diagnostics).includes("short-payload")).toBe(share < 1);
});

it("violates the invariant if short frames get the full credit", () => {
  const violatedBy = (frameBytes: number) => {
    const { world: spec, protocols } = build(scenarioWith(frameBytes).scenario, () => "");
    const invariants = new Invariants(spec, protocols[0].protocol);
    const world = new World(spec, protocols[0].protocol, invariants.observers);
    invariants.begin(world);
    invariants.atMidpoint(world);
    world.run();
    const uncapped = spec.nodes.map(() => 20);
    return invariants.end(world, uncapped).violations.map(({ invariant }) => invariant);
  };
  expect(violatedBy(80)).toEqual([]);
  expect(violatedBy(20)).toEqual(["throughput"]);
});
