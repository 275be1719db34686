/** The sites at which the protocols are compared. Each scenario has settings that were improved by hand, and seeds on which none was chosen. */
import type { Studies } from "../definition.ts";
import { summariseSite } from "../site-summary.ts";

export const SITE_LABELS = {
  near: "Near a gateway",
  campus: "A campus of 2,000 nodes",
  deep: "Along a tunnel",
  moving: "Moving",
  neighbours: "Neighbours share readings",
  "two-brokers": "Neighbours with two brokers",
  machines: "Machines share their state",
} as const;

export type SiteName = keyof typeof SITE_LABELS;
export const SITES = Object.keys(SITE_LABELS) as readonly SiteName[];

/** Each of these sites shows where a result of the others ends, with a few protocols that were set by hand. */
export const VARIANT_LABELS = {
  room: "Neighbours in one room",
  grid: "Neighbours in a grid",
  "long-tunnel": "Neighbours in a long tunnel",
  synchronisation: "Phase locking against FTSP",
  "wide-field": "Moving over a wider field",
} as const;

export type VariantName = keyof typeof VARIANT_LABELS;
export const VARIANTS = Object.keys(VARIANT_LABELS) as readonly VariantName[];

/** The scenario with a site's fixed settings. */
export const siteFile = (site: string): string => `src/tools/findings/scenarios/sites/${site}.yaml`;

const compareAt = (file: string) => ({ file, measure: summariseSite });

/** A study for each site. */
export const defineSites = <Name extends string>(sites: readonly Name[]) =>
  Object.fromEntries(sites.map((site) => [site, compareAt(siteFile(site))])) as {
    readonly [site in Name]: ReturnType<typeof compareAt>;
  };

export const SITE_STUDIES = {
  ...defineSites([...SITES, ...VARIANTS]),
  // These two are small enough to tune each time.
  published: compareAt("scenarios/findings/published-hour.yaml"),
  corruption: compareAt("src/tools/findings/scenarios/corruption.yaml"),
} satisfies Studies;
