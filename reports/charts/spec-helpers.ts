/** Building blocks shared by the charts' Vega-Lite specifications. */
import type { TopLevelSpec } from "vega-lite";
import { kindColour } from "../protocol-names.ts";
import { DASHES, PALETTES, patternsByHue, spreadColours } from "./palette.ts";
import { fittingLabel } from "./short-labels.ts";
import { COLOUR_RANGE } from "./theme.ts";

export const SCHEMA = "https://vega.github.io/schema/vega-lite/v6.json";

/** Keeps the protocols listed in the `protocols` signal. */
export const SELECTED_PROTOCOLS_FILTER = { filter: "indexof(protocols, datum.protocol) >= 0" } as const;

/** Declares the `protocols` signal, initially with all protocols. */
export function protocolsParam(protocols: readonly string[]) {
  return { name: "protocols", value: [...protocols] };
}

/** Maximum width of a legend character. */
const CHARACTER_PX = 6.8;
/** Width of a legend symbol plus the spacing between entries. */
const SYMBOL_PX = 34;
/** Maximum width of a y axis. */
const AXIS_PX = 60;
/** Maximum width of a legend's label. */
const LABEL_PX = 320;

/**
 * Creates a legend with as many columns as fit. It uses the `room` signal (width including axes), because `width` is known only after
 * legends are laid out.
 */
export function wrappingLegend(entries: readonly string[], overrides: object = {}, symbolPx = SYMBOL_PX) {
  const longest = Math.max(1, ...entries.map((entry) => [...entry].length));
  const entryPx = Math.min(longest * CHARACTER_PX, LABEL_PX) + symbolPx;
  return {
    title: null,
    columns: { expr: `max(1, floor((room - ${AXIS_PX}) / ${Math.ceil(entryPx)}))` },
    labelExpr: fittingLabel(entries, "datum.label", `min(${LABEL_PX}, room - ${AXIS_PX + symbolPx})`),
    labelLimit: 0,
    ...overrides,
  };
}

/** A legend entry, and the Vega expression that is true while it has a mark. */
export type LegendEntry = readonly [name: string, isDrawn: string];

/**
 * Returns the legend property that lists only the entries with a mark. Scales keep their whole domain, so that no colour depends on what
 * else is drawn.
 * @param entries with names of one line
 */
export function drawnEntries(entries: readonly LegendEntry[]): object {
  // Vega's expressions cannot filter an array.
  const lines = entries.map(([name, isDrawn]) => ` + (${isDrawn} ? ${JSON.stringify(`\n${name}`)} : '')`);
  return { values: { expr: `slice(split(''${lines.join("")}, '\\n'), 1)` } };
}

/** Returns a Vega expression for whether any of these protocols is visible. */
export function isAnySelected(protocols: readonly string[]): string {
  const tests = [...new Set(protocols)].map((name) => `indexof(protocols, ${JSON.stringify(name)}) >= 0`);
  return `(${tests.join(" || ") || "false"})`;
}

/** Length of a line's sample in a legend: enough to show the longest dash pattern. */
const SAMPLE_PX = 24;

/**
 * Creates a legend of the currently visible protocols' lines.
 * @param drawn the protocols that have a line
 * @param alsoIf a further condition for each, as a Vega expression
 */
export function protocolLegend(drawn: readonly string[], alsoIf: (name: string) => string = () => "true"): object {
  const entries = drawn.map((name): LegendEntry => [name, `${isAnySelected([name])} && ${alsoIf(name)}`]);
  // A row is as high as its symbol is long; the negative padding takes some of that back.
  const sample = { symbolType: "stroke", symbolOpacity: 1, symbolSize: SAMPLE_PX ** 2, rowPadding: -4 };
  return wrappingLegend(drawn, { ...drawnEntries(entries), ...sample }, 2 * SAMPLE_PX);
}

/** Each protocol's kind and, if the page assigned one, its colour index. */
export interface ProtocolStyles {
  readonly [name: string]: { readonly kind: string; readonly colour?: number };
}

function coloursOf(protocols: ProtocolStyles): readonly number[] {
  return spreadColours(Object.values(protocols).map(({ kind, colour }) => colour ?? kindColour(kind)));
}

/** Returns the colour encoding of protocols, consistent across charts. */
export function protocolColourEncoding(protocols: ProtocolStyles, legend: object | null = null) {
  const range = coloursOf(protocols).map((colour) => ({ expr: `protocolColours[${colour}]` }));
  return { field: "protocol", type: "nominal", scale: { domain: Object.keys(protocols), range }, legend } as const;
}

/** Returns the dash encoding that distinguishes protocols of the same hue. */
export function protocolDashEncoding(protocols: ProtocolStyles) {
  const range = patternsByHue(coloursOf(protocols), DASHES);
  return { field: "protocol", type: "nominal", scale: { domain: Object.keys(protocols), range } } as const;
}

/** Vega expression for a number with SI prefix and unit: 20 kJ. Fractions of bytes and counts get no prefix. */
function si(value: string, digits: string, unit: string): string {
  if (unit === "") return `(abs(${value}) < 1 ? format(${value}, '${digits}~r') : format(${value}, '${digits}~s'))`;
  const prefixed = siWithUnit(value, digits, unit);
  return unit.startsWith("B")
    ? `(abs(${value}) < 1 ? format(${value}, '${digits}~r') + ' ${unit}' : ${prefixed})`
    : prefixed;
}

/** Returns a Vega expression that formats a number with SI prefix and unit, at any magnitude. */
export function siWithUnit(value: string, digits: string, unit: string): string {
  return `replace(format(${value}, '${digits}~s'), regexp('[^0-9]?$'), ' $&${unit}')`;
}

/** Creates an axis that shows fractions as percentages: 60 %. */
export function percentAxis(format = "~%", overrides: object = {}) {
  return { labelExpr: percentOf("datum.value", format), tickCount: 5, ...overrides };
}

/** Returns a Vega expression that formats a fraction as a percentage. */
export function percentOf(value: string, format: string): string {
  return `replace(format(${value}, '${format}'), '%', ' %')`;
}

/** Creates an axis labelled with SI prefixes and a unit: 20 kJ. */
export function siAxis(unit: string, overrides: object = {}) {
  return {
    labelExpr: si("datum.value", "", unit),
    tickCount: { expr: "max(2, floor(width / 90))" },
    ...overrides,
  };
}

/** Creates a transform that formats a field for a tooltip: 159.6 J. */
export function siFormatTransform(field: string, unit: string, as: string) {
  return { calculate: si(`datum.${field}`, ".4", unit), as };
}

/** Creates tooltip entries from titles by field. */
export function tooltipEntries(
  titles: { readonly [field: string]: string },
  type: "nominal" | "quantitative" = "nominal",
) {
  return Object.entries(titles).map(([field, title]) => ({ field, type, title }));
}

/** Declares a signal bound to a drop-down list, initially its first option. */
export function selectParam(name: string, label: string, options: readonly string[]) {
  return { name, value: options[0], bind: { input: "select", options: [...options], name: label } };
}

/** Name of the hover layer, which static pictures omit. */
export const HOVER = "hover";

/** Invisible hover target. */
export const HOVER_MARK = { type: "point", filled: true, fillOpacity: 0, strokeOpacity: 0, size: 250 } as const;

/** Adds the schema and container sizing to a specification. */
export function vegaLiteSpec(spec: object): TopLevelSpec {
  return {
    $schema: SCHEMA,
    width: "container",
    autosize: { type: "fit-x", contains: "padding" },
    ...spec,
  } as TopLevelSpec;
}

/** Colour encoding over the whole palette, so that a kind's colour does not depend on the other protocols. */
export const KIND_COLOUR = {
  field: "colour",
  type: "nominal",
  scale: { domain: PALETTES.light.protocols.map((_, i) => String(i)), range: COLOUR_RANGE.protocols },
  legend: null,
} as const;
