/** The explorer's heat map as a picture. */
import type { TopLevelSpec } from "vega-lite";
import { formatCountOf } from "../../models/base/number-format.ts";
import type { Picture } from "../figure/picture.ts";
import { MARKS } from "../figure/vega-specs.ts";
import { type Explorer, METRIC_TITLE, PANELS_SHOWN } from "./explorer.ts";

/** The first heat map, with the metric and the panels that the page opens on; none if the explorer has no values for one. */
export function heatMapPictures({ views, metrics, first, seeds }: Explorer): readonly Picture[] {
  const maps = views.filter(({ kind }) => kind === "heat");
  const view = maps.find(({ by }) => by === first.x) ?? maps.at(0);
  const metric = metrics.find(({ path }) => path === first.metric);
  if (view === undefined || metric === undefined) return [];
  const values = view.places.flatMap(([arm, rank, , x, y]) => {
    const [mean] = metric.estimates[arm];
    return mean === undefined || rank >= PANELS_SHOWN ? [] : { rank, panel: view.panels[rank], x, y, mean };
  });
  if (values.length === 0) return [];
  const spec: TopLevelSpec = JSON.parse(JSON.stringify(view.spec), (_, value) =>
    value === METRIC_TITLE ? metric.title : value?.name === MARKS ? { ...value, values } : value,
  );
  const { length } = view.panels;
  const panels = length > PANELS_SHOWN ? `, first ${PANELS_SHOWN} of ${length} panels` : "";
  const subject = length === 1 ? ` of ${view.panels[0]}` : panels;
  return [{ name: "heat-map", title: `${metric.title}${subject}, ${formatCountOf(seeds.length, "seed")}`, spec }];
}
