/** Creates the Bluetooth LE medium: reachability, listening costs and link layer. */

import { type Board, boardRadio } from "../../../models/board/board.ts";
import { US_PER_S } from "../../base/units.ts";
import { transmitCurrentA } from "../../energy/ledger.ts";
import { receiverQueries } from "../../net/air/rows.ts";
import type { Medium } from "../../net/medium.ts";
import { describeBleAssumptions } from "./assumptions.ts";
import { BleLinkLayer } from "./carrier.ts";
import { INTER_FRAME_SPACE_US } from "./events.ts";
import { bleReachability } from "./reach.ts";
import { type BleSpec, SCAN } from "./spec.ts";
import { BEACON_BYTES, CHANNELS } from "./standard.ts";

export function bleMedium(spec: BleSpec): Medium {
  const { rows, scans, scanWindowUs, scanIntervalUs } = spec;
  const isAlwaysOn = (node: number) => scans[node] === SCAN.always;
  return {
    isShared: true,
    takesTime: true,
    isInstant: false,
    payloadBytes: BEACON_BYTES,
    carriesPackets: false,
    queueFrames: spec.queueFrames,
    reachability: () => bleReachability(spec),
    ...receiverQueries(rows),
    isAlwaysOn,
    hearsBroadcasts: isAlwaysOn,
    sleepsUnasked: (node) => !isAlwaysOn(node),
    wakeC: (node, board) => (isAlwaysOn(node) ? 0 : wakeC(board, spec.transmitPowerDbm)),
    checksA: (node, board) =>
      isAlwaysOn(node) ? ((boardRadio(board, "ble").receiveA - board.sleepA) * scanWindowUs) / scanIntervalUs : 0,
    assumptions: () => describeBleAssumptions(spec),
    carrier: (parts) => new BleLinkLayer(spec, parts),
  };
}

/** Charge per advertising event, excluding its packets: crystal start-up, crystal on between packets, and radio ramp-up for each. */
function wakeC(board: Board, transmitPowerDbm: number): number {
  const figures = boardRadio(board, "ble");
  const { crystalStartUs, crystalA, rampUpUs } = figures;
  const crystalUs = crystalStartUs + (CHANNELS - 1) * (INTER_FRAME_SPACE_US - rampUpUs);
  const rampA = transmitCurrentA(figures, transmitPowerDbm) - board.sleepA;
  return (crystalUs * (crystalA - board.sleepA) + CHANNELS * rampUpUs * rampA) / US_PER_S;
}
