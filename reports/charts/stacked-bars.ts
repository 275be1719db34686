/** Generic stacked-bar chart with one bar per protocol. Name and total go above the bar, so long names get the full width. */
import { sumOf } from "../../src/experiment/statistics/averages.ts";
import { printable } from "../text.ts";
import type { Chart } from "./chart.ts";
import { SELECTED_PROTOCOLS_FILTER, wrappingLegend, protocolsParam, siFormatTransform, siAxis, vegaLiteSpec, tooltipEntries } from "./parts.ts";
import { formatSiQuantity } from "./prose.ts";
import { INK } from "./theme.ts";
import { roundSignificant } from "./values.ts";

/** One protocol's bar, with values in the order of `parts`. */
export interface Bar {
  readonly protocol: string;
  readonly values: readonly number[];
}

export interface StackedBarsOptions extends Pick<Chart, "id" | "title" | "description"> {
  /** Title of the segments' category, such as "layer". */
  readonly partTitle: string;
  readonly parts: readonly string[];
  /** Name of the theme's colour range for the segments. */
  readonly range: string;
  readonly valueTitle: string;
  /** Unit symbol; empty for counts. */
  readonly unit: string;
}

const ROW_PX = 44;

/** Builds a stacked-bar chart. */
export function stackedBarChart(bars: readonly Bar[], options: StackedBarsOptions): Chart {
  const { id, title, description } = options;
  return {
    id,
    title,
    description,
    spec: barsSpec(bars, options),
    signals: { protocols: bars.map(({ protocol }) => protocol) },
  };
}

function barsSpec(bars: readonly Bar[], { title, parts, partTitle, range, valueTitle, unit }: StackedBarsOptions) {
  const y = {
    field: "protocol",
    type: "nominal",
    sort: null,
    axis: null,
    scale: { paddingInner: 0.6, paddingOuter: 0.3 },
  };
  const values = bars.flatMap(({ protocol, values }) =>
    values.map((value, i) => ({ protocol, part: parts[i]!, order: i, value: roundSignificant(value) ?? 0 })),
  );
  const names = bars.map(({ protocol, values }) => ({
    protocol,
    name: printable(protocol),
    total: formatSiQuantity(sumOf(values), unit),
  }));
  const aboveBar = { type: "text", color: INK, baseline: "bottom", dy: -11, fontSize: 11 };
  return vegaLiteSpec({
    title,
    height: { step: ROW_PX },
    params: [protocolsParam(bars.map(({ protocol }) => protocol))],
    encoding: { y },
    layer: [
      {
        data: { values },
        transform: [SELECTED_PROTOCOLS_FILTER, siFormatTransform("value", unit, "shown")],
        mark: { type: "bar" },
        encoding: {
          x: { field: "value", type: "quantitative", stack: "zero", title: valueTitle, axis: siAxis(unit) },
          color: { field: "part", type: "nominal", scale: { domain: [...parts], range }, legend: wrappingLegend(parts) },
          order: { field: "order", type: "quantitative" },
          tooltip: tooltipEntries({ protocol: "protocol", part: partTitle, shown: valueTitle }),
        },
      },
      {
        data: { values: names },
        transform: [SELECTED_PROTOCOLS_FILTER],
        layer: [
          {
            mark: { ...aboveBar, align: "left", limit: { expr: "max(60, width - 80)" } },
            encoding: { x: { value: 0 }, text: { field: "name", type: "nominal" } },
          },
          {
            mark: { ...aboveBar, align: "right" },
            encoding: { x: { value: "width" }, text: { field: "total", type: "nominal" } },
          },
        ],
      },
    ],
  });
}
