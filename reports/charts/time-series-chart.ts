/** Generic time-series chart with one line per protocol. Points are stored as columns and flattened by Vega. */
import type { Chart } from "./chart.ts";
import { roundSignificant, type TimeUnit } from "./chart-values.ts";
import {
  HOVER,
  HOVER_MARK,
  type ProtocolStyles,
  percentAxis,
  percentOf,
  protocolColourEncoding,
  protocolDashEncoding,
  protocolLegend,
  protocolsParam,
  SELECTED_PROTOCOLS_FILTER,
  siAxis,
  siFormatTransform,
  tooltipEntries,
  vegaLiteSpec,
} from "./spec-helpers.ts";

/** The points of one protocol; `null` where the quantity is undefined. */
export interface Line {
  readonly protocol: string;
  /** In the unit of the time axis. */
  readonly t: readonly number[];
  readonly value: readonly (number | null)[];
}

export interface TimeSeriesOptions extends Pick<Chart, "id" | "title" | "description" | "isWide"> {
  readonly valueTitle: string;
  /** Unit symbol; empty for counts. */
  readonly unit: string;
  readonly time: Pick<TimeUnit, "seconds"> & { readonly unit: string };
  /** Title of the x axis, if not simulation time. */
  readonly timeTitle?: string;
  readonly protocols: ProtocolStyles;
  readonly interpolate: "linear" | "step-after";
  /** Range of the y axis. By default it starts at 0. */
  readonly domain?: readonly [number, number];
  /** Logarithmic time axis, to spread out the start of the run. It omits the points at time 0. */
  readonly isTimeLogarithmic?: true;
  /** Number format of the y axis and tooltips, for percentages. */
  readonly format?: string;
}

const HEIGHT_PX = 240;

/** The tick count adapts to the width. */
const TIME_AXIS = { grid: false, format: "~r", tickCount: { expr: "max(2, floor(width / 80))" } };

/** Logarithmic time scale. */
export const LOG_TIME = { type: "log", nice: false } as const;

/** Builds a time-series chart. */
export function timeSeriesChart(lines: readonly Line[], options: TimeSeriesOptions): Chart {
  const { id, title, description, isWide, protocols } = options;
  const signals = { protocols: Object.keys(protocols) };
  return { id, title, description, spec: linesSpec(lines, options), signals, ...(isWide && { isWide }) };
}

function linesSpec(lines: readonly Line[], options: TimeSeriesOptions) {
  const { title, valueTitle, unit, time, protocols, interpolate, domain, format, isTimeLogarithmic } = options;
  const values = lines.map(({ protocol, t, value }) => ({ protocol, t: t.map((at) => roundSignificant(at)), value }));
  const hasLine = (name: string) =>
    lines.some(({ protocol, value }) => protocol === name && value.some((sample) => sample !== null));
  const scale = domain === undefined ? {} : { domain: [...domain], nice: false };
  const axis = format === undefined ? siAxis(unit, { tickCount: 5 }) : percentAxis(format);
  return vegaLiteSpec({
    title,
    height: HEIGHT_PX,
    params: [protocolsParam(Object.keys(protocols))],
    data: { values },
    transform: [
      SELECTED_PROTOCOLS_FILTER,
      { flatten: ["t", "value"] },
      ...(isTimeLogarithmic === true ? [{ filter: "datum.t > 0" }] : []),
      format === undefined
        ? siFormatTransform("value", unit, "shown")
        : { calculate: percentOf("datum.value", format), as: "shown" },
      { calculate: `format(datum.t, '.4~f') + ' ${time.unit}'`, as: "at" },
    ],
    encoding: {
      x: {
        field: "t",
        type: "quantitative",
        title: `${options.timeTitle ?? "time of the run"}, ${time.unit}`,
        axis: TIME_AXIS,
        ...(isTimeLogarithmic === true ? { scale: LOG_TIME } : {}),
      },
      y: { field: "value", type: "quantitative", title: valueTitle, axis, scale },
      color: protocolColourEncoding(protocols, protocolLegend(Object.keys(protocols).filter(hasLine))),
    },
    layer: [
      {
        mark: { type: "line", interpolate, strokeWidth: 1.75, clip: true },
        encoding: { strokeDash: protocolDashEncoding(protocols) },
      },
      {
        name: HOVER,
        mark: HOVER_MARK,
        encoding: { tooltip: tooltipEntries({ protocol: "protocol", at: "time", shown: valueTitle }) },
      },
    ],
  });
}
