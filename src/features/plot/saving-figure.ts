/** The figure of a study of texts: messages saved, or texts understood, against alarms missed. */

import type { CurveFigure, CurveMark } from "../../../reports/figure/vega-specs.ts";
import { MESSAGES_SAVED, MISSED_ALARMS, UNDERSTOOD } from "../../run/metrics/registry.ts";
import { compareStudy } from "../../study/comparison.ts";
import type { Decision } from "../../study/conclusion/index.ts";
import { estimateMetric } from "../../study/estimate.ts";
import { mayMisreadTexts, omitPaths } from "../../study/study.ts";
import { filterPathOf } from "../../study/threshold.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { listGrid } from "../../views/summary/rows.ts";
import { lineColours } from "./plot.ts";
import { markField, marksKey } from "./point-marks.ts";

/** More lines or panels cannot be told apart. Our choice. */
const LINES_MAX = 12;
const PANELS_MAX = 8;
/** A label's size as a share of the axes. */
const LABEL_SIZE = { x: 0.12, mean: 0.08 };

/** A swept filter is a curve, and any other protocol a point; `undefined` if the misses are not known, or the lines are too many. */
export function savingFigure(decision: Decision): CurveFigure | undefined {
  const { study } = decision;
  const names = new ArmNames(study);
  // Rows that differ only in their alignment save the same.
  const savings = new Set(study.arms.map((arm) => estimateMetric(arm, MESSAGES_SAVED, "none")?.mean.toFixed(2)));
  const [metric, yTitle] =
    savings.size === 1 && mayMisreadTexts(study)
      ? [UNDERSTOOD, "texts understood (%)"]
      : [MESSAGES_SAVED, "messages saved (%)"];
  const points = listGrid(decision, compareStudy(study)).flatMap(({ factors, rows }) =>
    rows.flatMap(({ arm, settings }) => {
      const [missed, share] = [MISSED_ALARMS, metric].map((path) => estimateMetric(arm, path, "none")?.mean);
      if (missed === undefined || share === undefined) return [];
      const path = filterPathOf(arm);
      return {
        protocol: arm.protocol,
        panel: names.factors(factors),
        line: names.label({ protocol: arm.protocol, settings: omitPaths(settings, [path]) }),
        ...{ x: 100 * missed, mean: 100 * share, label: String(settings[path] ?? "") },
        ...markField("", arm.hasFailed),
      };
    }),
  );
  const [lines, panels] = (["line", "panel"] as const).map((key) => [...new Set(points.map((point) => point[key]))]);
  if (points.length === 0 || lines.length > LINES_MAX || panels.length > PANELS_MAX) return undefined;
  const marks = [...Map.groupBy(points, ({ panel, line }) => `${panel}\n${line}`).values()].flatMap((curve) =>
    curve.sort((a, b) => Number(a.label) - Number(b.label)).map((point, order) => ({ ...point, order })),
  );
  const notes = [
    "The upper left is best.",
    marks.some(({ label }) => label) && "Labels are thresholds.",
    study.seeds.length > 1 && `Points are means of ${study.seeds.length} seeds.`,
    marksKey(marks),
  ];
  return {
    ...{ xTitle: "missed alarms (%)", yTitle, lines, panels },
    marks: mergeLabels(marks),
    colours: lineColours(study, points),
    note: notes.filter(Boolean).join(" "),
  };
}

/** Gives neighbours on a curve one label, "0.2–0.3", and drops other labels that would overlap. */
function mergeLabels(marks: readonly CurveMark[]): readonly CurveMark[] {
  const [width, height] = (["x", "mean"] as const).map(
    (axis) => LABEL_SIZE[axis] * Math.max(...marks.map((mark) => mark[axis])),
  );
  const labels = new Map<CurveMark, string>();
  for (const mark of marks.filter(({ label }) => label)) {
    const near = [...labels.keys()].findLast(
      ({ panel, x, mean }) =>
        panel === mark.panel && Math.abs(x - mark.x) <= width && Math.abs(mean - mark.mean) <= height,
    );
    if (near === undefined) labels.set(mark, mark.label!);
    else if (near.line === mark.line) labels.set(near, `${near.label}–${mark.label}`);
  }
  return marks.map((mark) => ({ ...mark, label: labels.get(mark) ?? "" }));
}
