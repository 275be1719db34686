/** Forwarding strategies, with the settings of each. */
import { describe } from "../../base/parameters.ts";

/** Forwarding strategies by scenario name. A new one needs an entry here and a case in {@link relayFor}. */
export const forwardCatalogue = {
  flood: { summary: "Every node forwards every message once, to everyone.", parameters: describe({}) },
  probabilistic: {
    summary: "Every node forwards with a probability.",
    parameters: describe({
      probability: {
        type: "number",
        doc: "Probability that a received message is forwarded; a node's own messages are always sent.",
        minimum: 0,
        maximum: 1,
        default: 0.6,
        source: "Z. Haas, J. Halpern, L. Li, Gossip-based ad hoc routing, INFOCOM 2002: 0.6 to 0.8 reach nearly all",
      },
    }),
  },
  counter: {
    summary: "A node waits, and cancels forwarding if it hears enough copies meanwhile.",
    parameters: describe({
      threshold: {
        type: "integer",
        doc: "Copies heard, the first included, at which a node cancels forwarding.",
        minimum: 2,
        default: 3,
        source: "S.-Y. Ni et al., The broadcast storm problem in a mobile ad hoc network, MobiCom 1999: 3 or 4",
      },
      backoff: {
        type: "quantity",
        dimension: "time",
        doc: "A node decides after a random time between 0 and this, which takes the place of the jitter.",
        exclusiveMinimum: 0,
        default: "100 ms",
        source: "own choice: room for some 20 of the longest IEEE 802.15.4 frames (4.3 ms)",
      },
    }),
  },
  fanout: {
    summary: "Every node forwards to a few neighbours, drawn anew for each message. Over links only.",
    parameters: describe({
      peers: {
        type: "integer",
        doc: "Neighbours that a message is sent to, other than the one it came from.",
        minimum: 1,
        default: 4,
        source: "J. Leitao et al., HyParView, DSN 2007: a fan-out of 4",
      },
    }),
  },
  plumtree: {
    summary:
      "Messages go along a tree that forms and heals by itself; other links carry announcements. Over links only.",
    parameters: describe({
      graftAfter: {
        type: "quantity",
        dimension: "time",
        doc: "How long a node waits for an announced message before it asks for it.",
        exclusiveMinimum: 0,
        default: "500 ms",
        source: "own choice: some 20 hops with the default jitter and short links",
      },
      graftRetry: {
        type: "quantity",
        dimension: "time",
        doc: "How long it then waits before it asks the next neighbour that announced it.",
        exclusiveMinimum: 0,
        default: "100 ms",
        source: "own choice: a few round trips",
      },
      keep: {
        type: "integer",
        doc: "Recent messages that a node keeps for neighbours that ask for them.",
        minimum: 1,
        maximum: 4096,
        default: 64,
        source: "own choice: far above the messages that travel at one time",
      },
    }),
  },
} as const;

/** Strategies that unicast, and so save nothing on a shared medium. */
export const UNICAST_STRATEGIES: readonly string[] = ["fanout", "plumtree"];
