import { logDistance } from "../../../models/channel/path-loss.ts";
import { placements } from "../../../models/placement/placements.ts";
import type { RadioRows } from "../../../sim/net/air/power-rows.ts";
import { buildRowsFromPositions, type Culling } from "../../../sim/net/air/rows-from-positions.ts";
import { layer } from "../../../sim/radio/ieee802154/phy.ts";
import { Xoshiro } from "./xoshiro.ts";

/** As ns-3 3.37, LrWpanPhy::StartRx. */
export const LOCK_THRESHOLD_DB = -5;

/** MAC payload, bytes. */
export const PAYLOAD_BYTES = 100;
export const PERIOD_US = 1_000_000;

export interface GridOptions {
  readonly nodes: number;
  readonly spacingM: number;
  readonly seconds: number;
  readonly errorRule: "physical" | "ns3";
  readonly culling: Culling;
  readonly seed: string;
}

/** The received powers on the grid. */
export function gridRows(options: Pick<GridOptions, "nodes" | "spacingM" | "culling">): RadioRows {
  const { nodes: positions } = placements.grid.build(
    { spacing: options.spacingM, columns: undefined },
    { count: options.nodes, gateways: 0, random: () => 0 },
  );
  const pathLoss = logDistance.build(
    {
      exponent: 3,
      referenceLoss: 46.6777,
      referenceDistance: 1,
      shadowing: 0,
      asymmetry: 0,
      floorHeight: undefined,
      floorLoss: 0,
    },
    { nodeKeys: [] },
  );
  return buildRowsFromPositions({
    positions,
    pathLoss,
    transmitPowerDbm: 0,
    noiseDbm: positions.map(() => layer.thermalNoiseDbm),
    lockThresholdDb: LOCK_THRESHOLD_DB,
    culling: options.culling,
  });
}

/** Each node's start time: the offsets that ns-3 was given. */
export function startOffsetsUs(nodes: number): Float64Array {
  const random = new Xoshiro(99);
  return Float64Array.from({ length: nodes }, () => Math.floor(random.uniform() * PERIOD_US));
}
