/** Compiles charts from Vega-Lite to Vega. */
import type { Signal, Spec } from "vega";
import { compile, type TopLevelSpec } from "vega-lite";
import type { Chart, Theme } from "./chart.ts";
import { HOVER } from "./spec-helpers.ts";
import { themeColourSignals, themeConfig } from "./theme.ts";

/** Used if neither container nor picture sets a width. */
const DEFAULT_WIDTH_PX = 300;

/** Returns the width of a standalone picture, for normal or full-width charts. */
export function pictureWidthPx(isWide = false): number {
  return isWide ? 900 : 640;
}

/** Receives the compiler's warnings and errors. */
export interface WarningListener {
  readonly warn: (message: string) => void;
}

/**
 * Compiles a chart for a page: container width, transparent background and no title (the page has headings). Themes differ only in `config`
 * (see {@link vegaConfigForTheme}), so a page can switch theme without a second copy of the data.
 */
export function compileChart(chart: Chart, theme: Theme, listener?: WarningListener): Spec {
  const { title: _, ...spec } = chart.spec;
  return compileThemed({ ...spec, description: chart.title, background: "transparent" }, theme, listener);
}

/** Compiles a chart as a standalone picture: fixed width in px, with title and background, and without hover layers. */
export function compilePicture(chart: Chart, theme: Theme, width: number, listener?: WarningListener): Spec {
  const { autosize: _, ...spec } = chart.spec as TopLevelSpec & {
    readonly layer?: readonly { readonly name?: string }[];
  };
  const layer = spec.layer?.filter(({ name }) => name !== HOVER);
  const picture = { ...spec, ...(layer === undefined ? {} : { layer }), width };
  return compileThemed(picture as TopLevelSpec, theme, listener);
}

/** Returns the `config` that all page charts have in this theme. */
export function vegaConfigForTheme(theme: Theme): Spec["config"] {
  const emptySpec = { data: { values: [] }, mark: "point" } as const;
  return compileThemed({ ...emptySpec, background: "transparent" }, theme).config;
}

function compileThemed(unthemed: TopLevelSpec, theme: Theme, listener?: WarningListener): Spec {
  const spec = { ...unthemed, config: themeConfig(theme) };
  const vega = compile(spec, { logger: createVegaLogger(FIT_IN_WIDTH_ONLY, listener) }).spec;
  return {
    ...vega,
    signals: [availableWidthSignal(vega), ...(vega.signals ?? [])],
    config: { ...vega.config, signals: themeColourSignals(theme) },
  };
}

/** Signal that gives legends the available width: the container's or the chart's own. */
function availableWidthSignal({ signals, width }: Spec): Signal {
  const fitted = signals?.find(({ name }) => name === "width");
  return fitted === undefined ? { name: "room", value: width ?? DEFAULT_WIDTH_PX } : { ...fitted, name: "room" };
}

/** Expected warning for charts that fit their container's width but grow in height. */
const FIT_IN_WIDTH_ONLY = 'Dropping "fit-y"';

/** Creates a Vega logger that forwards warnings and errors to the listener, except the `expected` one. */
export function createVegaLogger(expected: string, listener?: WarningListener): Logger {
  const forward = (...parts: readonly unknown[]) => {
    const message = parts.join(" ");
    if (!message.includes(expected)) listener?.warn(message);
    return logger;
  };
  const silent = () => logger;
  const logger = { level: silent, error: forward, warn: forward, info: silent, debug: silent } as unknown as Logger;
  return logger;
}

type Logger = NonNullable<NonNullable<Parameters<typeof compile>[1]>["logger"]>;
