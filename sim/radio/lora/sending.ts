/** How nodes send: in a mesh all alike, in LoRaWAN by what they are and, at gateways, by what they answer. */
import { airtimeUs } from "./airtime.ts";
import type { LoraTxParameters } from "./flight.ts";
import type { AdrState } from "./node-rates.ts";
import type { LoraSpec } from "./spec.ts";
import { rx1Channel, RX2_CHANNEL } from "./windows.ts";

/**
 * A node's transmission parameters. LoRaWAN gateways use those of RX2, to which class C devices listen.
 * @param rates only with ADR
 */
export function txParameters(
  spec: LoraSpec,
  rates: AdrState | undefined,
  node: number,
  channel: number,
  bytes: number,
): LoraTxParameters {
  const { downlink, isDevice, spreadingFactors, modulation } = spec;
  if (downlink !== undefined && isDevice?.[node] === 0)
    return {
      spreadingFactor: downlink.second.spreadingFactor,
      bandwidthHz: downlink.second.bandwidthHz,
      channel: RX2_CHANNEL,
      isDownlink: true,
    };
  const { bandwidthHz } = modulation;
  if (rates === undefined) return { spreadingFactor: spreadingFactors[node], bandwidthHz, channel, isDownlink: false };
  const spreadingFactor = rates.factorFor(node, bytes);
  return { spreadingFactor, bandwidthHz, channel, isDownlink: false, strength: rates.strength(node) };
}

/**
 * Parameters, band and airtime of a downlink in a receive window.
 * @param secondFactor the RX2 spreading factor; `undefined` for RX1
 */
export function downlinkParameters(
  { downlink, modulation, channels }: LoraSpec,
  uplink: Pick<LoraTxParameters, "spreadingFactor" | "channel">,
  secondFactor: number | undefined,
  bytes: number,
): { readonly sending: LoraTxParameters; readonly band: number; readonly durationUs: number } {
  const { firstBandwidthHz, second } = downlink!;
  const isFirst = secondFactor === undefined;
  const sending = {
    spreadingFactor: secondFactor ?? uplink.spreadingFactor,
    bandwidthHz: isFirst ? firstBandwidthHz : second.bandwidthHz,
    channel: isFirst ? rx1Channel(downlink!, modulation, uplink.channel) : RX2_CHANNEL,
    isDownlink: true,
  };
  const { band } = isFirst ? channels[uplink.channel] : second;
  return { sending, band, durationUs: airtimeUs({ ...modulation, ...sending }, bytes) };
}
