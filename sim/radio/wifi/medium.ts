/** Creates the Wi-Fi medium: reachability, listening costs and link layer. */
import { boardRadio } from "../../../models/board/board.ts";
import { receiverQueries } from "../../net/air/rows.ts";
import type { Medium } from "../../net/medium.ts";
import { type RadioField, radioReachability } from "../../net/reachability.ts";
import { describeWifiAssumptions } from "./assumptions.ts";
import { WifiLinkLayer } from "./carrier.ts";
import { wifiRates } from "./rates.ts";
import type { WifiSpec } from "./spec.ts";
import { MTU_BYTES } from "./standard.ts";

export function wifiMedium(spec: WifiSpec): Medium {
  const { rows, isAccessPoint, sleep } = spec;
  const field: RadioField = { layer: wifiRates[spec.rate].layer, rows, canWake: () => true };
  const isAlwaysOn = (node: number) => isAccessPoint[node] || sleep === "off";
  return {
    isShared: true,
    takesTime: true,
    isInstant: false,
    payloadBytes: MTU_BYTES,
    queueFrames: spec.queueFrames,
    reachability: () => radioReachability(field, spec.loss),
    ...receiverQueries(rows),
    isAlwaysOn,
    hearsBroadcasts: isAlwaysOn,
    sleepsUnasked: (node) => !isAlwaysOn(node),
    wakeC: () => 0,
    checksA: (node, board) =>
      isAlwaysOn(node) || sleep === "deep" ? 0 : boardRadio(board, "wifi").associatedA - board.sleepA,
    assumptions: () => describeWifiAssumptions(spec),
    carrier: (parts) => new WifiLinkLayer(spec, field, parts),
  };
}
