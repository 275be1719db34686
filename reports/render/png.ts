/** Exports pictures as PNG, byte-identical on every machine thanks to resvg and the bundled font. */
import { Resvg } from "@resvg/resvg-js";
import { FONTS } from "./fonts.ts";

/**
 * Rasterises an SVG.
 * @param scale output px per SVG px
 */
export function renderPng(svg: string, scale: number): Uint8Array {
  const font = { loadSystemFonts: false, fontFiles: FONTS, defaultFontFamily: "DejaVu Sans" };
  return new Resvg(svg, { fitTo: { mode: "zoom", value: scale }, font }).render().asPng();
}
