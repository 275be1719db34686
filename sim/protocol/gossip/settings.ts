/** Settings of gossip and of the route, with their checks and notes. */

import type { InactiveRules } from "../../../models/base/inactive-rule.ts";
import {
  choice,
  describe,
  flag,
  integer,
  quantity,
  real,
  type Value,
  type Values,
  variant,
} from "../../../models/base/parameters.ts";
import type { Protocol, ProtocolNeeds } from "../../host.ts";
import {
  type FloodTarget,
  type Heartbeat,
  type ProtocolContext,
  ProtocolSettingError,
} from "../framework/protocol-model.ts";
import type { MessageRoute, ProtocolSite, RouteSite } from "../framework/protocol-profile.ts";
import type { ProtocolTraits } from "../framework/protocol-traits.ts";
import { defaultHeartbeatUs } from "../semantic-filter/report-rate-limit.ts";
import { isControl } from "./plumtree.ts";
import type { Message, MessageCodec } from "./relay.ts";
import { TREE_HOPS_MAX } from "./tree-route.ts";

const BACKOFFS = { values: [0.03, 0.1, 0.3, 1, 3, 10], times: "latency" } as const;

/** Forwarding strategies by scenario name. A new one needs an entry here and a case in `createRelay` (`gossip.ts`). */
const forwardCatalogue = {
  flood: { summary: "Flooding: every node rebroadcasts every message once.", parameters: describe({}) },
  probabilistic: {
    summary: "Every node forwards with a probability.",
    parameters: describe({
      probability: real({
        tuning: { values: [0.1, 0.15, 0.22, 0.3, 0.45, 0.6, 0.8], start: 0.3, site: { floods: true } },
        doc: "Probability that a received message is forwarded; a node's own messages are always sent.",
        minimum: 0,
        maximum: 1,
        default: 0.6,
        source: "Z. Haas, J. Halpern, L. Li, Gossip-based ad hoc routing, INFOCOM 2002: 0.6 to 0.8 reach nearly all",
      }),
    }),
  },
  counter: {
    summary: "A node waits, and cancels forwarding if it hears enough copies before its own is on the air.",
    parameters: describe({
      threshold: integer({
        // Over many hops, a threshold of 2 loses messages, and the search would make up for that with a finer filter.
        tuning: {
          values: [2, 3, 4],
          start: 2,
          site: { floods: true, deep: false },
          otherwise: { values: [2, 3, 4], start: 3, site: { floods: true } },
        },
        doc: "Copies heard, the first included, at which a node cancels forwarding.",
        minimum: 2,
        default: 3,
        source: "S.-Y. Ni et al., The broadcast storm problem in a mobile ad hoc network, MobiCom 1999: 3 or 4",
      }),
      backoff: {
        type: "one-of",
        // Where most nodes reach the subscribers directly, a long back-off delays few messages and saves most copies.
        tuning: {
          ...BACKOFFS,
          start: 3,
          site: { floods: true, deep: false },
          otherwise: { ...BACKOFFS, start: 0.03, site: { floods: true } },
        },
        doc: "Maximum random back-off before a node decides; replaces the jitter.",
        options: [
          quantity("time", { doc: "A fixed back-off.", exclusiveMinimum: 0 }),
          choice(["auto"], {
            doc: "Eight check intervals of a duty-cycled radio, or broadcast cells of TSCH, and at least 100 ms.",
          }),
        ],
        default: "auto",
        source:
          "own choice: a duty-cycled node hears about one copy per check, and 100 ms hold some 20 of the longest IEEE 802.15.4 frames",
      },
      gatewayEcho: flag({
        tuning: { values: [false, true], start: true, site: { floods: true, sinkSubscribes: true } },
        doc: "Whether a gateway repeats a message at once, and every node that hears that copy withholds its own. Only gateways may subscribe, and any one of them ends the flood, even if it cannot read the message.",
        default: false,
        source: "own rule, which neither the published scheme nor Resonance has",
      }),
    }),
  },
  fanout: {
    summary: "Every node forwards to a few neighbours, drawn anew for each message. Over links only.",
    parameters: describe({
      peers: integer({
        tuning: { values: [2, 3, 4, 6], site: { floods: true } },
        doc: "Neighbours that a message is sent to, other than the one it came from.",
        minimum: 1,
        default: 4,
        source: "J. Leitao et al., HyParView, DSN 2007: a fan-out of 4",
      }),
    }),
  },
  plumtree: {
    summary:
      "Messages are pushed along a self-repairing spanning tree; other links carry IHAVE announcements. Over links only.",
    parameters: describe({
      graftAfter: quantity("time", {
        doc: "Timeout from the first IHAVE until a missing message is requested with GRAFT.",
        exclusiveMinimum: 0,
        default: "500 ms",
        source: "own choice: some 20 hops with the default jitter and short links",
      }),
      graftRetry: quantity("time", {
        doc: "Timeout before a GRAFT is sent to the next announcer.",
        exclusiveMinimum: 0,
        default: "100 ms",
        source: "own choice: a few round trips",
      }),
      keep: integer({
        doc: "Recent messages cached to answer GRAFT requests.",
        minimum: 1,
        maximum: 4096,
        default: 64,
        source: "own choice: far above the messages that travel at one time",
      }),
    }),
  },
} as const;

/** Our choice, which the setting `backoff` explains. */
const AUTO_BACKOFF = { intervals: 8, leastUs: 100_000 } as const;

/**
 * Resolves the counter's back-off, µs.
 * @param intervalUs the time between a node's chances to hear a broadcast; 0 if it always listens
 */
export function resolveBackoffUs(backoff: number | "auto", intervalUs = 0): number {
  return backoff === "auto" ? Math.max(AUTO_BACKOFF.leastUs, AUTO_BACKOFF.intervals * intervalUs) : backoff;
}

/** Strategies that unicast, and so save nothing on a shared medium. */
const UNICAST_STRATEGIES: readonly string[] = ["fanout", "plumtree"];

/** Source: nick-yudin/resonance-protocol, reference_impl/python/basic/gossip.py (TTL_LIMIT). */
const PUBLISHED_TTL = 3;
const TTL_MAX = 255;

export const floodParameters = describe({
  ttl: {
    type: "one-of",
    tuning: { values: "hop-limits", site: { floods: true } },
    doc: "Hop limit for gossip; tree routing uses 64 instead. Left out: failover if a fault cuts off one of several gateways, else auto. It must be written if nodes move.",
    options: [
      integer({ doc: `This many hops. The published value is ${PUBLISHED_TTL}.`, minimum: 1, maximum: TTL_MAX }),
      choice(["auto", "failover"], {
        doc: "auto: the most hops that a message needs to reach its subscribers, plus one. failover: the same to its second-nearest gateway.",
      }),
    ],
    default: "auto",
    source: "own choice: the spare hop allows a detour",
  },
  forward: variant(forwardCatalogue, {
    tuning: {
      values: ["flood", "probabilistic", "counter"],
      start: "counter",
      unordered: true,
      site: { floods: true, sharedMedium: true },
      otherwise: { values: ["flood", "probabilistic", "fanout", "plumtree"], unordered: true, site: { floods: true } },
    },
    doc: "Gossip forwarding strategy; no effect with tree routing.",
    default: "flood",
  }),
  jitter: quantity("time", {
    doc: "Maximum random forwarding delay in gossip.",
    minimum: 0,
    default: "20 ms",
    source: "own choice: a few airtimes of the longest IEEE 802.15.4 frame (4.3 ms)",
  }),
  repeatAlarms: {
    type: "one-of",
    tuning: { values: ["off", "10 s"], start: "10 s", site: { floods: true, limitsAlarms: true } },
    doc: "Whether a node that floods sends the start and the end of an alarm once more after this long, since nothing acknowledges a flood. A newer message takes the repeat's place.",
    options: [
      choice(["off"], { doc: "No repeat." }),
      quantity("time", { doc: "The delay of the repeat.", exclusiveMinimum: 0 }),
    ],
    default: "off",
    source: "SEP Level 1 repeats nothing. The ladder's 10 s is our choice: the first flood has ended by then",
  },
  seenCache: integer({
    doc: "Size of the duplicate-detection cache (LRU), in messages.",
    minimum: 1,
    default: 4096,
    source: "own choice: far above the messages that travel at one time",
  }),
  heartbeat: {
    type: "one-of",
    doc: "Whether a node sends its current reading as a heartbeat after this long without a message. Left out: after reporting.silence.",
    options: [
      choice(["off"], { doc: "No heartbeat." }),
      quantity("time", { doc: "The heartbeat interval.", exclusiveMinimum: 0 }),
    ],
    optional: true,
  },
});

type Settings = Values<typeof floodParameters>;

/** Settings that configure a relay. */
export type FloodSettings = Omit<Settings, "heartbeat" | "repeatAlarms" | "ttl"> & { readonly ttl: number };

/** A flood's hop limit. A tree, and a node on real sockets, have no site to derive it from, and keep the published one. */
export function hopLimitOf({ ttl, route }: HopSettings, context: ProtocolContext, to?: FloodTarget): number {
  if (typeof ttl === "number") return ttl;
  if (context.floodHops === undefined || resolveRoute(route, context) === "tree") return PUBLISHED_TTL;
  return Math.min(TTL_MAX, context.floodHops(ttl === "failover", to) + 1);
}

export type HopSettings = Pick<Settings, "ttl"> & { readonly route: RouteSetting };

/** Idle time after which a node sends a heartbeat, µs; `undefined` for never. */
export function heartbeatUs({ heartbeat }: Pick<Settings, "heartbeat">, context: ProtocolContext): number | undefined {
  if (heartbeat === undefined) return defaultHeartbeatUs(context);
  return heartbeat === "off" ? undefined : heartbeat;
}

/** Delay after which an alarm's start or end is sent again, µs; `undefined` for never. The repeat is an early heartbeat. */
export function repeatAlarmsUs(
  settings: Pick<Settings, "heartbeat" | "repeatAlarms"> & { readonly route: RouteSetting },
  context: ProtocolContext,
): number | undefined {
  if (settings.repeatAlarms === "off" || resolveRoute(settings.route, context) === "tree") return undefined;
  return Math.min(settings.repeatAlarms, heartbeatUs(settings, context) ?? Infinity);
}

/** The heartbeat guarantee, if heartbeats are on. */
export function meshHeartbeats(settings: Pick<Settings, "heartbeat">, context: ProtocolContext): Heartbeat[] {
  const everyUs = heartbeatUs(settings, context);
  return everyUs === undefined ? [] : [{ everyUs, carriedBy: "messages" }];
}

/**
 * Checks that the forwarding strategy suits the medium and the subscribers.
 * @throws ProtocolSettingError for a unicast strategy on a shared medium, or an echo that would withhold messages from other subscribers
 */
export function checkForward(
  route: "flood" | "tree",
  { forward }: Pick<Settings, "forward">,
  { sharedMedium, audience, addressed, gateways }: ProtocolContext,
): void {
  if (route === "tree") return;
  const isOnlyForNodes = addressed?.isOnlyTraffic === true && addressed.receivers.size > 0;
  if (forward.kind === "counter" && forward.gatewayEcho && (audience !== "sink" || isOnlyForNodes || gateways === 0))
    throw new ProtocolSettingError(
      "a gateway's echo ends the flood, so it suits only messages that are for gateways alone",
      ["forward", "gatewayEcho"],
      isOnlyForNodes ? "leave it out" : "leave it out, or write audience: sink",
    );
  if (sharedMedium !== true || !UNICAST_STRATEGIES.includes(forward.kind)) return;
  throw new ProtocolSettingError(
    `${forward.kind} sends to individual neighbours, but does not discover them, so on a radio it would know them at no cost`,
    ["forward", "kind"],
    "write forward: counter or forward: probabilistic, or use a topology of point-to-point links; for gossip by unicast on a radio, start from scenarios/own/unicast-gossip.yaml",
  );
}

/** Provides {@link Protocol.isRouting} if relays send control frames; else {@link Protocol.identityIn}, unless they need to hear duplicates. */
export function frameReaders(
  { decode }: Pick<MessageCodec<Message>, "decode">,
  route: "flood" | "tree",
  { forward }: Pick<Settings, "forward">,
): Pick<Protocol, "identityIn" | "isRouting"> {
  if (route === "flood" && forward.kind === "plumtree") return { isRouting: isControl };
  if (route === "flood" && forward.kind === "counter") return {};
  return { identityIn: (frame) => decode(frame)?.identity };
}

// The `route` setting: a tree to the gateway, or flooding.

export type Route = "flood" | "tree";

export const ROUTE_PARAMETER = choice(["tree", "flood"], {
  doc: "tree: hop by hop to the gateway, or to a message's destinations (traffic.to); flood: gossip to all nodes. Default: tree if the gateway is the only subscriber.",
  optional: true,
});

type RouteSetting = Value<typeof ROUTE_PARAMETER>;

/** The route where none is written: a tree if the gateway is the only subscriber. */
export function defaultRoute(site: Pick<RouteSite, "audience" | "gateways" | "hasDestinations">): Route {
  return site.audience === "sink" && !(site.hasDestinations && site.gateways === 0) ? "tree" : "flood";
}

/** The `route` of the protocols with this setting. On a tree, messages with destinations are IP datagrams. */
export function relayedRoute({ route }: { readonly route?: RouteSetting }, site: RouteSite): MessageRoute {
  if ((route ?? defaultRoute(site)) === "flood") return "flood";
  return site.hasDestinations ? "ip" : "tree";
}

/** The rules of {@link floodParameters}. */
export function inactiveFloodSettings(
  settings: Settings & { readonly route?: RouteSetting },
  site: ProtocolSite,
): InactiveRules<Settings> {
  return [
    [
      relayedRoute(settings, site) !== "flood",
      ["ttl", "forward", "jitter"],
      `a tree route forwards at once, over up to ${TREE_HOPS_MAX} hops; to flood messages, write route: flood`,
    ],
    [
      relayedRoute(settings, site) !== "flood",
      ["repeatAlarms"],
      "on a route, the radio repeats what is not acknowledged; to flood messages, write route: flood",
    ],
    [!site.hasAlarms, ["repeatAlarms"], "the nodes know of no alarm; name one in audience.alarm"],
    [settings.forward.kind === "counter", ["jitter"], "forward.backoff replaces it"],
  ];
}

/**
 * Resolves the route.
 * @throws ProtocolSettingError for a tree with other subscribers or no gateway
 */
export function resolveRoute(route: RouteSetting, context: ProtocolContext): Route {
  const { audience, addressed, gateways = 1 } = context;
  const chosen =
    route ??
    defaultRoute({
      audience: audience === "sink" ? "sink" : "some",
      gateways,
      hasDestinations: addressed !== undefined,
    });
  if (chosen === "tree" && context.audience !== "sink") {
    throw new ProtocolSettingError(
      "a tree reaches only the gateway",
      ["route"],
      "write route: flood, or audience: sink",
    );
  }
  if (chosen === "tree" && context.gateways === 0) {
    throw new ProtocolSettingError(
      "there is no gateway to root the tree at",
      ["route"],
      "write route: flood, or nodes: { gateways: 1 }",
    );
  }
  return chosen;
}

/**
 * Describes the route, and why it was chosen if it is the default.
 * @param what plural noun for the messages
 */
export function routeNote(what: string, settings: HopSettings, context: ProtocolContext): string {
  const { route } = settings;
  const isTree = resolveRoute(route, context) === "tree";
  const routeText = isTree ? "go hop by hop to the gateway" : `are flooded over ${hopLimitOf(settings, context)} hops`;
  if (route !== undefined) return `${what} ${routeText}.`;
  return `${what} ${routeText}, since ${isTree ? "it is the only subscriber" : "nodes besides the gateway subscribe"} (route).`;
}

/** What a route needs of the network. */
export function routeNeeds(route: Route): ProtocolNeeds {
  return route === "tree" ? { routes: true } : { broadcast: true };
}

/** The hop limit and forwarding strategy of floods; a tree has neither setting. */
export function routeTraits(
  { route, ttl, forward, jitter }: HopSettings & Pick<Settings, "forward" | "jitter">,
  context: ProtocolContext,
): ProtocolTraits {
  if (resolveRoute(route, context) === "tree") return {};
  const delay = forward.kind === "counter" ? forward.backoff : jitter;
  return {
    hopLimit: { hops: hopLimitOf({ route, ttl }, context), setting: "ttl" },
    ...(context.addressed && { addressedHops: hopLimitOf({ route, ttl }, context, "destinations") }),
    gossip: { strategy: forward.kind, delay },
  };
}
