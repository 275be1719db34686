/** A fitted channel, and its form as scenario settings and a link table. */
import { formatCsv } from "../../../reports/csv.ts";
import { MAX_PATH_LOSS_DB, type SharedFit } from "./link-fit.ts";
import type { PathLossFit } from "./path-loss-fit.ts";

/** A measured link's own parameters. */
export interface FittedLink {
  readonly from: string;
  readonly to: string;
  readonly pathLossDb: number;
  /** `undefined`: the channel's fading applies. */
  readonly deviationDb?: number | undefined;
}

export interface FittedChannel extends SharedFit {
  /** `undefined` without positions, or if too few links determine it. */
  readonly pathLoss?: PathLossFit | undefined;
  /** Present if the positions are on floors. */
  readonly floorHeightM?: number;
  readonly links: readonly FittedLink[];
}

const rounded = (value: number): number => Number(value.toFixed(2));

/** The link table, in the format of `channel.links` and of a topology file. */
export function linkTable(links: readonly FittedLink[]): string {
  const rows = links.map(({ from, to, pathLossDb, deviationDb }) => [
    from,
    to,
    rounded(Math.min(MAX_PATH_LOSS_DB, Math.max(0, pathLossDb))),
    deviationDb && rounded(deviationDb),
  ]);
  return formatCsv({ columns: ["from", "to", "pathLoss", "deviation"], rows });
}

/**
 * The scenario sections that describe a channel.
 * @param isPlaced whether nodes have positions; if not, the table is the topology
 */
export function channelSections(
  { pathLoss, fadingDb, loss, floorHeightM }: FittedChannel,
  tableFile: string,
  isPlaced: boolean,
) {
  const floors = isPlaced && floorHeightM !== undefined && { floorHeight: `${floorHeightM} m` };
  const channel = {
    ...(floors && { pathLoss: floors }),
    ...(pathLoss && {
      pathLoss: {
        kind: "log-distance",
        referenceLoss: `${rounded(pathLoss.referenceLossDb)} dB`,
        exponent: rounded(pathLoss.exponent),
        shadowing: `${rounded(pathLoss.shadowingDb)} dB`,
        ...floors,
        ...(pathLoss.floorLossDb !== undefined && { floorLoss: `${rounded(pathLoss.floorLossDb)} dB` }),
      },
    }),
    fading: rounded(fadingDb) > 0 ? { kind: "log-normal", deviation: `${rounded(fadingDb)} dB` } : "none",
    ...(rounded(100 * loss) > 0 && { loss: `${rounded(100 * loss)} %` }),
    ...(isPlaced && { links: { file: tableFile } }),
  };
  return isPlaced ? { channel } : { topology: { kind: "file", path: tableFile }, channel };
}
