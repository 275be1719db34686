/** The table of a run's texts, with each protocol's distances and decisions. */

import { formatCountOf } from "../../models/base/number-format.ts";
import { US_PER_S } from "../../models/base/units.ts";
import { type Column, type Table, textColumn } from "../../reports/answer/answer.ts";
import { truncate } from "../../reports/terminal-text.ts";
import type { TextDecision, TextDecisions } from "../run/result/result.ts";
import { formatElapsedTime } from "../run/text/run-dates.ts";

interface ProtocolTexts {
  readonly name: string;
  readonly texts: TextDecisions | undefined;
}

/** A line of the terminal; JSON has the whole text. */
const MAX_TEXT_LENGTH = 100;

/** The decisions that need a footnote. */
const MEANINGS = {
  held: "A held text passed the filter, but was not published, for example because of a rate limit or an unfinished alignment.",
  unread: "A text is unread if its node was down, or the run ended first.",
};

/** One table for all protocols that got the same texts at the same times; none without texts. */
export function textTables(protocols: readonly ProtocolTexts[]): Table[] {
  const listed = protocols.flatMap(({ name, texts }) => (texts ? [{ name, ...texts }] : []));
  const alike = Map.groupBy(listed, ({ first }) =>
    JSON.stringify(first.map(({ node, atS, text }) => [node, atS, text])),
  );
  return Array.from(alike.values(), (some, i) => textTable(i === 0 ? "texts" : `texts-${i + 1}`, some));
}

function textTable(id: string, protocols: readonly (TextDecisions & { readonly name: string })[]): Table {
  const [{ count, first }] = protocols;
  const columns: (readonly [Column, readonly string[]])[] = [
    [textColumn("time"), first.map(({ atS }) => formatElapsedTime(Math.round(atS * US_PER_S)))],
  ];
  const limits: string[] = [];
  for (const { name, first: decisions } of protocols) {
    const thresholds = [...new Set(decisions.flatMap(({ threshold }) => threshold ?? []))];
    columns.push([textColumn(name), decisions.map(decisionWord)]);
    if (thresholds.length === 0) continue;
    columns.push([{ title: "distance", unit: "", staysWithPrevious: true }, decisions.map(distanceText)]);
    limits.push(`The threshold of ${name} is ${thresholds.join(", later ")}.`);
  }
  const words = new Set(columns.flatMap(([, cells]) => cells));
  const byNode = Map.groupBy(first.keys(), (row) => first[row].node);
  const rest = `These are ${first.length} of ${formatCountOf(count, "text")}; resonance explain selects others with --node, --from and --until.`;
  return {
    id,
    caption: byNode.size === 1 ? `Texts of ${first[0].node}` : "Texts by node",
    columns: columns.map(([column]) => column),
    groups: Array.from(byNode, ([node, rows]) => ({
      heading: byNode.size === 1 ? "" : node,
      rows: rows.map((row) => ({
        label: truncate(first[row].text, MAX_TEXT_LENGTH),
        cells: columns.map(([, cells]) => cells[row]),
      })),
    })),
    notes: [
      ...(limits.length > 0 ? ["Each cosine distance is from the last text that passed.", ...limits] : []),
      ...Object.entries(MEANINGS).flatMap(([word, meaning]) => (words.has(word) ? meaning : [])),
      ...(count > first.length ? [rest] : []),
    ],
  };
}

function decisionWord({ outcome, distance, threshold }: TextDecision): string {
  if (outcome !== "unsent") return outcome;
  if (distance === null) return "not sent";
  return distance > threshold! ? "held" : "suppressed";
}

/** Three decimals, or six if three would hide the side of the threshold. */
function distanceText({ distance, threshold }: TextDecision): string {
  if (distance === null) return "";
  const isMisleading = Number(distance.toFixed(3)) > threshold! !== distance > threshold!;
  return Math.max(0, distance).toFixed(isMisleading ? 6 : 3);
}
