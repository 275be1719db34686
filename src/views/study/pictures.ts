/** The list of a study's pictures, for its page, its files and `report --chart`. */

import { chartPicture, type Picture } from "../../../reports/figure/picture.ts";
import { heatMapPictures } from "../../../reports/page/heat-map-picture.ts";
import type { StudyView } from "./view.ts";

/** Precedes the names of the example run's charts. */
export const EXAMPLE_PREFIX = "example-";

export const SURVIVAL_TITLE = "Living and served nodes against time";
export const SEARCH_TITLE = "The search: best setting against runs spent";
export const CURVES_TITLE = "The main metrics against the swept number";
const RATIO_TITLE = "Ratio between the protocols";
const TITLES: { readonly [name: string]: string | undefined } = {
  "trade-off": "Trade-off against missed alarms",
  ratio: RATIO_TITLE,
  map: RATIO_TITLE,
  curves: CURVES_TITLE,
  alive: SURVIVAL_TITLE,
  search: SEARCH_TITLE,
};

/** Lists the figures, then the study's charts, then those of its example run. */
export function listStudyPictures(view: StudyView): readonly Picture[] {
  const { study, comparison, explorer, answerFigure, figures, charts, example } = view;
  const hasAccuracy = study.arms.some(({ worlds }) => worlds.some((run) => run?.accuracy != null));
  const titles: typeof TITLES = {
    ...TITLES,
    answer: comparison?.question ?? "Result",
    error: hasAccuracy ? "Cost against accuracy" : "Cost against error",
  };
  const specs = Object.entries({ "trade-off": explorer?.tradeOff, answer: answerFigure, ...figures });
  return [
    ...specs.flatMap(([name, spec]) => (spec ? { name, title: titles[name] ?? "Simulation and reference", spec } : [])),
    ...(explorer === undefined ? [] : heatMapPictures(explorer)),
    ...charts.map(({ chart }) => chartPicture(chart)),
    ...(example?.charts ?? []).map((chart) => chartPicture(chart, EXAMPLE_PREFIX + chart.id)),
  ];
}
