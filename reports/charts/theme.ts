/** Vega-Lite configuration of each theme. Specifications refer to colours by role. */
import type { Config } from "vega-lite";
import type { Theme } from "./chart.ts";
import { PALETTES } from "./palette.ts";

/** Pictures use the bundled DejaVu Sans; pages fall back to the system font. */
const FONT = "DejaVu Sans, system-ui, sans-serif";

/** Names of a theme's colour ranges, for `scale.range`. */
export const COLOUR_RANGE = { protocols: "category", states: "states", parts: "parts", ramp: "ramp" } as const;

/** Signals for `mark.color`: foreground (text, ground truth) and muted. */
export const INK = { expr: "ink" } as const;
export const SOFT_INK = { expr: "softInk" } as const;

/** Returns a theme's colour signals, such as {@link INK}. Vega-Lite has no place for them, so they are added after compilation. */
export function themeColourSignals(theme: Theme) {
  const { ink, softInk, protocols } = PALETTES[theme];
  return [
    { name: "protocolColours", value: [...protocols] },
    { name: "ink", value: ink },
    { name: "softInk", value: softInk },
  ];
}

/** Returns a theme's Vega-Lite configuration. */
export function themeConfig(theme: Theme): Config {
  const { background, ink, softInk, grid, protocols, states, parts, ramp } = PALETTES[theme];
  const text = {
    labelColor: ink,
    labelFontSize: 11,
    titleColor: softInk,
    titleFontSize: 11,
    titleFontWeight: "normal",
  };
  const limits = { labelLimit: 320, titleLimit: 480, aria: false };
  const config = {
    // Screen readers get the chart's title and caption; individual marks would be useless or misleading.
    mark: { aria: false },
    background,
    font: FONT,
    padding: 8,
    view: { stroke: null },
    axis: { ...text, ...limits, gridColor: grid, domainColor: softInk, tickColor: softInk, labelOverlap: "parity" },
    legend: { ...text, ...limits, orient: "top", direction: "horizontal", symbolStrokeWidth: 2 },
    title: { color: ink, subtitleColor: softInk, anchor: "start", frame: "group", fontSize: 14, offset: 10 },
    // For missing values, such as a gateway's battery.
    scale: { invalid: { fill: { value: "#8b9098" } } },
    range: { category: protocols, states, parts, ramp },
  };
  // Vega accepts custom range names, but Vega-Lite's types do not.
  return config as unknown as Config;
}
