/** The kinds of `traffic`, with the senders and destinations that all share. */

import { describe } from "../../models/base/parameters.ts";
import { trafficGenerators } from "../../models/sensor/traffic.ts";
import { withSharedSettings } from "./catalogues.ts";
import { NODE_SELECTORS, selectorOptions } from "./describe-selectors.ts";

export const trafficKinds = withSharedSettings(
  trafficGenerators,
  describe({
    from: {
      type: "one-of",
      doc: "The senders, selected like a fault's who; they send this instead of readings. Left out: all sensing nodes, or in a group its members.",
      options: selectorOptions(NODE_SELECTORS),
      optional: true,
    },
    to: {
      type: "one-of",
      doc: "The destinations of each message, selected like a fault's who; random: one other sensing node, drawn for each message. All gateways count as one. Left out: the subscribers (audience).",
      options: selectorOptions([...NODE_SELECTORS, "random"]),
      optional: true,
    },
  }),
);

interface MessageSource {
  readonly sensor?: { readonly kind: string } | undefined;
  readonly traffic?: { readonly to?: unknown } | undefined;
}

export type MessageSources = MessageSource & {
  readonly nodes: { readonly groups?: readonly MessageSource[] | undefined };
};

/** Classifies the sources of a scenario and of its groups. */
export function surveySources(settings: MessageSources) {
  const sources = [settings, ...(settings.nodes.groups ?? [])];
  const hasSensors = sources.some(({ sensor }) => sensor !== undefined && sensor.kind !== "none");
  const destinations = sources.flatMap(({ traffic }) => (traffic === undefined ? [] : [traffic.to]));
  return {
    hasSensors,
    hasOnlyTraffic: !hasSensors && destinations.length > 0,
    hasDestinations: destinations.some((to) => to !== undefined),
    hasCommands: hasSensors && destinations.some((to) => to !== undefined),
    /** Whether all messages have destinations, so that the subscribers play no part. */
    hasOnlyDestinations: !hasSensors && destinations.length > 0 && !destinations.includes(undefined),
    hasDownlinks: destinations.some((to) => to !== undefined && to !== "gateways"),
  };
}
