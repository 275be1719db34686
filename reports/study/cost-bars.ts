/** Bar chart of each protocol's primary metric at its best setting, drawn only if no alarm is known to be missed. */
import type { Chart } from "../charts/chart.ts";
import { tooltipEntries } from "../charts/parts.ts";
import { joinSentences } from "../charts/prose.ts";
import { protocolBarsSpec } from "../charts/protocol-rows.ts";
import { roundSignificant } from "../charts/values.ts";
import type { PrimaryMetric } from "../protocols/gauge.ts";
import { capital, barsNote, missedLabel, shelfLifeNote } from "../protocols/words.ts";
import { type ChartGroup, chartTitle, factorParam } from "./drawn.ts";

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
