/** Adds a scenario's reference curves to a figure. */
import type { CurveMark, Figure } from "../../../reports/figure/vega-specs.ts";
import { freeColours } from "../../../reports/protocol-names.ts";
import { findMetric } from "../../run/metrics/registry.ts";
import type { ReferenceCurve } from "../../run/result/result.ts";
import type { Study } from "../../study/study.ts";

/** The curves of a metric against a swept setting or a metric, both given by their paths. */
export function curvesOf({ curves = [] }: Study, metric: string, x: string | undefined): readonly ReferenceCurve[] {
  const isAgainst = (against: string | undefined) => against === x || (against && findMetric(against)?.path === x);
  return curves.filter((curve) => curve.metric === metric && isAgainst(curve.against));
}

/**
 * Returns the figure with each curve as a line in every panel.
 * @param perBase the factors from the curves' units to those of the axes
 */
export function withReferences<F extends Pick<Figure, "panels" | "lines" | "marks" | "colours" | "note">>(
  figure: F,
  curves: readonly ReferenceCurve[],
  perBase: { readonly x: number; readonly y: number },
): F {
  if (curves.length === 0) return figure;
  const { panels, colours = [] } = figure;
  const lines = [...figure.lines];
  const marks = curves.flatMap(({ label, points }) => {
    const line = lines.includes(label) ? `${label} (${lines.length + 1})` : label;
    lines.push(line);
    return panels.flatMap((panel) =>
      points.map(
        ([x, y], order): CurveMark => ({
          panel,
          line,
          order,
          x: x * perBase.x,
          mean: y * perBase.y,
          isReference: true,
        }),
      ),
    );
  });
  const free = freeColours(colours);
  const sources = new Set(curves.map(({ label, source }) => `${label}: ${source.replace(/\.$/, "")}.`));
  return {
    ...figure,
    lines,
    colours: [...colours, ...curves.map((_, i) => free[i] ?? i)],
    marks: [...figure.marks, ...marks],
    note: [figure.note, ...sources].join(" "),
  };
}
