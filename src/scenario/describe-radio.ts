/** The `radio` and `channel` sections. */

import { pathLosses } from "../../models/channel/path-loss.ts";
import { lossCatalogue } from "../../models/link/catalogue.ts";
import { describe, setting } from "../../sim/base/parameters.ts";
import { radioCatalogue } from "../../sim/radio/catalogue.ts";

const radios = {
  link: {
    summary:
      "No radio of its own: the links of the topology carry the frames, without collisions; receivers are always on.",
    parameters: describe({
      txPower: {
        type: "quantity",
        dimension: "power",
        doc: "Output power; it decides the transmit current.",
        default: "0 dBm",
        minimum: -40,
        maximum: 30,
        source: "nRF52840 product specification: the level at which its currents are given",
      },
    }),
  },
  ...radioCatalogue,
} as const;

/** Defaults to `ieee802154` with a placement, otherwise to `link`. */
export const radioSetting = setting({
  type: "variant",
  doc: "How frames travel between nodes in range, or between neighbours in a topology.",
  catalogue: radios,
  default: "link",
});

/** Propagation and loss; requires a placement. */
export const channelSetting = setting({
  type: "group",
  doc: "The radio channel between nodes; needs a placement.",
  optional: true,
  members: {
    pathLoss: {
      type: "variant",
      doc: "How a signal fades with distance.",
      catalogue: pathLosses,
      default: "log-distance",
    },
    loss: {
      type: "variant",
      doc: "Frame loss beside noise and interference (foreign networks, machines); a bare fraction loses each frame with that probability.",
      catalogue: lossCatalogue,
      default: "none",
    },
  },
});
