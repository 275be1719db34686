/** The `route` setting: a tree to the gateway, or flooding. */
import { setting, type Value } from "../../base/parameters.ts";
import { type ProtocolContext, ProtocolSettingError } from "./protocol-model.ts";

export type Route = "flood" | "tree";

export const ROUTE_PARAMETER = setting({
  type: "choice",
  doc: "Hop by hop to the gateway, or to everyone by gossip (flooding). Left out: the tree where the gateway alone listens.",
  options: ["tree", "flood"],
  optional: true,
});

type RouteSetting = Value<typeof ROUTE_PARAMETER>;

/**
 * Resolves the route; the default is a tree if the gateway is the only subscriber.
 * @throws ProtocolSettingError for a tree with other subscribers or no gateway
 */
export function resolveRoute(route: RouteSetting, context: ProtocolContext): Route {
  const chosen = route ?? (context.audience === "sink" ? "tree" : "flood");
  if (chosen === "tree" && context.audience !== "sink") {
    throw new ProtocolSettingError(
      "a tree reaches only the gateway",
      ["route"],
      "write route: flood, or audience: sink",
    );
  }
  if (chosen === "tree" && context.gateways === 0) {
    throw new ProtocolSettingError(
      "there is no gateway for a tree to lead to",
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
export function routeNote(
  what: string,
  { route, ttl }: { readonly route: RouteSetting; readonly ttl: number },
  context: ProtocolContext,
): string {
  const isTree = resolveRoute(route, context) === "tree";
  const way = isTree ? "go hop by hop to the gateway" : `are flooded over ${ttl} hops`;
  if (route !== undefined) return `${what} ${way}.`;
  return `${what} ${way}, since ${isTree ? "it alone listens" : "others than the gateway listen"} (route).`;
}

/** Warns if `forward` has no effect, or if subscribers sleep through floods. */
export function routeWarnings(
  { route, forward }: { readonly route: RouteSetting; readonly forward: { readonly kind: string } },
  context: ProtocolContext,
): string[] {
  const { sleepingMembers = 0, nodes } = context;
  if (resolveRoute(route, context) === "flood")
    return sleepingMembers === 0
      ? []
      : [
          `${sleepingMembers}${nodes === undefined ? "" : ` of ${nodes}`} nodes are to hear what others send, and sleep through floods: write \`leaves: lpl\` under radio (\`leaves: listen\` for a radio of your own), or audience: sink.`,
        ];
  if (forward.kind === "flood") return [];
  return [`forward: ${forward.kind} changes nothing along a tree. To flood messages, write route: flood.`];
}
