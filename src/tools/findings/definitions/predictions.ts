/** Three sites whose check intervals and lifetimes the budget gave before any of them was simulated. Do not revise these figures. */
import type { Load } from "../budget.ts";
import { defineSites } from "./sites.ts";

interface Prediction {
  readonly load: Load;
  /** The lifetime on the cell's whole charge. */
  readonly days: number;
}

interface NewSite {
  readonly label: string;
  readonly limitS: number;
  readonly protocols: { readonly [name: string]: Prediction };
}

export const NEW_SITES = {
  "new-tunnel": {
    label: "10 nodes along a tunnel, with an alarm every 30 min",
    limitS: 2,
    protocols: {
      "mqtt-sn": { load: { framesPerHour: 40, peers: 1, sleepingHops: 4 }, days: 443 },
      flood: { load: { framesPerHour: 40, peers: 0, sleepingHops: 4 }, days: 404 },
    },
  },
  "new-neighbours": {
    label: "36 neighbours in a tunnel",
    limitS: 6,
    protocols: {
      "mqtt-sn": { load: { framesPerHour: 98, peers: 2, sleepingHops: 18 }, days: 296 },
      flood: { load: { framesPerHour: 12, peers: 0, sleepingHops: 3 }, days: 844 },
      unicast: { load: { framesPerHour: 18, peers: 2, sleepingHops: 3 }, days: 863 },
    },
  },
  "new-hall": {
    label: "16 nodes around a broker, all subscribed to all",
    limitS: 1.5,
    protocols: {
      "mqtt-sn": { load: { framesPerHour: 16, peers: 1, sleepingHops: 2 }, days: 611 },
      flood: { load: { framesPerHour: 21, peers: 0, sleepingHops: 2 }, days: 531 },
    },
  },
} as const satisfies { readonly [name: string]: NewSite };

export type NewSiteName = keyof typeof NEW_SITES;

export const PREDICTION_STUDIES = defineSites(Object.keys(NEW_SITES) as readonly NewSiteName[]);
