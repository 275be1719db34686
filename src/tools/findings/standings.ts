/** Looks up lifetimes, ratios and missed limits in the stored conclusions. It tests no lead and no limit itself. */
import type { ConclusionSummary, EntrySummary, GroupSummary, LimitSummary } from "./conclusion-summary.ts";
import type { Value } from "./contest.ts";
import type { Results } from "./summary.ts";
import type { TunedSummary } from "./tuned-summary.ts";

const PROTOCOL_NAMES: { readonly [protocol: string]: string } = {
  mqtt: "MQTT",
  "mqtt-deadband": "MQTT with a deadband",
  "mqtt-sn": "MQTT-SN",
  "mqtt-sn-tsch": "MQTT-SN on TSCH",
  resonance: "Resonance",
  tree: "tree",
  "framed-tree": "tree with V-Frames",
  "full-stack": "full stack",
  flood: "phase-locked flood",
  "unlocked-flood": "unlocked flood",
  "ftsp-flood": "flood with FTSP",
  "semantic-flood": "flood of vectors",
  "aligned-flood": "flood of aligned vectors",
  "feature-flood": "flood of features",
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
export function ratioBetween({ ratios }: TunedSummary, protocol: string, other: string): Value {
  const { of, mean, low, high } = ratios.find(({ of, to }) =>
    [of, to].every((one) => [protocol, other].includes(one)),
  )!;
  return of === protocol ? { mean, low, high } : { mean: 1 / mean, low: 1 / high, high: 1 / low };
}

/** The limits that the conclusion marks as missed, by the interval or by the mean. */
export const listMissedLimits = ({ limits }: EntrySummary): readonly LimitSummary[] =>
  limits.filter(({ status, isMeanBeyond }) => status === "missed" || isMeanBeyond);

export const meetsLimits = (entry: EntrySummary): boolean => listMissedLimits(entry).length === 0;

/** A filtering protocol's lifetime divided by that of sending every sample. */
export function filterGain({ filtering }: Results, protocol: string, everyS: number): Value {
  return filtering.points.find((one) => one.protocol === protocol && one.everyS === everyS)!.gain;
}
