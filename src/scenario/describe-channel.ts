/** The `channel` section: propagation, fading and loss between radios. */

import { choice, quantity, setting, variant } from "../../models/base/parameters.ts";
import { type EnvironmentName, environments, IDEAL_ENVIRONMENT } from "../../models/channel/environments.ts";
import { fadings, selectiveFading, slowFading } from "../../models/channel/fading.ts";
import { pathLosses } from "../../models/channel/path-loss.ts";
import { CORRELATION_DISTANCE_M } from "../../models/channel/spatial-shadowing.ts";
import { lossCatalogue } from "../../models/link/loss-catalogue.ts";
import { file } from "../../models/topology/file-topology.ts";

/** Own choice: more than any wall or antenna, so that a power in place of a gain is noticed. */
const MAX_GAIN_DB = 100;
/** Own choice: a twentieth of the default correlation distance. */
export const POSITION_ERROR_M = 0.5;

/** Members without a default are absent from the resolved scenario, and so from its cache key. */
export const channelSetting = setting({
  type: "group",
  doc: "The radio channel between nodes. With a topology it needs a radio, and has no pathLoss or links.",
  optional: true,
  members: {
    environment: choice([...(Object.keys(environments) as EnvironmentName[]), IDEAL_ENVIRONMENT], {
      isMain: true,
      doc: "Sets exponent, shadowing, fading and slowFading to typical values, unless they are given. With a topology, only the fading. ideal sets none of them. Asked for if nodes are placed, unless the channel has links, or the kind, exponent or shadowing of pathLoss; then left out: ideal.",
      optional: true,
    }),
    pathLoss: variant(pathLosses, { doc: "Path loss model.", default: "log-distance" }),
    fading: variant(fadings, { doc: "Fading, drawn for each frame and direction. Left out: none.", optional: true }),
    slowFading: { type: "group", doc: slowFading.summary, members: slowFading.parameters, optional: true },
    selectiveFading: {
      type: "group",
      doc: selectiveFading.summary,
      members: selectiveFading.parameters,
      optional: true,
    },
    correlationDistance: quantity("length", {
      doc: `How far a node moves until the correlation of its links' shadowing is 1/e. Left out: ${CORRELATION_DISTANCE_M} m, an assumption.`,
      minimum: 0.1,
      optional: true,
    }),
    positionError: quantity("length", {
      doc: `The most that a moving node is from the position that a starting frame's path loss uses. Larger is faster. Left out: ${POSITION_ERROR_M} m.`,
      minimum: 0.01,
      optional: true,
    }),
    gains: {
      type: "by-node",
      doc: "Gain of single nodes (antenna, mast), or their loss if negative (indoors), on sending and receiving. It adds to measured links too.",
      of: quantity("decibel", { doc: "A gain.", minimum: -MAX_GAIN_DB, maximum: MAX_GAIN_DB }),
      optional: true,
    },
    links: {
      type: "group",
      doc: "Measured links between placed nodes; path loss serves the other pairs.",
      optional: true,
      members: {
        file: {
          type: "file",
          doc: "A table of measured links, which replace path loss: columns from, to, and pathLoss (dB), rssi, snr, loss or pdr. A column deviation (dB) replaces channel.fading on a link, and a column channel (11 to 26) gives values per IEEE 802.15.4 channel.",
        },
        snrBandwidth: file.parameters.snrBandwidth,
      },
    },
    calibration: {
      type: "group",
      doc: "The error that resonance calibrate found for this channel. Results quote it; it does not affect the simulation.",
      optional: true,
      members: {
        error: quantity("fraction", { doc: "Mean absolute error of a link's delivery ratio.", minimum: 0, maximum: 1 }),
        heldBack: choice(["time", "nodes", "none"], {
          doc: "What the fit had not seen: the later half, half of the nodes, or nothing.",
        }),
      },
    },
    loss: variant(lossCatalogue, {
      doc: "Frame loss in addition to noise and interference (foreign networks, machines); a bare fraction loses each frame with that probability.",
      default: "none",
    }),
  },
});

/** The sections that describe a channel. */
export const CHANNEL_KEYS = ["channel", "plannedChannel"] as const;
