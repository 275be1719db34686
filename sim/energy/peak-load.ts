/** Gives each node the charge that its cell yields at the node's peak current. That is set once, so batteries stay linear. */
import { selectProcessor } from "../../models/accelerator/processor.ts";
import { sumBy } from "../../models/base/sums.ts";
import type { Protocol } from "../host.ts";
import { sampleWorkOn, workAt } from "../node/processor.ts";
import { nodePowerDbm } from "../radio/medium-factory.ts";
import type { WorldSpec } from "../world-spec.ts";
import { nodeCurrents, transmitCurrentA } from "./ledger.ts";

/** A board's highest current with its radio on. Full power counts, since ADR and power control start there and can return to it. */
export function radioPeakA({ nodes, medium }: WorldSpec, node: number): number {
  const currents = nodeCurrents(nodes[node].board, medium.kind);
  return Math.max(currents.receiveA, transmitCurrentA(currents, nodePowerDbm(medium, node)));
}

/**
 * Returns each node's peak current: its steady loads, and the largest of booting, sensing, computing and the radio. Firmware for a weak
 * cell does these in turn.
 * @param spec as adapted to the protocol
 */
export function peakCurrents(spec: WorldSpec, protocol: Protocol): (node: number) => number {
  const work = sampleWorkOn(spec.nodes, protocol);
  return (node) => {
    const nodeSpec = spec.nodes[node];
    const { board, accelerator, boot, sensor, parts = [] } = nodeSpec;
    const steadyA = parts.reduce((sum, part) => sum + part.steadyA, accelerator?.sleepA ?? 0);
    const sensorsA = sumBy(parts, ({ sample }) => sample?.currentA ?? 0);
    const { activeA } = selectProcessor(workAt(work, node), nodeSpec);
    const sampleA = sensor === undefined ? 0 : Math.max(boot?.currentA ?? 0, sensorsA, activeA);
    return steadyA + Math.max(radioPeakA(spec, node), board.cpuA, board.sleepA + sampleA);
  };
}

/** Replaces each cell that sags with the same cell at its node's peak current. */
export function withPeakLoads(spec: WorldSpec, protocol: Protocol): WorldSpec {
  if (!spec.nodes.some(({ battery }) => battery?.atPeak)) return spec;
  const peakA = peakCurrents(spec, protocol);
  const nodes = spec.nodes.map((nodeSpec, node) =>
    nodeSpec.battery?.atPeak ? { ...nodeSpec, battery: nodeSpec.battery.atPeak(peakA(node)) } : nodeSpec,
  );
  return { ...spec, nodes };
}
