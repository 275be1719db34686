/** Vega-Lite configuration of each theme, for charts and figures alike. Specifications refer to colours by role. */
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

/** The font and colours that charts and figures share. Each adds its own spacing. */
export function baseConfig(theme: Theme, fontSizePx: number) {
  const { background, ink, softInk, grid } = PALETTES[theme];
  const text = {
    labelColor: ink,
    labelFontSize: fontSizePx,
    titleColor: softInk,
    titleFontSize: fontSizePx,
    titleFontWeight: "normal",
  };
  return {
    background,
    font: FONT,
    view: { stroke: null },
    axis: { ...text, gridColor: grid, domainColor: softInk, tickColor: softInk },
    legend: text,
    header: text,
  };
}

/**
 * CSS that gives inline SVG, drawn in the light theme, the colours of the page's current theme.
 * @param scope selects the elements around such pictures
 */
export function themedSvgStyle(scope: string): string {
  const { background, ink, softInk, grid, protocols } = PALETTES.light;
  const properties = [
    ...Object.entries({ background, ink, "soft-ink": softInk, grid }),
    ...protocols.map((colour, i) => [`c${i}`, colour]),
  ];
  return properties
    .flatMap(([name, colour]) =>
      ["fill", "stroke"].map((paint) => `${scope} [${paint}="${colour}"]{${paint}:var(--${name})}`),
    )
    .join("");
}

/** Returns a theme's Vega-Lite configuration for charts. */
export function themeConfig(theme: Theme): Config {
  const { ink, softInk, protocols, states, parts, ramp } = PALETTES[theme];
  const base = baseConfig(theme, 11);
  const limits = { labelLimit: 320, titleLimit: 480, aria: false };
  const config = {
    ...base,
    // Screen readers get the chart's title and caption; individual marks would be useless or misleading.
    mark: { aria: false },
    padding: 8,
    axis: { ...base.axis, ...limits, labelOverlap: "parity" },
    legend: { ...base.legend, ...limits, orient: "top", direction: "horizontal", symbolStrokeWidth: 2 },
    title: { color: ink, subtitleColor: softInk, anchor: "start", frame: "group", fontSize: 14, offset: 10 },
    // For missing values, such as a gateway's battery.
    scale: { invalid: { fill: { value: "#8b9098" } } },
    range: { category: protocols, states, parts, ramp },
  };
  // Vega accepts custom range names, but Vega-Lite's types do not.
  return config as unknown as Config;
}
