/** The sites of the paper's first table, with the settings that `tune` finds by itself. */
import type { Studies } from "../definition.ts";
import { summariseSite } from "../site-summary.ts";
import type { SiteName } from "./sites.ts";

/** The columns of that table. */
export const TABLED_PROTOCOLS = ["mqtt", "mqtt-sn", "flood", "full-stack"] as const;

/** A third of the usual choosing seeds, so that all searches take well under an hour. */
export const CHOOSING_SEEDS = 8;

/** Its search takes longer than all others together, and its nodes work as those of `near` do. */
export const UNSEARCHED_SITE = "campus";

/** @param file has the site, and protocols without settings */
const searchIn = (file: string, set: readonly string[] = []) => ({
  file,
  only: TABLED_PROTOCOLS,
  set: [`tune.seeds=${CHOOSING_SEEDS}`, ...set],
  seeds: 8,
  measure: summariseSite,
});
const mapFile = (site: string): string => `scenarios/findings/map/${site}.yaml`;

export const SEARCH_STUDIES = {
  "near-search": searchIn(mapFile("near")),
  "deep-search": searchIn(mapFile("deep")),
  "moving-search": searchIn(mapFile("moving")),
  "neighbours-search": searchIn(mapFile("neighbours")),
  "two-brokers-search": searchIn(mapFile("neighbours"), ["nodes.gateways=2", "nodes.placement.gateway=null"]),
  "machines-search": searchIn(mapFile("machines")),
} satisfies Studies & { readonly [site in `${Exclude<SiteName, typeof UNSEARCHED_SITE>}-search`]: unknown };
