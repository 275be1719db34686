/// <reference path="./pdf-types.d.ts" />
/** Figures as vector PDF with the font embedded, as publishers require. */
import { buffer } from "node:stream/consumers";
import PdfDocument from "pdfkit";
import drawSvg from "svg-to-pdfkit";
import { FONTS } from "./fonts.ts";

/** An SVG text from Vega as a page of its own size, one pt for each px. */
export async function renderPdf(svg: string): Promise<Uint8Array> {
  const size = / width="([\d.]+)" height="([\d.]+)"/.exec(svg)!.slice(1).map(Number);
  const [regular] = FONTS;
  // A fixed date keeps the bytes the same for the same figure.
  const document = new PdfDocument({ size, margin: 0, font: regular, info: { CreationDate: new Date(0) } });
  drawSvg(document, svg, 0, 0, { assumePt: true, fontCallback: () => regular });
  document.end();
  return await buffer(document);
}
