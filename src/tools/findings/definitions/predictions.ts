/** Three sites whose check intervals and lifetimes the budget gave before any of them was simulated. Do not revise these figures. */
import type { Load } from "../budget.ts";
import { summariseSite } from "../site-summary.ts";
import { type SiteName, siteFile } from "./sites.ts";

interface Prediction {
  readonly load: Load;
  readonly days: number;
}

interface NewSite {
  readonly label: string;
  /** The site whose scenario and other settings it takes, and its changes. */
  readonly like: SiteName;
  readonly set: readonly string[];
  readonly limitS: number;
  readonly protocols: { readonly [name: string]: Prediction };
}

export const NEW_SITES = {
  "new-tunnel": {
    label: "10 nodes along a tunnel, with an alarm every 30 min",
    like: "deep",
    set: ["nodes.count=10", "sensor.episode.every=30 min"],
    limitS: 2,
    protocols: {
      "mqtt-sn": { load: { framesPerHour: 40, peers: 1, sleepingHops: 4 }, days: 443 },
      flood: { load: { framesPerHour: 40, peers: 0, sleepingHops: 4 }, days: 404 },
    },
  },
  "new-neighbours": {
    label: "36 neighbours in a tunnel",
    like: "neighbours",
    set: ["nodes.count=36"],
    limitS: 6,
    protocols: {
      "mqtt-sn": { load: { framesPerHour: 98, peers: 2, sleepingHops: 18 }, days: 296 },
      flood: { load: { framesPerHour: 12, peers: 0, sleepingHops: 3 }, days: 844 },
      unicast: { load: { framesPerHour: 18, peers: 2, sleepingHops: 3 }, days: 863 },
    },
  },
  "new-hall": {
    label: "16 nodes around a broker, all subscribed to all",
    like: "neighbours",
    set: ["nodes.count=16", "nodes.placement={ kind: grid, spacing: 22 m }", "channel.pathLoss=null", "audience.hops=null"],
    limitS: 1.5,
    protocols: {
      "mqtt-sn": { load: { framesPerHour: 16, peers: 1, sleepingHops: 2 }, days: 611 },
      flood: { load: { framesPerHour: 21, peers: 0, sleepingHops: 2 }, days: 531 },
    },
  },
} as const satisfies { readonly [name: string]: NewSite };

export type NewSiteName = keyof typeof NEW_SITES;

function defineStudy(name: string, { like, set, limitS, protocols }: NewSite) {
  const intervals = Object.entries(protocols).map(
    ([protocol, { load }]) =>
      `protocols.${protocol}.radio.listening.interval=${Math.round((1000 * limitS) / load.sleepingHops)} ms`,
  );
  return {
    file: siteFile(like),
    set: [`seed=${name}`, ...set, `verdict.require[3]=p90 latency <= ${limitS} s`, ...intervals],
    only: Object.keys(protocols),
    seeds: 5,
    measure: summariseSite,
  };
}

export const PREDICTION_STUDIES = Object.fromEntries(
  Object.entries(NEW_SITES).map(([name, site]) => [name, defineStudy(name, site)]),
) as { readonly [name in NewSiteName]: ReturnType<typeof defineStudy> };
