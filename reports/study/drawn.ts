import { selectParam } from "../charts/parts.ts";
import { count } from "../number.ts";
import type { ArmSummary } from "../protocols/summary.ts";
import { joinList } from "../protocols/words.ts";
import type { FactorGroup } from "./sites.ts";

/** Most protocols that fit in the chart with a label each. */
export const PROTOCOLS_MAX = 12;
/** Most factor combinations in the drop-down list. */
const GROUPS_MAX = 100;

/** A factor combination and the arms drawn for it. */
export interface ChartGroup {
  readonly site: FactorGroup;
  readonly best: readonly ArmSummary[];
}

/** Selects the groups and arms that fit in the chart, with notes on what was left out. */
export function selectChartGroups(sites: readonly FactorGroup[]): {
  readonly drawn: readonly ChartGroup[];
  readonly leftOut: readonly string[];
} {
  const known = sites.filter(({ best }) => best.length > 0);
  const drawn = known.slice(0, GROUPS_MAX).map((site) => ({ site, best: site.best.slice(0, PROTOCOLS_MAX) }));
  const others = Math.max(0, ...known.map(({ best }) => best.length - PROTOCOLS_MAX));
  const named = new Map(sites.flatMap(({ arms }) => arms).map(({ named }) => [named.protocol, named.name]));
  for (const { arm, cost } of sites.flatMap(({ arms }) => arms)) if (cost !== undefined) named.delete(arm.protocol);
  const leftOut = [
    named.size > 0 ? `No result yet: ${joinList([...named.values()])}.` : "",
    others > 0 ? `The best ${PROTOCOLS_MAX} protocols are drawn; ${count(others)} more are in the data.` : "",
    known.length > GROUPS_MAX
      ? `The first ${GROUPS_MAX} of ${count(known.length)} factor combinations can be chosen here.`
      : "",
  ];
  return { drawn, leftOut: leftOut.filter((sentence) => sentence !== "") };
}

/** The drop-down list of factor combinations, which the page puts below the chart. */
export function factorParam(sites: readonly string[]): readonly object[] {
  return sites.length < 2 ? [] : [selectParam("site", "Factors", sites)];
}

/** The title of a standalone chart, which has no drop-down list: the subtitle names its factors. */
export function chartTitle(title: string, shown: string): { readonly title: object } {
  return { title: { text: title, ...(shown === "" ? {} : { subtitle: `With ${shown}` }) } };
}
