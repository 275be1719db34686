/** A chart with a download link for its data. */
import type { Chart, PageChart } from "../charts/chart.ts";
import { type CsvTable, formatCsv } from "../csv.ts";
import { renderFigures } from "./figures.ts";
import { type Html, html, keepUnitsTogether } from "./html.ts";

export interface ChartData {
  /** Name of the file: "settings.csv". */
  readonly file: string;
  readonly table: CsvTable;
  /** The text of the link, if the table has other figures than the chart. */
  readonly label?: string;
  /** Sentences on what did not fit in the chart. */
  readonly leftOut: readonly string[];
  /** Extra markup below the chart, such as a table of its values. */
  readonly more?: Html;
}

export interface StudyChart extends ChartData {
  readonly chart: Chart;
}

/** Most characters of CSV embedded per chart; larger data is only in the file beside the page. */
const DATA_MAX = 1_000_000;

/** Renders the figure. The link embeds the data, so it works wherever the page is copied. */
export function dataFigure(picture: PageChart, { file, table, label, leftOut, more }: ChartData): Html {
  const note = leftOut.length === 0 ? "" : `${leftOut.join(" ")} `;
  return html`${renderFigures([picture])}
<p class="data">${keepUnitsTogether(note)}${dataLink(file, table, label)}</p>${more ?? ""}`;
}

/** A download link for the table, or the name of its file if it is too large. */
export function dataLink(file: string, table: CsvTable, label = "Save the data as CSV"): Html {
  return csvLink(file, formatCsv(table), label) ?? html`The data is in the file data/${file}.`;
}

/** A download link that embeds a CSV text; `undefined` if that is too large. */
export function csvLink(file: string, csv: string, label: string): Html | undefined {
  return csv.length > DATA_MAX
    ? undefined
    : html`<a href="${dataUrl(csv.toWellFormed())}" download="${file}">${label}</a>`;
}

/** Encodes CSV as a data URL; encodeURI leaves "#", which would end it. */
function dataUrl(csv: string): string {
  return `data:text/csv;charset=utf-8,${encodeURI(csv).replaceAll("#", "%23")}`;
}
