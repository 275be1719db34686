/** The lifetime gain from report by exception over two swept settings, as sentences, a heat map and a table. */
import type { Study } from "../../../src/experiment/sweep/study.ts";
import { type SilenceMap, buildSuppressionMap } from "../../../src/verdict/silence-map.ts";
import { type Html, html, line } from "../../page/html.ts";
import type { CsvTable } from "../csv.ts";
import type { StudyChart } from "../data-figure.ts";
import type { NamedAxis, SettingNames } from "../settings.ts";
import { formatGain, gainChart } from "./chart.ts";
import { type SuppressionText, suppressionText } from "./words.ts";

export interface SuppressionView {
  readonly map: SilenceMap;
  readonly words: SuppressionText;
  readonly chart: StudyChart;
}

/** Builds the view; `undefined` if the study does not measure this gain. */
export function suppressionView(study: Study, words: SettingNames): SuppressionView | undefined {
  const map = buildSuppressionMap(study);
  if (map === undefined) return undefined;
  const axes = [words.axis(map.across), words.axis(map.up)] as const;
  return {
    map,
    words: suppressionText(map, axes),
    chart: {
      chart: gainChart(map, axes),
      file: "silence.csv",
      table: gainCsv(map),
      leftOut: [],
      more: gainTable(map, axes),
    },
  };
}

function gainCsv({ across, up, cells }: SilenceMap): CsvTable {
  const plain = ["factor", "effect", "isAgreed", "worlds", "yearsWithAll", "yearsWithChanges"] as const;
  return {
    columns: [across.paths[0]!, up.paths[0]!, ...plain, "failing"],
    rows: cells.map((cell) => [
      across.steps[cell.across]![0],
      up.steps[cell.up]![0],
      ...plain.map((name) => cell[name]),
      cell.failing && `${cell.failing.isQuiet ? "changes" : "every reading"}: ${cell.failing.why}`,
    ]),
  };
}

/** The heat map as a table, for screen readers. */
function gainTable({ cells }: SilenceMap, [x, y]: readonly [NamedAxis, NamedAxis]): Html {
  const caption = `Gain in network lifetime from send-on-delta, by ${x.title} and ${y.title}`;
  const rows = y.steps.map((step, up) => {
    const own = x.steps.map((_, across) => cells.find((cell) => cell.across === across && cell.up === up));
    return html`<tr><th scope="row">${line(step)}</th>${own.map((cell) => html`<td>${cell === undefined ? "n/a" : formatGain(cell.factor)}</td>`)}</tr>`;
  });
  return html`<details><summary>The map as a table</summary><div class="scroll" tabindex="0" role="region" aria-label="${caption}"><table>
<caption><span>${caption}.</span></caption>
<thead><tr><td></td>${x.steps.map((step) => html`<th scope="col">${line(step)}</th>`)}</tr></thead>
<tbody>${rows}</tbody></table></div></details>`;
}
