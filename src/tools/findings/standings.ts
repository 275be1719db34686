/** Looks up lifetimes, ratios and missed limits in the stored conclusions. It tests no lead and no limit itself. */
import type { ConclusionSummary, EntrySummary, GroupSummary, LimitSummary } from "./conclusion-summary.ts";
import type { Quantity, Value } from "./contest.ts";
import { type CurveSite, type LoadStudy, USUAL_UC } from "./definitions/curves.ts";
import type { SiteName } from "./definitions/sites.ts";
import type { SiteSummary } from "./site-summary.ts";
import type { Results } from "./summary.ts";

const PROTOCOL_NAMES: { readonly [protocol: string]: string } = {
  mqtt: "MQTT",
  "mqtt-deadband": "MQTT with a deadband",
  "mqtt-sn": "MQTT-SN",
  "mqtt-sn-tsch": "MQTT-SN on TSCH",
  "mqtt-tsch": "MQTT on TSCH",
  "tree-tsch": "semantic filter on TSCH's routes",
  "every-sample": "MQTT-SN, every sample",
  resonance: "Resonance",
  tree: "semantic filter",
  "mqtt-sn-lpl": "MQTT-SN with low-power listening",
  "resonance-lpl": "Resonance with low-power listening",
  "resonance-full": "full stack",
  "framed-tree": "semantic filter with V-Frames",
  "full-stack": "full stack",
  flood: "flood",
  "unlocked-flood": "unlocked flood",
  "ftsp-flood": "flood with FTSP",
  "semantic-flood": "flood of vectors",
  "aligned-flood": "flood of aligned vectors",
  unicast: "gossip by unicast",
};

/** A contender's name, from its key in the scenarios. */
export const nameOf = (protocol: string): string => PROTOCOL_NAMES[protocol] ?? protocol;

/** In the published benchmark, unlike at the sites, `mqtt` has no filter. */
export const publishedNameOf = (protocol: string): string =>
  ({ mqtt: "MQTT, every sample", "mqtt-sn": "MQTT-SN with a deadband" })[protocol] ?? nameOf(protocol);

/** The conclusion of a study without factors. */
export const groupOf = ({ groups: [group] }: ConclusionSummary): GroupSummary => group;

/** A protocol's result in a study without factors. */
export const entryOf = (study: ConclusionSummary, protocol: string): EntrySummary => groupOf(study).protocols[protocol];

/** One protocol's lifetime divided by another's, paired by seed. */
export function ratioBetween({ ratios }: Pick<SiteSummary, "ratios">, protocol: string, other: string): Value {
  const { of, mean, low, high } = ratios.find(({ of, to }) =>
    [of, to].every((name) => [protocol, other].includes(name)),
  )!;
  return of === protocol ? { mean, low, high } : { mean: 1 / mean, low: 1 / high, high: 1 / low };
}

/** The limits that the conclusion marks as missed, by the interval or by the mean. */
export const listMissedLimits = ({ limits }: EntrySummary): readonly LimitSummary[] =>
  limits.filter(({ status, isMeanBeyond }) => status === "missed" || isMeanBeyond);

/**
 * The key of a protocol's longest-lived variant within the limits: itself, or the one on TSCH.
 * @throws if neither meets the limits
 */
export function bestVariant(study: ConclusionSummary, protocol: string): string {
  const [best] = Object.entries(groupOf(study).protocols)
    .filter(([name, entry]) => [protocol, `${protocol}-tsch`].includes(name) && listMissedLimits(entry).length === 0)
    .sort(([, a], [, b]) => b.objective!.mean - a.objective!.mean);
  if (best === undefined)
    throw new Error(`${protocol} misses a limit. Tighten its setting, and change the site's seed.`);
  return best[0];
}

/** A cell of the paper's first table. */
export interface BestKnown {
  readonly days: Quantity;
  readonly isOnTsch: boolean;
}

/** What `tune` found for a protocol at a site by itself. */
export function searchedEntry(results: Results, site: SiteName, protocol: string): EntrySummary {
  return entryOf(results[`${site}-search`], protocol);
}

/** The lifetime with the settings in a site's scenario. */
export function handSet(results: Results, site: SiteName, protocol: string): BestKnown {
  const variant = bestVariant(results[site], protocol);
  return { days: entryOf(results[site], variant).objective!, isOnTsch: variant !== protocol };
}

/** The longer of the lifetimes with hand settings and with the search's, if those met the limits. */
export function bestKnown(results: Results, site: SiteName, protocol: string): BestKnown {
  const byHand = handSet(results, site, protocol);
  const searched = searchedEntry(results, site, protocol);
  if (listMissedLimits(searched).length > 0) return byHand;
  const isOnTsch = searched.settings[`protocols.${protocol}.radio.listening.kind`] === "tsch";
  return searched.objective!.mean > byHand.days.mean ? { days: searched.objective!, isOnTsch } : byHand;
}

/** In the table of lifetimes, a protocol's figure divided by MQTT-SN's. */
export const tabledLead = (results: Results, site: SiteName, protocol: string): number =>
  bestKnown(results, site, protocol).days.mean / bestKnown(results, site, "mqtt-sn").days.mean;

/** On the latency curves, the flood's lifetime divided by that of its best rival. */
export function floodLead(
  results: Results,
  site: CurveSite,
  limitS: number,
  priceUc: number,
  rivals: readonly string[] = ["mqtt-sn", "mqtt-sn-tsch"],
): number {
  const points = results[`${site}-latency`].best.filter(
    (point) => point.limitS === limitS && point.priceUc === priceUc,
  );
  const daysOf = (protocol: string) => points.find((point) => point.protocol === protocol)!.days.mean;
  return daysOf("flood") / Math.max(...rivals.map(daysOf));
}

/** The lifetime with a deadband divided by that of sending every sample. */
export function filterGain(results: Results, load: LoadStudy, everyS: number, priceUc = USUAL_UC): Value {
  return results[load].points.find((point) => point.everyS === everyS && point.priceUc === priceUc)!.gain;
}

/** A protocol's mean time to lock, in a study that limits it. */
export function lockTimeS(...entry: Parameters<typeof entryOf>): number {
  return entryOf(...entry).limits.find(({ metric }) => metric === "lockTimeS")!.mean!;
}
