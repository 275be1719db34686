/** Lists the texts that receivers most often took for others. */

import { count } from "../../../models/base/number-format.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { oneLine } from "../../../models/base/text-table.ts";
import { type Section, section } from "../../../reports/answer/answer.ts";
import { truncate } from "../../../reports/terminal-text.ts";
import { CONFUSIONS_MAX } from "../../run/diagnoses/misread-texts.ts";
import { UNDERSTOOD } from "../../run/metrics/registry.ts";
import { formatTimes } from "../../run/text/text-format.ts";
import { estimateMetric } from "../../study/estimate.ts";
import { type Arm, completedRuns } from "../../study/study.ts";
import type { ComparisonContext } from "./tables.ts";

/** The settings that are listed. Our choice. */
const ARMS_MAX = 8;
/** The confusions that are listed for each setting. Our choice. */
const ROWS_MAX = 5;
/** Confused log lines often differ only near their ends. Our choice. */
const TEXT_WIDTH_MAX = 200;

/** The commonest confusions of each setting, the least understood first; nothing if all texts were understood. */
export function misreadSections({ study, names }: ComparisonContext): readonly Section[] {
  const arms = study.arms
    .filter((arm) => arm.worlds.some((run) => run?.misreadTexts))
    .map((arm) => ({ arm, share: estimateMetric(arm, UNDERSTOOD, "none")?.mean ?? 0 }))
    .sort((a, b) => a.share - b.share);
  const lines = arms.slice(0, ARMS_MAX).flatMap(({ arm }) => {
    const name = [names.settings(arm.circumstances), names.label({ protocol: arm.protocol, settings: arm.choices })];
    return describeCommonest(arm).map((line) => `${name.filter(Boolean).join(", ")}: ${line}`);
  });
  if (lines.length > 0 && study.seeds.length > 1)
    lines.push(`The counts add up the ${CONFUSIONS_MAX} commonest confusions of each seed, so they can be too low.`);
  if (arms.length > ARMS_MAX)
    lines.push(`These are the ${ARMS_MAX} least understood of ${count(arms.length)} settings with misread texts.`);
  return section("misread", "Commonest confusions of texts", lines, true);
}

const quote = (text: string): string =>
  text === "" ? "no known text" : `“${truncate(oneLine(text), TEXT_WIDTH_MAX)}”`;

function describeCommonest(arm: Arm): string[] {
  const all = completedRuns(arm).flatMap(({ misreadTexts = [] }) => misreadTexts);
  return [...Map.groupBy(all, ({ sent, readAs }) => JSON.stringify([sent, readAs])).values()]
    .map((alike) => ({ ...alike[0], total: sumOf(alike.map((confusion) => confusion.count)) }))
    .sort((a, b) => b.total - a.total)
    .slice(0, ROWS_MAX)
    .map(({ sent, readAs, total }) => `${quote(sent)} was read as ${quote(readAs)} ${formatTimes(total)}.`);
}
