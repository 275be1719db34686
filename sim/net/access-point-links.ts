/** The links of a star, where gateways are access points and stations do not forward. */
import type { Reachability } from "./reachability.ts";
import type { RoutingRole } from "./routes.ts";

/**
 * Keeps only the links between stations and access points. A station with none in range gets a nominal link to one, so that its packets
 * reach its radio, which then searches in vain.
 * @param hasNominalLinks false if such a station gets no link
 */
export function accessPointLinks(
  nodes: readonly RoutingRole[],
  { graph, meanLoss }: Reachability,
  hasNominalLinks: boolean,
): Reachability {
  const accessPoints = [...nodes.keys()].filter((node) => nodes[node].isGateway);
  const neighbours = graph.neighbours.map((all, node) =>
    all.filter((other) => nodes[other].isGateway !== nodes[node].isGateway),
  );
  const beyond = new Set<number>();
  for (const [node, { isGateway }] of nodes.entries()) {
    if (isGateway || neighbours[node].length > 0 || accessPoints.length === 0 || !hasNominalLinks) continue;
    const accessPoint = accessPoints[node % accessPoints.length];
    beyond.add(node);
    neighbours[node].push(accessPoint);
    neighbours[accessPoint].push(node);
  }
  const loss = (from: number, to: number) => (beyond.has(from) || beyond.has(to) ? 0 : meanLoss(from, to));
  return { graph: { order: graph.order, neighbours }, meanLoss: Object.assign(loss, { strength: meanLoss.strength }) };
}
