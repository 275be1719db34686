/** Subscriber selection and gateway checks for MQTT and MQTT-SN. */
import { type ProtocolContext, ProtocolSettingError } from "../../mesh/protocol-model.ts";

/**
 * Checks that brokers can serve all subscribers. Each gateway has its own broker, and brokers are not bridged.
 * @param name the protocol's name, for error messages
 * @throws ProtocolSettingError if subscribers would miss messages
 */
export function checkGateways(name: string, { gateways, audience }: ProtocolContext): void {
  if (gateways === 0) {
    throw new ProtocolSettingError(
      `${name} needs a gateway with a broker, and there is none`,
      [],
      "write nodes: { gateways: 1 }",
    );
  }
  if (gateways !== undefined && gateways > 1 && audience !== "sink") {
    throw new ProtocolSettingError(
      `${name} brokers of several gateways are not bridged, so subscribers would miss the others' messages`,
      [],
      "use one gateway, or audience: sink",
    );
  }
}

/**
 * Returns a test for whether a node subscribes.
 * @throws ProtocolSettingError if the subscribers are unknown
 */
export function subscriberPredicate(
  name: string,
  { audience, isAudienceMember }: ProtocolContext,
): (node: string) => boolean {
  if (audience === "sink") return () => false;
  if (audience === "all") return () => true;
  if (isAudienceMember !== undefined) return isAudienceMember;
  throw new ProtocolSettingError(`${name} needs the list of subscribing nodes.`, [], "use audience: sink or all");
}
