/** The sites of the paper's first table, with the settings that `tune` finds by itself. */
import type { Studies } from "../definition.ts";
import { summariseSite } from "../site-summary.ts";
import type { SiteName } from "./sites.ts";

/** The columns of that table. */
export const TABLED_PROTOCOLS = ["mqtt", "mqtt-sn", "flood", "full-stack"] as const;

/** A third of the usual choosing seeds, so that all searches take well under an hour. */
export const CHOOSING_SEEDS = 8;

/**
 * @param file has the site, and protocols without settings
 * @param seeds confirm the search's choice
 */
const searchIn = (file: string, set: readonly string[] = [], seeds = 8) => ({
  file,
  only: TABLED_PROTOCOLS,
  set: [`tune.seeds=${CHOOSING_SEEDS}`, ...set],
  seeds,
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
  "campus-search": searchIn("scenarios/studies/campus.yaml", ["protocols.flood={ kind: deadband, route: flood }"], 3),
} satisfies Studies & { readonly [site in `${SiteName}-search`]: unknown };
