/** Recognises measurements and fits that no radio channel explains. */

import { medianOf } from "../../../models/base/median.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { MAX_DEVIATION_DB } from "../../../models/channel/fading.ts";
import type { FittedChannel } from "./fragment.ts";
import { type FrameTotals, MAX_LOSS, STRONG_DELIVERY } from "./link-fit.ts";
import type { MeasuredLink } from "./measurements.ts";
import { MIN_EXPONENT } from "./path-loss-fit.ts";

/** Own choice: a reserve that fading rarely uses up. */
const STRONG_RESERVE_DB = 10;
/** Own choice: the frames that a delivery ratio needs. */
const MIN_FRAMES = 10;
/** Own choice: more than calibration and interference usually explain. */
const LARGE_OFFSET_DB = 15;

/**
 * The median delivery of the strongest links, if it is too low for their levels.
 * Only the strongest quarter counts, because a level offset makes links with a smaller reserve lose frames too.
 */
export function implausibleDelivery(totals: readonly FrameTotals[]): number | undefined {
  const reserveDb = ({ budgetDb, meanDb }: FrameTotals) => budgetDb - meanDb;
  const strong = totals
    .filter((counted) => counted.levels > 0 && counted.sent >= MIN_FRAMES && reserveDb(counted) >= STRONG_RESERVE_DB)
    .sort((a, b) => reserveDb(b) - reserveDb(a));
  if (strong.length === 0) return undefined;
  const delivery = medianOf(strong.slice(0, Math.ceil(strong.length / 4)).map(({ heard, sent }) => heard / sent));
  return delivery < STRONG_DELIVERY ? delivery : undefined;
}

/** A link as a table of levels would list it. */
export function withoutLosses(link: MeasuredLink): MeasuredLink {
  const heard = link.samples.filter((sample) => sample.heard > 0).map((sample) => ({ ...sample, sent: 1, heard: 1 }));
  return { ...link, samples: heard.length > 0 ? heard : [{ ...link.samples[0], sent: 1 }] };
}

/** Names the parameters that ended at a limit of the fit, or beyond what is credible. */
export function parametersAtLimit({ pathLoss, fadingDb, loss, offsetDb }: FittedChannel): string[] {
  return [
    pathLoss !== undefined && pathLoss.exponent <= MIN_EXPONENT && `the exponent (${MIN_EXPONENT})`,
    fadingDb >= MAX_DEVIATION_DB && `the fading (${MAX_DEVIATION_DB} dB)`,
    loss >= MAX_LOSS && `the loss at any level (${formatShare(MAX_LOSS)})`,
    Math.abs(offsetDb) > LARGE_OFFSET_DB && `the level offset (beyond ${LARGE_OFFSET_DB} dB)`,
  ].filter((name) => name !== false);
}
