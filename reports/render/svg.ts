/** Renders charts as SVG without a browser. */
import * as vega from "vega";
import { expressionInterpreter } from "vega-interpreter";
import { compile, type TopLevelSpec } from "vega-lite";
import type { Chart, Theme } from "../charts/chart.ts";
import { compilePicture, createVegaLogger, pictureWidthPx, type WarningListener } from "../charts/compile.ts";

/** Exported by Vega, but missing from its types. */
const { textMetrics } = vega as unknown as { readonly textMetrics: { width: typeof textWidthPx } };

/** About the width of a text in DejaVu Sans, the font of PDF and PNG files. */
function textWidthPx({ fontSize }: { readonly fontSize: number }, text: unknown): number {
  const advanceEm = (char: string) =>
    /[fijlrt .,:;'()]/.test(char) ? 0.35 : /[A-Zmw%]|\P{ASCII}/u.test(char) ? 0.8 : 0.63;
  return fontSize * [...String(text ?? "")].reduce((sum, char) => sum + advanceEm(char), 0);
}

/** Characters that XML 1.0 (§2.2) forbids; names may contain them. */
const NOT_IN_XML = /[^\P{Cc}\t\n\r]|[\ufffe\uffff]/gu;

/**
 * Renders a chart with its title as deterministic SVG.
 * @param listener receives the libraries' warnings
 */
export async function renderSvg(chart: Chart, theme: Theme, listener?: WarningListener): Promise<string> {
  const spec = compilePicture(chart, theme, chart.width ?? pictureWidthPx(chart.isWide), listener);
  return await renderVega(spec, `${chart.id}-${theme}`, listener);
}

/** Renders a Vega-Lite specification that sets its own size and style. No other picture may be rendered meanwhile. */
export async function renderSpec(spec: TopLevelSpec, listener?: WarningListener): Promise<string> {
  // Without a canvas, Vega assumes 0.8 em for every character, which widens a figure and hides tick labels that would fit.
  const { width } = textMetrics;
  textMetrics.width = textWidthPx;
  try {
    return await renderVega(compile(spec, { logger: createVegaLogger(NO_WINDOW, listener) }).spec, "figure", listener);
  } finally {
    textMetrics.width = width;
  }
}

async function renderVega(spec: vega.Spec, idPrefix: string, listener?: WarningListener): Promise<string> {
  const view = new vega.View(vega.parse(spec, undefined, { ast: true }), {
    expr: expressionInterpreter,
    renderer: "none",
    logger: createVegaLogger(NO_WINDOW, listener),
  });
  try {
    const svg = (await view.toSVG()).toWellFormed().replace(NOT_IN_XML, "\ufffd");
    return renumberIds(svg, idPrefix);
  } finally {
    view.finalize();
  }
}

/** Renumbers clip and gradient IDs from 1, with a prefix. Vega's counter continues across pictures, and a page may contain several. */
function renumberIds(svg: string, prefix: string): string {
  const ids = new Map(
    [...svg.matchAll(/<(?:clipPath|linearGradient|radialGradient|pattern) id="([^"]+)"/g)].map((match, i) => [
      match[1]!,
      i + 1,
    ]),
  );
  return svg.replace(/(<[a-zA-Z]+ id="|url\(#)([^")]+)(?=[")])/g, (all, before: string, id: string) => {
    const ordinal = ids.get(id);
    return ordinal === undefined ? all : `${before}${prefix}-${ordinal}`;
  });
}

/** Expected warning outside a browser. */
const NO_WINDOW = "Can not resolve event source: window";
