/** The protocols and factor combinations that the bar chart has room for. */
import { listParam } from "../charts/parts.ts";
import { count } from "../number.ts";
import type { Summary } from "../protocols/summary.ts";
import { listWords } from "../protocols/words.ts";
import type { Site } from "./sites.ts";

/** So many protocols fit beside the picture with a label each. */
export const PROTOCOLS_MAX = 12;
/** So many circumstances can be chosen from a list. */
const SITES_MAX = 100;

/** A site, and what is drawn of it. */
export interface DrawnSite {
  readonly site: Site;
  readonly best: readonly Summary[];
}

/** What is drawn of each site, and what is not, as sentences. */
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

/** The list from which a reader chooses the circumstances that a picture shows; the page puts it below the picture. */
export function siteParam(sites: readonly string[]): readonly object[] {
  return sites.length < 2 ? [] : [listParam("site", "Factors", sites)];
}

/** The title of a picture of its own, which has no list: it says which circumstances it shows. */
export function pictureTitle(title: string, shown: string): { readonly title: object } {
  return { title: { text: title, ...(shown === "" ? {} : { subtitle: `With ${shown}` }) } };
}
