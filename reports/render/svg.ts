/** Renders charts as SVG without a browser. */
import { parse, type Spec, View } from "vega";
import { expressionInterpreter } from "vega-interpreter";
import { compile, type TopLevelSpec } from "vega-lite";
import type { Chart, Theme } from "../charts/chart.ts";
import { compilePicture, createVegaLogger, pictureWidthPx, type WarningListener } from "../charts/compile.ts";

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

/** Renders a Vega-Lite specification that sets its own size and style. */
export async function renderSpec(spec: TopLevelSpec, listener?: WarningListener): Promise<string> {
  return await renderVega(compile(spec, { logger: createVegaLogger(NO_WINDOW, listener) }).spec, "figure", listener);
}

async function renderVega(spec: Spec, idPrefix: string, listener?: WarningListener): Promise<string> {
  const view = new View(parse(spec, undefined, { ast: true }), {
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
