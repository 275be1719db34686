/** The `topology` section: graph kinds and link models. */

import {
  choice,
  describe,
  integer,
  quantity,
  setting,
  type VariantCatalogue,
  variant,
} from "../../models/base/parameters.ts";
import { addonKinds } from "../addons/assembled.ts";
import { withSharedSettings } from "./catalogues.ts";

const LATENCY_SOURCE =
  "own definition: the longest IEEE 802.15.4 frame (133 bytes at 250 kbit/s take 4.26 ms) and its turnarounds, rounded up";
const HEADER_SOURCE =
  "IEEE 802.15.4-2020: synchronisation and PHY header 6 B, MAC header with short addresses in one PAN 9 B, FCS 2 B";

const latency = setting({
  type: "one-of",
  doc: "Delay from the end of a transmission to its arrival: fixed, or uniform in [shortest, longest] per frame and link.",
  options: [
    quantity("time", { doc: "The same for every frame.", minimum: 0 }),
    {
      type: "interval",
      doc: "Shortest and longest delay.",
      of: quantity("time", { doc: "A delay.", minimum: 0 }),
    },
  ],
  default: "5 ms",
  source: LATENCY_SOURCE,
});

const header = quantity("size", { doc: "Link-layer overhead per frame.", default: "17 B", source: HEADER_SOURCE });

/** Describes the link kinds. */
export function describeLink<L extends VariantCatalogue>(losses: L) {
  return {
    ideal: {
      summary: "Loses nothing; a transmission takes no time and no transmit energy.",
      parameters: describe({ latency, header }),
    },
    lossy: {
      summary: "Finite bit rate, frame loss, and retransmission of lost unicast frames.",
      parameters: describe({
        latency,
        loss: {
          type: "one-of",
          doc: "Which frames are lost; a bare fraction loses each frame with that probability.",
          options: [
            quantity("fraction", { doc: "Probability of loss per frame." }),
            variant(losses, { doc: "A loss model." }),
          ],
          default: "none",
          source: "own choice: no loss unless the scenario sets one",
        },
        bitRate: {
          type: "one-of",
          doc: "Link bit rate; `unlimited`: it takes no time and no transmit energy.",
          options: [
            quantity("data-rate", { doc: "Bits per second.", exclusiveMinimum: 0 }),
            choice(["unlimited"], { doc: "No time at all." }),
          ],
          default: "250 kbit/s",
          source: "IEEE 802.15.4-2020, O-QPSK PHY at 2.4 GHz",
        },
        header,
        retries: integer({
          doc: "Retransmissions of a unicast frame before it is dropped.",
          default: 3,
          minimum: 0,
          maximum: 255,
          source: "IEEE 802.15.4-2020, macMaxFrameRetries",
        }),
        queue: integer({
          doc: "Frames that a node can queue for each link, or in all with `medium: broadcast`; more are dropped.",
          default: 8,
          minimum: 1,
          maximum: 65_536,
          source: "Contiki, QUEUEBUF_NUM = 8",
        }),
      }),
    },
    ...addonKinds("links"),
  } as const;
}

/** Describes the settings shared by all topologies. */
export function describeTopologyShared<L extends VariantCatalogue>(losses: L) {
  return describe({
    medium: choice(["point-to-point", "broadcast"], {
      doc: "Whether a node sends to one neighbour at a time, or one transmission reaches all of them. With a radio it always reaches all.",
      default: "point-to-point",
      source: "own definition: edges of a graph are links",
    }),
    gateway: choice(["centre", "first"], {
      doc: "Which vertex is the gateway: the graph centre (minimum eccentricity), or the first.",
      default: "centre",
      source: "own definition: where one would install it",
    }),
    link: variant(describeLink(losses), {
      doc: "Link model. With a radio only the loss of a lossy link applies.",
      default: "ideal",
    }),
  });
}

/** Describes `topology` for the given catalogues. */
export function describeTopology<T extends VariantCatalogue, L extends VariantCatalogue>(topologies: T, losses: L) {
  return setting({
    type: "variant",
    doc: "The links, as a graph (instead of positions). With a radio, the edges determine which nodes are in range.",
    catalogue: withSharedSettings(topologies, describeTopologyShared(losses)),
    optional: true,
  });
}
