/** How a LoRaWAN gateway sends in each receive window: modulation, power and length limit. */

import { fromDecibel } from "../../../models/base/maths.ts";
import { RX2_CHANNEL, rx1Tuning, type Tuning } from "./receive-windows.ts";
import type { DownlinkWindow } from "./regions.ts";
import type { LoraSpec } from "./spec.ts";
import type { LoraTxParameters } from "./transmission.ts";

/** One receive window of one device. */
export interface Downlink {
  readonly sending: LoraTxParameters;
  /** The band whose duty-cycle limit applies. */
  readonly band: number;
  /** Header plus payload. */
  readonly longestFrameBytes: number;
}

/** No data rate is faster. A written spreading factor below it has the same length limit. */
const FASTEST_FACTOR = 7;

export function firstDownlink(spec: LoraSpec, uplink: Tuning): Downlink {
  const { downlink, modulation, channels } = spec;
  return downlinkIn(spec, downlink!.first, rx1Tuning(downlink!, modulation, uplink), channels[uplink.channel].band);
}

/** @param spreadingFactor defaults to the region's, to which class C devices listen */
export function secondDownlink(spec: LoraSpec, spreadingFactor = spec.downlink!.second.spreadingFactor): Downlink {
  const { second } = spec.downlink!;
  return downlinkIn(spec, second, { spreadingFactor, channel: RX2_CHANNEL }, second.band);
}

/** The longest frame that a gateway may queue. As for uplinks, the slowest device sets the limit for all. */
export function longestDownlinkBytes(spec: LoraSpec): number {
  if (spec.downlink!.deviceClass === "C") return secondDownlink(spec).longestFrameBytes;
  const spreadingFactor = spec.spreadingFactors.reduce((most, factor) => Math.max(most, factor), 0);
  return firstDownlink(spec, { spreadingFactor, channel: 0 }).longestFrameBytes;
}

/** A gateway's power. Our choice: it is never below the devices', since no setting could raise it with theirs. */
export function downlinkDbm({ transmitPowerDbm }: LoraSpec, { powerDbm }: DownlinkWindow): number {
  return Math.max(powerDbm, transmitPowerDbm);
}

function downlinkIn(
  spec: LoraSpec,
  window: DownlinkWindow,
  { spreadingFactor, channel }: Tuning,
  band: number,
): Downlink {
  const strength = fromDecibel(downlinkDbm(spec, window) - spec.transmitPowerDbm);
  return {
    sending: { spreadingFactor, bandwidthHz: window.bandwidthHz, channel, isDownlink: true, strength },
    band,
    longestFrameBytes: window.payloadBytes[Math.max(FASTEST_FACTOR, spreadingFactor)] + spec.headerBytes,
  };
}
