/** The paper's table of what each part of Resonance is worth. */
import { SITE_LABELS, type SiteName } from "./definitions/map.ts";
import { ratio, table } from "./format.ts";
import { ratioBetween } from "./standings.ts";
import type { Results } from "./summary.ts";

interface Comparison {
  readonly site: SiteName;
  /** The keys of a protocol with the part, and of the best simple alternative that was tuned at that site. */
  readonly pair: readonly [string, string];
  readonly alternative: string;
}

export const PARTS = {
  Gossip: { site: "neighbours", pair: ["flood", "mqtt-sn"], alternative: "MQTT-SN with one broker" },
  "Phase locking": {
    site: "neighbours",
    pair: ["flood", "ftsp-flood"],
    alternative: "following the gateway's clock (FTSP)",
  },
  "Semantic filter": { site: "machines", pair: ["semantic-flood", "flood"], alternative: "sending the state's label" },
  Alignment: { site: "machines", pair: ["aligned-flood", "semantic-flood"], alternative: "one encoder for all nodes" },
  "V-Frames": { site: "corruption", pair: ["framed-tree", "tree"], alternative: "bare Protobuf" },
} as const satisfies { readonly [part: string]: Comparison };

/** The lifetime with a part, divided by that with its alternative. */
export const worthOf = (results: Results, { site, pair }: Comparison) => ratioBetween(results[site], ...pair);

/** One row for each part. */
export function partsTable(results: Results): string {
  const rows = Object.entries(PARTS).map(([part, one]) => [
    part,
    SITE_LABELS[one.site],
    one.alternative,
    ratio(worthOf(results, one)),
  ]);
  return table(["Part", "Site", "Alternative", "Lifetime, part ÷ alternative"], rows);
}
