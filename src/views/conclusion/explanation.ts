/** The sentences that explain a result: whether it reproduces reference values, and what causes its differences. */

import { formatShare } from "../../../models/base/number-format.ts";
import { meanOf, sumOf } from "../../../models/base/sums.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { significant } from "../../../reports/answer/cell-text.ts";
import type { Reference, RunResult } from "../../run/result/result.ts";
import { type ComparedArm, type ComparedGroup, compareEntries, compareStudy } from "../../study/comparison.ts";
import type { Decision } from "../../study/conclusion/index.ts";
import { estimateMetric } from "../../study/estimate.ts";
import type { Study } from "../../study/study.ts";
import { findGain } from "../../study/versus/objection.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { objectiveTerms, ratioSentence } from "./ratio-text.ts";

/** A simulated value within this fraction of a reference value reproduces it. Our choice. */
const REPRODUCED_WITHIN = 0.1;

/** Whether any combination of factors reproduces the scenario's reference values. */
export function referenceSentence(study: Study): string | undefined {
  const references = simulatedReferences(study);
  const total = references.flatMap(({ values }) => Object.keys(values)).length;
  if (total === 0) return undefined;
  const comparison = compareStudy(study);
  const names = new ArmNames(study);
  const byId = new Map(study.arms.map((arm) => [arm.id, arm]));
  const countMatches = ({ arm }: ComparedArm, values: (typeof references)[number]["values"]) =>
    Object.entries(values).filter(([metric, value]) => {
      const simulated = estimateMetric(byId.get(arm)!, metric, comparison.method)?.mean;
      return simulated !== undefined && Math.abs(simulated - value) <= REPRODUCED_WITHIN * value;
    }).length;
  const matchesIn = ({ arms }: ComparedGroup, { protocol, values }: (typeof references)[number]) =>
    Math.max(0, ...arms.filter((arm) => arm.protocol === protocol).map((arm) => countMatches(arm, values)));
  const matches = comparison.groups.map((group) => sumOf(references.map((reference) => matchesIn(group, reference))));
  const highest = Math.max(...matches);
  const within = `within ${formatShare(REPRODUCED_WITHIN)}`;
  if (highest < total) {
    const bound = matches.length > 1 && highest > 0 ? "at most " : "";
    return `The reference values are not reproduced: the simulation matches ${bound}${highest} of ${total} ${within}.`;
  }
  const where = names.values(comparison.groups[matches.indexOf(highest)].factors);
  return `The reference values are reproduced ${within}${where === "" ? "" : ` with ${where}`}.`;
}

/** States that a flood's rivals pay nothing for their routes. @param result a run of the protocols */
export function freeRouteNotes(study: Study, result: RunResult | undefined): readonly string[] {
  const runs = Object.entries(result?.protocols ?? {});
  const floods = runs.filter(([, { routing, metrics }]) => routing === "broadcast" && metrics.forwards > 0);
  if (floods.length === 0 || runs.every(([, { routing }]) => routing !== "precomputed" && routing !== "repaired"))
    return [];
  const subject =
    floods.length === 1 ? `${new ArmNames(study).protocol(floods[0][0])} needs` : `${floods.length} protocols need`;
  const isRepaired = runs.some(
    ([, { routing, metrics }]) => routing === "repaired" && Boolean(metrics.bytesByLayer.routing),
  );
  return [`${subject} no routes; the others get theirs for free${isRepaired ? ", and pay only to repair them" : ""}.`];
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
  const ratios = groups.map(({ pairs: [pair] }, i) => {
    const entries = [pair.arm, pair.baseline].map(
      (name) => decision.groups[i].entries.find(({ arm }) => arm.protocol === name)!,
    );
    if (entries.some(({ value }) => value?.capped)) return undefined;
    return findGain(decision.study, entries, pair.ratios[objective.metric]?.mean ?? Number.NaN).ratio;
  });
  if (!ratios.every((ratio) => ratio !== undefined)) return undefined;
  const names = new ArmNames(decision.study);
  const [subjects, baselines] = (["arm", "baseline"] as const).map((side) => [
    ...new Set(groups.map(({ pairs: [pair] }) => names.protocol(pair[side]))),
  ]);
  const logsByCause = groups.map(logRatioByCause);
  const causes = [...logsByCause[0].keys()];
  const isAlike = logsByCause.every((logs) => logs.size === causes.length && causes.every((cause) => logs.has(cause)));
  if (causes.length < 2 || !isAlike || subjects.length > 1 || baselines.length > 1) return undefined;
  const total = meanOf(ratios.map(Math.log));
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
