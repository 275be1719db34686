/** Bar chart of each protocol's primary metric at its best setting, drawn only if no alarm is known to be missed. */

import { count } from "../../../models/base/number-format.ts";
import { capital, joinList } from "../../../models/base/text-format.ts";
import type { Chart } from "../../../reports/charts/chart.ts";
import { joinSentences, roundSignificant } from "../../../reports/charts/chart-values.ts";
import { protocolBarsSpec } from "../../../reports/charts/protocol-bars.ts";
import { selectParam, tooltipEntries } from "../../../reports/charts/spec-helpers.ts";
import { statisticOf } from "../../study/estimate.ts";
import { missStatistics } from "../../study/missed-alarms.ts";
import { completedRuns, type Study } from "../../study/study.ts";
import { protocolsOf } from "../protocols/arm-names.ts";
import type { ArmSummary } from "../protocols/arm-summary.ts";
import { barsNote, missedLabel, shelfLifeNote } from "../protocols/metric-text.ts";
import type { PrimaryMetric } from "../protocols/primary-metric.ts";
import { BY_WORDING } from "../versus/saving-text.ts";
import type { FactorGroup } from "./factor-groups.ts";
import type { SettingNames } from "./setting-names.ts";

/** Most protocols that fit in the chart with a label each. */
const PROTOCOLS_MAX = 12;
/** Most factor combinations in the drop-down list. */
const GROUPS_MAX = 100;

/** A factor combination and the arms drawn for it. */
interface ChartGroup {
  readonly group: FactorGroup;
  readonly best: readonly ArmSummary[];
}

/** Selects the groups and arms that fit in the chart, with notes on what was left out. */
export function selectChartGroups(
  groups: readonly FactorGroup[],
  study: Study,
): { drawn: ChartGroup[]; leftOut: string[] } {
  const withResults = groups.filter(({ best }) => best.length > 0);
  const drawn = withResults.slice(0, GROUPS_MAX).map((group) => ({ group, best: group.best.slice(0, PROTOCOLS_MAX) }));
  const others = Math.max(0, ...withResults.map(({ best }) => best.length - PROTOCOLS_MAX));
  const named = new Map(protocolsOf(study));
  for (const arm of study.arms) if (completedRuns(arm).length > 0) named.delete(arm.protocol);
  const leftOut: string[] = [];
  if (named.size > 0) leftOut.push(`No result yet: ${joinList(Array.from(named.values(), ({ name }) => name))}.`);
  if (others > 0) leftOut.push(`The best ${PROTOCOLS_MAX} protocols are drawn; ${count(others)} more are in the data.`);
  if (withResults.length > GROUPS_MAX)
    leftOut.push(`The first ${GROUPS_MAX} of ${count(withResults.length)} factor combinations can be chosen here.`);
  return { drawn, leftOut };
}

const NONE_MISSED = "No alarm was missed in any run.";
const NONE_KNOWN = "No alarm occurred or is defined, so missed alarms are not known.";

/** @param isByWording whether only their words tell the alarms apart */
export function costChart(
  drawn: readonly ChartGroup[],
  metric: PrimaryMetric,
  names: SettingNames,
  isByWording = false,
): Chart | undefined {
  const misses = drawn.flatMap(({ group }) => group.arms.flatMap((arm) => missStatistics(arm) ?? []));
  // Where alarms were missed, cost alone would mislead: the explorer shows the trade-off.
  if (misses.some(({ missed }) => missed > 0)) return undefined;
  const endsOf = ({ cost }: ArmSummary) => cost!.interval ?? { low: cost!.mean, high: cost!.mean };
  const highs = drawn
    .flatMap(({ best }) => best.map((summary) => endsOf(summary).high * metric.perBase))
    .filter(Number.isFinite);
  const top = Math.max(0, ...highs) || 1;
  const cost = (value: number) => (Number.isFinite(value) ? roundSignificant(value * metric.perBase)! : top);
  const rows = drawn.flatMap(({ group, best }) =>
    best.map((summary) => ({
      site: group.label,
      protocol: summary.label,
      colour: String(summary.named.colour),
      settings: summary.quoted.match ? names.list(summary.quoted.choices) : summary.settings,
      cost: cost(summary.cost!.mean),
      low: cost(Math.max(0, endsOf(summary).low)),
      high: cost(endsOf(summary).high),
      shownCost: metric.show(summary.cost!.mean),
      shownMissed: missedLabel(summary.missed),
      worlds: summary.worlds,
      isFit: true,
    })),
  );
  if (rows.length === 0) return undefined;
  const statistic = statisticOf(drawn[0].group.decision.rule.method);
  const groups = drawn.map(({ group }) => group.label);
  const isTuned =
    metric.kind !== "speed" || drawn.some(({ best }) => best.some(({ arm }) => Object.keys(arm.choices).length > 0));
  const title = `${capital(metric.name)}${isTuned ? " with each protocol at its best setting" : ""}`;
  return {
    id: "battery",
    title,
    description: joinSentences(
      metric.kind === "speed" ? "" : misses.length > 0 ? NONE_MISSED : NONE_KNOWN,
      isByWording && misses.length > 0 ? BY_WORDING : "",
      barsNote(metric),
      rows.some(({ worlds }) => worlds > 1)
        ? `Bars are ${statistic}s over the seeds; thin lines are 95 % intervals, where the seeds give one.`
        : "",
      shelfLifeNote(drawn.flatMap(({ best }) => best)),
    ),
    isWide: true,
    signals: {},
    spec: protocolBarsSpec({
      // A standalone chart has no drop-down list, so the subtitle names its factors.
      title: { text: title, ...(groups[0] !== "" && { subtitle: `With ${groups[0]}` }) },
      rows,
      costTitle: metric.title,
      params: groups.length < 2 ? [] : [selectParam("site", "Factors", groups)],
      transform: groups.length < 2 ? [] : [{ filter: "datum.site === site" }],
      tooltip: [
        ...tooltipEntries({ protocol: "protocol", settings: "settings", shownCost: metric.name }),
        { field: "worlds", type: "quantitative", title: "seeds" },
      ],
    }),
  };
}
