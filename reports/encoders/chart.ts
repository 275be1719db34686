/** The curve of each encoder: changes missed against repeats sent. */
import type { EncodersResult } from "../../src/experiment/meaning/result.ts";
import type { Chart } from "../charts/chart.ts";
import { DASHES } from "../charts/palette.ts";
import { HOVER, HOVER_MARK, wrappingLegend, percentAxis, percentOf, vegaLiteSpec, tooltipEntries } from "../charts/parts.ts";
import { COLOUR_RANGE, SOFT_INK } from "../charts/theme.ts";

/** Height of the chart of missed changes against repeats sent, one curve per encoder. */
const CHART_HEIGHT_PX = 380;

export function encodersChart({ encoders, mayMiss }: EncodersResult): Chart {
  const names = [...new Set(encoders.map(({ encoder }) => encoder))];
  const packings = [...new Set(encoders.map(({ packing }) => packing))];
  const values = encoders.flatMap(({ encoder, packing, curve }) =>
    curve.map(({ threshold, changesMissed, repeatsSent }) => ({
      ...{ encoder, packing, threshold },
      ...{ missed: changesMissed, sent: repeatsSent },
    })),
  );
  const title = "Changes missed against repeats sent, at every threshold";
  const share = { type: "quantitative", scale: { domain: [0, 1] }, axis: percentAxis() };
  const encoding = {
    x: { field: "missed", ...share, title: "changes in meaning missed" },
    y: { field: "sent", ...share, title: "repeats sent" },
  };
  return {
    id: "encoders" as Chart["id"],
    title,
    description: `The nearer a line comes to the lower left corner, the better its encoder tells news from repeats. Guessing stays on the falling diagonal. The vertical line is what may be missed.`,
    isWide: true,
    signals: {},
    spec: vegaLiteSpec({
      title,
      height: CHART_HEIGHT_PX,
      data: { values },
      transform: [
        { calculate: percentOf("datum.missed", ".0%"), as: "shownMissed" },
        { calculate: percentOf("datum.sent", ".0%"), as: "shownSent" },
      ],
      layer: [
        {
          data: { values: [0, 1].map((missed) => ({ missed, sent: 1 - missed })) },
          mark: { type: "line", color: SOFT_INK, strokeWidth: 0.75, strokeDash: [2, 2] },
          encoding,
        },
        {
          data: { values: [{ missed: mayMiss }] },
          mark: { type: "rule", color: SOFT_INK, strokeWidth: 1 },
          encoding: { x: encoding.x },
        },
        {
          mark: { type: "line", strokeWidth: 2 },
          encoding: {
            ...encoding,
            order: { field: "threshold", type: "quantitative" },
            color: {
              field: "encoder",
              type: "nominal",
              scale: { domain: names, range: COLOUR_RANGE.protocols },
              legend: wrappingLegend(names, { symbolType: "stroke" }),
            },
            strokeDash: {
              field: "packing",
              type: "nominal",
              scale: { domain: packings, range: packings.map((_, i) => DASHES[i % DASHES.length]) },
              legend: wrappingLegend(packings, { symbolType: "stroke" }),
            },
          },
        },
        {
          name: HOVER,
          mark: HOVER_MARK,
          encoding: {
            ...encoding,
            tooltip: [
              ...tooltipEntries({ encoder: "encoder", packing: "vector" }),
              { field: "threshold", type: "quantitative", title: "θ" },
              ...tooltipEntries({ shownMissed: "changes missed", shownSent: "repeats sent" }),
            ],
          },
        },
      ],
    }),
  };
}
