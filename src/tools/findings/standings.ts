/** Looks up who leads in the stored conclusions, by how much, and what another condition changes. It tests no lead and no limit. */
import {
  type ConclusionSummary,
  type EntrySummary,
  type GroupSummary,
  type LimitSummary,
  listEligible,
} from "./conclusion-summary.ts";
import type { Quantity, Value } from "./contest.ts";
import { type CellName, type RowName, variationsOf } from "./definitions/map.ts";
import type { Results } from "./summary.ts";

/** The contenders, by their keys in the scenarios. */
export const PROTOCOL_NAMES: { readonly [protocol: string]: string } = {
  mqtt: "MQTT",
  "mqtt-sn": "MQTT-SN",
  "mqtt-sn-tsch": "MQTT-SN on TSCH",
  tree: "the tree",
  "full-stack": "the full stack",
  flood: "the plain flood",
};

export const isFlood = (protocol: string): boolean => protocol === "full-stack" || protocol === "flood";

/** The conclusion of a study without factors. */
export const groupOf = ({ groups: [group] }: ConclusionSummary): GroupSummary => group;

/** The protocols that a cell names: the conclusion's leaders or, if it is undecided, its first eligible protocol. */
const listNamed = (group: GroupSummary): readonly string[] =>
  group.outcome === "undecided" ? listEligible(group).slice(0, 1) : group.leaders;

/** The first protocol's lifetime divided by another's. */
export function leadOver(group: GroupSummary, protocol: string): Quantity {
  const { mean, low = mean, high = mean } = group.protocols[protocol].ratio!;
  return { mean: 1 / mean, low: 1 / high, high: 1 / low };
}

/** The best eligible flood if the first protocol has routes, and the reverse. */
export function findRival(group: GroupSummary): string | undefined {
  const [first, ...others] = listEligible(group);
  return others.find((name) => isFlood(name) !== isFlood(first));
}

/** The limits that the conclusion marks as missed, by the interval or by the mean. */
export const listMissedLimits = ({ limits }: EntrySummary): readonly LimitSummary[] =>
  limits.filter(({ status, isMeanBeyond }) => status === "missed" || isMeanBeyond);

export const meetsLimits = (entry: EntrySummary): boolean => listMissedLimits(entry).length === 0;

export interface Upset {
  /** Completes "with …". */
  readonly label: string;
  /** A limit that the cell's best protocol misses, or else what became of its lead. */
  readonly cause: LimitSummary | "lost" | "undecided";
}

/** The conditions under which a cell's protocols all miss a limit, the other kind of protocol leads, or the outcome becomes undecided. */
export function findUpsets(results: Results, row: RowName, cell: CellName): readonly Upset[] {
  const original = groupOf(results[cell]);
  const own = listNamed(original);
  const isOtherKind = (name: string) => own.every((leader) => isFlood(leader) !== isFlood(name));
  return variationsOf(row, cell).flatMap(({ name, label }): Upset[] => {
    const group = groupOf(results[name]);
    const entries = own.flatMap((protocol) => group.protocols[protocol] ?? []);
    if (!entries.some(meetsLimits)) return [{ label, cause: listMissedLimits(entries[0])[0] }];
    if (listNamed(group).some(isOtherKind)) return [{ label, cause: "lost" }];
    return group.outcome === "undecided" && original.outcome !== "undecided" ? [{ label, cause: "undecided" }] : [];
  });
}

/** MQTT-SN's lifetime divided by the full stack's, with one outage in two days. */
export function downtimeRatio({ downtime }: Results, disInterval: string, outageMin: number): Value {
  return downtime.points.find((one) => one.disInterval === disInterval && one.outageMin === outageMin)!.ratio;
}

/** A filtering protocol's lifetime divided by that of sending every sample. */
export function filterGain({ filtering }: Results, protocol: string, everyS: number): Value {
  return filtering.points.find((one) => one.protocol === protocol && one.everyS === everyS)!.gain;
}
