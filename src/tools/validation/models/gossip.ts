/** Coverage of gossip in which each node forwards a message to a few random peers. */
import type { PublishedModel } from "../published.ts";
import { watched } from "../simulated.ts";

/** Number of nodes in the complete graph, including the gateway. */
const NODES = 300;

/** One message from each node but the gateway. */
const SCENARIO = `
title: Gossip to a few others of all
seed: validation
duration: 12 s
nodes: { count: ${NODES - 1}, gateways: 1, bootSpread: 0 s, clockDrift: 0 ppm }
topology: { kind: random-regular, degree: ${NODES - 1}, link: { kind: ideal, latency: 1 ms } }
sensor: { kind: vibration, every: 10 s }
audience: all
protocols:
  gossip: { kind: send-all, route: flood, ttl: 255, jitter: 0 s, forward: { kind: fanout, peers: 2 } }
`;

/** How many nodes each message reached, its origin included. */
function reached(peers: number): readonly number[] {
  const nodes = new Map<string, number>();
  watched(SCENARIO, [`protocols.gossip.forward.peers=${peers}`], {
    delivered: (_node, origin, timestampMs) => {
      const message = `${origin}/${timestampMs}`;
      nodes.set(message, (nodes.get(message) ?? 1) + 1);
    },
  });
  return [...nodes.values()];
}

const THEORY = "A.-M. Kermarrec, L. Massoulié, A. Ganesh, Probabilistic reliable dissemination, IEEE TPDS 14(3), 2003";

/** The share of messages that reach all nodes; theory gives e^(−n e^(−f)). */
const atomic = (peers: number, published: string) => ({
  row: `messages that reach all, ${peers} peers`,
  published,
  unit: "",
  source: `${THEORY}: e^(−n e^(−f)), n = ${NODES}`,
  kind: "exact" as const,
  // Three standard errors of a proportion at this sample size.
  within: 3 * Math.sqrt((Number(published) * (1 - Number(published))) / NODES),
  ours: () => {
    const messages = reached(peers);
    return messages.filter((nodes) => nodes === NODES).length / messages.length;
  },
});

export const gossip: PublishedModel = {
  name: "gossip",
  title: "Gossip: how far messages get",
  about: `Whoever hears a message first passes it on to so many others of ${NODES}, drawn at random, and forgets it. Theory is for infinitely many nodes.`,
  rows: [atomic(6, "0.475")],
};
