/** The table and text of a comparison at one value of a metric. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { count } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { type Answer, createAnswer, type Table } from "../../../reports/answer/answer.ts";
import { describeMetric } from "../../run/metrics/registry.ts";
import type { StudyComparison } from "../../study/comparison.ts";
import { type Decision, decideAt } from "../../study/conclusion/index.ts";
import { omitsUninformedTime } from "../../study/error-metric.ts";
import type { MatchedComparison, MatchedStudy, UnreachedCurve } from "../../study/matched-comparison.ts";
import { ownerOf, type Study } from "../../study/study.ts";
import { writeHeadline } from "../../views/conclusion/headline.ts";
import { writeQuestion } from "../../views/conclusion/target-text.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { targetLabel, valueText } from "../../views/protocols/metric-column.ts";
import { SettingNames } from "../../views/study/setting-names.ts";
import { answerDiagnostics } from "./answer-diagnostics.ts";
import { interpolationWarnings } from "./chosen-settings.ts";
import { stateWarnings, withHeldOutCaveats } from "./state-tables.ts";
import { methodText, siteFacts, uninformedWarnings } from "./study-text.ts";
import { withLifeNotes, withSummary } from "./summary.ts";
import { type ComparisonContext, comparisonTable } from "./tables.ts";

export type MatchedContext = ComparisonContext & { readonly matched: MatchedComparison };

/** The input of the table and the conclusion. @param original the study that was interpolated */
export function matchedContext(original: Study, { study, matched }: MatchedStudy): MatchedContext {
  return { study, comparison: matched.comparison, names: new ArmNames(original), matched };
}

/** The comparison table of the interpolated runs. @param scaledBy see {@link comparisonTable} */
export function matchedTable(original: Study, context: MatchedContext, scaledBy?: StudyComparison): Table {
  const { matched } = context;
  const table = comparisonTable(context, scaledBy);
  const followed = original.axes.filter((axis) => !context.study.axes.includes(axis));
  const tied = followed
    .flatMap(({ paths }) => paths)
    .filter(
      (path) =>
        ownerOf(path) === undefined && Object.values(matched.settings).every((setting) => setting.path !== path),
    );
  const names = new SettingNames(original);
  const also = tied.length === 0 ? "" : `, which also differ in ${joinList(tied.map((path) => names.name(path)))}`;
  const method = `Each seed's curve is interpolated between two neighbouring settings${also}.`;
  const bounds =
    matched.bounds.length === 0
      ? []
      : ["Rows without ≈ are simulated: they have no coarser setting that does better, so they are bounds."];
  const notes = [method, ...bounds, ...table.notes, ...unreachedWarnings(original, matched).fixed];
  return { ...table, id: "matched", caption: `At ${targetLabel(matched, original)}`, notes };
}

/** The answer of `--at`. @param original the study that was interpolated */
export function matchedAnswer(original: Study, result: MatchedStudy, decision: Decision): Answer {
  const context = matchedContext(original, result);
  const { groups, method, columns, primary } = context.comparison;
  const { swept } = unreachedWarnings(original, result.matched);
  const hasRatios = groups.some(({ pairs }) => pairs.length > 0);
  const tables = [matchedTable(original, context)];
  // The table is interpolated from the grid, so the fresh seeds do not count.
  const { added: _, ...grid } = original;
  const { metric, value } = result.matched;
  const summarised = decision.matching ? decision : decideAt(decision, { metric, value });
  const hasSummary = columns.includes(primary);
  const aside = decision.matching
    ? ""
    : " This table is interpolated from the grid; for the conclusion within the stated limits, use report --format table.";
  const own = [
    ...(columns.some(omitsUninformedTime) ? uninformedWarnings(original) : []),
    ...interpolationWarnings(decision),
    ...stateWarnings(decision),
    ...swept,
  ];
  return createAnswer({
    title: original.title,
    facts: siteFacts(grid),
    question: hasSummary ? writeQuestion(summarised) : undefined,
    ...(hasSummary
      ? withSummary(summarised, context.comparison, tables)
      : { tables: withLifeNotes(result.study, tables) }),
    headline: hasSummary ? writeHeadline(summarised) : [],
    method: withHeldOutCaveats(methodText(method, columns, hasRatios), decision) + aside,
    ...answerDiagnostics(original, own, result.study.arms, columns),
    validation: original.validation?.text,
  });
}

/** Most curves that are named. */
const UNREACHED_MAX = 6;

/** Why curves have no row: those along a setting, and the protocols that have none. */
export function unreachedWarnings(
  study: Study,
  matched: MatchedComparison,
): { readonly swept: readonly Diagnostic[]; readonly fixed: readonly string[] } {
  const names = new ArmNames(study);
  const { metric, unreached } = matched;
  /** An end of a range that misses the target can be rounded to it. */
  const endText = (end: number) => {
    const text = valueText(metric, end, study);
    if (end === matched.value || targetLabel({ metric, value: end }, study) !== targetLabel(matched, study))
      return text;
    return end < matched.value ? `just below ${text}` : `just above ${text}`;
  };
  const explain = ([{ path, reach, extend, ...curve }, ...alike]: readonly UnreachedCurve[]) => {
    const range = reach && `${endText(reach.low)} to ${endText(reach.high)}`;
    const reached = range
      ? `the range common to all seeds is ${range}`
      : `its ${describeMetric(metric).label} differs more between seeds than along the curve`;
    const values =
      extend === null
        ? "a wider range, or a setting that moves it more, such as delta or threshold"
        : extend === "above"
          ? "higher values"
          : "lower values";
    const isAboveReach = metric === "accuracy" && reach !== null && matched.value > reach.high;
    const limit = isAboveReach ? ", if there are any. No filter beats its model by much" : "";
    const also = alike.length === 0 ? "" : ` This also holds for ${count(alike.length)} more of its curves.`;
    const text = `${names.name(curve)} does not reach ${targetLabel(matched, study)}: ${reached}. Sweep ${path} over ${values}${limit}.${also}`;
    return diagnose("target-not-reached", text, { path, values: { protocols: [curve.protocol] } });
  };
  const curves = unreached.filter(({ path }) => path !== null);
  const swept = [...Map.groupBy(curves, ({ protocol, path, extend }) => `${protocol} ${path} ${extend}`).values()];
  const more =
    swept.length > UNREACHED_MAX
      ? [
          diagnose(
            "target-not-reached",
            `${count(swept.slice(UNREACHED_MAX).flat().length)} more curves do not reach it.`,
          ),
        ]
      : [];
  const fixed = new Set(unreached.flatMap(({ protocol, path }) => (path === null ? protocol : [])));
  const list = joinList([...fixed].map((protocol) => names.protocol(protocol)));
  return {
    swept: [...swept.slice(0, UNREACHED_MAX).map(explain), ...more],
    fixed:
      fixed.size === 0
        ? []
        : [`Without a swept numeric setting, such as delta or threshold, there is no curve for ${list}.`],
  };
}
