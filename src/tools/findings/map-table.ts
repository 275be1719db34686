/** The paper's tables of sites: each protocol's lifetime, and the leads between routing and flooding. */
import { SEARCH_SCATTER } from "../../study/conclusion/index.ts";
import type { EntrySummary } from "./conclusion-summary.ts";
import { byHand, HAND_SITES } from "./definitions/follow-ups.ts";
import { COLUMNS, ROWS, SITE_LABELS, type SiteName } from "./definitions/map.ts";
import { capitalise, limitName, limitValue, listAll, ratio, table, years } from "./format.ts";
import { listReversals } from "./headline-rule.ts";
import { entryOf, groupOf, listMissedLimits, meetsLimits, nameOf, ratioBetween } from "./standings.ts";
import type { Results } from "./summary.ts";
import type { TunedSummary } from "./tuned-summary.ts";

function describeLifetime(entry: EntrySummary | undefined): string {
  if (entry === undefined) return "not run";
  const missed = listMissedLimits(entry).map((limit) => `${limitName(limit)} ${limitValue(limit)}`);
  return missed.length === 0 ? years(entry.objective!) : `(${years(entry.objective!)})<br>${missed.join(", ")}`;
}

/** A protocol's result with settings by hand, if those meet the limits and clearly beat the search's. */
function findBetterByHand(results: Results, site: SiteName, protocol: string): EntrySummary | undefined {
  const checked = HAND_SITES.find((one) => one === site);
  const study = checked && results[`${checked}-by-hand`];
  if (study?.shares[protocol] === undefined) return undefined;
  const entry = entryOf(study, byHand(protocol));
  return meetsLimits(entry) && study.shares[protocol].mean < 1 / (1 + SEARCH_SCATTER) ? entry : undefined;
}

/** The main table. */
export function lifetimeTable(results: Results): string {
  const rows = ROWS.map((site) => [
    SITE_LABELS[site],
    ...COLUMNS.map((protocol) => {
      const better = findBetterByHand(results, site, protocol);
      return (
        describeLifetime(entryOf(results[site], protocol)) + (better ? `<br>by hand ${years(better.objective!)}` : "")
      );
    }),
  ]);
  return table(["Site", ...COLUMNS.map((protocol) => capitalise(nameOf(protocol)))], rows);
}

/** The better of MQTT and MQTT-SN, and the best flood. The longer-lived one comes first. */
function findContenders(study: TunedSummary): readonly string[] {
  const { protocols } = groupOf(study);
  const rank = (names: readonly string[]) =>
    names
      .filter((name) => name in protocols)
      .sort((a, b) => protocols[b].objective!.mean - protocols[a].objective!.mean);
  return rank([COLUMNS.slice(0, 2), COLUMNS.slice(2)].map((names) => rank(names)[0]));
}

/** The ratio between each site's contenders, and the conditions that reverse it. */
export function leadTable(results: Results, sites: readonly SiteName[]): string {
  const rows = sites.map((site) => {
    const study = results[site];
    const [leader, rival] = findContenders(study);
    const label = (name: string) => nameOf(name) + (meetsLimits(entryOf(study, name)) ? "" : "†");
    return [
      SITE_LABELS[site],
      `${label(leader)} ÷ ${label(rival)}`,
      ratio(ratioBetween(study, leader, rival)),
      listAll([
        ...listReversals(study, leader, rival),
        ...(findBetterByHand(results, site, rival) ? ["the rival's settings by hand"] : []),
      ]) || "none of the conditions",
    ];
  });
  return table(["Site", "Protocols", "Ratio of lifetimes", "The lead ends with"], rows);
}
