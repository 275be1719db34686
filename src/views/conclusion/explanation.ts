/** The sentences that explain a result: whether it reproduces reference values, and what causes its differences. */
import { significant } from "../../../reports/answer/cell-text.ts";
import { wholePercent } from "../../../reports/number-format.ts";
import type { Reference, RunResult } from "../../run/result.ts";
import { meanOf, sumOf } from "../../run/statistics/averages.ts";
import { type ComparedArm, type ComparedGroup, compareEntries, compareStudy } from "../../study/comparison.ts";
import {
  type Decision,
  type DecisionEntry,
  EQUIVALENCE_MARGIN,
  type GroupDecision,
  isEligible,
} from "../../study/conclusion/index.ts";
import { estimateMetric, estimateRatio } from "../../study/estimate.ts";
import { completedRuns, hasTraffic, type Study } from "../../study/study.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { joinList } from "../protocols/metric-text.ts";
import { objectiveTerms, percentOf, ratioSentence } from "./ratio-text.ts";

/** A simulated value within this fraction of a reference value reproduces it. Our choice. */
const REPRODUCED_WITHIN = 0.1;

/** Whether any combination of factors reproduces the scenario's reference values. */
export function referenceSentence(study: Study): string | undefined {
  const references = simulatedReferences(study);
  const total = references.flatMap(({ values }) => Object.keys(values)).length;
  if (total === 0) return undefined;
  const [comparison, names] = [compareStudy(study), new ArmNames(study)];
  const byId = new Map(study.arms.map((arm) => [arm.id, arm]));
  const countMatches = ({ arm }: ComparedArm, values: (typeof references)[number]["values"]) =>
    Object.entries(values).filter(([metric, value]) => {
      const simulated = estimateMetric(byId.get(arm)!, metric, comparison.method)?.mean;
      return simulated !== undefined && Math.abs(simulated - value) <= REPRODUCED_WITHIN * value;
    }).length;
  const matchesIn = ({ arms }: ComparedGroup, { protocol, values }: (typeof references)[number]) =>
    Math.max(0, ...arms.filter((arm) => arm.protocol === protocol).map((arm) => countMatches(arm, values)));
  const matches = comparison.groups.map((group) => sumOf(references.map((one) => matchesIn(group, one))));
  const highest = Math.max(...matches);
  const within = `within ${wholePercent(REPRODUCED_WITHIN)}`;
  if (highest < total) {
    const bound = matches.length > 1 && highest > 0 ? "at most " : "";
    return `The reference values are not reproduced: the simulation matches ${bound}${highest} of ${total} ${within}.`;
  }
  const where = names.settings(comparison.groups[matches.indexOf(highest)].factors);
  return `The reference values are reproduced ${within}${where === "" ? "" : ` with ${where}`}.`;
}

/** A difference in traffic is mentioned from this factor on. Our choice. */
const TRAFFIC_FACTOR = 1.5;
/** A protocol that sends this share of its samples does not filter; it may lose a few while it connects. Our choice. */
const PERIODIC_SHARE = 0.9;

/**
 * Sets the leader's traffic against the runner-up's, or else its objective against that of periodic reports. It names no cause, since
 * the two may differ in much else.
 */
export function contrastSentence(
  groups: readonly GroupDecision[],
  nameOf: (entry: DecisionEntry) => string,
): string | undefined {
  const { objective } = groups[0].rule.question;
  const leaders = new Set(groups.map(({ entries }) => nameOf(entries[0])));
  if (objective.kind === "other" || objective.kind === "tokenTime" || leaders.size > 1) return undefined;
  const [leader] = leaders;
  const [second, ...otherSeconds] = new Set(groups.map(({ entries }) => nameOf(entries.at(1) ?? entries[0])));
  const rival = otherSeconds.length === 0 ? second : "its strongest rival";
  const sharesOf = (metric: string) => groups.map((group) => trafficShare(group, group.entries.at(1), metric));
  const [updates, bytes] = ["updates", "bytesOnAir"].map(sharesOf);
  const range = (shares: readonly number[]) =>
    [...new Set([Math.min(...shares), Math.max(...shares)].map(percentOf))].join(" to ");
  if (updates.every(isMuchLess) && bytes.every((share) => share < 1))
    return `${leader} sends ${range(updates)} as many updates as ${rival}.`;
  if (bytes.every(isMuchLess) && objective.kind !== "bytes")
    return `${leader} puts ${range(bytes)} as many bytes on air as ${rival}.`;
  if (groups.length > 1) return undefined;
  const [group] = groups;
  const [first, ...others] = group.entries;
  const periodic = others.find((entry) => isPeriodic(entry) && isMuchLess(trafficShare(group, entry, "updates")));
  const ratio = periodic && group.leads.get(periodic)!.ratio;
  // The first sentence has the ratio to the runner-up.
  if (ratio === undefined || periodic === others[0]) return undefined;
  const advantage = ratioSentence(nameOf(first), nameOf(periodic!), { value: ratio.mean }, objectiveTerms(objective));
  return `${advantage}, and sends ${percentOf(trafficShare(group, periodic, "updates"))} as many updates.`;
}

const isMuchLess = (share: number): boolean => share < 1 / TRAFFIC_FACTOR;

/** The leader's traffic as a share of a rival's; 1 unless it has beaten that rival, so that there is something to explain. */
function trafficShare(group: GroupDecision, rival: DecisionEntry | undefined, metric: string): number {
  if (rival === undefined || !isEligible(rival)) return 1;
  const [first] = group.entries;
  const { outcome, mean } = group.leads.get(rival)!;
  const isBeaten = group.rule.method === "none" ? mean < -EQUIVALENCE_MARGIN : outcome === "first";
  return isBeaten ? (estimateRatio(first.quoted, rival.quoted, metric, "none")?.mean ?? 1) : 1;
}

function isPeriodic({ quoted }: DecisionEntry): boolean {
  return completedRuns(quoted).every(
    (run) => !hasTraffic(run) && (run.updates ?? 0) >= PERIODIC_SHARE * (run.samples ?? Infinity),
  );
}

/** The protocols that send every sample, and those that send far fewer updates; `undefined` unless there are both. */
export function findFilterGain({ groups }: Decision): { periodic: string[]; filtered: string[] } | undefined {
  const isFiltered = ({ quoted }: DecisionEntry) =>
    completedRuns(quoted).every(
      (run) => !hasTraffic(run) && run.updates && isMuchLess(run.updates / (run.samples ?? 0)),
    );
  const byProtocol = [
    ...Map.groupBy(
      groups.flatMap(({ entries }) => entries),
      ({ arm }) => arm.protocol,
    ),
  ];
  const [periodic, filtered] = [isPeriodic, isFiltered].map((holds) =>
    byProtocol.flatMap(([protocol, own]) => (own.every((entry) => entry.value && holds(entry)) ? protocol : [])),
  );
  return periodic.length > 0 && filtered.length > 0 ? { periodic, filtered } : undefined;
}

/**
 * The differences that the protocols' names do not show: which of them filter, and which get free routes against a flood.
 * @param result a run of the chosen settings
 */
export function differenceNotes(decision: Decision, result: RunResult | undefined): readonly string[] {
  const { arms, ladders } = decision.study;
  const names = new ArmNames(decision.study);
  const kinds = new Map(arms.map(({ protocol, kind }) => [protocol, kind]));
  const clause = (some: readonly string[], singular: string, plural: string, named: readonly string[] = []) => {
    const isRest = some.length > 1 && some.length + named.length === kinds.size;
    const subject = isRest ? "the others" : joinList(some.map((protocol) => names.name({ protocol, settings: {} })));
    return `${subject} ${some.length === 1 ? singular : plural}`;
  };
  const { periodic = [], filtered = [] } = findFilterGain(decision) ?? {};
  const deadbands = filtered.filter(
    (one) => ladders?.[one]?.filter?.path === "delta" && !kinds.get(one)!.endsWith("deadband"),
  );
  const runs = Object.entries(result?.protocols ?? {});
  const floods = runs.flatMap(([name, { routing, metrics }]) =>
    routing === "broadcast" && metrics.forwards > 0 ? name : [],
  );
  const routed = runs.flatMap(([name, { routing }]) => (routing === "precomputed" ? name : []));
  const deadbandText = deadbands.length === 0 ? "" : ` ${clause(deadbands, "has", "have")} a deadband.`;
  return [
    periodic.length > 0 &&
      `${clause(periodic, "sends", "send")} every sample, while ${clause(filtered, "filters", "filter", periodic)} them.${deadbandText}`,
    floods.length > 0 &&
      routed.length > 0 &&
      `${clause(floods, "floods", "flood")} the network, while ${clause(routed, "gets", "get", floods)} precomputed routes for free.`,
  ].filter((note) => note !== false);
}

/** The log ratio that each cause, or inseparable set of causes, accounts for. */
function logRatioByCause({ steps }: ComparedGroup): ReadonlyMap<string, number> {
  const logs = new Map<string, number>();
  for (const { causes, ratio } of steps) {
    const label = joinList(causes);
    if (causes.length > 0) logs.set(label, (logs.get(label) ?? 0) + Math.log(ratio.mean));
  }
  return logs;
}

/** Whether any step has a control that differs in one respect alone. */
const isolatesCause = ({ steps }: ComparedGroup): boolean => steps.some(({ causes }) => causes.length === 1);

/** A remainder below this log ratio would print as 1.00. */
const REMAINDER_MIN = 0.005;

/** The ratio of Resonance to MQTT as a product of one factor per cause; over several combinations, their geometric means. */
export function causesSentence(decision: Decision): string | undefined {
  const { objective } = decision.rule.question;
  if (objective.kind === "other" || objective.kind === "power" || decision.rule.comparesSettings) return undefined;
  const groups = decision.groups.flatMap((group) => compareEntries(decision.study, group) ?? []);
  if (groups.length < decision.groups.length || !groups.every(isolatesCause)) return undefined;
  const names = new ArmNames(decision.study);
  const [subjects, baselines] = (["arm", "baseline"] as const).map((side) => [
    ...new Set(groups.map(({ pairs: [pair] }) => names.name({ protocol: pair[side], settings: {} }))),
  ]);
  const logsByCause = groups.map(logRatioByCause);
  const causes = [...logsByCause[0].keys()];
  const isAlike = logsByCause.every((logs) => logs.size === causes.length && causes.every((cause) => logs.has(cause)));
  if (causes.length < 2 || !isAlike || subjects.length > 1 || baselines.length > 1) return undefined;
  const total = meanOf(groups.map(({ pairs: [pair] }) => Math.log(pair.ratios[objective.metric]?.mean ?? Number.NaN)));
  const logs = causes.map((cause) => meanOf(logsByCause.map((subset) => subset.get(cause)!)));
  const remainder = total - sumOf(logs);
  const factor = (log: number) => significant(Math.exp(log));
  const factors = [
    ...causes.map((cause, i) => `${factor(logs[i])} (${cause})`),
    ...(Math.abs(remainder) >= REMAINDER_MIN ? [`${factor(remainder)} (other)`] : []),
  ];
  const ratio = ratioSentence(subjects[0], baselines[0], { value: Math.exp(total) }, objectiveTerms(objective));
  return `${ratio}${groups.length === 1 ? "" : " in the geometric mean"}: ${factors.join(" × ")}.`;
}

/** The scenario's reference values for the protocols that were simulated. */
export function simulatedReferences({ references = [], arms }: Study): readonly Reference[] {
  return references.filter(({ protocol }) => arms.some((arm) => arm.protocol === protocol));
}
