/** The paper's paragraph on one distance over several quantities, and its part of the data page. */
import type { SummedStudy } from "./definitions/summed-changes.ts";
import { range, table, whole } from "./format.ts";
import { requireStatements } from "./guards.ts";
import type { Results } from "./summary.ts";
import { scenarioLink } from "./topics/topic.ts";

const LABELS: { readonly [study in SummedStudy]: string } = {
  "summed-alike": "Four thermometers",
  "summed-mixed": "Temperature, light, sound and CO₂",
};
export const SUMMED_NAMES = Object.keys(LABELS) as readonly SummedStudy[];

/** One quantity alone can move by this many thresholds before the mean change of all passes one. */
const QUANTITY_COUNT = 4;

type Point = Results[SummedStudy]["deadbands"][number];

/** The updates at a value of a curve, by interpolating logarithms; NaN beyond its ends. */
function updatesAt(curve: readonly Point[], key: "filter" | "nrmse", value: number): number {
  const next = curve.findIndex((point, i) => i > 0 && curve[i - 1][key] <= value && value <= point[key]);
  if (next < 0) return Number.NaN;
  const [low, high] = curve.slice(next - 1);
  return low.updates * (high.updates / low.updates) ** (Math.log(value / low[key]) / Math.log(high[key] / low[key]));
}

/** For each threshold, its updates divided by those of deadbands that are as good. */
function ratiosOf({ deadbands, summed }: Results[SummedStudy]) {
  return {
    atRms: summed.map(({ updates, nrmse }) => updates / updatesAt(deadbands, "nrmse", nrmse)),
    atWorst: summed.map(({ updates, filter }) => updates / updatesAt(deadbands, "filter", QUANTITY_COUNT * filter)),
  };
}

/** @throws if the results contradict one of its sentences */
export function renderSummedChanges(results: Results): string {
  const ratios = SUMMED_NAMES.map((name) => ratiosOf(results[name]));
  const [atRms, atWorst] = (["atRms", "atWorst"] as const).map((key) => ratios.flatMap((own) => own[key]));
  requireStatements(
    {
      "one distance sends less at equal RMS error": atRms.every((ratio) => ratio < 1),
      "one distance sends more at equal worst error": atWorst.every((ratio) => ratio > 1),
    },
    "summed-text.ts",
  );
  return `**If a node measures several quantities, one distance over all of them saves updates only at equal RMS error.** On [four columns of a room's log](findings-data.md#one-distance-over-several-quantities), a filter on their mean change sent ${range(atRms, 2, " to ")} times as many updates as a deadband for each. It lets a single quantity stray further, so with the same bound on the worst error, it sent ${range(atWorst, 1, " to ")} times as many. Summing changes needs no vector, so MQTT could have the same gain.`;
}

/** @param commands the block of commands that repeat the studies */
export function renderSummedData(results: Results, commands: string): string {
  const rows = SUMMED_NAMES.flatMap((name) => {
    const { atRms, atWorst } = ratiosOf(results[name]);
    return results[name].summed.map(({ filter, updates, nrmse }, i) => [
      LABELS[name],
      String(filter),
      whole(updates),
      nrmse.toFixed(4),
      ...[atRms[i], atWorst[i]].map((ratio) => ratio.toFixed(2)),
    ]);
  });
  const head = [
    "Columns",
    "Threshold",
    "Updates",
    "NRMSE",
    "÷ deadbands, equal NRMSE",
    "÷ deadbands, equal worst error",
  ];
  return `## One distance over several quantities

In ${scenarioLink(results["summed-alike"], "..")}, one node replays four columns without loss or heartbeats. Changes and errors are shares of each column's range in the log. Resonance's filter sends when their mean change exceeds its threshold, and MQTT-SN when any one exceeds its deadband. The deadbands' updates are interpolated between seven values.
Equal worst errors are equal bounds: one quantity alone can move by four thresholds, so the deadband is four times the threshold. The table has no intervals, since the log is a single recording.

${table(head, rows)}

The log is the Room Occupancy Estimation data set (A. P. Singh and S. Chaudhari, UCI 864, doi:10.24432/C5P605, CC BY 4.0), with a row every 30 s. We do not ship it.

${commands}`;
}
