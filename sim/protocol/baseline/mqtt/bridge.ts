/**
 * Joins the brokers of several gateways over the backhaul, for MQTT and MQTT-SN. A broker sends its own clients' messages to all others,
 * which never forward them, so none loops or arrives twice. Nothing is queued for a broker that is down.
 */
import type { Host, PlainData } from "../../../host.ts";
import type { ProtocolContext } from "../../framework/protocol-model.ts";
import type { Message } from "./packet.ts";
import { subscriberFilters } from "./subscribers.ts";
import { SubscriptionSet, type TopicTemplate } from "./topic.ts";

/** What a broker that starts has missed: another broker's connected clients and retained messages. */
export interface BrokerSummary {
  readonly clientIds: readonly string[];
  readonly retained: readonly Message[];
}

export type BridgeEvent =
  | { readonly kind: "published"; readonly message: Message }
  | { readonly kind: "connected"; readonly clientId: string }
  | { readonly kind: "started"; readonly gateway: string }
  | ({ readonly kind: "summary"; readonly to: string } & BrokerSummary);

/** One gateway's end of the bridge. */
export interface Bridge {
  readonly gateway: string;
  send(event: BridgeEvent): void;
  /** Whether the gateway's own application subscribes to a topic. */
  isSubscribed(topic: string): boolean;
}

/** The filters of all sessions. With `audience.hops`, one look-up in them rejects most bridged messages. */
export function mergeFilters(sessions: Iterable<{ readonly subscriptions: SubscriptionSet }>): SubscriptionSet {
  return new SubscriptionSet([...sessions].flatMap(({ subscriptions }) => subscriptions.snapshot()));
}

export type BridgeFactory = (host: Host) => Bridge;

/** Returns `undefined` if no bridge is needed: there is one gateway, or all messages go to the sink, which all gateways feed. */
export function planBridge(
  templates: readonly TopicTemplate[],
  context: ProtocolContext,
  isSubscriber: (node: string) => boolean,
): BridgeFactory | undefined {
  if ((context.gateways ?? 1) === 1 || (context.audience === "sink" && !context.addressed?.receivers.size))
    return undefined;
  return (host) => {
    const filters = isSubscriber(host.name) ? subscriberFilters(templates, context, host.name) : [];
    const subscriptions = new SubscriptionSet(filters.map((filter) => ({ filter, qos: 0 })));
    return {
      gateway: host.name,
      send: (event) => host.sendBackhaul?.(event as unknown as PlainData),
      isSubscribed: (topic) => subscriptions.qosFor(topic) !== undefined,
    };
  };
}
