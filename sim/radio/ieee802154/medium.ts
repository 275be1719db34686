/** The IEEE 802.15.4 medium: reachability, listening costs, modelling assumptions and link layer. */

import { formatShare } from "../../../models/base/number-format.ts";
import { radioMediumBase, thresholdUnits } from "../../net/air/power-rows.ts";
import type { Medium } from "../../net/medium.ts";
import { type RadioField, type Reachability, radioReachability } from "../../net/reachability.ts";
import { MTU_BYTES } from "../../net/sixlowpan/fragmentation.ts";
import { RadioLinkLayer } from "./link-layer.ts";
import { modeOf, modesInUse } from "./modes/catalogue.ts";
import { layer } from "./phy.ts";
import type { Ieee802154Spec, ModeSpec } from "./spec.ts";
import * as phy from "./standard.ts";

/** Lists the IEEE 802.15.4 modelling assumptions that affect all protocols. */
function describeIeee802154Assumptions(spec: Ieee802154Spec): string[] {
  const { access, errorRule, listening, loss, retries = phy.MAX_FRAME_RETRIES, transmitPowerDbm } = spec;
  const method = modeOf(listening[0]).mac?.access ?? (access === "csma-ca" ? "unslotted CSMA-CA" : "pure ALOHA");
  return [
    `IEEE 802.15.4 at 2.4 GHz, ${transmitPowerDbm} dBm, ${method}; unicast frames are acknowledged on the air and repeated up to ${retries} times, broadcasts are not.`,
    "Energy and lifetime are shown with and without idle listening.",
    // Relays and leaves can have the same mode with other settings.
    ...new Set(
      modesInUse(listening).flatMap(({ mode, specs }) =>
        [...new Set(specs)].flatMap((each) => mode.assumptions?.(each) ?? []),
      ),
    ),
    ...(spec.captureDb === undefined
      ? []
      : [
          `A frame is lost unless it exceeds the sum of overlapping frames by ${spec.captureDb} dB (radio.captureMargin).`,
        ]),
    ...(loss.meanLoss > 0
      ? [
          `In addition to noise and interference, ${formatShare(loss.meanLoss)} of frames are lost in transit (channel.loss or topology.link.loss).`,
        ]
      : []),
    ...((spec.ipMtuBytes ?? MTU_BYTES) > MTU_BYTES
      ? [`The MTU of ${spec.ipMtuBytes} B is non-standard: RFC 4944 sets ${MTU_BYTES} B.`]
      : []),
    ...(errorRule === "ns3" ? ["The error rate ignores interference that ends within a chunk, as ns-3 does."] : []),
  ];
}

export function ieee802154Medium(spec: Ieee802154Spec): Medium {
  const { rows, listening } = spec;
  const field = radioField(spec);
  const meanBackoffUs = phy.longestFirstBackoffUs(spec.csma ?? phy.DEFAULT_CSMA) / 2;
  const { mac } = modeOf(listening[0]);
  return {
    payloadBytes: mac?.payloadBytes ?? phy.MAX_PAYLOAD_BYTES,
    ipMtuBytes: spec.ipMtuBytes,
    needsParents: mac !== undefined || listening.some((mode) => modeOf(mode).leaf !== undefined),
    queueFrames: spec.queueFrames,
    queuePackets: spec.queuePackets,
    reachability: () => ieee802154Reachability(spec),
    ...radioMediumBase(rows),
    isAlwaysOn: (node) => modeOf(listening[node]).isAlwaysOn === true,
    listeningMode: (node) => listening[node].kind,
    hearsBroadcasts: (node) => modeOf(listening[node]).leaf === undefined,
    wakeC: (node, board) => modeOf(listening[node]).wakeC?.(listening[node], board, meanBackoffUs) ?? 0,
    packetUs: (node, bytes) => packetUs(bytes, meanBackoffUs, mac?.frameIntervalUs?.(listening[node])),
    checksA: (node, board) => modeOf(listening[node]).checksA?.(listening[node], board, node) ?? 0,
    assumptions: () => describeIeee802154Assumptions(spec),
    carrier: (parts) => mac?.linkLayer(spec, field, parts) ?? new RadioLinkLayer(spec, field, parts),
  };
}

/** A link to a node that wakes on a CCA is usable only if it exceeds that node's threshold. */
export function radioField({ rows, listening, ccaAboveNoiseDb }: Ieee802154Spec<ModeSpec>): RadioField {
  const ccaUnits = thresholdUnits(rows.nodes, ccaAboveNoiseDb);
  const wakeUnits = ccaUnits.map((units, node) => (modeOf(listening[node]).wakesOnCca ? units : 0));
  return { layer, rows, wakeUnits: (to) => wakeUnits[to] };
}

/** Computes the usable links. No route leads through a node that depends on a parent. */
export function ieee802154Reachability(spec: Ieee802154Spec<ModeSpec>): Reachability {
  const { graph, meanLoss } = radioReachability(radioField(spec), spec.loss);
  const isPolling = Uint8Array.from(spec.listening, (mode) => Number(modeOf(mode).leaf !== undefined));
  return { graph, meanLoss: isPolling.includes(1) ? Object.assign(meanLoss, { isPolling }) : meanLoss };
}

/**
 * Counts every frame as a full one.
 * @param frameIntervalUs the time between a node's frames under a MAC that replaces CSMA-CA
 */
function packetUs(bytes: number, meanBackoffUs: number, frameIntervalUs: number | undefined): number {
  const csmaUs = meanBackoffUs + phy.airtimeUs(phy.MAX_MPDU_BYTES) + phy.ACK_WAIT_US + phy.LONG_INTERFRAME_US;
  return Math.ceil(bytes / phy.MAX_PAYLOAD_BYTES) * (frameIntervalUs ?? csmaUs);
}
