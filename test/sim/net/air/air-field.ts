/** Sixty randomly placed radios and their wireless channel. */

import { setupStream } from "../../../../models/base/random.ts";
import { logDistance } from "../../../../models/channel/path-loss.ts";
import { placements } from "../../../../models/placement/placements.ts";
import { RADIO_MODE } from "../../../../sim/net/air/channel-types.ts";
import { NOISE_UNITS, type RadioRows } from "../../../../sim/net/air/power-rows.ts";
import { buildRowsFromPositions, type Culling } from "../../../../sim/net/air/rows-from-positions.ts";
import { WirelessChannel } from "../../../../sim/net/air/wireless-channel.ts";
import { layer } from "../../../../sim/radio/ieee802154/phy.ts";
import { radioKeys } from "../../radio/ieee802154/ns3-grid.ts";

/** The transmitter of each link. */
export const sourcesOf = ({ receiver, start }: RadioRows) =>
  receiver.map((_, edge) => start.findLastIndex((first) => first <= edge));

export const NODES = 60;
export const NOISE_DBM = -100;

export function field(culling: Culling, shadowing = 4): RadioRows {
  const { nodes: positions } = placements.random.build(
    { width: 900, height: 700 },
    { count: NODES, gateways: 0, random: setupStream("air", "placement") },
  );
  const keys = radioKeys("air", NODES).listeningPhase;
  const pathLoss = logDistance.build(
    { exponent: 3, referenceLoss: 46.6777, referenceDistance: 1, shadowing, asymmetry: 0 },
    { nodeKeys: positions.map((_, node) => keys.at(node)) },
  );
  const noiseDbm = positions.map(() => NOISE_DBM);
  return buildRowsFromPositions({ positions, pathLoss, transmitPowerDbm: 0, noiseDbm, lockThresholdDb: -5, culling });
}

export function airOver(
  rows: RadioRows,
  ccaAboveNoiseDb: number,
  clock: { readonly nowUs: number },
  errorRule: "physical" | "ns3" = "physical",
): WirelessChannel {
  const listener = { ended() {}, missed() {} };
  const frameErrorKeys = radioKeys("air", rows.nodes).frameError;
  const options = { layer, rows, clock, frameErrorKeys, lockThresholdDb: -5, ccaAboveNoiseDb, errorRule };
  const air = new WirelessChannel(options, listener);
  air.mode.fill(RADIO_MODE.listening);
  return air;
}

/** Adds an isolated node, so that the channel maintains power sums incrementally instead of computing them on demand. */
export function withIsolatedNode(rows: RadioRows): RadioRows {
  const links = rows.receiver.length;
  return {
    ...rows,
    nodes: rows.nodes + 1,
    start: Int32Array.of(...rows.start, links),
    split: Int32Array.of(...rows.split, links),
    noise: Float64Array.of(...rows.noise, NOISE_UNITS),
    noiseDbm: Float64Array.of(...rows.noiseDbm, NOISE_DBM),
  };
}
