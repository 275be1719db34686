/** Creates the medium for abstract links, whose receivers are always on. */

import { PACKET_BYTES, PACKET_HEADER_BYTES } from "./ethernet-overhead.ts";
import { InstantLinks } from "./instant-links.ts";
import type { LinkMediumSpec, SwitchedSpec } from "./link-spec.ts";
import type { LinkLayerParts, Medium } from "./medium.ts";
import { QueuedLinks } from "./queued-links.ts";
import { SwitchedLinks } from "./switched-links.ts";

export function linkMedium(spec: LinkMediumSpec): Medium {
  const { switched } = spec;
  const { neighbours } = spec.graph;
  const takesTime = spec.bitRate !== Number.POSITIVE_INFINITY;
  const isInstant = !takesTime && spec.retries === 0 && switched === undefined;
  return {
    isShared: spec.shared,
    takesTime,
    isInstant,
    ...(switched !== undefined && { sendsForFree: true }),
    payloadBytes: Number.POSITIVE_INFINITY,
    queueFrames: spec.queueFrames,
    reachability: () => ({ graph: spec.graph, meanLoss: (from, to) => meanLoss(spec, from, to) }),
    receiverCount: (node) => neighbours[node].length,
    eachReceiver: (node, visit) => {
      for (const receiver of neighbours[node]) visit(receiver, 0);
    },
    receivedDbm: () => Number.NaN,
    isAlwaysOn: () => true,
    wakeC: () => 0,
    checksA: () => 0,
    assumptions: () => (switched === undefined ? linkAssumptions(spec) : switchedAssumptions(spec, switched)),
    carrier: (parts: LinkLayerParts) => {
      if (switched !== undefined) return new SwitchedLinks(spec, switched, parts);
      return isInstant ? new InstantLinks(spec, parts) : new QueuedLinks(spec, parts);
    },
  };
}

function linkAssumptions({ shared, bitRate, headerBytes, retries }: LinkMediumSpec): string[] {
  return [
    "Receivers are always on, so energy and lifetime are also shown without idle listening.",
    "Links have no collisions and no interference; real radios do.",
    shared
      ? "One transmission reaches every neighbour."
      : "Neighbours are reached one by one: a broadcast is one frame on each link.",
    bitRate === Number.POSITIVE_INFINITY
      ? "Transmissions take no time and no transmit energy."
      : `A frame takes (payload + ${headerBytes} B) at ${bitRate / 1000} kbit/s.`,
    ...(retries > 0
      ? [`Unicast frames are acknowledged at no cost and without loss, and retried up to ${retries} times.`]
      : []),
  ];
}

function switchedAssumptions(
  { bitRate, latencyUs }: LinkMediumSpec,
  { bufferBytes, timeoutUs, sharesChannel }: SwitchedSpec,
): string[] {
  const roundTrips = [...new Set(latencyUs)].map((us) => `${(2 * us) / 1000}`).join(" to ");
  return [
    `Programs use TCP, with packets of ${PACKET_BYTES} bytes plus ${PACKET_HEADER_BYTES} of headers at ${bitRate / 1e6} Mbit/s; a round trip adds ${roundTrips} ms. Connections are open from the start.`,
    sharesChannel
      ? "All machines share one channel; each message crosses it twice."
      : bufferBytes === Number.POSITIVE_INFINITY
        ? "The switch has unlimited buffers."
        : `The switch buffers up to ${bufferBytes / 1000} kB per machine and drops the excess; TCP waits up to ${timeoutUs / 1000} ms before retransmitting the end of a message.`,
    "Machine power includes the network cards.",
  ];
}

/** Per-link and common losses are independent. */
function meanLoss({ graph, loss, linkLoss }: LinkMediumSpec, from: number, to: number): number {
  if (linkLoss === undefined) return loss.meanLoss;
  return 1 - (1 - loss.meanLoss) * (1 - linkLoss[from][graph.neighbours[from].indexOf(to)]);
}
