/** Renders charts as SVG without a browser. */
import * as vega from "vega";
import { expressionInterpreter } from "vega-interpreter";
import { compile, type TopLevelSpec } from "vega-lite";
import { sumBy } from "../../models/base/sums.ts";
import type { Chart, Theme } from "../charts/chart.ts";
import { compilePicture, createVegaLogger, pictureWidthPx, type WarningListener } from "../charts/compile.ts";
import { type Picture, withoutTitle } from "../figure/picture.ts";

/** Exported by Vega, but missing from its types. */
const { textMetrics } = vega as unknown as { readonly textMetrics: { width: typeof textWidthPx } };

/** About the width of a text in DejaVu Sans, the font of PDF and PNG files. */
function textWidthPx({ fontSize }: { readonly fontSize: number }, text: unknown): number {
  const advanceEm = (char: string) =>
    /[fijlrt .,:;'()]/.test(char) ? 0.35 : /[A-Zmw%]|\P{ASCII}/u.test(char) ? 0.8 : 0.63;
  return fontSize * sumBy(String(text ?? ""), advanceEm);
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
  return await renderMeasured(compile(spec, { logger: createVegaLogger(NO_WINDOW, listener) }).spec, listener);
}

/** Renders a picture as a page's file has it, with its title or note. */
export async function renderPicture(picture: Picture): Promise<string> {
  return await ("chart" in picture ? renderSvg(picture.chart, "light") : renderSpec(picture.spec));
}

/** A column of 3.5 in, and the text width of 7.16 in, as in IEEE's two-column format. */
const PAPER_WIDTH_PT = { column: 252, text: 516 };
/** Prints a chart's 11 px text at the 8 pt of a figure's. */
const CHART_PT_PER_PX = 8 / 11;
/** As high as the panel of a figure. */
const COLUMN_PLOT_HEIGHT_PX = 172;

/** A figure is shrunk into a column while its 8 pt text stays at 6.5 pt or more. Our choice. */
const SHRINK_MIN = 6.5 / 8;

/** Renders a picture for a paper: without title or note, with its size in pt, and no wider than a column or else the text. */
export async function renderForPaper(picture: Picture, listener?: WarningListener): Promise<string> {
  if ("spec" in picture) return fitToPaper(await renderSpec(withoutTitle(picture.spec), listener), 1);
  const { chart } = picture;
  const widthPx = Math.floor(PAPER_WIDTH_PT[chart.isWide ? "text" : "column"] / CHART_PT_PER_PX);
  const { height } = chart.spec as { readonly height?: unknown };
  const isTall =
    !chart.isWide && chart.width === undefined && typeof height === "number" && height > COLUMN_PLOT_HEIGHT_PX;
  const bare = { ...withoutTitle(chart.spec), ...(isTall && { height: COLUMN_PLOT_HEIGHT_PX }) } as TopLevelSpec;
  const spec = compilePicture({ ...chart, spec: bare }, "light", chart.width ?? widthPx, listener);
  const fitted = chart.width === undefined && ({ autosize: { type: "fit-x", contains: "padding" } } as const);
  return fitToPaper(await renderMeasured({ ...spec, ...fitted }, listener), CHART_PT_PER_PX);
}

/** Sets an SVG's outer size; its view box scales the content. */
function fitToPaper(svg: string, ptPerPx: number): string {
  return svg.replace(/ width="([\d.]+)" height="([\d.]+)"/, (_, width: string, height: string) => {
    const widthPt = Number(width) * ptPerPx;
    const heightPt = Number(height) * ptPerPx;
    const roomPt = PAPER_WIDTH_PT[widthPt * SHRINK_MIN <= PAPER_WIDTH_PT.column ? "column" : "text"];
    const shrink = (pt: number) => Number((pt * Math.min(1, roomPt / widthPt)).toFixed(1));
    return ` width="${shrink(widthPt)}pt" height="${shrink(heightPt)}pt"`;
  });
}

async function renderMeasured(spec: vega.Spec, listener?: WarningListener): Promise<string> {
  // Without a canvas, Vega assumes 0.8 em for every character, which widens a figure and hides tick labels that would fit.
  const { width } = textMetrics;
  textMetrics.width = textWidthPx;
  try {
    return await renderVega(spec, "figure", listener);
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
      match[1],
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
