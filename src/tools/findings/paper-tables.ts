/** The paper's tables of results. */

import { capital } from "../../../models/base/text-format.ts";
import { threeDigits } from "../../../reports/answer/cell-text.ts";
import { read } from "../project.ts";
import { errorOf, isHit, listBudgetCells } from "./budget-cells.ts";
import { CURVE_SITES, LATENCY_LIMITS_S, PRICES_UC } from "./definitions/curves.ts";
import { NEW_SITES, type NewSiteName } from "./definitions/predictions.ts";
import { TABLED_PROTOCOLS } from "./definitions/searches.ts";
import { SITE_LABELS, SITES, type SiteName, VARIANT_LABELS, type VariantName } from "./definitions/sites.ts";
import { limitName, listAll, ratio, table, whole, years } from "./format.ts";
import { P90_LATENCY } from "./latency-curve.ts";
import { parseContent } from "./scenario-content.ts";
import { BYTES, MESSAGES } from "./site-summary.ts";
import {
  bestKnown,
  bestVariant,
  entryOf,
  floodLead,
  handSet,
  listMissedLimits,
  nameOf,
  publishedNameOf,
  ratioBetween,
  searchedEntry,
} from "./standings.ts";
import type { Results } from "./summary.ts";

/** The budget's predictions beside the runs that followed. */
export function predictionTable(results: Results): string {
  const cells = listBudgetCells(results).filter(({ source }) => source === "prediction");
  const rows = cells.map((cell, i) => {
    const { label, limitS } = NEW_SITES[cell.site as NewSiteName];
    const entry = entryOf(results[cell.site], cell.protocol);
    const latencyS = entry.limits.find(({ metric }) => metric === P90_LATENCY)!.mean!;
    const misses = [...(isHit(cell) ? [] : ["lifetime"]), ...listMissedLimits(entry).map(limitName)];
    return [
      cells[i - 1]?.site === cell.site ? "" : label,
      nameOf(cell.protocol),
      whole(cell.budgetDays),
      whole(cell.simulatedDays),
      (errorOf(cell) + 1).toFixed(2),
      `${latencyS.toFixed(2)} of ${limitS}`,
      misses.length === 0 ? "hit" : `miss: ${listAll(misses)}`,
    ];
  });
  return table(["New site", "Protocol", "Predicted days", "Simulated days", "Ratio", "p90 latency, s", "Result"], rows);
}

/** The flood's lead at each latency limit and price of a wake-up. */
export function leadTable(results: Results): string {
  const rows = CURVE_SITES.flatMap((site) =>
    PRICES_UC.map((priceUc, i) => [
      i > 0 ? "" : { deep: "the gateway", neighbours: "neighbours" }[site],
      String(priceUc),
      ...LATENCY_LIMITS_S.map((limitS) => floodLead(results, site, limitS, priceUc).toFixed(2)),
    ]),
  );
  return table(["Readings go to", "Wake-up, µC", ...LATENCY_LIMITS_S.map((limitS) => `${limitS} s`)], rows);
}

/** A row of the published table, as the scenario states it in kB and days. */
interface Reference {
  readonly protocol: string;
  readonly messages: number;
  readonly bytes: string;
  readonly lifetime: string;
}

/** The published benchmark above the simulated one. */
export function benchmarkTable({ published }: Results): string {
  const references = parseContent(read(published.file)).references as readonly Reference[];
  const claimed = references.map(({ protocol, messages, bytes, lifetime }) => {
    const [kilobytes, days, baselineDays] = [bytes, lifetime, references[0].lifetime].map(Number.parseFloat);
    const gain = (days / baselineDays).toFixed(1);
    return ["published", publishedNameOf(protocol), whole(messages), whole(kilobytes), String(days), gain];
  });
  const simulated = ["mqtt", "mqtt-deadband", "every-sample", "mqtt-sn", "resonance"].map((protocol) => {
    const { metrics, objective } = entryOf(published, protocol);
    const gain = protocol === "mqtt" ? 1 : ratioBetween(published, protocol, "mqtt").mean;
    return [
      "simulated",
      publishedNameOf(protocol),
      whole(metrics[MESSAGES]!.mean),
      whole(metrics[BYTES]!.mean / 1000),
      threeDigits(objective!.mean),
      gain.toFixed(1),
    ];
  });
  return table(["Figures", "Protocol", "Messages", "kB", "Lifetime, days", "÷ MQTT"], [...claimed, ...simulated]);
}

interface Comparison {
  readonly site: SiteName | VariantName | "corruption";
  /** The keys of a protocol with the part, and of its rival. */
  readonly pair: readonly [string, string];
  readonly rival: string;
}

export const PARTS = {
  "Gossip, in a line": { site: "neighbours", pair: ["flood", "mqtt-sn"], rival: "MQTT-SN through one broker" },
  "Gossip, in a grid": { site: "grid", pair: ["flood", "mqtt-sn"], rival: "MQTT-SN through one broker" },
  "Phase locking, in a line": { site: "neighbours", pair: ["flood", "unicast"], rival: "gossip by unicast" },
  "Phase locking, in a grid": { site: "grid", pair: ["flood", "unicast"], rival: "gossip by unicast" },
  "Semantic filter": { site: "machines", pair: ["semantic-flood", "flood"], rival: "sending the state's label" },
  Alignment: { site: "machines", pair: ["aligned-flood", "semantic-flood"], rival: "one encoder for all nodes" },
  "V-Frames": { site: "corruption", pair: ["framed-tree", "tree"], rival: "bare Protobuf" },
} as const satisfies { readonly [part: string]: Comparison };

/** The lifetime with a part, divided by that with its rival. */
export const worthOf = (results: Results, { site, pair: [part, rival] }: Comparison) =>
  ratioBetween(results[site], bestVariant(results[site], part), bestVariant(results[site], rival));

/** One row for each part. */
export function partsTable(results: Results): string {
  const rows = Object.entries(PARTS).map(([part, definition]) => [
    part,
    { ...SITE_LABELS, ...VARIANT_LABELS, corruption: "Undetected corruption" }[definition.site],
    definition.rival,
    ratio(worthOf(results, definition)),
  ]);
  return table(["Part", "Site", "Best simple rival", "Lifetime, part ÷ rival"], rows);
}

const SITE_DESCRIPTIONS: { readonly [site in SiteName]: string } = {
  near: "24 nodes in a grid send straight to one gateway.",
  campus: "A larger grid has 80 gateways.",
  deep: "24 nodes in a line report to a gateway at its end.",
  moving: "16 nodes walk in a square of 270 m, and report to a gateway.",
  neighbours: "24 nodes in a line subscribe to all within two hops. The broker is in the middle.",
  "two-brokers": "The same line has two brokers.",
  machines: "12 such neighbours classify their vibration, and share the result.",
};

/** One lifetime for each site and protocol. */
export function lifetimeTable(results: Results): string {
  const rows = SITES.map((site) => [
    `[${SITE_LABELS[site]}](../${results[site].file})`,
    SITE_DESCRIPTIONS[site],
    ...TABLED_PROTOCOLS.map((protocol) => {
      const { days, isOnTsch } = bestKnown(results, site, protocol);
      return (isOnTsch ? "ᵀ" : "") + years(days);
    }),
  ]);
  return table(["Site", "Layout", ...TABLED_PROTOCOLS.map((protocol) => capital(nameOf(protocol)))], rows);
}

/** For each site and protocol, the days with hand settings and with the search's. */
export function searchTable(results: Results): string {
  const rows = SITES.map((site) => [
    SITE_LABELS[site],
    ...TABLED_PROTOCOLS.map((protocol) => {
      const searched = searchedEntry(results, site, protocol);
      const mark = listMissedLimits(searched).length > 0 ? " †" : "";
      return `${whole(handSet(results, site, protocol).days.mean)} / ${whole(searched.objective!.mean)}${mark}`;
    }),
  ]);
  return table(["Site", ...TABLED_PROTOCOLS.map((protocol) => capital(nameOf(protocol)))], rows);
}
