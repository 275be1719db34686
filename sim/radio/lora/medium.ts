/** Creates the LoRa medium: reachability, airtime limits and link layer. */

import { type Board, boardRadio } from "../../../models/board/board.ts";
import { US_PER_S } from "../../base/units.ts";
import { receiverQueries } from "../../net/air/rows.ts";
import type { Medium, SlowRadio } from "../../net/medium.ts";
import { airtimeUs } from "./airtime.ts";
import { describeLoraAssumptions } from "./assumptions.ts";
import { LoraLinkLayer } from "./carrier.ts";
import { loraReachability } from "./reach.ts";
import { OBSERVATION_US } from "./regions.ts";
import type { LoraSpec } from "./spec.ts";

export function loraMedium(spec: LoraSpec): Medium {
  const { rows } = spec;
  return {
    isShared: true,
    takesTime: true,
    isInstant: false,
    payloadBytes: spec.longestFrameBytes - spec.headerBytes,
    slow: slowRadio(spec),
    ...hourlyAirtime(spec),
    queueFrames: spec.queueFrames,
    reachability: () => loraReachability(spec),
    ...receiverQueries(rows),
    // Empty receive windows count as idle listening too.
    isAlwaysOn: () => true,
    sleepsUnasked: (node) => spec.isDevice?.[node] === 1 && spec.downlink?.deviceClass === "A",
    wakeC: (_, board) => wakeC(board),
    checksA: () => 0,
    assumptions: () => describeLoraAssumptions(spec),
    carrier: (parts) => new LoraLinkLayer(spec, parts),
  };
}

function slowRadio(spec: LoraSpec): SlowRadio {
  const { modulation, headerBytes, channels, shares, dutyRule } = spec;
  const spreadingFactor = spec.spreadingFactors.reduce((most, factor) => Math.max(most, factor), 0);
  return {
    share: dutyRule === "none" ? 1 : Math.min(...channels.map(({ band }) => shares[band])),
    headerBytes,
    airtimeUs: (bytes) => airtimeUs({ ...modulation, spreadingFactor }, bytes),
  };
}

function hourlyAirtime({ dutyRule, channels, shares, downlink }: LoraSpec): Pick<Medium, "hourlyAirtimeUs"> {
  const bands = new Set(channels.map(({ band }) => band));
  if (downlink !== undefined) bands.add(downlink.second.band);
  // One hour can span two allowances.
  const allowances = dutyRule === "allowance" ? 2 : 1;
  const share = [...bands].reduce((sum, band) => sum + shares[band], 0);
  return dutyRule === "none" || share >= 1 ? {} : { hourlyAirtimeUs: allowances * share * OBSERVATION_US };
}

/** Charge from sleep to standby. Always-on radios wake only once. */
function wakeC(board: Board): number {
  const { standbyA, wakeUs } = boardRadio(board, "lora");
  return ((standbyA - board.sleepA) * wakeUs) / US_PER_S;
}
