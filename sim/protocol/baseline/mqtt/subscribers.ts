/** Subscriber selection and gateway checks for MQTT and MQTT-SN. */
import { type ProtocolContext, ProtocolSettingError } from "../../framework/protocol-model.ts";
import type { TopicTemplate } from "./topic.ts";

/** A subscriber's filters: one wildcard per template, or with `audience.hops` the topic of each origin, so that nothing else is sent. */
export function subscriberFilters(
  templates: readonly TopicTemplate[],
  { subscribedOrigins }: ProtocolContext,
  node: string,
): string[] {
  const origins = subscribedOrigins?.(node);
  return templates.flatMap((topic) => origins?.map((origin) => topic.topicFor(origin)) ?? [topic.filter]);
}

/**
 * Returns a test for whether a node subscribes.
 * @param name the protocol's name, for error messages
 * @throws ProtocolSettingError if there is no gateway, or the subscribers are unknown
 */
export function subscriberPredicate(name: string, context: ProtocolContext): (node: string) => boolean {
  const { gateways, audience, isAudienceMember } = context;
  if (gateways === 0) {
    throw new ProtocolSettingError(
      `${name} needs a gateway with a broker, and there is none`,
      [],
      "write nodes: { gateways: 1 }",
    );
  }
  if (audience === "sink") return () => false;
  if (audience === "all") return () => true;
  if (isAudienceMember !== undefined) return isAudienceMember;
  throw new ProtocolSettingError(`${name} needs the list of subscribing nodes.`, [], "use audience: sink or all");
}
