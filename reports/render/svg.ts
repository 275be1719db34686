/** Charts as SVG, without a browser. */
import { parse, type Spec, View } from "vega";
import { expressionInterpreter } from "vega-interpreter";
import { compile, type TopLevelSpec } from "vega-lite";
import type { Chart, Theme } from "../charts/chart.ts";
import { compilePicture, type Listener, loggerOf, widthOf } from "../charts/compile.ts";

/** Control characters, which XML 1.0 (§2.2) has no place for; names may hold them. */
const NOT_IN_XML = /[^\P{Cc}\t\n\r]|[\ufffe\uffff]/gu;

/** A chart as SVG with its title, the same text for the same chart. @param listener is told what the libraries warn of */
export async function renderSvg(chart: Chart, theme: Theme, listener?: Listener): Promise<string> {
  const spec = compilePicture(chart, theme, chart.width ?? widthOf(chart.isWide), listener);
  return await svgOf(spec, `${chart.id}-${theme}`, listener);
}

/** A Vega-Lite specification that has its own size and style, as SVG. */
export async function renderSpec(spec: TopLevelSpec, listener?: Listener): Promise<string> {
  return await svgOf(compile(spec, { logger: loggerOf(NO_WINDOW, listener) }).spec, "figure", listener);
}

async function svgOf(spec: Spec, idPrefix: string, listener?: Listener): Promise<string> {
  const view = new View(parse(spec, undefined, { ast: true }), {
    expr: expressionInterpreter,
    renderer: "none",
    logger: loggerOf(NO_WINDOW, listener),
  });
  try {
    const svg = (await view.toSVG()).toWellFormed().replace(NOT_IN_XML, "\ufffd");
    return renumbered(svg, idPrefix);
  } finally {
    view.finalize();
  }
}

/**
 * The names that clips and gradients have in the SVG, counted from 1 in each picture and set apart from those of others:
 * the library counts on from picture to picture, and a page may hold several.
 */
function renumbered(svg: string, prefix: string): string {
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

/** What interaction listens to is missing without a browser, which is no news. */
const NO_WINDOW = "Can not resolve event source: window";
