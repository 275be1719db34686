/** The conclusion of a comparison in at most three sentences: Resonance against MQTT, its causes, and the best of all. */
import { significant } from "../../../reports/answer/cell-text.ts";
import { count, wholePercent } from "../../../reports/number-format.ts";
import { meanOf } from "../../run/statistics/averages.ts";
import { type ComparedArm, type ComparedGroup, LIFETIME } from "../../study/comparison.ts";
import { eventNoun } from "../../study/conclusion/contestants.ts";
import { EQUIVALENCE_MARGIN } from "../../study/conclusion/cost-metric.ts";
import type { Estimate } from "../../study/estimate.ts";
import { MISSED_ALARMS } from "../../study/estimate.ts";
import { QUANTITIES, type QuantityTerms, ratioSentence } from "../../views/conclusion/ratio-text.ts";
import { capital, joinList } from "../../views/protocols/metric-text.ts";
import { columnFor } from "./metric-column.ts";
import { armIn, type ComparisonContext } from "./tables.ts";

/** By primary metric. */
const TERMS: { readonly [metric: string]: QuantityTerms } = {
  [LIFETIME]: QUANTITIES.firstBattery,
  energyJ: QUANTITIES.energy,
  bytesOnAir: QUANTITIES.bytes,
  tokensPerS: QUANTITIES.tokenTime,
};

/** Returns the sentences, or a notice if there are no results yet. */
export function writeConclusion(findings: ComparisonContext): readonly string[] {
  const { groups } = findings.comparison;
  if (groups.length === 0) return ["No simulation has a result yet."];
  const first = groups.length === 1 ? pairSentence(findings, groups[0]) : rangeSentence(findings);
  return [first, causesSentence(findings), bestSentence(findings)].filter((one) => one !== undefined);
}

function primaryRatio({ pairs: [pair] }: ComparedGroup, { comparison }: ComparisonContext): Estimate | undefined {
  return pair?.ratios[comparison.primary];
}

const includesOne = ({ interval }: Estimate): boolean =>
  interval !== undefined && interval.low <= 1 && interval.high >= 1;

function pairSentence(findings: ComparisonContext, group: ComparedGroup): string {
  const { names, comparison } = findings;
  const [pair] = group.pairs;
  const ratio = primaryRatio(group, findings);
  const arms = pair === undefined ? group.arms : [armIn(group, pair.arm), armIn(group, pair.baseline)];
  const failures = arms.flatMap((arm) => {
    const words = failureClause(arm);
    return words === undefined ? [] : [`${names.name(arm)} ${words}`];
  });
  const but = failures.length === 0 ? "" : `, but ${joinList(failures)}`;
  if (ratio === undefined) return `${joinList(arms.map((arm) => valueClause(findings, arm)))}${but}.`;
  const [subject, baseline] = arms.map((arm) => names.name(arm));
  return `${ratioSentence(subject, baseline, { value: ratio.mean, ...ratio.interval }, TERMS[comparison.primary])}${but}.`;
}

/** "MQTT has a network lifetime of 1.2 years". */
function valueClause({ names, comparison: { primary } }: ComparisonContext, arm: ComparedArm): string {
  const mean = arm.estimates[primary]?.mean;
  if (mean === undefined) return `${names.name(arm)} has no ${TERMS[primary].noun}`;
  const { unit, perBase } = columnFor(primary, [mean]);
  const amount = `${significant(mean * perBase)} ${unit === "" ? "per second" : unit}`;
  const { verb, noun } = TERMS[primary];
  return `${names.name(arm)} ${verb} ${verb === "has" ? `a ${noun} of ${amount}` : amount}`;
}

/** The one figure by which an arm misses the reliability target. */
function failureClause({ failing, estimates, kind }: ComparedArm): string | undefined {
  const percent = (metric: string) => `${significant(100 * (estimates[metric]?.mean ?? 0))} %`;
  switch (failing) {
    case "oracle":
      return "reads the ground truth";
    case "silent":
      return kind === "inference" ? "generates no token in the time simulated" : "sends nothing";
    case "undelivered":
      return `has a PDR of ${percent("deliveryRatio")}`;
    case "missed":
      return `misses ${percent(MISSED_ALARMS)} of the ${eventNoun(kind)}`;
    default:
      return undefined;
  }
}

/** Over several combinations of factors: the lowest and the highest ratio of the same two protocols. */
function rangeSentence(findings: ComparisonContext): string | undefined {
  const { names, comparison } = findings;
  const ends = comparison.groups.flatMap((group) => {
    const ratio = primaryRatio(group, findings);
    return ratio === undefined
      ? []
      : [{ group, ratio, arms: [group.pairs[0].arm, group.pairs[0].baseline].map((id) => armIn(group, id)) }];
  });
  const named = (at: number) => [...new Set(ends.map(({ arms }) => names.name({ ...arms[at], settings: {} })))];
  const isVersus = ends.every(({ group }) => group.steps.length > 0);
  if (ends.length < 2 || named(1).length > 1 || (named(0).length > 1 && !isVersus)) return undefined;
  const hasChoice = ends.some(({ group, arms }) => group.arms.filter(({ kind }) => kind === arms[0].kind).length > 1);
  const subject = `${named(0).length > 1 ? "Resonance" : named(0)[0]}${hasChoice ? ", at its best setting," : ""}`;
  const sorted = ends.toSorted((a, b) => a.ratio.mean - b.ratio.mean);
  const [least, most] = [sorted[0], sorted.at(-1)!].map(
    ({ group, ratio }) => `${significant(ratio.mean)} (${names.settings(group.factors)})`,
  );
  const { verb, noun } = TERMS[comparison.primary];
  const some = (what: string, own: readonly unknown[]) =>
    own.length === 0 ? [] : [`${what} in ${count(own.length)} of ${count(ends.length)} combinations`];
  const caveats = [
    ...some(
      "the interval includes 1",
      ends.filter(({ ratio }) => includesOne(ratio)),
    ),
    ...some(
      "one of the two misses the reliability target",
      ends.filter(({ arms }) => arms.some(({ failing }) => failing !== undefined)),
    ),
  ];
  return `${subject} ${verb} from ${least} to ${most} times the ${noun} of ${named(1)[0]}${caveats.length === 0 ? "" : `; ${joinList(caveats)}`}.`;
}

/** The factor of each cause; over several combinations, its geometric mean. */
function causesSentence(findings: ComparisonContext): string | undefined {
  const { groups } = findings.comparison;
  if (groups.some(({ steps }) => steps.length === 0)) return undefined;
  const logsByCause = groups.map(({ steps }) => {
    const logs = new Map<string, number>();
    for (const { causes, ratio } of steps)
      logs.set(joinList(causes), (logs.get(joinList(causes)) ?? 0) + Math.log(ratio.mean));
    return logs;
  });
  if (groups.every(({ steps }) => steps.length === 1)) {
    const missing = ["mqtt", "mqtt-deadband", "deadband"].filter((kind) =>
      findings.study.arms.every((arm) => arm.kind !== kind),
    );
    return missing.length === 0
      ? undefined
      : `To split this into filtering, transport and payload, add ${joinList(missing)} to the protocols.`;
  }
  const causes = [...logsByCause[0].keys()];
  if (logsByCause.some((logs) => logs.size !== causes.length || causes.some((cause) => !logs.has(cause))))
    return undefined;
  const factors = causes.map((cause, i) => {
    const factor = significant(Math.exp(meanOf(logsByCause.map((logs) => logs.get(cause)!))));
    return `${i === 0 ? "a factor of " : ""}${factor} ${i === 0 ? "comes " : ""}from ${cause}`;
  });
  return `${groups.length === 1 ? "Of this" : "In the geometric mean"}, ${factors.slice(0, -1).join(", ")}${factors.length > 1 ? ", and " : ""}${factors.at(-1)}.`;
}

/** Most tied protocols listed by name. */
const NAMED_MAX = 4;

/** The best arm by mean among those that meet the target; omitted if the first sentence covers it. */
function bestSentence(findings: ComparisonContext): string | undefined {
  const { names, comparison } = findings;
  const { groups, primary } = comparison;
  const able = groups.map((group) =>
    group.ranking.map((id) => armIn(group, id)).filter(({ failing }) => failing === undefined),
  );
  const arms = groups.flatMap((group) => group.arms);
  if (arms.length === 1) return undefined;
  if (able.every(({ length }) => length === 0)) return "No protocol meets the reliability target.";
  const among = arms.some(({ failing }) => failing !== undefined)
    ? "among those that meet the reliability target, "
    : "";
  const { best } = TERMS[primary];
  if (groups.length > 1) {
    if (groups.every((group) => group.arms.length <= 2) && rangeSentence(findings) !== undefined) return undefined;
    const wins = [
      ...Map.groupBy(
        able.flatMap((own) => own.slice(0, 1)),
        (arm) => names.name(arm),
      ),
    ].toSorted((a, b) => b[1].length - a[1].length);
    const [[name, won]] = wins;
    return capital(`${among}${name} has the ${best} in ${count(won.length)} of ${count(groups.length)} combinations.`);
  }
  if (arms.length === 2) return undefined;
  const value = ({ estimates }: ComparedArm) => estimates[primary]?.mean ?? Number.NaN;
  const [[first, ...others]] = able;
  const equals = others.filter(
    (arm) =>
      value(arm) === value(first) ||
      Math.abs(value(arm) - value(first)) <= EQUIVALENCE_MARGIN * Math.max(value(arm), value(first)),
  );
  const named = equals.slice(0, equals.length > NAMED_MAX ? NAMED_MAX - 1 : NAMED_MAX).map((arm) => names.name(arm));
  const rest = equals.length > named.length ? [`${count(equals.length - named.length)} more`] : [];
  const close =
    equals.length === 0
      ? ""
      : `; ${joinList([...named, ...rest])} ${equals.length === 1 ? "is" : "are"} within ${wholePercent(EQUIVALENCE_MARGIN)}`;
  const sentence = `${names.name(first)} has the ${best}${close}.`;
  return among === "" ? sentence : capital(among + sentence);
}
