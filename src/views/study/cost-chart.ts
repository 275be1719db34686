/** Bar chart of each protocol's primary metric at its best setting, drawn only if no alarm is known to be missed. */

import type { Chart } from "../../../reports/charts/chart.ts";
import { joinSentences, roundSignificant } from "../../../reports/charts/chart-values.ts";
import { protocolBarsSpec } from "../../../reports/charts/protocol-bars.ts";
import { selectParam, tooltipEntries } from "../../../reports/charts/spec-helpers.ts";
import { count } from "../../../reports/number-format.ts";
import type { ArmSummary } from "../protocols/arm-summary.ts";
import { barsNote, capital, joinList, missedLabel, shelfLifeNote } from "../protocols/metric-text.ts";
import type { PrimaryMetric } from "../protocols/primary-metric.ts";
import type { FactorGroup } from "./factor-groups.ts";

/** Most protocols that fit in the chart with a label each. */
export const PROTOCOLS_MAX = 12;
/** Most factor combinations in the drop-down list. */
const GROUPS_MAX = 100;

/** A factor combination and the arms drawn for it. */
interface ChartGroup {
  readonly site: FactorGroup;
  readonly best: readonly ArmSummary[];
}

/** Selects the groups and arms that fit in the chart, with notes on what was left out. */
export function selectChartGroups(sites: readonly FactorGroup[]): {
  readonly drawn: readonly ChartGroup[];
  readonly leftOut: readonly string[];
} {
  const known = sites.filter(({ best }) => best.length > 0);
  const drawn = known.slice(0, GROUPS_MAX).map((site) => ({ site, best: site.best.slice(0, PROTOCOLS_MAX) }));
  const others = Math.max(0, ...known.map(({ best }) => best.length - PROTOCOLS_MAX));
  const named = new Map(sites.flatMap(({ arms }) => arms).map(({ named }) => [named.protocol, named.name]));
  for (const { arm, cost } of sites.flatMap(({ arms }) => arms)) if (cost !== undefined) named.delete(arm.protocol);
  const leftOut = [
    named.size > 0 ? `No result yet: ${joinList([...named.values()])}.` : "",
    others > 0 ? `The best ${PROTOCOLS_MAX} protocols are drawn; ${count(others)} more are in the data.` : "",
    known.length > GROUPS_MAX
      ? `The first ${GROUPS_MAX} of ${count(known.length)} factor combinations can be chosen here.`
      : "",
  ];
  return { drawn, leftOut: leftOut.filter((sentence) => sentence !== "") };
}

/** The drop-down list of factor combinations, which the page puts below the chart. */
function factorParam(sites: readonly string[]): readonly object[] {
  return sites.length < 2 ? [] : [selectParam("site", "Factors", sites)];
}

/** The title of a standalone chart, which has no drop-down list: the subtitle names its factors. */
function chartTitle(title: string, shown: string): { readonly title: object } {
  return { title: { text: title, ...(shown === "" ? {} : { subtitle: `With ${shown}` }) } };
}

const NONE_MISSED = "No alarm was missed in any run.";
const NONE_KNOWN = "No alarm occurred or is defined, so missed alarms are not known.";

export function costChart(drawn: readonly ChartGroup[], gauge: PrimaryMetric): Chart | undefined {
  // Where alarms were missed, cost alone would mislead: the explorer shows the trade-off.
  if (drawn.some(({ site }) => site.arms.some(({ missed }) => (missed?.missed ?? 0) > 0))) return undefined;
  const known = drawn.flatMap(({ best }) => best.map(({ cost }) => cost!.high * gauge.perBase)).filter(Number.isFinite);
  const top = Math.max(0, ...known) || 1;
  const cost = (value: number) => (Number.isFinite(value) ? roundSignificant(value * gauge.perBase)! : top);
  const rows = drawn.flatMap(({ site, best }) =>
    best.map((one) => ({
      site: site.label,
      protocol: one.label,
      colour: String(one.named.colour),
      settings: one.settings,
      cost: cost(one.cost!.median),
      low: cost(one.cost!.low),
      high: cost(one.cost!.high),
      shownCost: gauge.show(one.cost!.median),
      shownMissed: missedLabel(one.missed),
      worlds: one.worlds,
      isFit: true,
    })),
  );
  if (rows.length === 0) return undefined;
  const isKnown = drawn.some(({ site }) => site.arms.some(({ missed }) => missed !== undefined));
  const sites = drawn.map(({ site }) => site.label);
  const isSet =
    gauge.kind !== "speed" || drawn.some(({ best }) => best.some(({ arm }) => Object.keys(arm.choices).length > 0));
  const title = `${capital(gauge.name)}${isSet ? " with each protocol at its best setting" : ""}`;
  return {
    id: "battery",
    title,
    description: joinSentences(
      gauge.kind === "speed" ? "" : isKnown ? NONE_MISSED : NONE_KNOWN,
      barsNote(gauge),
      rows.some(({ worlds }) => worlds > 1)
        ? "Bars are medians over the seeds; thin lines span the interquartile range."
        : "",
      shelfLifeNote(drawn.flatMap(({ best }) => best)),
    ),
    isWide: true,
    signals: {},
    spec: protocolBarsSpec({
      ...chartTitle(title, sites[0]!),
      rows,
      costTitle: gauge.title,
      params: factorParam(sites),
      transform: sites.length < 2 ? [] : [{ filter: "datum.site === site" }],
      tooltip: [
        ...tooltipEntries({ protocol: "protocol", settings: "settings", shownCost: gauge.name }),
        { field: "worlds", type: "quantitative", title: "seeds" },
      ],
    }),
  };
}
