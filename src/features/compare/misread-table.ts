/** The table of the texts that receivers most often took for others. */

import { quotedText } from "../../../models/base/text-table.ts";
import type { Row, Table } from "../../../reports/answer/answer.ts";
import { count } from "../../../reports/number-format.ts";
import { CONFUSIONS_MAX } from "../../run/diagnoses/misread-texts.ts";
import { UNDERSTOOD } from "../../run/metrics/registry.ts";
import { sumOf } from "../../run/statistics/averages.ts";
import { estimateMetric } from "../../study/estimate.ts";
import { type Arm, completedRuns } from "../../study/study.ts";
import type { ComparisonContext } from "./tables.ts";

/** The settings that are listed, and the confusions of each. Our choices. */
const [ARMS_MAX, ROWS_MAX] = [8, 5];

/** The commonest confusions of each setting, the least understood first; no table if all texts were understood. */
export function misreadTables({ study, names }: ComparisonContext): Table[] {
  const arms = study.arms
    .filter((arm) => arm.worlds.some((run) => run?.misreadTexts))
    .map((arm) => ({ arm, share: estimateMetric(arm, UNDERSTOOD, "none")?.mean ?? 0 }))
    .sort((a, b) => a.share - b.share);
  if (arms.length === 0) return [];
  return [
    {
      id: "misread",
      caption: "Commonest confusions of texts",
      labelTitle: "Sent",
      columns: [
        { id: "readAs", title: "read as", unit: "", isText: true },
        { id: "deliveries", title: "deliveries", unit: "" },
      ],
      groups: arms.slice(0, ARMS_MAX).map(({ arm }) => ({
        heading: [names.settings(arm.circumstances), names.label({ protocol: arm.protocol, settings: arm.choices })]
          .filter(Boolean)
          .join(", "),
        rows: commonestRows(arm),
      })),
      notes: [
        study.seeds.length > 1 &&
          `The counts add up the ${CONFUSIONS_MAX} commonest confusions of each seed, so they can be too low.`,
        arms.length > ARMS_MAX &&
          `These are the ${ARMS_MAX} least understood of ${count(arms.length)} settings with misread texts.`,
      ].filter((note) => note !== false),
      isDetail: true,
    },
  ];
}

function commonestRows(arm: Arm): Row[] {
  const all = completedRuns(arm).flatMap(({ misreadTexts = [] }) => misreadTexts);
  return [...Map.groupBy(all, ({ sent, readAs }) => JSON.stringify([sent, readAs])).values()]
    .map((alike) => ({ ...alike[0], total: sumOf(alike.map((one) => one.count)) }))
    .sort((a, b) => b.total - a.total)
    .slice(0, ROWS_MAX)
    .map(({ sent, readAs, total }) => ({
      label: quotedText(sent),
      cells: [readAs === "" ? "no known text" : quotedText(readAs), count(total)],
    }));
}
