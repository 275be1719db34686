/** The map of winners, as the paper shows it. */
import { DAYS_PER_YEAR } from "../../study/conclusion/index.ts";
import { type GroupSummary, listEligible } from "./conclusion-summary.ts";
import type { Quantity } from "./contest.ts";
import { type CellName, cellsOf, ROW_NAMES, ROWS, type RowName } from "./definitions/map.ts";
import { capitalise, limitName, listAll, table } from "./format.ts";
import { findRival, findUpsets, groupOf, leadOver, PROTOCOL_NAMES } from "./standings.ts";
import type { Results } from "./summary.ts";
import { ROUTE_HOPS, SERVICE_LIFETIME } from "./tuned-summary.ts";

const listNames = (protocols: readonly string[]): string => listAll(protocols.map((one) => PROTOCOL_NAMES[one]));

export const years = ({ mean }: Quantity): string => (mean / DAYS_PER_YEAR).toFixed(1);

/** The mean length of MQTT-SN's routes. */
const hopsOf = (results: Results, row: RowName): number =>
  groupOf(results[row]).protocols["mqtt-sn"].metrics[ROUTE_HOPS]!.mean;

/** The outcome and the protocols that it concerns. */
export function describeLeaders(group: GroupSummary): string {
  const [first] = listEligible(group);
  if (first === undefined) return "none meets the limits";
  if (group.outcome === "tie") return `${listNames(group.leaders)} tie`;
  return `${PROTOCOL_NAMES[first]} ${group.outcome === "winner" ? "wins" : "leads, undecided"}`;
}

function describeLifetime(group: GroupSummary): string {
  const [first] = listEligible(group);
  if (first === undefined) return "";
  const { objective, metrics } = group.protocols[first];
  const service = metrics[SERVICE_LIFETIME];
  const rival = findRival(group);
  const lead = rival && `, ${leadOver(group, rival).mean.toFixed(2)} × ${PROTOCOL_NAMES[rival]}`;
  return `: ${years(objective!)} years${service ? ` (service ${years(service)})` : ""}${lead ?? ""}`;
}

function describeUpsets(results: Results, row: RowName, cell: CellName): string {
  const texts = findUpsets(results, row, cell).map(({ label, cause }) =>
    cause === "lost" ? label : `${label} (${cause === "undecided" ? cause : limitName(cause)})`,
  );
  return texts.length === 0
    ? "Not overturned."
    : `Overturned by ${new Intl.ListFormat("en-GB", { type: "disjunction" }).format(texts)}.`;
}

const KEY = `Four protocols route: MQTT, MQTT-SN and MQTT-SN on TSCH, each with a deadband, and *the tree*, which is Resonance's semantic filter alone. Two flood: *the full stack*, with all five parts of Resonance, and *the plain flood*, with a deadband and Resonance's phase locking.
A cell gives the years until the first battery is empty, those until a tenth of the service is lost, and the lead over the best protocol of the other kind.`;

/** The map, after its key. */
export function renderMap(results: Results): string {
  const rows = ROW_NAMES.map((row) => [
    `${ROWS[row].label}, ${hopsOf(results, row).toFixed(1)}&nbsp;hops`,
    ...cellsOf(row).map((cell) => {
      const group = groupOf(results[cell]);
      return `**${capitalise(describeLeaders(group))}**${describeLifetime(group)}.<br>${describeUpsets(results, row, cell)}`;
    }),
  ]);
  return `${KEY}\n\n${table(["Network", "Reliable gateway", "Gateway down 30 min in two days (projected)"], rows)}`;
}
