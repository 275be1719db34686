/** A run's main chart: each protocol's cost against its missed events. */

import { formatShare } from "../../../models/base/number-format.ts";
import { capital } from "../../../models/base/text-format.ts";
import type { Chart } from "../../../reports/charts/chart.ts";
import { joinSentences, roundSignificant } from "../../../reports/charts/chart-values.ts";
import { protocolBarsSpec } from "../../../reports/charts/protocol-bars.ts";
import { tooltipEntries } from "../../../reports/charts/spec-helpers.ts";
import { LIFE_HORIZON_YEARS } from "../../study/conclusion/index.ts";
import { medianOverRuns } from "../../study/quartiles.ts";
import { hasTraffic } from "../../study/study.ts";
import type { RunRanking } from "../conclusion/run-ranking.ts";
import type { ArmSummary } from "../protocols/arm-summary.ts";
import { barsNote, formatAnswered, missedLabel, shelfLifeNote } from "../protocols/metric-text.ts";

/** Charts lifetime (bytes if no radio uses energy; tokens/s for language models) with missed alarms or accuracy, one row per protocol. */
export function tradeOffChart({ rows: summaries, ineligible, metric, hasObjective }: RunRanking): Chart | undefined {
  const isLife = metric.kind === "life";
  const accuracyOf = ({ arm }: ArmSummary) => medianOverRuns(arm, ({ accuracy }) => accuracy);
  const hasAccuracy = summaries.some((summary) => accuracyOf(summary) !== undefined);
  const isTraffic = summaries.some(({ arm }) => arm.worlds.some(hasTraffic));
  const rows = summaries.flatMap((summary) => {
    if (summary.cost === undefined) return [];
    const median = summary.cost.mean;
    const cost = roundSignificant((isLife ? Math.min(median, LIFE_HORIZON_YEARS) : median) * metric.perBase)!;
    const { named, missed } = summary;
    const accuracy = accuracyOf(summary);
    const events = isTraffic
      ? `PDR ${formatShare(summary.delivered)}`
      : metric.events === "questions"
        ? `${formatAnswered(missed)} right`
        : missedLabel(missed);
    return {
      protocol: named.name,
      colour: String(named.colour),
      cost,
      low: cost,
      high: cost,
      shownCost: metric.show(median),
      shownMissed: accuracy === undefined ? events : `accuracy ${formatShare(accuracy, 1)}`,
      isFit: !ineligible.has(summary),
    };
  });
  if (rows.length === 0) return undefined;
  const isSpeed = metric.kind === "speed";
  // Without a workload there are no alarms to miss.
  const isCostOnly = isSpeed || !hasObjective;
  const secondMetric = isTraffic
    ? "PDR"
    : metric.events === "questions"
      ? "questions answered correctly"
      : "missed alarms";
  const title = `${capital(metric.name)}${isCostOnly ? "" : ` and ${hasAccuracy ? "accuracy" : secondMetric}`}`;
  return {
    id: "trade-off",
    title,
    description: joinSentences(
      barsNote(metric),
      rows.some(({ isFit }) => !isFit) && !isSpeed
        ? `Pale: ${isTraffic ? "" : `too many ${metric.events} are missed, `}the PDR is too low, or a stated limit is missed.`
        : "",
      shelfLifeNote(summaries),
    ),
    spec: protocolBarsSpec({
      title,
      rows,
      costTitle: metric.title,
      params: [],
      transform: [],
      tooltip: tooltipEntries({
        protocol: "protocol",
        shownCost: metric.name,
        ...(!isCostOnly && { shownMissed: hasAccuracy ? "states" : isTraffic ? "delivery" : metric.events }),
      }),
    }),
    signals: {},
    isWide: true,
  };
}
