import { listParam } from "../charts/parts.ts";
import { count } from "../number.ts";
import type { Summary } from "../protocols/summary.ts";
import { listWords } from "../protocols/words.ts";
import type { Site } from "./sites.ts";

/** Most protocols that fit in the chart with a label each. */
export const PROTOCOLS_MAX = 12;
/** Most factor combinations in the drop-down list. */
const SITES_MAX = 100;

/** A factor combination and the arms drawn for it. */
export interface DrawnSite {
  readonly site: Site;
  readonly best: readonly Summary[];
}

/** Selects the groups and arms that fit in the chart, with notes on what was left out. */
export function drawnOf(sites: readonly Site[]): {
  readonly drawn: readonly DrawnSite[];
  readonly leftOut: readonly string[];
} {
  const known = sites.filter(({ best }) => best.length > 0);
  const drawn = known.slice(0, SITES_MAX).map((site) => ({ site, best: site.best.slice(0, PROTOCOLS_MAX) }));
  const others = Math.max(0, ...known.map(({ best }) => best.length - PROTOCOLS_MAX));
  const named = new Map(sites.flatMap(({ arms }) => arms).map(({ named }) => [named.protocol, named.name]));
  for (const { arm, cost } of sites.flatMap(({ arms }) => arms)) if (cost !== undefined) named.delete(arm.protocol);
  const leftOut = [
    named.size > 0 ? `No result yet: ${listWords([...named.values()])}.` : "",
    others > 0 ? `The best ${PROTOCOLS_MAX} protocols are drawn; ${count(others)} more are in the data.` : "",
    known.length > SITES_MAX
      ? `The first ${SITES_MAX} of ${count(known.length)} factor combinations can be chosen here.`
      : "",
  ];
  return { drawn, leftOut: leftOut.filter((sentence) => sentence !== "") };
}

/** The drop-down list of factor combinations, which the page puts below the chart. */
export function siteParam(sites: readonly string[]): readonly object[] {
  return sites.length < 2 ? [] : [listParam("site", "Factors", sites)];
}

/** The title of a standalone chart, which has no drop-down list: the subtitle names its factors. */
export function pictureTitle(title: string, shown: string): { readonly title: object } {
  return { title: { text: title, ...(shown === "" ? {} : { subtitle: `With ${shown}` }) } };
}
