/** Warns when self-discharge, rather than the node's load, limits battery life. */

import { formatShare } from "../../../../models/base/number-format.ts";
import { joinList } from "../../../../models/base/text-format.ts";
import { cells } from "../../../../models/battery/cells.ts";
import { builtInCatalogues } from "../../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { parseQuantity } from "../../../scenario/quantity.ts";
import { formatYears } from "../../../views/protocols/primary-metric.ts";
import { isCapped } from "./radios/lifetime.ts";

/** Warn if less than this share of the lifetime remains, or more than this share of the charge is lost. Our choices. */
const WARN_AT = { minLifetimeRatio: 0.8, maxChargeLost: 0.5 };
/** The comparison, since a battery given only by its capacity is often a rechargeable cell, which loses charge much faster. */
const LI_ION = "li-ion-18650";

/** Share of its charge that a battery loses per year. */
function yearlyLoss({ kind, selfDischarge }: FreeSettings): number {
  const { parameters } = builtInCatalogues.batteries[kind as keyof typeof builtInCatalogues.batteries];
  const loss = parseQuantity("fraction", String(selfDischarge ?? parameters.selfDischarge.default));
  return loss.ok ? loss.value : 0;
}

/**
 * Upper bound on lifetime at another yearly self-discharge rate, modelled as a constant current. A capped lifetime gives no information on
 * the load.
 */
export function yearsWithLoss(years: number, loss: number, newLoss: number): number {
  return 1 / ((isCapped(years) ? 0 : 1 / years - loss) + newLoss);
}

/**
 * One sentence, or none if self-discharge hardly matters.
 * The network lifetimes are labelled by radio if there are several.
 */
export function selfDischargeNotes(
  battery: FreeSettings,
  lifetimes: readonly { readonly years: number; readonly radio?: string }[],
): readonly string[] {
  const loss = yearlyLoss(battery);
  const liIon = yearlyLoss({ kind: LI_ION });
  const drain = `${formatShare(loss)} a year, which limits its lifetime to ${formatYears(1 / loss)}`;
  if (lifetimes.some(({ years }) => years * loss > WARN_AT.maxChargeLost))
    return [`The cell self-discharges by ${drain}.`];
  // The user chose a specific cell.
  if (Object.hasOwn(cells, String(battery.kind))) return [];
  const shorter = lifetimes
    .map(({ years, radio }) => ({ years, radio, maxYears: yearsWithLoss(years, loss, liIon) }))
    .filter(({ years, maxYears }) => maxYears < WARN_AT.minLifetimeRatio * years);
  const limits = [...Map.groupBy(shorter, ({ maxYears }) => formatYears(maxYears))].map(([maxYears, group]) => {
    const names = group.flatMap(({ radio }) => radio ?? []);
    return names.length === 0 ? maxYears : `${maxYears} over ${joinList(names, "or")}`;
  });
  if (limits.length === 0) return [];
  return [
    `A Li-ion cell of this size (self-discharge about ${formatShare(liIon)} a year, not ${formatShare(loss)}) lasts at most ${limits.join(", ")}.`,
  ];
}
