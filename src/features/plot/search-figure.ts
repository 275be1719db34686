/** The figure of a tuned study's search: each protocol's best setting against the runs spent. */

import type { TopLevelSpec } from "vega-lite";
import { figureSpec, OPEN_MARK } from "../../../reports/figure/vega-specs.ts";
import { parametersKey, type Study } from "../../study/study.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { readingColumn } from "../../views/protocols/metric-column.ts";
import { lineColours } from "./plot.ts";

/** The most combinations of factors that are drawn. Our choice. */
const PANELS_MAX = 6;

/** Returns `undefined` for a study that was not tuned. */
export function searchFigure(study: Study): TopLevelSpec | undefined {
  if (study.search === undefined || study.arms.length === 0) return undefined;
  const names = new ArmNames(study);
  const [{ metric }] = study.search.searches;
  const groups = [...Map.groupBy(study.search.searches, ({ factors }) => parametersKey(factors)).values()];
  const searches = groups.slice(0, PANELS_MAX).flat();
  const steps = searches.flatMap(({ protocol, factors, steps, runs }) =>
    // The last step holds until the search ends.
    [...steps, { ...steps.at(-1)!, runs }]
      .filter(({ objective }) => Number.isFinite(objective))
      .map((step) => ({
        ...step,
        protocol,
        panel: names.factors(factors),
        line: names.protocol(protocol),
      })),
  );
  if (steps.length === 0) return undefined;
  const { title, unit, perBase } = readingColumn(
    metric,
    steps.map(({ objective }) => objective),
    study,
  );
  const marks = steps.map(({ panel, line, runs, objective, hasMargin }) => ({
    ...{ panel, line, x: runs, mean: objective * perBase },
    ...(!hasMargin && { mark: OPEN_MARK }),
  }));
  const notes = [
    "Each point is a new best setting, with its mean on the search's short runs.",
    marks.some(({ mark }) => mark) && "Open symbols: not within the limits by a margin.",
    groups.length > PANELS_MAX && `${PANELS_MAX} of ${groups.length} combinations of factors are drawn.`,
  ];
  return figureSpec({
    x: { title: "runs spent", values: [...new Set([0, ...steps.map(({ runs }) => runs)])].sort((a, b) => a - b) },
    yTitle: [title, unit].filter(Boolean).join(", "),
    panels: [...new Set(marks.map(({ panel }) => panel))],
    lines: [...new Set(marks.map(({ line }) => line))],
    colours: lineColours(study, steps),
    marks,
    note: notes.filter(Boolean).join(" "),
    isWide: true,
    size: { width: 360, height: 150 },
  });
}
